using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cli.Text.Status;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Readiness;
using Mainstay.Operations.Health.Rules;
using static Mainstay.Api.VerdictAnswer;

namespace Mainstay.Cli.Tests.Health;

/// <summary>Whether a service runs, and whether it would survive. Each test takes one fact away from a healthy cluster.</summary>
public sealed class VerdictTests
{
    private readonly SampleCluster _cluster = new();

    private ServiceVerdict Web => _cluster.Check().Services[0];

    [Fact]
    public void A_healthy_service_has_two_yeses_with_their_facts()
    {
        string[] expected =
        [
            "Does web run? yes",
            "  holds      n1 is a member, and gets the results of all members as they occur. (manager, now)",
            "  holds      web is started on n1. (agent, at most 30 s old)",
            "  holds      A monitor checks web on n1 every 10 s, and last passed. (agent, at most 30 s old)",
            "Would it survive the loss of its node? yes",
            "  holds      web runs on n1. (agent, at most 30 s old)",
            "  holds      The cluster manages web. (configuration, now)",
            "  holds      In a simulated loss of n1, n3 takes over web. (simulation, now)",
            "  holds      n3 has passed the checks of what web needs. (inspection, now)",
            "  holds      n1 can be fenced by power. (inspection, now)",
        ];
        Assert.Equal(expected, VerdictText.Facts(Web));
    }

    [Fact]
    public void A_healthy_report_has_one_line_for_each_service_and_then_only_the_exceptions()
    {
        var lines = HealthText.Lines(_cluster.Check(), HealthLayout.Brief).ToList();

        Assert.Equal(["", "Services:", "  web  runs on n1, and would survive"], lines[1..4]);
        Assert.DoesNotContain("Fencing:", lines);
        Assert.Contains("Fencing:", HealthText.Lines(_cluster.Check(), HealthLayout.Plain));
    }

    [Theory]
    [InlineData("options", "maintenance-mode", "true", Unknown)]
    [InlineData("n1-set", "maintenance", "true", Unknown)]
    [InlineData("web-meta", "maintenance", "true", Unknown)]
    [InlineData("web-meta", "is-managed", "false", Yes)]
    public void A_service_that_is_left_alone_would_not_survive_and_runs_only_while_it_is_monitored(
        string set, string name, string value, VerdictAnswer runs)
    {
        _cluster.Set(set, name, value);

        Assert.Equal((runs, No), (Web.Runs.Answer, Web.Survives.Answer));
        Assert.Empty(Web.Blockers);
        Assert.Equal(HealthSeverity.Warning, _cluster.Check().Verdict);
    }

    [Fact]
    public void One_missing_file_is_one_warning_on_a_terminal()
    {
        _cluster.Constrain("<rsc_location id='not-n3' rsc='web' node='n3' score='-INFINITY'/>");
        foreach (var subject in new[] { "/etc/web.conf", "test" })
        {
            _cluster.Issues.Add(new ReadinessIssue(ReadinessIssueKind.Defect, "web", "n2", subject, Message.Verbatim("no file"), "ls"));
        }

        int Warnings(HealthLayout layout) =>
            HealthText.Lines(_cluster.Check(), layout).Count(line => line.StartsWith("warning", StringComparison.Ordinal));

        Assert.Equal((1, 3), (Warnings(HealthLayout.Brief), Warnings(HealthLayout.Plain)));
        Assert.Equal(No, Web.Survives.Answer);
    }

    [Fact]
    public void A_monitor_that_is_configured_but_has_never_reported_is_no_evidence()
    {
        _cluster.Record("start", result: 0);

        Assert.Equal((Unknown, Unknown), (Web.Runs.Answer, Web.Survives.Answer));
        Assert.Equal(HealthSeverity.Unknown, _cluster.Check().Verdict);
    }

    [Fact]
    public void The_monitor_of_an_earlier_run_is_no_evidence()
    {
        _cluster.Find("web_last_0").SetAttributeValue("call-id", 9);

        Assert.Equal("No monitor has reported on web since it started on n1.", Web.Runs.Reason.Text);
    }

    [Fact]
    public void A_failure_that_the_cluster_ignores_is_still_a_no()
    {
        _cluster.Find("web-monitor").SetAttributeValue("on-fail", "ignore");
        _cluster.FailMonitor();

        Assert.Equal(No, Web.Runs.Answer);
        Assert.NotEqual(HealthSeverity.Ok, _cluster.Check().Verdict);

        _cluster.Find("web_monitor_10000").SetAttributeValue("last-rc-change", SampleCluster.Start / 1000);

        Assert.Equal(Yes, Web.Runs.Answer);
    }

