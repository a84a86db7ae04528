using Mainstay.Simulator.Manager;
using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests;

/// <summary>The target of a slow live migration fails, and a fencing would let it boot before the service arrives.</summary>
public sealed class LateMigrationTests
{
    [Theory]
    [InlineData("node2", HelloCommand.RemoteProtocol)]
    [InlineData("remote1", HelloCommand.OutsiderProtocol)]
    [InlineData("remote1", HelloCommand.CurrentProtocol)]
    public void The_service_runs_once_if_the_target_is_remote_or_a_member_is_older(string target, int sourceProtocol)
    {
        var setup = new RemoteSetup { Remotes = 1, Singles = 0 };
        var plans = setup.Compose(3);
        plans.AddMigratable("vm", 3);
        plans.Locate("remote1", "node1", "1000");
        if (target == "remote1") plans.Locate("vm", target, "25");
        var cluster = new SimCluster(3, plans.ToXml(3));
        setup.Equip(cluster);
        cluster[3].OwnProtocol = sourceProtocol;
        cluster.StartAll();
        cluster.RunFor(30_000);
        cluster.Devices.ManagerStartMs = 200_000;
        cluster[3].Agents.DurationMs = 12_000;
        var standby = new AttributeChange { Name = "standby", Node = "node3", Value = "true" };
        cluster[1].Request(id => new SetAttribute(id, standby, DampeningMs: null));
        cluster.RunFor(500);
        cluster[3].Agents.DurationMs = 100;
        Assert.Contains(cluster.Log, line => line.Contains($"vm (node3 -> {target})", StringComparison.Ordinal));

        if (target == "remote1") cluster.Remotes[0].EndDaemon();
        else cluster[2].PowerOff();
        cluster.RunFor(190_000);

        Assert.True(cluster.Where("vm").Count == 1, cluster.Tail());
        Assert.True(cluster.Violations.Count == 0, cluster.Tail());
    }

    [Theory]
    [InlineData("succeeds", "joins")]
    [InlineData("succeeds", "is confirmed")]
    [InlineData("loses its manager", "joins")]
    [InlineData("loses its manager", "is confirmed")]
    public void A_service_that_has_reached_a_target_after_its_reset_is_not_started_again(string sourceFate, string targetFate)
    {
        var cluster = BeginSlowMigration(hasDevice: false);
        var target = cluster[2];
        BootWithoutCluster(cluster, target);
        if (sourceFate == "loses its manager") cluster.RestartManager(cluster[3]);

        AssertAtMostOne(cluster.WatchCopies("vm", 300_000));
        cluster.AssertRunsOn("vm", target.Name);

        cluster.Prefer(cluster[1], "vm", "node1", score: 1000);
        if (targetFate == "joins")
        {
            target.StartRing();
            target.StartManager();
        }
        else
        {
            target.PowerOff();
            Assert.IsType<FencingEnded>(cluster.Ask(cluster[1], id => new ConfirmFenced(id, target.Name, Force: true, "test")));
        }

        cluster.RunFor(60_000);
        cluster.AssertRunsOn("vm", "node1");
        Assert.Empty(cluster.Violations);
    }

    [Fact]
    public void Without_the_record_the_checkers_find_a_second_copy()
    {
        var cluster = BeginSlowMigration(hasDevice: false);
        cluster.Mutation = ManagerMutation.MigrationsForgotten;
        BootWithoutCluster(cluster, cluster[2]);
        cluster.RestartManager(cluster[3]);
        cluster.RunFor(300_000);

        Assert.Contains(cluster.Violations, violation => violation.StartsWith("RES-1: vm is started", StringComparison.Ordinal));
    }

    [Fact]
    public void A_device_fences_the_target_again_if_the_result_of_the_source_is_lost()
    {
        var cluster = BeginSlowMigration(hasDevice: true);
        BootWithoutCluster(cluster, cluster[2]);
        cluster.RestartManager(cluster[3]);

        AssertAtMostOne(cluster.WatchCopies("vm", 300_000));
        cluster.AssertRunsOn("vm", "node3");
        Assert.Equal(2, cluster[1].Core.GetFencingHistory().Count);
        Assert.Empty(cluster.Violations);
    }

