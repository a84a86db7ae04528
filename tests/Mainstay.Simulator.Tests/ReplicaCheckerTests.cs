using Mainstay.Simulator.Manager;

namespace Mainstay.Simulator.Tests;

public sealed class ReplicaCheckerTests
{
    [Fact]
    public void A_replica_that_differs_in_one_history_is_found()
    {
        var plans = new ServicePlans();
        plans.AddDevice(3, isUnfencing: false);
        plans.AddSingle("db");
        var cluster = new SimCluster(3, plans.ToXml(3));
        cluster.StartAll();
        cluster.RunFor(10_000);
        cluster.CheckReplicas();
        Assert.Empty(cluster.Violations);

        cluster[3].Core.State!.Data.Nodes[1].History["db"].Entries.RemoveAt(0);
        cluster.CheckReplicas();

        Assert.StartsWith("REP-1: node3 and node1 differ", Assert.Single(cluster.Violations), StringComparison.Ordinal);
    }
}
