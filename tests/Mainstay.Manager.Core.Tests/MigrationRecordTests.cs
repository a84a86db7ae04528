using Mainstay.Simulator.Manager;
using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests;

/// <summary>The record of a live migration outlasts what erases the histories of its ends.</summary>
public sealed class MigrationRecordTests
{
    public static MatrixTheoryData<string, string, string> Refreshes { get; } = new(
        ["node3 node2", "node3 remote1", "node3 guest1", "remote1 node2", "guest1 node2", "guest1 remote1"],
        ["service", "source", "target", "all"],
        ["migrate_to", "migrate_from"]);

    [Theory]
    [MemberData(nameof(Refreshes))]
    public void A_refresh_after_either_half_does_not_restart_the_service(string route, string scope, string half)
    {
        var (cluster, source, target) = Begin(route);
        cluster.RunUntil(() => Calls(cluster).Contains($"{half} vm"), "that half has ended");

        var node = scope switch { "source" => source.Name, "target" => target.Name, _ => null };
        cluster.Refresh(cluster[1], scope == "service" ? "vm" : null, node);
        cluster.RunFor(60_000);

        AssertMigrated(cluster, source, target);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public void A_migration_goes_on_after_the_restart_of_a_manager_between_its_halves(int restarted)
    {
        var (cluster, source, target) = Begin("node3 node2");
        cluster.RunUntil(() => cluster[1].Core.State!.Migrations is [{ Phase: MigrationPhase.Sent }], "the first half is on record");

        cluster.RestartManager(cluster[restarted]);
        cluster.RunFor(60_000);

        AssertMigrated(cluster, source, target);
    }

    [Theory]
    [InlineData(HelloCommand.CurrentProtocol, HelloCommand.OutsiderProtocol, 100)]
    [InlineData(HelloCommand.CurrentProtocol, HelloCommand.OutsiderProtocol, 1900)]
    [InlineData(HelloCommand.CurrentProtocol, HelloCommand.OutsiderProtocol, 3400)]
    [InlineData(HelloCommand.OutsiderProtocol, HelloCommand.CurrentProtocol, 100)]
    [InlineData(HelloCommand.OutsiderProtocol, HelloCommand.CurrentProtocol, 1900)]
    [InlineData(HelloCommand.OutsiderProtocol, HelloCommand.CurrentProtocol, 3400)]
    public void A_migration_goes_on_while_a_third_member_changes_its_release(int before, int after, int delayMs)
    {
        var (cluster, source, target) = Begin("node3 node2", before);
        cluster.RunFor(delayMs);

        cluster[1].KillManager();
        cluster[1].OwnProtocol = after;
        cluster[1].StartManager();
        cluster.RunUntil(() => cluster[1].Core.Mode == ReplicaMode.Member, "the new manager has joined");
        var data = cluster[2].Core.State!.Data;
        var hasOpenMigration = data.Nodes.Values.Any(node => node.OpenMigrations is not null);
        Assert.False(data.AllSpeakRelease5 ? hasOpenMigration : data.Migrations is not null);
        cluster.RunFor(60_000);

        AssertMigrated(cluster, source, target);
    }

    [Theory]
    [InlineData("remote1 node2")]
    [InlineData("guest1 node2")]
    public void The_loss_of_the_source_during_its_stop_does_not_restart_the_service(string route)
    {
        var (cluster, source, target) = Begin(route);
        cluster.RunUntil(() => target.Agents.History.Contains("migrate_from vm"), "the service has arrived");
        cluster.RunFor(500);

        if (source is SimRemoteHost { Machine: { } machine, Carrier: { } carrier }) carrier.Agents.Crash(machine);
        else source.PowerOff();
        cluster.RunFor(180_000);

        cluster.AssertRunsOn("vm", target.Name);
        Assert.False(target.Agents.History.Contains("stop vm"), cluster.Tail());
        Assert.Empty(cluster[2].Core.State!.Migrations);
        Assert.Empty(cluster.Violations);
    }

    [Fact]
    public void The_manager_reports_a_migration_without_a_record_and_completes_it()
    {
        var (cluster, _, target) = Begin("node3 node2");
        cluster.RunUntil(() => cluster[2].Core.State!.Migrations is [{ Phase: MigrationPhase.Sent }], "the first half is on record");
        cluster[2].Core.State!.Data.Migrations = null;
        cluster.RunUntil(() => target.Agents.History.Contains("migrate_from vm"), "the service has arrived");

        Assert.Contains(cluster.Violations, violation => violation.StartsWith("MIG-2", StringComparison.Ordinal));
    }

    [Fact]
    public void A_service_that_is_unmanaged_and_refreshed_between_the_halves_is_not_restarted()
    {
        var (cluster, source, target) = Begin("node3 node2");
        cluster.RunUntil(() => source.Agents.IsBusy, "the migration has begun");
        Manage("false");
        cluster.RunFor(10_000);
        cluster.Refresh(cluster[1], "vm");
        cluster.RunFor(30_000);
        Manage("true");
        cluster.RunFor(60_000);

        AssertMigrated(cluster, source, target);

        void Manage(string value) => cluster.Modify(
            cluster[1],
            "resources",
            $"<primitive id='vm'><meta_attributes id='switches'>{Pair("is-managed", value)}</meta_attributes></primitive>");
    }

    [Fact]
    public void A_migration_goes_on_if_its_first_half_ends_while_the_target_has_no_manager()
    {
        var (cluster, source, target) = Begin("node3 node2");
        cluster.RunUntil(() => source.Agents.IsBusy, "the migration has begun");

        cluster[2].KillManager();
        cluster.RunFor(4000);
        cluster[2].StartManager();
        cluster.RunFor(60_000);

        AssertMigrated(cluster, source, target);
    }

    [Fact]
    public void Tools_still_see_the_ends_of_a_finished_migration()
    {
        var (cluster, _, _) = Begin("node3 node2");
        cluster.RunFor(60_000);

        var halves = cluster[1].Core.GetBriefCib().Root.Descendants("lrm_rsc_op")
            .Where(entry => (string?)entry.Attribute("migrate_source") == "node3" && (string?)entry.Attribute("migrate_target") == "node2")
            .Select(entry => (string?)entry.Attribute("operation"));
        Assert.Equal(["migrate_from", "migrate_to"], halves);
    }

    private static (SimCluster Cluster, SimHost Source, SimHost Target) Begin(string route, int protocol = HelloCommand.CurrentProtocol)
    {
        var ends = route.Split(' ');
        var setup = new RemoteSetup { Remotes = ends.Contains("remote1") ? 1 : 0, Guests = ends.Contains("guest1") ? 1 : 0, Singles = 0 };
        var plans = setup.Compose(3);
        plans.AddMigratable("vm", 3);
        plans.Locate("vm", ends[0], "200");
        var cluster = new SimCluster(3, plans.ToXml(3));
        setup.Equip(cluster);
        cluster[1].OwnProtocol = protocol;
        Start(cluster);
        var (source, target) = (cluster.FindHost(ends[0])!, cluster.FindHost(ends[1])!);
        cluster.AssertRunsOn("vm", source.Name);

        foreach (var host in cluster.Hosts)
        {
            host.Agents.History.Clear();
            host.Agents.DurationMs = 2000;
        }

        cluster.Prefer(cluster[1], "vm", target.Name, score: 1000);
        return (cluster, source, target);
    }

    private static IEnumerable<string> Calls(SimCluster cluster) => cluster.Hosts.SelectMany(host => host.Agents.History);

    private static void AssertMigrated(SimCluster cluster, SimHost source, SimHost target)
    {
        cluster.AssertRunsOn("vm", target.Name);
        Assert.False(Calls(cluster).Any(call => call.StartsWith("start vm", StringComparison.Ordinal)), cluster.Tail());
        Assert.False(Calls(cluster).Contains("stop guest1-vm"), cluster.Tail());
        Assert.True(source.Agents.History.Contains("stop vm"), cluster.Tail());
        Assert.True(target.Agents.Watches(target.Agents.Service("vm")), cluster.Tail());
        Assert.Empty(cluster[2].Core.State!.Migrations);
        Assert.Empty(cluster.Violations);
    }
}