    [Fact]
    public void A_clone_does_not_count_on_an_instance_that_nothing_watches()
    {
        var web = _cluster.Find("web");
        web.ReplaceWith(new XElement("clone", new XAttribute("id", "web-clone"), web));
        _cluster.Cib.Descendants("lrm_resources").ElementAt(1).Add(_cluster.Cib.Descendants("lrm_resource").First());
        _cluster.Set("n3-set", "standby", "on");
        Assert.Equal((Yes, Yes), (Web.Runs.Answer, Web.Survives.Answer));

        _cluster.Set("n2-set", "maintenance", "true");

        Assert.Equal((Yes, Unknown), (Web.Runs.Answer, Web.Survives.Answer));
        Assert.Equal(["n1"], Web.Nodes);
    }

    [Fact]
    public void A_group_with_a_disabled_member_is_not_known_to_run()
    {
        var web = _cluster.Find("web");
        var server = XElement.Parse(
            "<primitive id='server' class='ocf' provider='heartbeat' type='Dummy'><meta_attributes id='server-meta'/></primitive>");
        web.ReplaceWith(new XElement("group", new XAttribute("id", "shop"), web, server));
        _cluster.Set("server-meta", "target-role", "Stopped");

        Assert.Equal("shop runs only in part, because the configuration holds back server.", Web.Runs.Reason.Text);
        Assert.Equal(Unknown, Web.Runs.Answer);
        Assert.Empty(Web.Blockers);
    }

    [Fact]
    public void A_start_that_is_under_way_is_no_emergency_because_of_an_old_failure()
    {
        _cluster.Record("start", result: 1);
        _cluster.Cib.Descendants("lrm_resources").ElementAt(1).Add(_cluster.Cib.Descendants("lrm_resource").First());
        var stop = XElement.Parse(_cluster.Find("web_last_0").ToString().Replace("start", "stop", StringComparison.Ordinal));
        stop.SetAttributeValue("call-id", 8);
        stop.SetAttributeValue("rc-code", 0);
        _cluster.Find("web_last_0").SetAttributeValue("id", "web_last_failure_0");
        _cluster.Find("web_last_failure_0").AddAfterSelf(stop);
        var pending = _cluster.Cib.Descendants("lrm_rsc_op").Last();
        pending.SetAttributeValue("op-status", -1);
        pending.SetAttributeValue("call-id", -1);
        pending.SetAttributeValue("rc-code", 193);

        Assert.Equal(No, Web.Runs.Answer);
        Assert.Null(_cluster.Check().Emergency);
    }

    [Fact]
    public void A_stopped_service_that_is_left_alone_does_not_refuse_rolling_work()
    {
        _cluster.Record("stop", result: 0);
        Assert.Contains(Operations.Routines.Surprise.Of(_cluster.Check().Findings), surprise => !surprise.IsMinor);

        _cluster.Set("web-meta", "is-managed", "false");

        Assert.All(Operations.Routines.Surprise.Of(_cluster.Check().Findings), surprise => Assert.True(surprise.IsMinor));
    }

    [Fact]
    public void A_second_copy_comes_before_the_end_of_a_maintenance()
    {
        AddRunningCopyOfWeb("mail");
        _cluster.Cib.Descendants("lrm_resource").Single(history => (string?)history.Attribute("id") == "mail").Remove();
        _cluster.Cib.Descendants("lrm_resources").ElementAt(1).Add(_cluster.Cib.Descendants("lrm_resource").First());
        _cluster.Set("options", "maintenance-mode", "true");

        Assert.Equal("mainstay explain web", Assert.Single(_cluster.Check().Emergency!.WaysOut).Command);
    }

    [Fact]
    public void The_result_of_a_rare_monitor_gets_too_old()
    {
        _cluster.Find("web-monitor").SetAttributeValue("interval", "1h");
        _cluster.Monitor(result: 0, intervalMs: 3_600_000);
        Assert.Equal(Yes, Web.Runs.Answer);

        _cluster.Now += 15 * 60_000;

        Assert.Equal(FactState.Outdated, Web.Runs.Facts[^1].State);
        Assert.Equal(Unknown, Web.Runs.Answer);
    }

