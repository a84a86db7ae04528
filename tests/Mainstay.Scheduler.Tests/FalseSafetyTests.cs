using Mainstay.Reports;

namespace Mainstay.Scheduler.Tests;

/// <summary>Losses that do harm although the scheduler's last plan looks sound.</summary>
public sealed class FalseSafetyTests
{
    private static readonly UnrunnableResource s_defect = new("web", "n2", Message.Verbatim("no unit"));

    [Theory]
    [InlineData("block")]
    [InlineData("ignore")]
    public void A_failed_start_that_is_not_recovered_is_no_running_service(string onFail)
    {
        var outcome = WithoutFirstNode(WithUnit(3, onFail), new LiveFacts { Unrunnable = [s_defect] });

        Assert.Equal("web", Assert.Single(outcome.Services).Resource);
    }

    [Fact]
    public void A_recovery_that_gets_another_node_fenced_is_not_harmless()
    {
        var outcome = WithoutFirstNode(WithUnit(5, "fence"), new LiveFacts { Unrunnable = [s_defect] });

        Assert.False(outcome.IsHarmless);
        Assert.Equal("n2 would be fenced too during the recovery", Assert.Single(outcome.Doubts).Text);
    }

    [Fact]
    public void The_vote_of_a_node_that_is_fenced_during_the_recovery_is_missing()
    {
        var cluster = WithUnit(3, "fence");
        var votes = new PresentVotes(cluster.Nodes.ToDictionary(node => node.Name, _ => 1), Expected: 3, Needed: 2);

        Assert.True(WithoutFirstNode(cluster, new LiveFacts { Unrunnable = [s_defect], Votes = votes }).IsHalted);
    }

    [Fact]
    public void A_cluster_that_ignores_quorum_halts_with_its_last_node()
    {
        var cluster = new TestCluster(2, fencing: true).Option("no-quorum-policy", "ignore");
        cluster.Node("n2").IsOffline = true;

        Assert.True(WithoutFirstNode(cluster, new LiveFacts()).IsHalted);
    }

    [Fact]
    public void A_device_that_only_the_scheduler_allows_fences_nobody()
    {
        // The scheduler knows this attribute, as it knows the transient ones. The manager's catalog knows neither.
        var cluster = new TestCluster(3, fencing: true).Primitive("web").Running("web", "n1").Constraint("""
            <rsc_location id="only" rsc="fence"><rule id="only-rule" score="-INFINITY">
              <expression id="only-known" attribute="#is_dc" operation="not_defined"/>
            </rule></rsc_location>
            """);
        Assert.Empty(DeviceCatalog.For(cluster.Document(), "n2", TestCluster.Now));

        Assert.Contains(WithoutFirstNode(cluster, new LiveFacts()).FencingGaps, gap => gap.Node == "n1");
    }

    [Theory]
    [InlineData("ignore", true)]
    [InlineData("block", true)]
    [InlineData("restart", false)]
    public void A_forecast_doubts_a_failed_start_that_leaves_the_service_active(string onFail, bool isDoubted)
    {
        var options = new ForecastOptions(new PlannerOptions { Now = TestCluster.Now }, Live: null);
        var cib = ClusterForecast.Of(WithUnit(3, onFail).Document(), options).Cib;
        cib.Section("constraints")!.Elements().First().SetAttributeValue("score", "-INFINITY");

        var forecast = ClusterForecast.Of(cib, options with { Live = new LiveFacts { Unrunnable = [s_defect] } });

        string[] expected = isDoubted ? ["the start of web on n2 may fail: no unit"] : [];
        Assert.Equal(expected, forecast.Doubts.Select(doubt => doubt.Text));
    }

    private static TestCluster WithUnit(int nodes, string onFail)
    {
        var cluster = new TestCluster(nodes, fencing: true).Resource($"""
            <primitive id="web" class="systemd" type="web">
              <operations><op id="web-start" name="start" interval="0" on-fail="{onFail}"/></operations>
            </primitive>
            """);
        return cluster.Location("web", "n1", "100").Location("web", "n2", "50");
    }

    // The cluster has probed its resources before the defects came.
    private static ScenarioOutcome WithoutFirstNode(TestCluster cluster, LiveFacts live)
    {
        var options = new PlannerOptions { Now = TestCluster.Now };
        var settled = ClusterForecast.Of(cluster.Document(), new ForecastOptions(options, Live: null)).Cib;
        return new ResilienceCheck(settled, options, QuorumAssumption.Majority, live).Evaluate(["n1"]);
    }
}
