using Mainstay.Simulator;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Hosts that are up again before what they ran has been recovered.</summary>
public sealed class ReturnedNodesTests
{
    [Fact]
    public void The_promoted_role_goes_to_another_node_though_the_fenced_one_is_back_first()
    {
        var cluster = Start();
        var lost = cluster.Nodes.Single(node => node.Agents.IsPromoted("db"));
        foreach (var node in cluster.Nodes) node.Agents.DurationMs = 2000;
        lost.PowerOff();
        cluster.RunUntil(() => lost.IsRunning && lost.Core.Mode == ReplicaMode.Member, "it is back");
        Assert.DoesNotContain(cluster.Nodes, node => node.Agents.IsPromoted("db"));
        cluster.RunUntil(() => cluster.Nodes.Exists(node => node.Agents.IsPromoted("db")), "another one is promoted");
        Assert.False(lost.Agents.IsActive("db"));
        Assert.False(cluster[3].Core.GetStatus().IsIdle);

        cluster.RunUntilIdle();
        Assert.Equal(3, cluster.Where("db").Count);
        Assert.False(lost.Agents.IsPromoted("db"));
        Assert.Empty(cluster.Violations);
    }

    [Fact]
    public void Nobody_waits_long_for_a_recovery_that_takes_its_time()
    {
        var cluster = Start();
        var lost = cluster.Nodes.Single(node => node.Agents.IsPromoted("db"));
        var slow = cluster.Nodes.First(node => node != lost);
        slow.Agents.DurationMs = 300_000;
        lost.PowerOff();
        cluster.RunUntil(() => lost.IsRunning && lost.Core.Mode == ReplicaMode.Member, "it is back");
        cluster.RunUntil(() => lost.Agents.IsBusy, "it gets work", limitMs: 25_000);
        Assert.Empty(cluster.Violations);
    }

    [Fact]
    public void No_start_waits_for_a_fenced_node_whose_manager_does_not_return()
    {
        var plans = new ServicePlans();
        plans.AddDevice(3, isUnfencing: false);
        plans.AddGroup("site", "ip", "web");
        var cluster = new SimCluster(3, plans.ToXml(3));
        cluster.StartAll();
        cluster.RunFor(30_000);
        cluster.Devices.ManagerStartMs = 3_600_000;
        foreach (var node in cluster.Nodes) node.Agents.DurationMs = 3000;
        var lost = cluster.Nodes.Single(node => node.Agents.IsActive("web"));

        lost.PowerOff();
        cluster.RunFor(60_000);

        var heir = Assert.Single(cluster.Nodes, node => node.Agents.IsActive("web"));
        Assert.True(heir.Core.GetStatus().Nodes.Single(node => node.Name == lost.Name).IsPending);

        lost.StartManager();
        cluster.RunFor(60_000);

        Assert.NotEmpty(heir.Core.State!.FindNode(lost.Name)!.History);
        Assert.Single(cluster.Where("web"));
        Assert.Empty(cluster.Violations);
    }

    private static SimCluster Start()
    {
        var plans = new ServicePlans();
        plans.AddDevice(3, isUnfencing: false);
        plans.AddPromotable("db", notifies: true, address: null);
        plans.AddSingle("mail");
        var cluster = new SimCluster(3, plans.ToXml(3));
        cluster.Shared.Add("db");
        cluster.Scores = new PromotionScores(cluster, new Prng(1, stream: 4));
        cluster.Scores.Resources.Add("db");
        cluster.StartAll();
        cluster.RunUntilIdle();
        cluster.RunUntil(() => cluster.Nodes.Exists(node => node.Agents.IsPromoted("db")), "one is promoted");
        cluster.RunUntilIdle();
        return cluster;
    }
}
