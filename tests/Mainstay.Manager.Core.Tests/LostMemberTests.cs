using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A member is lost in the middle of an action, and never comes back.</summary>
public sealed class LostMemberTests
{
    [Fact]
    public void The_cluster_becomes_idle()
    {
        var plans = new ServicePlans();
        plans.AddDevice(3, isUnfencing: false);
        plans.AddSingle("db");
        plans.Locate("db", "node3", "100");
        var cluster = new SimCluster(3, plans.ToXml(3));
        cluster.StartAll();
        cluster.RunUntilIdle();
        var lost = cluster[3];
        Assert.NotEqual(lost.Name, lost.Core.GetStatus().Coordinator);
        lost.Agents.DurationMs = 5000;
        lost.Agents.Crash("db");
        cluster.RunUntil(() => lost.Agents.IsBusy, "the recovery begins");

        lost.RestartsAfterFencing = false;
        lost.PowerOff();
        cluster.RunFor(120_000);

        Assert.Single(cluster.Where("db"));
        Assert.True(cluster.IsIdle(), cluster.Tail());
    }

    [Fact]
    public void The_cluster_becomes_idle_if_the_order_comes_after_the_departure()
    {
        var plans = new ServicePlans();
        plans.AddDevice(3, isUnfencing: false);
        plans.AddSingle("db");
        plans.Locate("db", "node3", "100");
        var cluster = new SimCluster(3, plans.ToXml(3));
        cluster.StartAll();
        cluster.RunUntilIdle();
        var lost = cluster[3];
        lost.Agents.Crash("db");
        cluster.RunUntil(() => cluster[1].Outgoing.Any(IsOrder), "the coordinator has sent the stop");

        lost.RestartsAfterFencing = false;
        lost.PowerOff();
        cluster.RunFor(120_000);

        Assert.Single(cluster.Where("db"));
        Assert.True(cluster.IsIdle(), cluster.Tail());

        static bool IsOrder(byte[] message) => new SimMessage(0, 1, message).ToInput().Decoded is DispatchCommand;
    }
}
