using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Node attributes: known to all members at once, shown in the CIB when their dampening is over.</summary>
public sealed class AttributeTests
{
    private static SimCluster Start(int nodes = 3)
    {
        var cluster = new SimCluster(nodes, Configurations.Standard(nodes));
        cluster.StartAll();
        cluster.RunUntilIdle();
        return cluster;
    }

    private static RequestAnswer Ask(SimNode node, SimCluster cluster, Func<long, Request> make)
    {
        var id = node.Request(make);
        cluster.RunUntil(() => node.Answers.ContainsKey(id), "an answer");
        return node.Answers[id];
    }

    private static void Set(
        SimCluster cluster, int node, string? value, long? dampening = null, DampeningMode use = DampeningMode.Always, string name = "load")
    {
        var change = new AttributeChange { Name = name, Value = value, DampeningUse = use };
        Assert.IsType<Accepted>(Ask(cluster[node], cluster, id => new SetAttribute(id, change, dampening)));
        cluster.RunFor(10);
    }

    /// <summary>Values by node as the given member answers queries.</summary>
    private static string Known(SimCluster cluster, int member, string name = "load") =>
        string.Join(' ', cluster[member].Core.GetAttributes().Where(view => view.Name == name).Select(view => $"{view.Node}={view.Value}"));

    /// <summary>Values by node in the status section of the given member's CIB.</summary>
    private static string Shown(SimCluster cluster, int member, string set = "instance_attributes", string name = "load") => string.Join(
        ' ',
        cluster[member].Core.GetCib().Status!.Elements("node_state").SelectMany(state => state
            .Elements("transient_attributes").Elements(set).Elements("nvpair")
            .Where(pair => pair.Value("name") == name)
            .Select(pair => $"{state.Value("uname")}={pair.Value("value")}")));

    private static void AssertEqualReplicas(SimCluster cluster)
    {
        cluster.RunFor(500);
        cluster.CheckReplicas();
        Assert.True(cluster.Violations.Count == 0, cluster.Tail());
    }

    [Fact]
    public void A_dampened_value_is_known_everywhere_at_once_and_shown_when_its_time_is_over()
    {
        var cluster = Start();
        Set(cluster, 2, "1", dampening: 6_000);
        Assert.Equal("node2=1", Known(cluster, 1));
        Assert.Equal("node2=1", Known(cluster, 3));
        cluster.RunFor(5_900);
        Assert.Equal("", Shown(cluster, 1));
        cluster.RunFor(200);
        Assert.Equal("node2=1", Shown(cluster, 1));
        Assert.Equal("node2=1", Shown(cluster, 3));
        AssertEqualReplicas(cluster);
    }

    [Fact]
    public void Every_further_change_on_any_node_restarts_the_time_and_all_values_are_shown_together()
    {
        var cluster = Start();
        Set(cluster, 1, "1", dampening: 6_000);
        cluster.RunFor(4_000);
        Set(cluster, 3, "3");
        cluster.RunFor(4_000);
        Set(cluster, 1, "2");
        cluster.RunFor(5_800);
        Assert.Equal("", Shown(cluster, 2));
        cluster.RunFor(300);
        Assert.Equal("node1=2 node3=3", Shown(cluster, 2));
        Set(cluster, 1, null);
        Assert.Equal("node3=3", Known(cluster, 2));
        Assert.Equal("node1=2 node3=3", Shown(cluster, 2));
        cluster.RunFor(6_100);
        Assert.Equal("node3=3", Shown(cluster, 2));
        AssertEqualReplicas(cluster);
    }

    [Fact]
    public void An_unchanged_value_restarts_nothing()
    {
        var cluster = Start();
        Set(cluster, 1, "on", dampening: 6_000);
        cluster.RunFor(4_000);
        Set(cluster, 1, "ON");
        cluster.RunFor(2_100);
        Assert.Equal("node1=on", Shown(cluster, 2));
    }

    [Fact]
    public void A_change_of_the_dampening_shows_what_was_in_force_at_once()
    {
        var cluster = Start();
        Set(cluster, 1, "1", dampening: 20_000);
        Set(cluster, 1, "2", dampening: 30_000);
        Assert.Equal("node1=1", Shown(cluster, 2));
        Assert.Equal("node1=2", Known(cluster, 2));
        Set(cluster, 1, "2", dampening: 30_000);
        Assert.Equal("node1=1", Shown(cluster, 2));
        Set(cluster, 2, null, dampening: 0, DampeningMode.Alone);
        Assert.Equal("node1=2", Shown(cluster, 2));
        Set(cluster, 2, "5");
        Assert.Equal("node1=2 node2=5", Shown(cluster, 2));
    }

