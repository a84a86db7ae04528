using Mainstay.Simulator;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>What depends on a service that is being looked for.</summary>
public sealed class AwaitedProbesTests
{
    [Fact]
    public void The_address_of_a_running_database_stays_up_while_that_one_is_looked_for()
    {
        var (cluster, node) = Start();
        Refresh(cluster);
        cluster.RunFor(10_000);

        Assert.Contains("monitor db", node.Agents.History);
        Assert.DoesNotContain("stop ip", node.Agents.History);
        Assert.Empty(cluster.Violations);
    }

    [Theory]
    [InlineData("is-managed", "false", "<rsc_order id='needs' first='db' then='web'/>")]
    [InlineData("is-managed", "false", "<rsc_colocation id='needs' rsc='web' with-rsc='db' score='INFINITY'/>")]
    [InlineData("maintenance", "true", "<rsc_colocation id='needs' rsc='web' with-rsc='db' score='INFINITY'/>")]
    public void A_service_stays_up_while_an_unmanaged_one_that_it_needs_is_looked_for(string name, string value, string constraint)
    {
        var plans = new ServicePlans();
        plans.AddDevice(3, isUnfencing: false);
        plans.AddSingle("db");
        plans.AddSingle("web");
        var cluster = new SimCluster(3, plans.ToXml(3));
        cluster.StartAll();
        cluster.RunUntilIdle();
        Modify(cluster, "constraints", constraint);
        var setting = $"<meta_attributes id='db-hold'><nvpair id='db-hold-1' name='{name}' value='{value}'/></meta_attributes>";
        Modify(cluster, "resources", $"<primitive id='db'>{setting}</primitive>");
        cluster.Nodes.ForEach(node => node.Agents.History.Clear());

        Refresh(cluster);
        cluster.RunFor(10_000);

        Assert.DoesNotContain(cluster.Nodes, node => node.Agents.History.Contains("stop web"));
        Assert.Single(cluster.Where("web"));
    }

    [Fact]
    public void The_address_of_a_database_that_is_found_dead_is_restarted()
    {
        var (cluster, node) = Start();
        node.Agents.Crash("db");
        Refresh(cluster);
        cluster.RunFor(10_000);

        Assert.Contains("stop ip", node.Agents.History);
        Assert.Single(cluster.Where("ip"));
        Assert.Empty(cluster.Violations);
    }

    [Fact]
    public void The_address_stays_up_although_a_node_without_a_manager_cannot_be_probed()
    {
        var (cluster, node) = Start();
        var absent = StopAnotherManager(cluster, node);
        cluster[1].Request(id => new CleanUp(id, "db", absent.Name, Operation: null, IntervalMs: null, IsRefresh: true));
        Refresh(cluster);
        cluster.RunFor(10_000);

        Assert.Contains("monitor db", node.Agents.History);
        Assert.DoesNotContain("stop ip", node.Agents.History);
    }

    [Fact]
    public void A_refresh_finds_and_recovers_a_dead_database_while_a_manager_is_stopped()
    {
        var (cluster, node) = Start();
        StopAnotherManager(cluster, node);
        cluster.Nodes.ForEach(other => other.Agents.Crash("db"));
        Refresh(cluster);
        cluster.RunFor(10_000);

        Assert.Single(cluster.Nodes, other => other.Agents.IsPromoted("db"));
        Assert.Empty(cluster.Violations);
    }

    private static void Modify(SimCluster cluster, string scope, string xml)
    {
        var change = new CibChange { Operation = "modify", Scope = scope, AllowCreate = true, Xml = xml };
        cluster[1].Request(id => new ChangeCib(id, change, IsDryRun: false));
        cluster.RunFor(1000);
    }

    private static SimNode StopAnotherManager(SimCluster cluster, SimNode primary)
    {
        var other = cluster.Nodes.Last(node => node != primary);
        other.Request(id => new ShutDown(id));
        cluster.RunUntil(() => !other.IsRunning && cluster.IsIdle(), "the manager has stopped");
        return other;
    }

    private static (SimCluster Cluster, SimNode Node) Start()
    {
        var plans = new ServicePlans();
        plans.AddDevice(3, isUnfencing: false);
        plans.AddPromotable("db", notifies: true, address: "ip");
        var cluster = new SimCluster(3, plans.ToXml(3));
        cluster.Shared.Add("db");
        cluster.Scores = new PromotionScores(cluster, new Prng(1, stream: 4));
        cluster.Scores.Resources.Add("db");
        cluster.StartAll();
        cluster.RunUntil(() => cluster.Nodes.Exists(node => node.Agents.IsActive("ip")), "the address is up");
        cluster.RunUntilIdle();
        var node = cluster.Nodes.Single(node => node.Agents.IsActive("ip"));
        node.Agents.History.Clear();
        return (cluster, node);
    }

    private static void Refresh(SimCluster cluster) =>
        cluster[1].Request(id => new CleanUp(id, "db", Node: null, Operation: null, IntervalMs: null, IsRefresh: true));
}
