using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Reports;

namespace Mainstay.Scheduler.Tests;

public sealed class ResilienceTests
{
    private static ResilienceCheck Check(TestCluster cluster, QuorumAssumption quorum = QuorumAssumption.Majority) =>
        new(cluster.Document(), new PlannerOptions { Now = TestCluster.Now }, quorum);

    private static ResilienceCheck Check(CibDocument cib, LiveFacts? live) =>
        new(cib, new PlannerOptions { Now = TestCluster.Now }, QuorumAssumption.Majority, live);

    private static string Fence(string id, string hosts) => $"""
        <primitive id="{id}" class="stonith" type="fence_test"><instance_attributes id="{id}-i">
          <nvpair id="{id}-h" name="pcmk_host_list" value="{hosts}"/></instance_attributes></primitive>
        """;

    private static string Sized(string id, int memory) => $"""
        <primitive id="{id}" class="ocf" provider="heartbeat" type="Dummy">
          <utilization id="{id}-u"><nvpair id="{id}-um" name="memory" value="{memory}"/></utilization></primitive>
        """;

    [Fact]
    public void A_service_that_another_node_takes_over_is_no_loss()
    {
        var check = Check(new TestCluster(3, fencing: true).Primitive("web"));

        var outcomes = check.Nodes.Select(n => check.Evaluate([n])).ToList();

        Assert.Equal(["n1", "n2", "n3"], check.Nodes);
        Assert.All(outcomes, o => Assert.True(o.IsHarmless));
        Assert.Equal(1, outcomes.Sum(o => o.Recovered));
    }

