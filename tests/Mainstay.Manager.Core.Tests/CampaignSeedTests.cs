using Mainstay.Simulator.CommandLine;
using Mainstay.Simulator.Manager;
using Mainstay.Testing;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Random seeds on which campaigns have found faults, with the options that repeat their runs.</summary>
public sealed class CampaignSeedTests
{
    [Theory]
    [InlineData(1073736497649708UL, "--profile=storm")] // A node joins with an expired failure that was never counted.
    [InlineData(712365164656934UL, "--profile=storm")] // A hung manager sends an old change on its next connection.
    [InlineData(4179138706364739UL, "--profile=self-fencing --time=4m")] // Terms begin after the hellos of an exchange.
    [InlineData(1969733807169198UL, "--profile=combined")] // The source leaves standby during the live migration of a guest.
    [InlineData(1349414402443455UL, "--profile=combined")] // A guest asks to shut down just after all managers have restarted.
    [InlineData(1494025859022050UL, "--profile=storm")] // A machine was restarted before the stop on its source.
    [InlineData(365040416804050UL, "--profile=combined")] // The source's manager died with the result of a migration.
    [InlineData(813597861737678UL, "--profile=storm")] // A queued fencing outlived the state that had ordered it.
    [InlineData(4008635172457458UL, "--profile=combined")] // sbd lost its disks while a new manager waited for the ring.
    [InlineData(1702309852243744UL, "--profile=storm")] // A failure without a count outlived its timeout.
    [InlineData(3791004148519220UL, "--profile=self-fencing --time=4m")] // A copy was promoted beside one without a manager.
    [InlineData(2324810976566458UL, "--profile=remote --time=2m")] // A ban expired in the calm period.
    [InlineData(565497447635703UL, "--profile=remote --time=2m")] // A manager dies just after taking a connection over.
    [InlineData(2184553573119144UL, "--profile=combined")] // The failed stop of a deleted resource is cleaned up.
    [InlineData(2520969354860881UL, "--profile=remote --time=2m")] // The connection to the primary's node cannot start yet.
    [InlineData(1942554912100440UL, "--profile=combined")] // The failed probe of a deleted resource is cleaned up.
    [InlineData(4454713912324758UL, "--profile=storm")] // An earlier manager's unfencing waits behind a hanging device.
    [InlineData(4371321968870538UL, "--profile=combined")] // A failed reload moves the whole group.
    [InlineData(180521781547536UL, "--profile=remote --time=2m")] // The probe of a primary is dropped in a maintenance.
    [InlineData(1818075744545550UL, "--profile=combined")] // sbd loses its disks while a hanging coordinator owes a quorum report.
    [InlineData(1706491736980113UL, "--profile=combined")] // A cleanup while a manager is stopped blocks the start of a running clone.
    [InlineData(2448891399559150UL, "--profile=combined")] // The ring delivers the shutdown of a migration's target late.
    [InlineData(930549885288773UL, "--profile=remote --time=2m")] // Both ends of a connection's migration are lost.
    [InlineData(4061896263976770UL, "--profile=combined")] // A container dies before its connection is up, and a cleanup follows.
    [InlineData(4061896263976785UL, "--profile=combined")] // sbd loses its disks while a hanging manager holds up a merge.
    [InlineData(932455903091590UL, "--profile=combined --ring=model")] // A clone's instance moves from a member to a guest that restarts.
    [InlineData(2165230785241750UL, "--profile=remote --time=2m")] // A former owner's order arrives after a cut.
    [InlineData(2420121488863467UL, "--profile=storm")] // A migration reaches a target that was fenced and has just returned.
    [InlineData(3967735730375192UL, "--profile=combined")] // The model's arbiter took longer than the manual allows with sbd.
    [InlineData(83198223460147UL, "--profile=storm")] // All services run during a long pause between two attempts to fence.
    [InlineData(4176174914540271UL, "--profile=remote --time=2m")] // A guest's owner is lost during a refresh, and the machine enters maintenance.
    [InlineData(1918463737688614UL, "--profile=combined")] // Probes wait on a dead guest when a cleanup ends the monitor of its connection.
    [InlineData(1498858630538930UL, "--profile=combined --ring=model --bursts=50")] // A cleanup erases the probe of a deleted resource.
    [InlineData(3197393056532271UL, "--profile=combined")] // A cleanup erases the failed connection of a node that was shutting down.
    [InlineData(3197393056532396UL, "--profile=combined")] // The same happens in a merge.
    [InlineData(2101004428745349UL, "--profile=remote --time=2m")] // A lost member's attempt to connect arrives after another member has taken over.
    [InlineData(1698704343392221UL, "--profile=combined")] // A cleanup overtakes the failure of a monitor and its next success.
    [InlineData(1426120433126863UL, "--profile=combined")] // A new plan comes between the stops of a failed connection and its container.
    [InlineData(1426120433126889UL, "--profile=combined")] // An instance outlives the stop that has deleted its promotion score.
    [InlineData(4500149604940064UL, "--profile=combined")] // A refresh comes between the two halves of a guest's migration.
    [InlineData(424691467033308UL, "--profile=combined")] // A coordinator had joined after the end of a manager.
    [InlineData(3291304529952702UL, "--profile=combined")] // A deleted resource with a fail count blocked its guest.
    [InlineData(2565048715492999UL, "--profile=combined")] // A service started before its guest was found again.
    [InlineData(3922085937004269UL, "--profile=combined")] // An unanswered start expired like a failure.
    [InlineData(2198352935146705UL, "--profile=storm")] // A hung manager begins an action just as it is given up.
    [InlineData(2272736321379855UL, "--profile=combined")] // A deletion finds nothing on disks that were rolled back.
    [InlineData(1561265621768406UL, "--profile=remote --time=2m")] // A short split prolongs a loss of carrier.
    [InlineData(1561265621767952UL, "--profile=combined")] // A new manager waits for a ring that is still forming.
    [InlineData(230901716687916UL, "--profile=combined --bursts=50")] // An owner is lost while its only successor's manager restarts.
    [InlineData(1930901716688083UL, "--profile=combined --bursts=50")] // A connection returns to the member that runs its container.
    [InlineData(1561265621769133UL, "--profile=combined")] // A guest is cut off just before its machine migrates.
    [InlineData(256260383268951UL, "--profile=combined")] // A refresh and the end of a standby come during a migrate_to.
    [InlineData(546714987560228UL, "--profile=self-fencing --time=4m")] // The arbiter's vote leaves a node, which is then paused.
    [InlineData(9100093UL, "--profile=combined --bursts=25")] // A node without a watchdog stores a longer promise before a split.
    [InlineData(2930901716687944UL, "--profile=remote --time=2m --bursts=50")] // A migration follows that of its target's connection.
    [InlineData(1264449708221432UL, "--profile=storm --bursts=25")] // A start is ready just when its node has been fenced.
    [InlineData(1840738827719050UL, "--profile=self-fencing --time=3m --ring=real --bursts=30")] // Two nodes boot before they are missed.
    [InlineData(547086077726908UL, "--profile=combined --bursts=25")] // The loser of a split cannot connect to a remote node.
    [InlineData(2130812223856857UL, "--profile=remote --time=2m --bursts=25")] // A maintenance begins after a connection has failed.
    [InlineData(9200038UL, "--profile=combined --bursts=25")] // After a refresh, a connection returns to the member of its container.
    [InlineData(1232182737201860UL, "--profile=combined --bursts=40")] // A node that has fenced its witness is reset only once.
    [InlineData(2422495909721089UL, "--profile=self-fencing --time=4m --bursts=40")] // A maintenance ends while a start is on its way.
    [InlineData(1012626776336598UL, "--profile=combined --bursts=40")] // A guest fails with old histories that no probe has replaced.
    [InlineData(187UL, "--profile=remote --time=2m --bursts=30")] // A service and the connection to its target move in one plan.
    [InlineData(547086077726425UL, "--profile=combined --bursts=25")] // A node boots and joins during the delay of its fencing.
    [InlineData(1012626776336627UL, "--profile=combined --bursts=40")] // A manager restarts and joins during that delay.
    [InlineData(1012626776336549UL, "--profile=combined --bursts=40")] // A split comes between a machine's migration and its connection's.
    [InlineData(1012626776336570UL, "--profile=combined --bursts=40")] // A deletion comes between a remote's connection and the probe.
    [InlineData(2422495909721142UL, "--profile=self-fencing --time=4m --bursts=40")] // A fork takes the end of a maintenance with it.
    [InlineData(401536920232815UL, "--profile=remote --time=2m --bursts=50")] // Both sides of a split go on with one fencing.
    [InlineData(401536920232882UL, "--profile=remote --time=2m --bursts=50")] // A stop goes into the connection of an earlier boot.
    [InlineData(3657272312235869UL, "--profile=combined --bursts=50")] // A remote node was connected while self-fencing was off.
    [InlineData(2693136033043005UL, "--profile=remote --time=2m --bursts=50")] // A member joins with a failed probe of a machine.
    [InlineData(2693136033043376UL, "--profile=remote --time=2m --bursts=50")] // A maintenance ends with a dead service and no owner.
    [InlineData(1669864171498008UL, "--profile=combined --bursts=50")] // An owner that has missed a maintenance meets the stand-in.
    [InlineData(2322787814879955UL, "--profile=remote --time=2m")] // A failed start bans a connection from the only member left.
    [InlineData(1427176655316470UL, "--profile=combined")] // A bundle's promoted replica runs on behind a blocked connection.
    [InlineData(1427176655316488UL, "--profile=combined")] // A manager dies as its migrate_from ends.
    [InlineData(1427176655315226UL, "--profile=combined --bursts=50")] // A maintenance cancels a monitor that has overcome a failure.
    [InlineData(1427176655315386UL, "--profile=combined --bursts=50")] // A refresh comes between the plan of a reload and its call.
    [InlineData(1427176655316312UL, "--profile=combined --bursts=50")] // One member goes into standby while the other's manager is down.
    [InlineData(1427176655315950UL, "--profile=remote --time=2m")] // Two connections migrate, and each waits for a probe behind the other.
    [InlineData(1257001931871070UL, "--profile=combined")] // The only disk with a change is damaged while the peer hangs.
    [InlineData(1257001931870740UL, "--profile=remote --time=2m")] // A migration is ready just when its target has been fenced.
    [InlineData(1257001931871541UL, "--profile=remote --time=2m")] // A service migrates into a guest whose connection must move first.
    [InlineData(1257001931870203UL, "--profile=self-fencing --time=4m --bursts=50")] // A node boots into a frozen partition.
    [InlineData(1257001931870250UL, "--profile=self-fencing --time=4m")] // A manager restarts while another one hangs.
    [InlineData(1257001931870608UL, "--profile=remote --time=2m --bursts=50")] // A refresh erases a machine's arrival.
    [InlineData(1257001931871676UL, "--profile=storm")] // A resource is deleted while its node is still being fenced.
    [InlineData(1257001931870209UL, "--profile=storm --bursts=50")] // A manager leaves before the ring has missed a dead node.
    [InlineData(1257001931871129UL, "--profile=storm --bursts=50")] // A change with an unknown outcome overtakes the next one.
    [InlineData(1257001931870613UL, "--profile=remote --time=2m --bursts=50")] // A connection's new owner cannot reach the node.
    [InlineData(3959582637585672UL, "--profile=combined")] // A manager starts alone before it learns of a deletion.
    [InlineData(3959582637586100UL, "--profile=self-fencing --time=4m")] // A fork leaves a running service unmanaged.
    [InlineData(3284384658085681UL, "--profile=combined --bursts=50")] // All managers die in a migration to an unprobed node.
    [InlineData(3284384658086318UL, "--profile=combined --bursts=50")] // A rebooted node that is never probed leaves in order.
    [InlineData(3284384658086424UL, "--profile=combined --bursts=50")] // A new manager is stopped before it has joined.
    [InlineData(3284384658086175UL, "--profile=combined --bursts=50")] // An owner shuts down in a split of two.
    [InlineData(3284384658086391UL, "--profile=remote --time=2m")] // A broken connection stays on a member that awaits its fencing.
    [InlineData(3284384658087420UL, "--profile=self-fencing --time=4m")] // A frozen partition meets a node that was fenced.
    [InlineData(550322274411740UL, "--profile=combined --bursts=50")] // Restored disks lack a deleted resource by chance.
    [InlineData(550322274412205UL, "--profile=combined --bursts=50")] // A dead remote host never gets its longer promise.
    [InlineData(550322274412577UL, "--profile=storm")] // Managers that return together name each other as absent.
    [InlineData(165219975420737UL, "--profile=combined")] // A manager is killed 4 ms after the token has become longer.
    [InlineData(165219975421505UL, "--profile=combined --bursts=50")] // A stop fails on the source of a half migrated machine.
    [InlineData(165219975421555UL, "--profile=combined --bursts=50")] // A remote node that has vouched is lost a second time.
    [InlineData(165219975420583UL, "--profile=remote --time=2m --bursts=50")] // All managers restart beside a node in maintenance.
    [InlineData(165219975420803UL, "--profile=remote --time=2m --bursts=50")] // A refresh meets a failed probe in a maintenance.
    [InlineData(165219975421292UL, "--profile=storm --bursts=50")] // A probe replaces the entry of a demotion.
    [InlineData(2340945798549015UL, "--profile=remote --time=2m")] // A service migrates to a remote host that has just booted.
    [InlineData(2340945798550142UL, "--profile=combined --bursts=50")] // A service with a dropped probe migrates.
    [InlineData(2340945798549883UL, "--profile=combined --bursts=50")] // A split in a hand-over leaves two owners.
    [InlineData(2340945798549165UL, "--profile=self-fencing --time=4m --bursts=50")] // A woken machine's manager restarts.
    [InlineData(183594217419603UL, "--profile=remote --time=2m --bursts=50")] // A failed hand-over still bans a connection.
    [InlineData(183594217419401UL, "--profile=self-fencing --time=4m --bursts=50")] // A peer is lost after self-fencing ends.
    [InlineData(3979197783912131UL, "--profile=combined --bursts=50")] // All members leave except one that hangs.
    [InlineData(3979197783912755UL, "--profile=remote --time=2m")] // A refresh while the target of a machine restarts its manager.
    [InlineData(2528356419409129UL, "--profile=combined --bursts=50")] // A reload is drawn 23 ms after a power cut.
    [InlineData(2528356419409955UL, "--profile=combined --bursts=50")] // A member that has missed a deletion owns a guest.
    [InlineData(1486815562922546UL, "--profile=self-fencing --time=3m --ring=real --bursts=30")] // A paused node misses two withdrawals.
    [InlineData(2632595038554006UL, "--profile=self-fencing --time=3m --ring=real --bursts=30")] // A node pauses as a lease ends.
    [InlineData(2618884433062111UL, "--profile=self-fencing --time=3m --ring=real --bursts=30")] // A machine wakes without a manager.
    [InlineData(2618884433059518UL, "--profile=self-fencing --time=3m --ring=real --bursts=30")] // A paused node keeps the vote.
    [InlineData(2618884433054935UL, "--profile=self-fencing --time=3m --ring=real --bursts=30")] // The witnesses end after a waking.
    [InlineData(2618884433060729UL, "--profile=self-fencing --time=3m --ring=real --bursts=30")] // A stop fails without fencing.
    [InlineData(476392117376169UL, "--profile=self-fencing --time=3m --ring=real --bursts=30")] // A full disk loses the lease.
    [InlineData(476392117375546UL, "--profile=self-fencing --time=3m --ring=real --bursts=30")] // Two paused nodes have fenced each other.
    [InlineData(1212700989645068UL, "--profile=self-fencing --time=3m --ring=real --bursts=30")] // A member misses a hold-out.
    [InlineData(3359616001977724UL, "--profile=self-fencing --time=3m --ring=real --bursts=30")] // A node dies as self-fencing ends.
    [InlineData(3359616001978530UL, "--profile=self-fencing --time=3m --ring=real --bursts=30")] // A commit token is refused.
    [InlineData(3359616001977949UL, "--profile=self-fencing --time=3m --ring=real --bursts=30")] // A machine wakes in a transition.
    [InlineData(3359616001977312UL, "--profile=self-fencing --time=3m --ring=real --bursts=30")] // A woken machine gets the vote.
    [InlineData(1830228882088335UL, "--profile=self-fencing --time=3m --ring=real --bursts=30")] // Two short outages follow each other.
    [InlineData(1301474446907782UL, "--profile=self-fencing --time=3m --ring=real --bursts=30")] // A full disk meets a silent ring.
    [InlineData(2862701201888110UL, "--profile=self-fencing --time=3m --ring=real --bursts=30")] // A refusal outlasts its cause.
    [Suite(Suite.Long)]
    public void The_run_has_no_violation(ulong seed, string arguments)
    {
        var options = ManagerSimulationOptions.Parse(arguments.Split(' '), out var problem);
        Assert.True(options is not null, problem);

        var result = ManagerSimulation.Run(seed, options.Draw(seed), trace: null, isLogging: false);

        TestContext.Current.TestOutputHelper?.WriteLine(result.Excused.ToString());
        Assert.Empty(result.Violations);
    }
}
