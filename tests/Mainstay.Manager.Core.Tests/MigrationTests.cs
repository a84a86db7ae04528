using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Live migrations that something comes between.</summary>
public sealed class MigrationTests
{
    [Fact]
    public void A_migration_that_is_given_up_within_a_second_leaves_nothing_to_put_right()
    {
        var cluster = Start();
        var source = cluster.Nodes.Single(node => node.Agents.IsActive("vm"));
        var target = cluster.Nodes.First(node => node != source);
        cluster.Prefer("vm", target);
        cluster.RunUntil(() => source.Agents.IsBusy, "the migration begins");
        cluster.Prefer("vm", source);
        cluster.RunUntil(() => target.Agents.History.Contains("stop vm"), "the migration is given up");
        cluster.Prefer("vm", target);
        cluster.RunUntilIdle();
        Assert.Equal([target.Name], cluster.Where("vm"));
        Assert.True(cluster.Now < 1000, cluster.Tail());

        var done = target.Agents.History.Count;
        cluster.RunFor(1_000_000);
        Assert.True(done == target.Agents.History.Count, cluster.Tail());
        Assert.Empty(cluster.Violations);
    }

    [Fact]
    public void A_migration_to_a_node_that_the_resource_has_left_since_is_not_taken_for_the_next_one()
    {
        var cluster = Start();
        var first = cluster.Nodes.Single(node => node.Agents.IsActive("vm"));
        var second = cluster.Nodes.First(node => node != first);
        foreach (var target in (SimNode[])[second, first])
        {
            cluster.Prefer("vm", target);
            cluster.RunFor(5000);
            Assert.Equal([target.Name], cluster.Where("vm"));
        }

        var left = cluster[1].Core.State!.Data.Nodes[second.Id].History["vm"].Entries;
        var there = cluster[1].Core.State!.Data.Nodes[first.Id].History["vm"].Entries;
        Assert.DoesNotContain("vm_migrate_from_0", left.Keys);
        Assert.True(left["vm_migrate_to_0"].LastChange > there["vm_last_0"].LastChange);
    }

    [Fact]
    public void The_brief_cib_has_all_probes_of_a_resource_once_it_has_migrated()
    {
        var cluster = Start();
        int Histories() => cluster[1].Core.GetBriefCib().Root.Descendants("lrm_resource").Count(one => (string?)one.Attribute("id") == "vm");
        Assert.Equal(1, Histories());
        cluster.Prefer("vm", cluster.Nodes.First(node => !node.Agents.IsActive("vm")));
        cluster.RunFor(5000);
        Assert.Equal(3, Histories());
    }

    private static SimCluster Start()
    {
        var plans = new ServicePlans();
        plans.AddDevice(3, isUnfencing: false);
        plans.AddMigratable("vm", 3);
        var cluster = new SimCluster(3, plans.ToXml(3));
        cluster.StartAll();
        cluster.RunUntilIdle();
        return cluster;
    }
}