    [Fact]
    public void A_unit_counts_only_if_its_state_would_show_a_crash()
    {
        foreach (var element in _cluster.Cib.Descendants().Where(element => (string?)element.Attribute("type") == "Dummy"))
        {
            element.SetAttributeValue("class", "systemd");
            element.SetAttributeValue("provider", null);
            element.SetAttributeValue("type", "postfix");
        }

        Assert.Equal(Unknown, Web.Runs.Answer);
        _cluster.Units.Add(new UnitWatch("postfix.service", "n2", ShowsCrash: true));
        Assert.Equal(Yes, Web.Runs.Answer);

        _cluster.Units.Add(new UnitWatch("postfix.service", "n1", ShowsCrash: false));

        Assert.Equal(Unknown, Web.Runs.Answer);
        var surprises = Operations.Routines.Surprise.Of(_cluster.Check().Findings);
        Assert.DoesNotContain(surprises, surprise => surprise.Key?.Contains("unwatched", StringComparison.Ordinal) == true);
        Assert.StartsWith("UNKNOWN: The unit postfix.service stays active without a process", HealthText.Lines(_cluster.Check()).First());

        var document = new XDocument(_cluster.Cib);
        var now = DateTimeOffset.FromUnixTimeMilliseconds(_cluster.Now);
        var blind = _cluster.Check().Findings.Single(finding => finding.Code == VerdictRules.Unwatched);
        AcceptedFindings.Accept(document, blind, "The kernel serves.", now.AddDays(1), now);

        Assert.Equal(Yes, Web.Runs.Answer);
        Assert.NotNull(_cluster.Check().Findings.Single(finding => finding.Key == blind.Key).Accepted);
    }

    [Theory]
    [InlineData("Type=oneshot\nRemainAfterExit=yes\nExecStart=/bin/true", true)]
    [InlineData("Type=forking\nGuessMainPID=no\nRemainAfterExit=yes", true)]
    [InlineData("Type=forking\nPIDFile=/run/%i.pid\nRemainAfterExit=yes", false)]
    [InlineData("RemainAfterExit=yes\nExecStart=/bin/true", true)]
    [InlineData("Type=forking", false)]
    [InlineData("ExecStart=/usr/bin/server", false)]
    public void A_unit_that_remains_after_its_processes_hides_a_crash(string settings, bool hidesCrash) =>
        Assert.Equal(hidesCrash, new Operations.Health.Readiness.Probes.UnitDefinition("a.service", [settings]).OutlivesItsProcesses);

    [Fact]
    public void A_service_on_a_node_that_the_ring_has_lost_is_unknown_before_the_cib_says_so()
    {
        _cluster.Votes = _cluster.Votes with { Members = new Dictionary<string, int> { ["n2"] = 1, ["n3"] = 1 } };

        Assert.Equal(Unknown, Web.Runs.Answer);
        Assert.NotEqual(Yes, Web.Survives.Answer);
    }

    [Fact]
    public void A_partition_without_quorum_does_not_know_what_runs_elsewhere()
    {
        _cluster.Record("stop", result: 0);
        Assert.Equal(No, Web.Runs.Answer);

        _cluster.Cib.SetAttributeValue("have-quorum", "0");

        Assert.Equal(Unknown, Web.Runs.Answer);
        Assert.Equal(BlockerKind.Quorum, Assert.Single(Web.Blockers).Kind);
    }

    [Fact]
    public void A_survey_of_another_situation_or_of_an_earlier_release_promises_nothing()
    {
        var memory = _cluster.Survey();
        var ofOldRelease = memory with { Survey = memory.Survey! with { Outcomes = null } };
        Assert.Equal(Unknown, HealthRules.Evaluate(_cluster.Facts, ofOldRelease).Survives!.Answer);

        _cluster.Set("n3-set", "standby", "on");

        var report = HealthRules.Evaluate(_cluster.Facts, memory);
        Assert.Equal((Yes, Unknown), (report.Runs!.Answer, report.Survives!.Answer));
    }

    [Fact]
    public void Without_fencing_the_survival_is_unknown()
    {
        _cluster.Set("options", "stonith-enabled", "false");

        Assert.Equal((Yes, Unknown), (Web.Runs.Answer, Web.Survives.Answer));
    }

