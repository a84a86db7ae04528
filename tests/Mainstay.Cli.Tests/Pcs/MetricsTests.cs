using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib.Secrets;
using Mainstay.Cli.Text.Metrics;

namespace Mainstay.Cli.Tests.Pcs;

/// <summary><c>metrics</c> of a file. The lab compares those of a running cluster with ha_cluster_exporter's.</summary>
public sealed class MetricsTests : IDisposable
{
    private readonly PcsConsole _console = new();

    public void Dispose() => _console.Dispose();

    [Fact]
    public void A_value_stays_text_and_a_secret_stays_out()
    {
        var cib = XDocument.Load(_console.CibPath);
        cib.Descendants("node").First().Add(XElement.Parse(
            """
            <instance_attributes id="a">
              <nvpair id="b" name="rack" value="&quot;} 1&#10;up\"/><nvpair id="c" name="ipmi-password" value="Tr0ub4dor"/>
            </instance_attributes>
            """));
        cib.Root!.Element("status")!.Add(XElement.Parse(
            """<node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>"""));
        cib.Save(_console.CibPath);
        var text = Do("metrics");
        Assert.Contains("""attributes{name="rack",node="node1",value="\"} 1\nup\\"} 1""" + "\n", text);
        Assert.Contains("""{name="ipmi-password",node="node1",value="******"}""", text);
        Assert.EndsWith("\n# EOF\n", text);
    }

    [Fact]
    public void No_series_comes_twice_and_members_of_a_cloned_group_are_there()
    {
        Do("resource create --force a ocf:x:y --group g");
        Do("resource clone g");
        Do("constraint location g-clone avoids node2");
        var lines = Do("metrics").Split('\n').Where(line => line is [not '#', ..]).ToList();
        Assert.Distinct(lines.Select(line => line[..line.LastIndexOf(' ')]));
        Assert.Contains(
            """ha_cluster_pacemaker_resources{agent="ocf:x:y",clone="g-clone",group="g",managed="true",node="",resource="a","""
            + """role="stopped",status="active"} 0""",
            lines);
        Assert.EndsWith("""node="node2",resource="g-clone",role=""} -Inf""", Assert.Single(lines, line => line.Contains("location_")));
    }

    [Fact]
    public void A_source_that_fails_is_a_value_and_its_reason_a_warning()
    {
        File.WriteAllText(_console.CibPath, "<cib");
        Assert.Contains("ha_cluster_scrape_success{collector=\"pacemaker\"} 0\n", Do("metrics"));
        Assert.StartsWith("Warning: no values of pacemaker: ", _console.Error);
    }

    [Fact]
    public void Each_question_has_exactly_one_answer_and_a_disabled_service_has_none()
    {
        var blocker = new Blocker(BlockerKind.AllStopped, Message.Verbatim("x"), []);
        var down = new ServiceVerdict("web", ["web"], Say(VerdictAnswer.No), Say(VerdictAnswer.Unknown)) { Blockers = [blocker] };
        var report = new HealthReport(HealthSeverity.Critical, [], [], null)
        {
            Runs = Say(VerdictAnswer.No),
            Services = [down, down with { Name = "spare", IsSwitchedOff = true }],
        };

        var lines = Verdicts(report, new SecretMask());

        Assert.Equal(
            [
                """mainstay_cluster_runs{answer="no"} 1""",
                """mainstay_cluster_survives{answer="unknown"} 1""",
                """mainstay_service_runs{answer="no",service="web"} 1""",
                """mainstay_service_survives{answer="unknown",service="web"} 1""",
                """mainstay_service_blocker{kind="all-stopped",service="web"} 1""",
            ],
            lines.Where(line => line.EndsWith(" 1", StringComparison.Ordinal)));
        Assert.Contains("""mainstay_service_runs{answer="yes",service="web"} 0""", lines);

        static Conclusion Say(VerdictAnswer answer) => new(answer, Message.Verbatim("x"));
    }

    [Fact]
    public void The_root_cause_has_no_secret_and_a_limit()
    {
        var secrets = new SecretMask();
        secrets.Learn("password", "node1");
        var reason = Message.Verbatim("refused \"node1\" and bindpw=other1");
        var cause = Message.Of("test", $"web has failed on {"node1":node}: {reason:reason}");
        var emergency = new Emergency(cause, Message.Verbatim(new string('x', 9000)), [], []) { Kind = BlockerKind.Failure };

        var lines = Verdicts(new HealthReport(HealthSeverity.Critical, [], [], null) { Emergency = emergency }, secrets);

        Assert.Contains(
            """mainstay_root_cause{cause="web has failed on node1: refused \"******\" and bindpw=******",consequence="""
            + $"\"{new string('x', 500)}...\",kind=\"failure\"}} 1",
            lines);
    }

    private static List<string> Verdicts(HealthReport report, SecretMask secrets)
    {
        var set = new MetricSet();
        VerdictMetrics.Collect(set, report, () => secrets);
        var output = new StringWriter();
        MetricSet.Print(output, [set]);
        return [.. output.ToString().Split('\n').Where(line => line is [not '#', ..])];
    }

    private string Do(string line)
    {
        Assert.True(_console.Run(line) == 0, _console.Error);
        return _console.Output;
    }
}
