using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A failure can outlast its <c>failure-timeout</c> before the cluster is able to do anything about it.</summary>
public sealed class ExpiredFailureTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_service_that_died_while_the_ring_was_silent_is_recovered(bool isNodeLost)
    {
        var (cluster, owner) = Start();
        cluster.Nodes.ForEach(node => node.IsRingSilent = true);
        owner.Agents.Crash("db");
        cluster.RunFor(45_000);
        if (isNodeLost) cluster.Nodes.First(node => node != owner).PowerOff();
        cluster.Nodes.ForEach(node => node.IsRingSilent = false);

        Assert.True(cluster.TryRunUntil(() => cluster.Where("db").Count == 1, 60_000), cluster.Tail());
    }

    [Fact]
    public void A_service_that_died_while_its_node_was_outside_the_cluster_is_recovered()
    {
        var (cluster, owner) = Start();

        // The others cannot fence the node, so it joins again with the history that it has kept for itself.
        cluster.Devices.Mood = DeviceMood.Fails;
        owner.StopRing();
        owner.Agents.Crash("db");
        cluster.RunFor(45_000);
        owner.StartRing();

        Assert.True(cluster.TryRunUntil(() => cluster.Where("db").Count == 1, 60_000), cluster.Tail());
        cluster.RunUntilIdle();
    }

    private static (SimCluster Cluster, SimNode Owner) Start()
    {
        var plans = new ServicePlans { FailureTimeoutSeconds = 20 };
        plans.AddDevice(3, isUnfencing: false);
        plans.AddSingle("db");
        var cluster = new SimCluster(3, plans.ToXml(3));
        cluster.StartAll();
        cluster.RunUntil(() => cluster.Where("db").Count == 1, "db runs");
        cluster.RunUntilIdle();
        return (cluster, cluster.Nodes.Single(node => node.Agents.IsActive("db")));
    }
}
