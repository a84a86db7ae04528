using Mainstay.Api;
using Mainstay.Cli.Text.Status;
using Mainstay.Client;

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
        var dangerous = Assert.Single(emergency.WaysOut, way => way.IsDangerous);
        Assert.Equal("mainstay quorum expected-votes 1 --switch-off", dangerous.Command);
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

        Assert.StartsWith("web has another cause: The start of web has failed on n1", emergency.Consequence.Text);
        Assert.DoesNotContain("service-down//web/", emergency.FindingKeys);
    }

    [Fact]
    public void A_forgotten_maintenance_is_the_cause_before_and_after_a_confirmation()
    {
        _cluster.Set("options", "maintenance-mode", "true");
        Lose("n1");

        string[] expected =
        [
            "CRITICAL: n1 is lost. The cluster is in maintenance, so it fences and recovers nothing. 1 service waits for recovery: web.",
            "  * End the maintenance: mainstay property set maintenance-mode=false",
            "",
        ];
        Assert.Equal(expected, HealthText.Lines(_cluster.Check()).Take(3));

        _cluster.Lose("n1", isFenced: true);

        var report = _cluster.Check();
        Assert.Equal(BlockerKind.Maintenance, report.Emergency!.Kind);
        Assert.Equal("1 service waits for recovery: web.", report.Emergency.Consequence.Text);
        Assert.Equal(VerdictAnswer.No, report.Runs!.Answer);
    }

    [Fact]
    public void A_node_that_has_left_in_order_during_a_maintenance_is_no_emergency()
    {
        _cluster.Set("options", "maintenance-mode", "true");
        Lose("n1");
        _cluster.Cib.Descendants("node_state").First().SetAttributeValue("expected", "down");

        var report = _cluster.Check();

        Assert.Null(report.Emergency);
        Assert.Equal(VerdictAnswer.Unknown, report.Runs!.Answer);
        Assert.Equal("mainstay cluster start n1", report.Findings.Single(finding => finding.Code == "maintenance-mode").Command);
    }

    [Fact]
    public void A_standby_comes_before_the_node_that_is_off()
    {
        _cluster.Lose("n1", isFenced: true);
        _cluster.Set("n2-set", "standby", "on");
        _cluster.Set("n3-set", "standby", "on");

        var emergency = _cluster.Check().Emergency!;

        Assert.Equal("n2 and n3 are in standby, and no other node can take over.", emergency.Cause.Text);
        string[] commands = ["mainstay node unstandby n2", "mainstay node unstandby n3", "mainstay cluster start n1"];
        Assert.Equal(commands, emergency.WaysOut.Select(way => way.Command));
    }

    [Fact]
    public void A_constraint_that_ties_a_service_to_a_node_is_not_blamed_while_that_node_is_off()
    {
        _cluster.Constrain("<rsc_location id='not-n2' rsc='web' node='n2' score='-INFINITY'/>");
        _cluster.Constrain("<rsc_location id='not-n3' rsc='web' node='n3' score='-INFINITY'/>");
        _cluster.Lose("n1", isFenced: true);

        var blocker = Assert.Single(_cluster.Check().Services[0].Blockers);

        Assert.Equal("n1 is offline, and no other node can take over.", blocker.Summary.Text);
    }

    private void Lose(string node) => _cluster.Lose(node);
}
