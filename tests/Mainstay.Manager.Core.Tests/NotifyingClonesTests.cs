using Mainstay.Simulator;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Clones that have nothing to do with each other, and whose agents take time for each notification.</summary>
public sealed class NotifyingClonesTests
{
    [Fact]
    public void No_clone_keeps_another_from_being_promoted()
    {
        string[] clones = ["db", "cache", "disk"];
        var plans = new ServicePlans();
        plans.AddDevice(2, isUnfencing: false);
        foreach (var clone in clones) plans.AddPromotable(clone, notifies: true, address: null);
        var cluster = new SimCluster(2, plans.ToXml(2));
        cluster.Scores = new PromotionScores(cluster, new Prng(1, stream: 4));
        cluster.Scores.Resources.UnionWith(clones);
        cluster.Shared.UnionWith(clones);
        foreach (var node in cluster.Nodes) node.Agents.DurationMs = 2000;

        cluster.StartAll();

        // A clone needs only a few actions of at most two seconds each. With repeated notifications this took a minute.
        cluster.RunUntil(
            () => clones.All(clone => cluster.Nodes.Exists(node => node.Agents.IsPromoted(clone))),
            "all are promoted",
            limitMs: 20_000);
        Assert.Empty(cluster.Violations);
    }
}
