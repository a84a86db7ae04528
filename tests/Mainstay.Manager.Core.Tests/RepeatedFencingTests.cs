using Mainstay.Simulator.Manager;
using Mainstay.Simulator.Manager.Checkers;
using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A host that a device has reset is not reset again without need.</summary>
public sealed class RepeatedFencingTests
{
    [Theory]
    [InlineData(70_000)]
    [InlineData(540_000)]
    public void A_host_boots_although_its_device_reports_each_reset_as_a_failure(int bootMs)
    {
        var (cluster, resets) = LoseHostBehind(DeviceMood.DeniesSuccess);

        // A reset during the boot begins the boot again, which the simulated hosts leave to this scene.
        var host = cluster[1];
        for (var attempt = 0; attempt < 100 && !host.IsPowered; attempt++)
        {
            var before = resets.Count;
            if (!cluster.TryRunUntil(() => resets.Count > before, bootMs)) host.PowerOn(managerStartMs: 2000);
        }

        cluster.RunFor(30_000);

        Assert.NotEqual(0, resets.Count);
        Assert.Equal(2, host.Boot);
        Assert.Single(cluster.Where("db"));
    }

    [Fact]
    public void The_attempts_go_on_after_the_pause_for_a_boot()
    {
        var (cluster, _) = LoseHostBehind(DeviceMood.Fails);
        cluster.RunUntil(() => PauseMs(cluster) == FencingBackOff.BootPauseMs, "the long pause", limitMs: 400_000);

        cluster.RunFor(FencingBackOff.BootPauseMs + 1000);
        Assert.Equal(FencingBackOff.PauseMaxMs, PauseMs(cluster));
        cluster.Devices.Mood = DeviceMood.Works;

        cluster.RunUntil(() => cluster.Where("db").Count == 1, "the recovery", FencingBackOff.PauseMaxMs + 1000);
    }

    [Fact]
    public void A_host_that_stays_on_the_ring_gets_no_pause_for_a_boot()
    {
        var cluster = StartWithDevice(ServiceOn("node1"), nodes: 3);
        cluster.Devices.Mood = DeviceMood.Fails;
        cluster[1].KillManager();

        Assert.False(cluster.TryRunUntil(() => PauseMs(cluster) > FencingBackOff.PauseMaxMs, limitMs: 600_000));
        Assert.Equal(FencingBackOff.PauseMaxMs, PauseMs(cluster));
    }

    [Theory]
    [InlineData(3, HelloCommand.Release5Protocol, 1)]
    [InlineData(3, HelloCommand.Release4Protocol, 2)] // All members must apply the same rule.
    [InlineData(2, HelloCommand.Release5Protocol, 2)] // The lost one of two nodes has quorum, and may fence back.
    public void A_host_that_joins_and_is_lost_before_its_device_answers_is_fenced_once(int nodes, int protocolOfLast, int expected)
    {
        var plans = ServiceOn("node1");
        plans.AddDevice(nodes, isUnfencing: false);
        var cluster = new SimCluster(nodes, plans.ToXml(nodes)) { IsTwoNode = nodes == 2 };
        cluster[nodes].OwnProtocol = protocolOfLast;
        Start(cluster);
        var host = cluster[1];
        var resets = cluster.Add(new ResetCounter());
        cluster.Nodes.ForEach(node => node.FencingReplyMs = 30_000);
        host.PowerOff();
        cluster.RunFor(10_000);
        Assert.True(cluster[2].Core.State!.IsMember(host.Id), cluster.Tail());
        Assert.Empty(cluster.Where("db"));

        host.PowerOff();
        cluster.RunUntil(() => cluster.Where("db").Count == 1, "the service is recovered", 180_000);

        Assert.Equal(expected, resets.Count);
        Assert.Empty(cluster.Violations);
    }

    private static (SimCluster Cluster, ResetCounter Resets) LoseHostBehind(DeviceMood mood)
    {
        var cluster = StartWithDevice(ServiceOn("node1"), nodes: 3);
        cluster.AssertRunsOn("db", "node1");
        cluster.Devices.Mood = mood;
        cluster[1].RestartsAfterFencing = false;
        cluster[1].PowerOff();
        return (cluster, cluster.Add(new ResetCounter()));
    }

    private static int? PauseMs(SimCluster cluster) => cluster[2].Core.State!.Data.FencingTroubles.Values.SingleOrDefault()?.PauseMs;

    private sealed class ResetCounter : ManagerChecker
    {
        public int Count { get; private set; }

        public override void Fenced(SimNode by, SimHost target, string action, DeviceMood mood, bool saysSuccess) => Count++;
    }
}
