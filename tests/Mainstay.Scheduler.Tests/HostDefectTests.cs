using Mainstay.Reports;

namespace Mainstay.Scheduler.Tests;

public sealed class HostDefectTests
{
    private static readonly Message s_reason = Message.Verbatim("no agent");
    private static readonly PlannerOptions s_options = new() { Now = TestCluster.Now, ReadsConstraints = true };

    private readonly TestCluster _cluster =
        new TestCluster(3, fencing: true).Primitive("web").Location("web", "n1", "100").Location("web", "n2", "50");

    [Fact]
    public void A_service_is_lost_only_if_no_node_that_is_left_has_its_agent()
    {
        Assert.True(Without("n1", Lacking("web", "n2")).IsHarmless);

        var loss = Assert.Single(Without("n1", Lacking("web", "n2", "n3")).Services);

        Assert.Equal("no node that is left may run it (n2: no agent; n3: no agent)", loss.Reason.Text);
    }

    [Fact]
    public void An_agent_that_went_missing_after_its_probe_may_get_a_second_node_fenced()
    {
        var probed = ClusterForecast.Of(_cluster.Document(), new ForecastOptions(s_options, Live: null)).Cib;
        var check = new ResilienceCheck(probed, s_options, QuorumAssumption.Majority, Lacking("web", "n2"));

        var doubt = Assert.Single(check.Evaluate(["n1"]).Doubts);

        Assert.Equal("the stop of web on n2 may fail: no agent", doubt.Text);
    }

    [Fact]
    public void A_start_on_a_node_that_was_not_inspected_is_in_doubt()
    {
        var live = new LiveFacts { UncheckedNodes = new Dictionary<string, Message> { ["n2"] = s_reason } };

        var doubt = Assert.Single(Without("n1", live).Doubts);

        Assert.Equal("the agents of n2 were not inspected: no agent", doubt.Text);
        Assert.True(Without("n3", live).IsHarmless);
    }

    [Fact]
    public void A_node_cannot_be_fenced_if_only_itself_has_the_fence_agent()
    {
        var readiness = Readiness(Lacking("fence", "n2", "n3"));

        Assert.False(readiness.Of("n1").CanBeFenced);
        Assert.Equal(["fence"], readiness.Of("n2").Means);
        Assert.Empty(readiness.Of("n2").Doubts);
    }

    [Fact]
    public void A_device_whose_check_fails_on_all_other_nodes_is_in_doubt()
    {
        var live = new LiveFacts { FailingDevices = [new("fence", "n2", s_reason), new("fence", "n3", s_reason)] };

        var path = Readiness(live).Of("n1");

        Assert.True(path.CanBeFenced);
        Assert.Contains("it is not known to work on n2", Assert.Single(path.Doubts).Text, StringComparison.Ordinal);
        Assert.Empty(Readiness(live).Of("n2").Doubts);
    }

    [Fact]
    public void A_loss_of_quorum_is_never_harmless()
    {
        var cib = new TestCluster(3, fencing: true).Document();

        var outcome = new ResilienceCheck(cib, s_options, QuorumAssumption.Lost).Evaluate(["n3"]);

        Assert.True(outcome.IsHalted);
        Assert.False(outcome.IsHarmless);
    }

    [Fact]
    public void A_failed_start_that_is_not_fatal_counts_once_while_a_node_cannot_be_fenced()
    {
        var cluster = new TestCluster(3, fencing: true).Option("start-failure-is-fatal", "false");
        cluster.Primitive("web", "requires=quorum").Location("web", "n2", "50").Inactive("web");
        cluster.Node("n1").IsLost = true;
        var live = new LiveFacts { Unrunnable = [.. Lacking("fence", "n2", "n3").Unrunnable, new("web", "n2", s_reason)] };

        var forecast = ClusterForecast.Of(cluster.Document(), new ForecastOptions(s_options, live));

        var count = forecast.Cib.Root.Descendants("nvpair").Single(pair => pair.Attribute("name")?.Value == "fail-count-web#start_0");
        Assert.Equal(["n1"], forecast.Unfenced);
        Assert.Equal("1", count.Attribute("value")?.Value);
    }

    private static LiveFacts Lacking(string resource, params string[] nodes) =>
        new() { Unrunnable = [.. nodes.Select(node => new UnrunnableResource(resource, node, s_reason))] };

    private ScenarioOutcome Without(string node, LiveFacts live) =>
        new ResilienceCheck(_cluster.Document(), s_options, QuorumAssumption.Majority, live).Evaluate([node]);

    private FencingReadiness Readiness(LiveFacts live)
    {
        var cib = _cluster.Document();
        return new FencingReadiness(cib, Planner.ReadState(cib, s_options), TestCluster.Now, live);
    }
}