    [Fact]
    public void A_failed_fencing_leaves_the_survival_unknown_until_a_device_succeeds()
    {
        var failure = new Client.FencingEvent
        {
            Id = "1",
            Target = "n1",
            Action = "reboot",
            Origin = "n2",
            Client = "mainstay-manager",
            State = "failed",
            Device = "power",
            Completed = 10,
        };
        _cluster.Fencing.AddRange([failure, failure with { State = "success", Device = null, Delegate = "a human", Completed = 20 }]);
        Assert.Equal(Unknown, Web.Survives.Answer);
        Assert.Equal("mainstay drill n1", _cluster.Check().Findings[0].Command);

        _cluster.Fencing.Add(failure with { State = "success", Completed = 30 });
        Assert.Equal(Yes, Web.Survives.Answer);

        var ofLevels = Message.Of("fence-reason-levels-failed", "All topology levels failed");
        _cluster.Fencing.Add(failure with { Device = null, ReasonDetail = ofLevels, Completed = 40 });

        Assert.Equal(Unknown, Web.Survives.Answer);
    }

    [Fact]
    public void A_service_is_not_down_while_a_restarted_manager_looks_for_it()
    {
        _cluster.Record("stop", result: 0);
        var stopped = _cluster.Cib.Descendants("lrm_resource").Single();
        stopped.Remove();
        foreach (var node in _cluster.Cib.Descendants("lrm_resources").Skip(1)) node.Add(stopped);
        _cluster.IsBusy = true;
        Assert.Equal(Unknown, Web.Runs.Answer);

        // The probe has begun, and has no result yet.
        _cluster.Record("monitor", result: 193);
        _cluster.Cib.Descendants("lrm_rsc_op").First().SetAttributeValue("op-status", "-1");
        Assert.Equal(Unknown, Web.Runs.Answer);

        _cluster.Record("stop", result: 0);

        Assert.Equal(No, Web.Runs.Answer);
    }

    [Fact]
    public void A_doubt_about_one_service_spares_another_unless_that_needs_it()
    {
        AddRunningCopyOfWeb("mail");
        foreach (var node in new[] { "n2", "n3" })
        {
            _cluster.Issues.Add(new ReadinessIssue(ReadinessIssueKind.Unfit, "mail", node, "key", Message.Verbatim("other key"), "ls"));
        }

        Assert.Equal([Yes, Unknown], _cluster.Check().Services.Select(service => service.Survives.Answer));

        _cluster.Constrain("<rsc_order id='stops' first='web' first-action='stop' then='mail' then-action='stop' symmetrical='false'/>");

        Assert.Equal([Yes, Unknown], _cluster.Check().Services.Select(service => service.Survives.Answer));

        _cluster.Constrain("<rsc_order id='order' first='mail' then='web'/>");

        Assert.Equal([Unknown, Unknown], _cluster.Check().Services.Select(service => service.Survives.Answer));
    }

    [Fact]
    public void A_service_inherits_the_cause_of_the_one_that_it_needs()
    {
        AddRunningCopyOfWeb("mail");
        _cluster.Constrain("<rsc_colocation id='together' rsc='mail' with-rsc='web' score='INFINITY'/>");
        _cluster.Cib.Descendants("lrm_resource").Remove();
        _cluster.Set("web-meta", "target-role", "Stopped");

        var report = _cluster.Check();

        Assert.True(report.Services[0].IsSwitchedOff);
        Assert.Equal("Down: mail.", report.Runs!.Reason.Text);
        Assert.Equal("mainstay resource enable web", Assert.Single(report.Emergency!.WaysOut).Command);
    }

    [Fact]
    public void An_outage_keeps_its_beginning_while_its_findings_change()
    {
        _cluster.Lose("n1");
        var memory = HealthMemory.Empty.With(_cluster.Check(), _cluster.Now);
        _cluster.Now += 600_000;

        var outages = memory.FirstSeen.Where(seen => seen.Key.StartsWith("outage", StringComparison.Ordinal));
        var withoutFindings = memory with { FirstSeen = outages.ToDictionary() };

        Assert.Equal(SampleCluster.Start, HealthRules.Evaluate(_cluster.Facts, withoutFindings).Services[0].DownSince);
    }

    [Fact]
    public void A_node_whose_manager_is_down_knows_nothing()
    {
        var report = HealthRules.OfStoppedNode("n1", Message.Verbatim("no socket"));

        Assert.Equal((Unknown, Unknown), (report.Runs!.Answer, report.Survives!.Answer));
    }

    private void AddRunningCopyOfWeb(string id)
    {
        foreach (var original in _cluster.Cib.Descendants().Where(element => (string?)element.Attribute("id") == "web").ToList())
        {
            original.AddAfterSelf(XElement.Parse(original.ToString().Replace("\"web", $"\"{id}", StringComparison.Ordinal)));
        }
    }
}