    [Fact]
    public void A_service_that_constraints_hold_to_the_lost_node_is_lost_and_the_constraints_are_named()
    {
        var cluster = new TestCluster(3, fencing: true).Primitive("web").Location("web", "n1", "100");
        cluster.Constraint("""<rsc_location id="not-n2" rsc="web" node="n2" score="-INFINITY"/>""");
        cluster.Constraint("""<rsc_location id="not-n3" rsc="web" node="n3" score="-INFINITY"/>""");

        var loss = Assert.Single(Check(cluster).Evaluate(["n1"]).Services);

        Assert.Equal(("web", ServiceLoss.Stopped, LossCause.Forbidden), (loss.Resource, loss.Loss, loss.Cause));
        Assert.Contains("n2: constraint not-n2", loss.Reason.Text, StringComparison.Ordinal);
        Assert.Contains("n3: constraint not-n3", loss.Reason.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_service_that_runs_with_a_lost_one_names_it()
    {
        var cluster = new TestCluster(2, fencing: true).Primitive("db").Primitive("app");
        cluster.Constraint("""<rsc_colocation id="app-with-db" rsc="app" with-rsc="db" score="INFINITY"/>""");
        cluster.Constraint("""<rsc_location id="db-not-n2" rsc="db" node="n2" score="-INFINITY"/>""");

        var outcome = Check(cluster).Evaluate(["n1"]);

        Assert.Equal(["db", "app"], outcome.Services.Select(s => s.Resource));
        Assert.Equal(LossCause.Dependency, outcome.Services[1].Cause);
        Assert.Contains("app-with-db", outcome.Services[1].Reason.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Lost_quorum_is_told_before_anything_else()
    {
        var check = Check(new TestCluster(3, fencing: true).Primitive("web"));

        Assert.Equal(LossCause.NoQuorum, Assert.Single(check.Evaluate(["n1", "n2"]).Services).Cause);
        Assert.True(Check(new TestCluster(3, fencing: true).Primitive("web"), QuorumAssumption.Kept).Evaluate(["n1", "n2"]).IsHarmless);
    }

    [Fact]
    public void One_of_two_nodes_keeps_quorum() =>
        Assert.True(Check(new TestCluster(2, fencing: true).Primitive("web")).Evaluate(["n1"]).IsHarmless);

    [Fact]
    public void Without_a_fence_device_nothing_of_the_lost_node_is_recovered()
    {
        var cluster = new TestCluster(3, fencing: true, withDevice: false).Primitive("web").Running("web", "n1");

        // The scheduler manages nothing where fencing is wanted and impossible.
        var loss = Assert.Single(Check(cluster).Evaluate(["n1"]).Services);
        Assert.Equal(LossCause.FencingImpossible, loss.Cause);
        Assert.Contains("no fence device is configured", loss.Reason.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void What_no_node_has_room_for_is_told_with_the_amounts()
    {
        var cluster = new TestCluster(2, fencing: true).Option("placement-strategy", "utilization")
            .Resource(Sized("big", 3)).Resource(Sized("huge", 3));
        foreach (var node in cluster.Nodes) node.Capacity("memory", 4);

        var check = Check(cluster);
        var loss = Assert.Single(check.Evaluate(["n1"]).Services);

        Assert.Equal(LossCause.Capacity, loss.Cause);
        Assert.Contains("needs 3 memory", loss.Reason.Text, StringComparison.Ordinal);
        Assert.Contains("the most: 1 on n2", loss.Reason.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_node_that_carries_too_much_is_reported_where_capacities_are_no_limits()
    {
        var cluster = new TestCluster(2, fencing: true).Resource(Sized("big", 3)).Resource(Sized("huge", 3));
        foreach (var node in cluster.Nodes) node.Capacity("memory", 4);

        var outcome = Check(cluster).Evaluate(["n1"]);

        Assert.Empty(outcome.Services);
        Assert.Equal(new NodeOverflow("n2", "memory", 4, 6), Assert.Single(outcome.Overflows));
        Assert.False(outcome.IsHarmless);
    }

    [Fact]
    public void A_fence_device_that_only_the_lost_node_may_run_leaves_nodes_uncovered()
    {
        var cluster = new TestCluster(3, fencing: true, withDevice: false).Resource(Fence("f12", "n1 n2")).Resource(Fence("f3", "n3"));
        foreach (var node in new[] { "n2", "n3" }) cluster.Location("f3", node, "-INFINITY");

        var outcome = Check(cluster).Evaluate(["n1"]);

        Assert.Equal(["f3", null], outcome.FencingGaps.Select(g => g.Device));
        Assert.Equal("n3", outcome.FencingGaps[1].Node);
        Assert.True(Check(cluster).Evaluate(["n2"]).IsHarmless);
    }

    [Fact]
    public void Fewer_instances_of_a_clone_are_no_loss_while_each_node_that_is_left_runs_one()
    {
        var cluster = new TestCluster(3, fencing: true);
        cluster.Resource($"""<clone id="agents">{cluster.PrimitiveXml("agent")}</clone>""");

        Assert.True(Check(cluster).Evaluate(["n2"]).IsHarmless);
    }

    [Fact]
    public void Gaps_that_are_there_without_a_loss_are_told_once_and_not_per_scenario()
    {
        var cluster = new TestCluster(3, fencing: true, withDevice: false).Resource(Fence("f12", "n1 n2"));

        var check = Check(cluster);

        Assert.Equal("n3", Assert.Single(check.FencingGapsBefore).Node);
        Assert.Empty(check.Evaluate(["n1"]).FencingGaps);
    }

    [Fact]
    public void What_runs_on_a_node_that_no_device_covers_is_lost_with_it()
    {
        var cluster = new TestCluster(3, fencing: true, withDevice: false).Resource(Fence("f12", "n1 n2"))
            .Primitive("web").Location("web", "n3", "100").Primitive("db").Location("db", "n1", "100");

        var check = Check(cluster);
        var outcome = check.Evaluate(["n3"]);

        var loss = Assert.Single(outcome.Services);
        Assert.Equal(("web", LossCause.FencingImpossible), (loss.Resource, loss.Cause));
        Assert.Equal("n3", Assert.Single(outcome.FencingGaps).Node);
        Assert.Empty(outcome.Unsettled);
        Assert.True(check.Evaluate(["n1"]).IsHarmless);
        Assert.True(check.Evaluate(["n3"], knownDown: ["n3"]).IsHarmless);
    }

    [Fact]
    public void A_device_that_only_its_target_may_use_does_not_fence_it()
    {
        var cluster = new TestCluster(2, fencing: true, withDevice: false)
            .Resource(Fence("f1", "n1")).Resource(Fence("f2", "n2"));
        cluster.Location("f1", "n2", "-INFINITY").Primitive("web").Location("web", "n1", "100");

        Assert.Equal(LossCause.FencingImpossible, Assert.Single(Check(cluster).Evaluate(["n1"]).Services).Cause);
    }

    [Theory]
    [InlineData("all", true)]
    [InlineData("all,other", false)]
    [InlineData("watchdog", false)]
    public void A_topology_needs_all_devices_of_a_level(string devices, bool isSafe)
    {
        var cib = new TestCluster(3, fencing: true, withDevice: false)
            .Resource(Fence("all", "n1 n2 n3")).Resource(Fence("other", "n2")).Document();
        var level = XElement.Parse($"""<fencing-level id="l" index="1" target="n1" devices="{devices}"/>""");
        cib.Configuration!.Add(new XElement("fencing-topology", level));

        Assert.Equal(isSafe, Check(cib, live: null).Evaluate(["n1"]).IsHarmless);
    }

    [Theory]
    [InlineData(null, null, true)]
    [InlineData("armed", "armed", true)]
    [InlineData("unverified", "armed", false)]
    [InlineData(null, "armed", false)]
    public void A_watchdog_counts_where_the_node_has_armed_it(string? own, string? others, bool isSafe)
    {
        var cib = new TestCluster(3, fencing: true, withDevice: false).Option("have-watchdog", "true")
            .Primitive("web").Location("web", "n1", "100").Document();
        foreach (var node in cib.Status!.Elements("node_state"))
        {
            node.SetAttributeValue("watchdog", node.Attribute("uname")!.Value == "n1" ? own : others);
        }

        Assert.Equal(isSafe, Check(cib, live: null).Evaluate(["n1"]).Services.Count == 0);
    }

    [Theory]
    [InlineData("n1 n2", null, true, 0)]
    [InlineData("", null, false, 0)]
    [InlineData("n2", null, false, 0)]
    [InlineData("n1 n2", "not asked", true, 1)]
    public void Only_votes_that_are_present_count(string withDeviceVote, string? doubt, bool hasQuorum, int doubts)
    {
        var votes = new PresentVotes(new Dictionary<string, int> { ["n1"] = 1, ["n2"] = 1 }, Expected: 3, Needed: 2)
        {
            DeviceVotes = 1,
            DeviceVotesFor = withDeviceVote.Split(' '),
            DeviceDoubt = doubt is null ? null : Message.Verbatim(doubt),
        };
        var cib = new TestCluster(2, fencing: true).Primitive("web").Document();

        var outcome = Check(cib, new LiveFacts { Votes = votes }).Evaluate(["n2"]);

        Assert.Equal((hasQuorum, doubts), (outcome.HasQuorum, outcome.Doubts.Count));
        Assert.Equal(hasQuorum && doubts == 0, outcome.IsHarmless);
    }

    [Fact]
    public void Of_two_equal_halves_the_one_with_the_tie_breaker_keeps_quorum()
    {
        var members = new Dictionary<string, int> { ["n1"] = 1, ["n2"] = 1 };
        var votes = new PresentVotes(members, Expected: 2, Needed: 2) { TieBreaker = "n1" };

        Assert.True(votes.HasQuorumWithout(["n2"]));
        Assert.False(votes.HasQuorumWithout(["n1"]));
    }

    [Fact]
    public void The_loss_of_a_node_that_is_unclean_already_is_counted_once()
    {
        var cluster = new TestCluster(3, fencing: true).Primitive("web");
        cluster.Node("n2").IsLost = true;

        Assert.True(Check(cluster).Evaluate(["n2"]).HasQuorum);
    }

    [Fact]
    public void What_a_running_cluster_cannot_tell_is_unknown()
    {
        var cib = new TestCluster(3, fencing: true).Primitive("web").Location("web", "n2", "100").Document();
        ScenarioOutcome Without(string node, string? problem) => Check(cib, new LiveFacts
        {
            Targets = new Dictionary<string, DeviceTargets> { ["fence"] = new(["n1"], problem is null ? null : Message.Verbatim(problem)) },
        }).Evaluate([node]);

        Assert.True(Without("n1", "no answer").IsHarmless);
        Assert.Equal(["fence device fence may not be able to fence n2: no answer"], Without("n2", "no answer").Doubts.Select(doubt => doubt.Text));
        Assert.False(Without("n2", "no answer").HasConsequences);
        Assert.Equal("web", Assert.Single(Without("n2", problem: null).Services).Resource);
        var noRing = Message.Verbatim("no ring");
        Assert.Equal([noRing], Check(cib, new LiveFacts { VotesProblem = noRing }).Evaluate(["n1"]).Doubts);
    }

    private const string Guest = """
        <primitive id="vm" class="ocf" provider="heartbeat" type="VirtualDomain"><meta_attributes id="vm-m">
          <nvpair id="vm-r" name="remote-node" value="g1"/></meta_attributes></primitive>
        """;

    private const string Remote = """<primitive id="r1" class="ocf" provider="pacemaker" type="remote"/>""";

    [Theory]
    [InlineData("g1", Guest)]
    [InlineData("r1", Remote)]
    public void A_service_that_only_a_remote_or_guest_node_may_run_is_lost_with_it(string node, string carrier)
    {
        var cluster = new TestCluster(2, fencing: true).Resource(carrier).Primitive("web");
        cluster.Location("web", "n1", "-INFINITY").Location("web", "n2", "-INFINITY");

        var check = Check(cluster);
        var outcome = check.Evaluate([node]);

        Assert.Equal(new[] { "n1", "n2", node }.Order(StringComparer.Ordinal), check.Nodes);
        Assert.Equal("web", Assert.Single(outcome.Services).Resource);
        Assert.True(outcome.HasQuorum);
        Assert.Empty(outcome.Unsettled);
    }

    [Fact]
    public void A_service_of_a_lost_remote_node_is_taken_over_where_another_may_run_it()
    {
        var cluster = new TestCluster(2, fencing: true).Resource(Remote).Primitive("web").Location("web", "r1", "100");

        var outcome = Check(cluster).Evaluate(["r1"]);

        Assert.True(outcome.IsHarmless);
        Assert.Equal(1, outcome.Recovered);
    }
}
