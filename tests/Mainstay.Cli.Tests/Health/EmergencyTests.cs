using Mainstay.Api;
using Mainstay.Cli.Text.Status;
using Mainstay.Client;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.Health;

/// <summary>The root cause, its consequence and the ways out.</summary>
public sealed class EmergencyTests
{
    private readonly SampleCluster _cluster = new();

    [Fact]
    public void A_lost_node_that_cannot_be_fenced_comes_before_its_services()
    {
        Assert.Null(_cluster.Check().Emergency);
        Lose("n1");
        _cluster.FencingProblems.Add(new FencingProblem("n1", "reboot", 16, "no route", NextTry: null));

        string[] expected =
        [
            "CRITICAL: n1 is lost and cannot be fenced. 1 service waits for recovery: web.",
            "  * Test the fence device power: mainstay stonith test power",
            "  * Correct the settings of power: mainstay stonith update power NAME=VALUE",
            "  * Only if you have made sure that n1 is off, confirm that: mainstay stonith confirm n1",
        ];
        Assert.Equal(expected, HealthText.Lines(_cluster.Check()).Take(4));
        Assert.Contains("service-down//web/", _cluster.Check().Emergency!.FindingKeys);
    }

    [Fact]
    public void A_node_that_still_runs_is_not_offered_for_confirmation()
    {
        _cluster.Record("stop", result: 1);
        _cluster.FencingProblems.Add(new FencingProblem("n1", "reboot", 2, "no route", NextTry: null));

        var report = _cluster.Check();

        Assert.Equal([WayOutKind.TestDevice, WayOutKind.EditDevice, WayOutKind.CleanUp], report.Emergency!.WaysOut.Select(way => way.Kind));
        Assert.True(report.Emergency.WaysOut[^1].IsDangerous);
        Assert.DoesNotContain(report.Findings, finding => finding.Code == "fence-race");
    }

    [Fact]
    public void A_lost_quorum_has_a_dangerous_way_out()
    {
        Lose("n2");
        Lose("n3");
        _cluster.Cib.SetAttributeValue("have-quorum", "0");
        _cluster.Votes = _cluster.Votes with { Members = new Dictionary<string, int> { ["n1"] = 1 } };

        var emergency = _cluster.Check().Emergency!;

        Assert.Equal("This partition has no quorum, because it cannot reach n2 and n3.", emergency.Cause.Text);
        Assert.Equal("mainstay quorum expected-votes 1", Assert.Single(emergency.WaysOut, way => way.IsDangerous).Command);
    }

    [Fact]
    public void A_failed_start_is_not_blamed_on_a_lost_node()
    {
        _cluster.Record("start", result: 6);
        var failure = _cluster.Find("web_last_0");
        failure.SetAttributeValue("id", "web_last_failure_0");
        failure.SetAttributeValue("call-id", 4);
        _cluster.Record("stop", result: 0);
        _cluster.Find("web_last_0").AddBeforeSelf(failure);
        Lose("n3");

        var emergency = _cluster.Check().Emergency!;

        Assert.Equal("Apart from that, a start of web has failed.", emergency.Consequence.Text);
        Assert.DoesNotContain("service-down//web/", emergency.FindingKeys);
    }

    [Fact]
    public void A_service_that_was_lost_with_its_node_is_named_in_maintenance_too()
    {
        Lose("n1");
        Assert.Contains("web", _cluster.Check().Emergency!.Consequence.Text);

        _cluster.Set("options", "maintenance-mode", "true");

        var report = _cluster.Check();
        Assert.Contains(report.Findings, finding => finding.Code == "maintenance-mode");
        var consequence = report.Emergency!.Consequence.Text;
        KnownFault.Expect("maintenance-hides-outage", () => Assert.Contains("web", consequence));
    }

    private void Lose(string node)
    {
        var state = _cluster.Cib.Descendants("node_state").Single(element => (string?)element.Attribute("id") == node);
        state.SetAttributeValue("in_ccm", "false");
        state.SetAttributeValue("crmd", "offline");
        state.SetAttributeValue("join", "down");
    }
}
