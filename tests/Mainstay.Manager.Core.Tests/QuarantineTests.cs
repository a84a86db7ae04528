using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>The resource db prefers node3, which keeps failing.</summary>
public sealed class QuarantineTests
{
    [Fact]
    public void The_third_failure_keeps_a_service_away_until_the_quarantine_ends()
    {
        var cluster = Start("10min");
        Fail(cluster, times: 2);
        Assert.Equal(["node3"], cluster.Where("db"));

        Fail(cluster, times: 1);
        var refuge = Assert.Single(cluster.Where("db"));
        Assert.NotEqual("node3", refuge);

        cluster[1].KillManager();
        cluster.RunFor(500);
        cluster[1].StartManager();
        Settle(cluster);
        Assert.Equal([refuge], cluster.Where("db"));

        cluster.RunFor(10 * 60_000);
        Assert.Equal(["node3"], cluster.Where("db"));
    }

    [Fact]
    public void A_quarantined_node_runs_what_no_other_can_and_keeps_it()
    {
        var cluster = Start("2h");
        Fail(cluster, times: 3);

        SetOthersStandby(cluster, "on");
        Assert.Equal(["node3"], cluster.Where("db"));

        SetOthersStandby(cluster, "off");
        Assert.Equal(["node3"], cluster.Where("db"));
    }

    [Fact]
    public void A_service_does_not_displace_another_to_avoid_the_node()
    {
        var cluster = Start("2h", "<rsc_colocation id='apart' rsc='grp' with-rsc='db' score='-INFINITY'/>");
        Fail(cluster, times: 3);
        var home = cluster.Where("web").ToList();

        var change = new AttributeChange { Name = "standby", Node = Assert.Single(cluster.Where("db")), Value = "on" };
        cluster[1].Request(id => new SetAttribute(id, change, DampeningMs: null));
        Settle(cluster);

        Assert.Equal(["node3"], cluster.Where("db"));
        Assert.Equal(home, cluster.Where("web"));
    }

    [Fact]
    public void A_cleanup_of_the_history_ends_the_quarantine()
    {
        var cluster = Start("2h");
        Fail(cluster, times: 3);

        cluster[2].Request(id => new ForgetFencing(id, "node3"));
        Settle(cluster);

        Assert.Equal(["node3"], cluster.Where("db"));
    }

    [Fact]
    public void A_cluster_without_the_property_keeps_its_behaviour()
    {
        var cluster = Start(time: null);
        Fail(cluster, times: 3);

        Assert.Equal(["node3"], cluster.Where("db"));
    }

    [Fact]
    public void Fencings_by_hand_do_not_count()
    {
        var cluster = Start("2h");
        for (var round = 0; round < 3; round++)
        {
            cluster[1].Request(id => new FenceNode(id, "node3", "reboot", 60_000, 0, 0, "pcs"));
            BringBack(cluster);
        }

        Assert.Equal(["node3"], cluster.Where("db"));
    }

    [Theory]
    [InlineData(new long[] { 0, 1800, 3600 }, 3600L)]
    [InlineData(new long[] { 0, 1800, 3601 }, null)]
    [InlineData(new long[] { 0, 10, 20, 4000 }, 20L)]
    [InlineData(new long[] { 900_000, 900_001, 900_002 }, null)]
    public void Three_failures_must_lie_within_an_hour_of_the_past(long[] failures, long? end) =>
        Assert.Equal(end, NodeQuarantine.LastSeriesEnd(failures, now: 5000));

    private static SimCluster Start(string? time, string constraint = "")
    {
        var option = time is null ? "" : $"<nvpair id='q' name='node-quarantine-time' value='{time}'/>";
        var configuration = Configurations.Standard(3, option).Replace(
            "<constraints/>",
            $"<constraints><rsc_location id='home' rsc='db' node='node3' score='INFINITY'/>{constraint}</constraints>",
            StringComparison.Ordinal);
        var cluster = new SimCluster(3, configuration, seed: 1, new RealPlanner());
        cluster.StartAll();
        Settle(cluster);
        return cluster;
    }

    private static void SetOthersStandby(SimCluster cluster, string value)
    {
        foreach (var node in new[] { "node1", "node2" })
        {
            var change = new AttributeChange { Name = "standby", Node = node, Value = value };
            cluster[1].Request(id => new SetAttribute(id, change, DampeningMs: null));
        }

        Settle(cluster);
    }

    private static void Fail(SimCluster cluster, int times)
    {
        for (var round = 0; round < times; round++)
        {
            cluster[3].PowerOff();
            BringBack(cluster);
        }
    }

    private static void BringBack(SimCluster cluster)
    {
        cluster.RunFor(30_000);
        if (!cluster[3].IsRunning) cluster[3].PowerOn();
        Settle(cluster);
    }

    private static void Settle(SimCluster cluster)
    {
        cluster.RunFor(5000);
        cluster.RunUntilIdle();
        cluster.CheckReplicas();
        Assert.Empty(cluster.Violations);
    }
}
