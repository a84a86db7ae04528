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

    [Fact]
    public void A_new_plan_between_the_demote_and_the_stop_does_not_lose_a_changed_parameter()
    {
        var plans = new ServicePlans();
        plans.AddDevice(1, isUnfencing: false);
        plans.AddPromotable("db", notifies: true, address: null);
        var cluster = new SimCluster(1, plans.ToXml(1));
        var agents = cluster[1].Agents;
        cluster.Scores = new PromotionScores(cluster, new Prng(1, stream: 4));
        cluster.Scores.Resources.Add("db");
        cluster.Shared.Add("db");
        cluster.StartAll();
        cluster.RunUntil(() => agents.IsPromoted("db"), "it is promoted");
        cluster.RunUntilIdle();
        agents.History.Clear();
        agents.DurationMs = 2000;

        // The agent changes its promotion score while it demotes, which makes the new plan.
        var change = new CibChange
        {
            Operation = "modify",
            Scope = "resources",
            Xml = $"""
                <primitive id="db"><instance_attributes id="db-parameters">
                  <nvpair id="db-changed" name="{SimAgentType.FixedParameter}" value="1"/>
                </instance_attributes></primitive>
                """,
        };
        cluster[1].Request(id => new ChangeCib(id, change, IsDryRun: false));
        cluster.RunFor(60_000);

        var changes = agents.History.Where(call => !call.StartsWith("notify", StringComparison.Ordinal));
        Assert.Equal(["demote db", "stop db", "start db", "promote db"], changes);
        Assert.Empty(cluster.Violations);
    }
}