    [Fact]
    public void With_an_update_the_dampening_counts_for_a_new_attribute_only()
    {
        var cluster = Start();
        Set(cluster, 1, "1", dampening: 6_000, DampeningMode.WhereNew);
        Assert.Equal("", Shown(cluster, 2));
        Set(cluster, 1, "2", dampening: 60_000, DampeningMode.WhereNew);
        cluster.RunFor(6_100);
        Assert.Equal("node1=2", Shown(cluster, 2));
        var change = new AttributeChange { Name = "nobody", DampeningUse = DampeningMode.Alone };
        var refused = Assert.IsType<Refused>(Ask(cluster[1], cluster, id => new SetAttribute(id, change, 5_000)));
        Assert.Equal(AnswerCodes.Configuration, refused.Code);
    }

    [Fact]
    public void A_forced_write_shows_everything_at_once()
    {
        var cluster = Start();
        Set(cluster, 1, "1", dampening: 60_000);
        Set(cluster, 2, "2", dampening: 60_000, name: "other");
        Assert.IsType<Accepted>(Ask(cluster[3], cluster, id => new WriteAttributes(id)));
        cluster.RunFor(10);
        Assert.Equal("node1=1", Shown(cluster, 2));
        Assert.Equal("node2=2", Shown(cluster, 2, name: "other"));
    }

    [Fact]
    public void A_new_coordinator_ends_the_time_that_ran_under_the_lost_one()
    {
        var cluster = Start();
        Assert.Equal("node1", cluster[2].Core.GetStatus().Coordinator);
        cluster[1].RestartsAfterFencing = false;
        Set(cluster, 3, "1", dampening: 10_000);
        Set(cluster, 1, "9");
        cluster.RunFor(5_000);
        cluster[1].PowerOff();
        cluster.RunFor(4_900);
        Assert.Equal("", Shown(cluster, 2));
        cluster.RunFor(300);
        Assert.Equal("node3=1", Shown(cluster, 2));
        AssertEqualReplicas(cluster);
    }

    [Fact]
    public void A_lost_node_takes_its_values_with_it_whether_shown_or_not()
    {
        var cluster = Start();
        cluster[3].RestartsAfterFencing = false;
        Set(cluster, 3, "1", dampening: 1_000);
        cluster.RunFor(1_100);
        Set(cluster, 3, "2");
        cluster[3].PowerOff();
        cluster.RunFor(500);
        Assert.Equal("", Shown(cluster, 2));
        Assert.Equal("", Known(cluster, 2));
        AssertEqualReplicas(cluster);
    }

    [Fact]
    public void The_kind_of_an_attribute_stays_what_it_was_made_as()
    {
        var cluster = Start();
        var secret = new AttributeChange { Name = "p", Value = "1", IsPrivate = true };
        var capacity = new AttributeChange { Name = "cpu", Value = "4", IsUtilization = true };
        foreach (var change in (AttributeChange[])[secret, capacity])
        {
            Assert.IsType<Accepted>(Ask(cluster[1], cluster, id => new SetAttribute(id, change, null)));
        }

        Set(cluster, 1, "2", name: "p");
        Set(cluster, 2, "8", name: "cpu");
        Assert.Equal("node1=2", Known(cluster, 3, "p"));
        Assert.Equal("", Shown(cluster, 3, name: "p"));
        Assert.Equal("node1=4 node2=8", Shown(cluster, 3, "utilization", "cpu"));
        Assert.Equal("", Shown(cluster, 3, name: "cpu"));
    }

    [Fact]
    public void Editing_the_status_leaves_a_waiting_change_waiting()
    {
        var cluster = Start();
        Set(cluster, 1, "1", dampening: 1_000);
        cluster.RunFor(1_100);
        Set(cluster, 1, "2");
        Set(cluster, 2, "7");
        const string Tickets = "<tickets><ticket_state id=\"t\" granted=\"true\"/></tickets>";
        var grant = new CibChange { Operation = "modify", Scope = "status", AllowCreate = true, Xml = $"<status>{Tickets}</status>" };
        Assert.IsType<CibChanged>(Ask(cluster[3], cluster, id => new ChangeCib(id, grant, IsDryRun: false)));
        cluster.RunFor(10);
        Assert.Equal("node1=1", Shown(cluster, 2));
        Assert.Equal("node1=2 node2=7", Known(cluster, 2));
        cluster.RunFor(1_100);
        Assert.Equal("node1=2 node2=7", Shown(cluster, 2));
        AssertEqualReplicas(cluster);
    }
}
