using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A failure that the ring delivers later than its <c>failure-timeout</c> has expired before anything was done about it.</summary>
public sealed class ExpiredFailureTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_service_that_died_while_the_ring_was_silent_is_recovered(bool isNodeLost)
    {
        const string Defaults = """
            <rsc_defaults><meta_attributes id="d"><nvpair id="d-t" name="failure-timeout" value="20s"/></meta_attributes></rsc_defaults>
            """;
        var plans = new ServicePlans();
        plans.AddDevice(3, isUnfencing: false);
        plans.AddSingle("db");
        var cluster = new SimCluster(3, plans.ToXml(3).Replace("</configuration>", Defaults + "</configuration>", StringComparison.Ordinal));
        cluster.StartAll();
        cluster.RunUntil(() => cluster.Where("db").Count == 1, "db runs");
        cluster.RunUntilIdle();
        var owner = cluster.Nodes.Single(node => node.Agents.IsActive("db"));

        cluster.Nodes.ForEach(node => node.IsRingSilent = true);
        owner.Agents.Crash("db");
        cluster.RunFor(45_000);
        if (isNodeLost) cluster.Nodes.First(node => node != owner).PowerOff();
        cluster.Nodes.ForEach(node => node.IsRingSilent = false);

        Assert.True(cluster.TryRunUntil(() => cluster.Where("db").Count == 1, 60_000), cluster.Tail());
    }
}