    [Theory]
    [InlineData("fails", false)]
    [InlineData("fails", true)]
    [InlineData("times out", false)]
    [InlineData("times out", true)]
    public void A_target_that_dies_for_good_is_fenced_once_and_holds_nothing_up(string agentFate, bool hasDevice)
    {
        var cluster = BeginSlowMigration(hasDevice, durationMs: agentFate == "fails" ? 200_000 : 700_000);
        cluster[2].RestartsAfterFencing = false;
        cluster[2].PowerOff();
        cluster.RunFor(400_000);

        cluster.AssertRunsOn("vm", "node3");
        Assert.Single(cluster[1].Core.GetFencingHistory());
        Assert.Empty(cluster[1].Core.State!.Migrations);
        Assert.Empty(cluster.Violations);
    }

    [Fact]
    public void A_target_that_stops_in_maintenance_with_the_service_is_not_taken_for_reset()
    {
        var cluster = BeginSlowMigration(hasDevice: false, durationMs: 2000);
        Maintain(cluster, "true");
        cluster.RunFor(5000);
        cluster.StopManager(cluster[2]);
        cluster[2].StopRing();
        Maintain(cluster, "false");

        AssertAtMostOne(cluster.WatchCopies("vm", 180_000));
        cluster.AssertRunsOn("vm", "node2");
    }

    [Fact]
    public void The_service_keeps_running_on_the_target_while_the_source_cannot_be_fenced()
    {
        var cluster = BeginSlowMigration(hasDevice: false, durationMs: 2000);
        Maintain(cluster, "true");
        cluster.RunFor(5000);
        cluster.StopManager(cluster[3]);
        cluster[3].StopRing();
        Maintain(cluster, "false");
        cluster.RunFor(120_000);

        cluster.AssertRunsOn("vm", "node2");
    }

    [Fact]
    public void A_target_does_not_shut_down_before_the_service_has_arrived()
    {
        var cluster = BeginSlowMigration(hasDevice: true);
        cluster[2].Request(id => new ShutDown(id));

        AssertAtMostOne(cluster.WatchCopies("vm", 300_000));
        cluster.AssertRunsOn("vm", "node3");
        Assert.Equal(0, cluster[2].ExitCode);
        AssertNeverReset(cluster[2]);
    }

    private static void Maintain(SimCluster cluster, string value) => cluster.Modify(
        cluster[1], "crm_config", $"<cluster_property_set id='switches'>{Pair("maintenance-mode", value)}</cluster_property_set>");

    /// <summary>The service begins to migrate from node3 to node2.</summary>
    private static SimCluster BeginSlowMigration(bool hasDevice, int durationMs = 200_000)
    {
        var plans = new ServicePlans();
        plans.AddMigratable("vm", 3);
        var cluster = hasDevice ? StartWithDevice(plans, nodes: 3) : StartWithWatchdogs(plans, nodes: 3);
        var source = cluster[3];
        cluster.Devices.ManagerStartMs = 600_000;
        cluster.SetDefault(source, "op_defaults", "timeout", "300s");
        cluster.AssertRunsOn("vm", source.Name);
        source.Agents.DurationMs = durationMs;
        cluster.Prefer(source, "vm", "node2", score: 1000);
        cluster.RunUntil(() => source.Agents.IsBusy, "the migration has begun");
        source.Agents.DurationMs = 20;
        return cluster;
    }

    /// <summary>The host fails and boots without the cluster, but its hypervisor takes the machine.</summary>
    private static void BootWithoutCluster(SimCluster cluster, SimNode target)
    {
        target.PowerOff();
        cluster.RunFor(40_000);
        target.PowerOn(managerStartMs: 600_000);
        target.StopRing();
        cluster.AssertRunsOn("vm", "node3");
    }
}
