using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A node without quorum wants to restart a service, and holds the start back because its lease has ended.</summary>
public sealed class HeldBackStartTests
{
    [Fact]
    public void The_report_of_a_merged_ring_starts_nothing_before_its_managers_have_joined()
    {
        var cluster = CutOffAndTakeOver();
        var merged = new RingQuorum(true, [1, 2, 3], 3, 3, 2);

        cluster[1].Input(cluster[1].Run, new QuorumInput(merged));
        cluster.Ring.Reconfigure(_ => 0);
        cluster.RunFor(10_000);

        Assert.True(cluster.Violations.Count == 0, cluster.Tail());
        Assert.Single(cluster.Where("db"));
    }

    [Fact]
    public void The_start_waits_for_the_fencing_of_the_node_that_has_taken_over()
    {
        var cluster = CutOffAndTakeOver();

        cluster[3].KillManager();
        cluster.Ring.Reconfigure(node => node.Id == 2 ? 1 : 0);
        cluster.RunUntil(() => cluster[1].Agents.IsActive("db"), "db is back", 120_000);

        Assert.True(cluster.Violations.Count == 0, cluster.Tail());
    }

    [Fact]
    public void The_start_does_not_wait_for_a_node_that_was_removed()
    {
        var cluster = CutOffAndTakeOver();
        cluster[2].PowerOff();
        cluster[3].PowerOff();
        cluster.Ring.Reconfigure(_ => 0);
        cluster[3].PowerOn(managerStartMs: 0);
        cluster.RunFor(4000);
        Assert.Empty(cluster.Where("db"));

        var removal = new CibChange { Operation = "delete", Scope = "nodes", Xml = """<node id="2"/>""" };
        cluster[1].Request(id => new ChangeCib(id, removal, IsDryRun: false));
        cluster.RunFor(1000);
        var remaining = cluster.Directory.Where(node => node.NodeId != 2).ToList();
        cluster[1].Input(cluster[1].Run, new NodeListInput(remaining));
        cluster[3].Input(cluster[3].Run, new NodeListInput(remaining));
        cluster.RunFor(1000);

        Assert.True(cluster.Where("db") is ["node1"], cluster.Tail());
    }

    private static SimCluster CutOffAndTakeOver()
    {
        var plans = new ServicePlans();
        plans.AddSingle("db");
        plans.Locate("db", "node1", "100");
        plans.Locate("db", "node2", "50");
        plans.Options[SelfFencingFaults.Option] = SelfFencingFaults.Automatic;
        plans.Options["no-quorum-policy"] = "freeze";
        var cluster = new SimCluster(3, plans.ToXml(3));
        cluster.Nodes.ForEach(node => node.Watchdog.Device.TimeoutMs = 5000);
        cluster.StartAll();
        cluster.RunFor(9500);

        // The monitor at 20 s finds the crash. By then the lease has ended, but the watchdog has not fired.
        cluster.Ring.Reconfigure(node => node.Id == 1 ? 1 : 0);
        cluster.RunFor(5000);
        cluster[1].Agents.Crash("db");
        cluster.RunUntil(() => cluster[2].Agents.IsActive("db"), "node2 has taken over");
        Assert.Contains(cluster[1].Core.GetStatus().Pending, action => action.Key == "db_start_0");
        return cluster;
    }
}
