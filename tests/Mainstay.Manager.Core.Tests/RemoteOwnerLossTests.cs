using Mainstay.Simulator.Manager;
using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A remote node with a watchdog loses its owner, node1, while no plan replaces that owner.</summary>
public sealed class RemoteOwnerLossTests
{
    private const int PromiseOverMs = 180_000;

    [Fact]
    public void A_remote_node_outlives_an_owner_that_hangs()
    {
        var cluster = StartWithRemote();

        cluster[1].HangManager();
        cluster.RunFor(PromiseOverMs);

        AssertUndisturbed(cluster);
    }

    [Theory]
    [InlineData("stops")]
    [InlineData("restarts its manager")]
    [InlineData("loses power")]
    [InlineData("hangs")]
    [InlineData("is cut off for a while")]
    [InlineData("stops before its stand-in")]
    public void A_remote_node_outlives_its_owner_in_a_maintenance(string fate)
    {
        var cluster = StartInMaintenance();
        var owner = cluster[1];

        if (fate.StartsWith("stops", StringComparison.Ordinal)) cluster.StopManager(owner);
        if (fate == "restarts its manager") cluster.RestartManager(owner);
        if (fate == "loses power") owner.PowerOff();
        if (fate == "hangs") owner.HangManager();
        if (fate == "is cut off for a while") cluster.Isolate(owner);
        cluster.RunFor(10_000);
        if (fate == "is cut off for a while") cluster.Reunite();
        if (fate == "stops before its stand-in") cluster.StopManager(cluster[2]);
        cluster.RunFor(PromiseOverMs);
        AssertUndisturbed(cluster);

        if (fate == "stops before its stand-in") cluster[2].StartManager();
        cluster.SetProperty(cluster[3], "maintenance-mode", "false");
        cluster.RunFor(PromiseOverMs);
        if (!owner.IsRunning) owner.StartManager();
        cluster.RunFor(PromiseOverMs);

        AssertUndisturbed(cluster);
        Assert.Equal(Assert.Single(cluster.Remotes[0].Owners).Id, RecordOn(cluster[3]).Owner);
    }

    [Fact]
    public void The_wait_for_a_reset_follows_the_fencing_of_a_lost_stand_in()
    {
        var cluster = StartInMaintenance();
        cluster.RestartManager(cluster[1]);
        cluster.RunFor(10_000);
        var standIn = Assert.Single(cluster.Remotes[0].Owners);
        Assert.NotEqual(cluster[1], standIn);
        Assert.False(RemoteResets.MustAwaitOwner(cluster[1].Core.State!, "remote1"));

        cluster.Isolate(standIn);
        cluster.RunFor(5000);
        Assert.True(RemoteResets.MustAwaitOwner(cluster[1].Core.State!, "remote1"));

        cluster.Reunite();
        cluster.RunFor(5000);
        Assert.False(RemoteResets.MustAwaitOwner(cluster[1].Core.State!, "remote1"));
    }

    [Fact]
    public void The_members_know_that_a_promise_has_ended_before_the_daemon_closes_its_watchdog()
    {
        var cluster = StartInMaintenance();
        var remote = cluster.Remotes[0];

        remote.StopDaemon();
        cluster.RunUntil(() => remote.PromisedMs == 0, "the watchdog is closed");
        cluster[1].PowerOff();

        Assert.All(cluster.Nodes[1..], member => Assert.Equal(0, RecordOn(member).Facts!.SelfResetMs));
        cluster.RunFor(PromiseOverMs);
        AssertUndisturbed(cluster);
    }

    [Fact]
    public void An_owner_that_is_cut_off_does_not_let_the_daemon_close_its_watchdog()
    {
        var cluster = StartInMaintenance();
        var remote = cluster.Remotes[0];
        remote.Cut(cluster.Nodes[1..]);
        cluster.Isolate(cluster[1]);

        remote.StopDaemon();
        cluster.RunFor(PromiseOverMs);

        Assert.Empty(cluster.Where("svc1"));
    }

    private static SimCluster StartWithRemote()
    {
        var setup = new RemoteSetup { Remotes = 1, Singles = 1, HasWatchdogs = true };
        var plans = setup.Compose(3);
        plans.Locate("remote1", "node1", "100");
        var cluster = new SimCluster(3, plans.ToXml(3));
        setup.Equip(cluster);

        // Only the device fences the owner. A watchdog would reset it when it hangs, and so make room for another owner.
        cluster[1].Watchdog.Device.TimeoutMs = 0;
        Start(cluster);
        Assert.Equal([cluster[1]], cluster.Remotes[0].Owners);
        cluster.AssertRunsOn("svc1", "remote1");
        cluster.Remotes[0].KeepAskingForQuorum();
        return cluster;
    }

    private static SimCluster StartInMaintenance()
    {
        var cluster = StartWithRemote();
        cluster.SetProperty(cluster[1], "maintenance-mode", "true");
        cluster.RunUntilIdle();
        return cluster;
    }

    private static RemoteRecord RecordOn(SimNode member) => member.Core.State!.FindRemote("remote1")!.Remote!;

    private static void AssertUndisturbed(SimCluster cluster)
    {
        var remote = cluster.Remotes[0];
        Assert.True(remote.Boot == 1 && remote.IsPowered && !remote.Agents.History.Contains("stop svc1"), cluster.Tail());
        cluster.AssertRunsOn("svc1", remote.Name);
    }
}
