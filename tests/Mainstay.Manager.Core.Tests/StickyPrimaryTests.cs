using Mainstay.Cib;
using Mainstay.Simulator.Manager;
using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests;

/// <summary>The primary of <c>db</c> runs on node1, and its address <c>ip</c> has a large stickiness.</summary>
public sealed class StickyPrimaryTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void The_primary_stays_while_its_address_is_stopped_only_for_a_restart(bool isMarked)
    {
        var cluster = StartPrimary();
        PreferPrimary(cluster, "node2", score: 5000);
        var mark = RestartMark.For("ip").ToString();

        if (isMarked) cluster.Modify(cluster[1], "crm_config", mark);
        SetAddress(cluster, "target-role", "Stopped");
        cluster.SetProperty(cluster[1], "colour", "blue");
        cluster.RunFor(10_000);
        Assert.Empty(cluster.Where("ip"));
        SetAddress(cluster, "target-role", "Started");
        cluster.Change(cluster[1], new CibChange { Operation = "delete", Scope = "crm_config", Xml = mark });
        cluster.RunFor(30_000);

        cluster.AssertRunsOn("ip", isMarked ? "node1" : "node2");
        Assert.Equal(isMarked, !cluster[1].Agents.History.Contains("demote db"));
    }

    [Fact]
    public void A_mark_that_is_left_on_an_enabled_resource_keeps_no_stickiness()
    {
        var cluster = StartPrimary();
        PreferPrimary(cluster, "node2", score: 5000);
        cluster.Modify(cluster[1], "crm_config", RestartMark.For("ip").ToString());

        cluster.SetProperty(cluster[1], "stop-all-resources", "true");
        cluster.RunFor(10_000);
        cluster.SetProperty(cluster[1], "stop-all-resources", "false");
        cluster.RunFor(30_000);

        cluster.AssertRunsOn("ip", "node2");
    }

    [Fact]
    public void A_failed_probe_elsewhere_leaves_the_stickiness_with_the_running_address()
    {
        var cluster = StartPrimary();
        PreferPrimary(cluster, "node2", score: 5000);

        FailProbe(cluster, cluster[3]);

        AssertPrimaryHasStayed(cluster);
    }

    [Fact]
    public void A_failed_probe_beside_the_primary_keeps_the_stickiness()
    {
        var cluster = StartPrimary();
        PreferPrimary(cluster, "node2", score: 5000);

        FailProbe(cluster, cluster[1]);

        AssertPrimaryHasStayed(cluster);
    }

    [Fact]
    public void Of_two_failed_probes_the_one_beside_the_primary_keeps_the_stickiness()
    {
        var cluster = StartPrimary();
        PreferPrimary(cluster, "node2", score: 5000);
        cluster[1].Agents.FailOnce["ip_monitor"] = 1;

        FailProbe(cluster, cluster[3]);

        AssertPrimaryHasStayed(cluster);
    }

    private static SimCluster StartPrimary()
    {
        var plans = new ServicePlans();
        plans.AddPromotable("db", notifies: false, address: "ip");
        var cluster = StartWithDevice(plans, nodes: 3);
        PreferPrimary(cluster, "node1", score: 2000);
        SetAddress(cluster, "resource-stickiness", "100000");
        cluster.AssertRunsOn("ip", "node1");
        cluster[1].Agents.History.Clear();
        return cluster;
    }

    private static void PreferPrimary(SimCluster cluster, string node, int score)
    {
        var location = $"<rsc_location id='on-{node}' rsc='db-clone' role='Promoted' node='{node}' score='{score}'/>";
        cluster.Modify(cluster[1], "constraints", location);
        cluster.RunFor(10_000);
    }

    private static void SetAddress(SimCluster cluster, string name, string value)
    {
        var set = $"<meta_attributes id='ip-own'>{Pair(name, value)}</meta_attributes>";
        cluster.Modify(cluster[1], "resources", $"<primitive id='ip'>{set}</primitive>");
        cluster.RunFor(10_000);
    }

    private static void FailProbe(SimCluster cluster, SimNode node)
    {
        node.Agents.FailOnce["ip_monitor"] = 1;
        cluster.Refresh(cluster[1], "ip");
        cluster.RunFor(30_000);
        Assert.Empty(node.Agents.FailOnce);
    }

    private static void AssertPrimaryHasStayed(SimCluster cluster)
    {
        Assert.DoesNotContain("demote db", cluster[1].Agents.History);
        cluster.AssertRunsOn("ip", "node1");
    }
}
