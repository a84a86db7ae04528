using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cli.Tests.Health;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Readiness;
using Mainstay.Operations.Health.Rules;
using Mainstay.Operations.ServiceFiles;
using static Mainstay.Api.VerdictAnswer;

namespace Mainstay.Cli.Tests.ServiceFiles;

/// <summary>What a service's files and data mean for its verdict. The service runs on n1, and n2 would take it over.</summary>
public sealed class FileVerdictTests
{
    private static readonly StandbyFiles s_equal = new("n2", [], 0, "", NewerSide.Neither);

    private static readonly HashSet<string> s_codes =
        [FileRules.Differ, FileRules.LocalData, FileRules.NotKnown, FileRules.Unproven, FileRules.Refused];

    private readonly SampleCluster _cluster = new(size: 2);

    public FileVerdictTests()
    {
        foreach (var element in _cluster.Cib.Descendants().Where(element => (string?)element.Attribute("id") == "web"))
        {
            element.SetAttributeValue("class", "systemd");
            element.SetAttributeValue("provider", null);
            element.SetAttributeValue("type", "shop");
        }

        foreach (var node in _cluster.Hosts.Keys.ToList()) _cluster.SetDigest(node, "systemd:shop", "unit");
        _cluster.Units.Add(new UnitWatch("shop.service", "n1", ShowsCrash: true));
        _cluster.Files.Add(new SurveyedFiles("web", "n1", FileCount: 3, [], [s_equal]));
    }

    private VerdictAnswer Survives => _cluster.Check().Services[0].Survives.Answer;

    private List<HealthFinding> Findings =>
        [.. _cluster.Check().Findings.Where(finding => s_codes.Contains(finding.Code))];

    [Fact]
    public void Equal_files_and_no_local_data_give_a_yes()
    {
        Assert.Equal(Yes, Survives);
        Assert.Empty(Findings);
    }

    [Theory]
    [InlineData(NewerSide.Model, "n1 has the newer files.", "mainstay sync web")]
    [InlineData(NewerSide.Neither, "n1 runs the service.", "mainstay sync web")]
    [InlineData(NewerSide.Other, "changed on n2, and not on n1.", "mainstay sync web --from n1")]
    [InlineData(NewerSide.Both, "changed on both n1 and n2.", "mainstay sync web --from n1")]
    public void A_difference_withholds_the_yes_and_its_command_keeps_the_working_files(NewerSide newer, string ending, string command)
    {
        Differ("/etc/shop.conf", newer);

        var finding = Assert.Single(Findings);
        Assert.Equal((FileRules.Differ, HealthSeverity.Warning, "n2"), (finding.Code, finding.Severity, finding.Node));
        Assert.EndsWith(ending, finding.Summary.Text, StringComparison.Ordinal);
        Assert.Equal(command, finding.Command);
        Assert.Equal(Unknown, Survives);
    }

    [Theory]
    [InlineData("# a remark\n\nport 1\n", Yes)]
    [InlineData("port 2\n", Unknown)]
    public void A_changed_comment_is_no_difference(string edited, VerdictAnswer survives)
    {
        using var files = new SampleFiles();
        files.Write("main.conf", "port 1\n");
        var standby = files.Report();
        files.Write("main.conf", edited);

        var comparison = new FileComparison(files.Report(), standby);
        foreach (var change in comparison.RealChanges) Differ(change.Path, comparison.Newer);

        Assert.Single(comparison.Changes);
        Assert.Equal(survives, Survives);
    }

    [Fact]
    public void An_accepted_difference_gives_a_yes_until_another_file_differs()
    {
        Differ("/etc/shop.conf", NewerSide.Model);
        Accept();
        Assert.Equal(Yes, Survives);

        Differ("/etc/shop.key", NewerSide.Model);

        Assert.Equal(Unknown, Survives);
    }

    [Fact]
    public void A_service_without_known_files_is_unknown_until_that_is_accepted()
    {
        _cluster.Files[0] = _cluster.Files[0] with { FileCount = 0 };
        Assert.Equal((FileRules.NotKnown, Unknown), (Assert.Single(Findings).Code, Survives));

        Accept();

        Assert.Equal(Yes, Survives);
    }

    [Fact]
    public void A_service_that_was_not_surveyed_is_unknown()
    {
        _cluster.Files.Clear();

        Assert.Equal(Unknown, Survives);
    }

    [Theory]
    [InlineData("n1", false)]
    [InlineData("n2", false)]
    [InlineData("n1", true)]
    [InlineData("n2", true)]
    public void A_failed_check_is_unknown_and_is_a_finding_except_during_an_upgrade(string node, bool isOfOtherRelease)
    {
        var failure = Message.Verbatim("it hangs");
        _cluster.Files[0] = node == "n1"
            ? new SurveyedFiles("web", "n1", FileCount: 0, [], []) { Failure = failure, IsOfOtherRelease = isOfOtherRelease }
            : _cluster.Files[0] with { Standbys = [s_equal with { Failure = failure, IsOfOtherRelease = isOfOtherRelease }] };

        Assert.Equal(Unknown, Survives);
        Assert.Equal(isOfOtherRelease ? [] : [$"files-unknown {node}"], Findings.Select(finding => $"{finding.Code} {finding.Node}"));
    }

    [Theory]
    [InlineData(DataEvidence.Certain, No)]
    [InlineData(DataEvidence.Likely, Unknown)]
    public void Local_data_rules_a_yes_out_until_the_administrator_allows_it(DataEvidence evidence, VerdictAnswer survives)
    {
        _cluster.Files[0] = _cluster.Files[0] with { LocalData = [new DataPlace("/var/lib/shop", evidence)] };
        Assert.Equal(survives, Survives);
        Assert.Equal("mainstay resource meta web mainstay-local-data=true", Assert.Single(Findings).Command);

        _cluster.Set("web-meta", "mainstay-local-data", "true");

        Assert.Equal(Yes, Survives);
        Assert.Empty(Findings);
    }

    [Theory]
    [InlineData(false, FileRules.Unproven, HealthSeverity.Notice, "mainstay sync web --restart")]
    [InlineData(true, FileRules.Refused, HealthSeverity.Warning, "mainstay sync web --preview")]
    public void Equal_files_give_no_yes_before_a_test_or_a_start(bool isRefused, string code, HealthSeverity severity, string command)
    {
        _cluster.Files[0] = _cluster.Files[0] with { Unproven = ["/etc/shop.conf"], IsRefused = isRefused };

        var finding = Assert.Single(Findings);
        Assert.Equal((code, severity, command, Unknown), (finding.Code, finding.Severity, finding.Command, Survives));
    }

    [Fact]
    public void Accepted_unproven_files_give_a_yes_until_the_next_edit()
    {
        _cluster.Files[0] = _cluster.Files[0] with { Unproven = ["/etc/shop.conf"], UnprovenSignature = "first" };
        Accept();
        Assert.Equal(Yes, Survives);

        _cluster.Files[0] = _cluster.Files[0] with { UnprovenSignature = "second" };

        Assert.Equal(Unknown, Survives);
    }

    private void Differ(string path, NewerSide newer) =>
        _cluster.Files[0] = _cluster.Files[0] with { Standbys = [new StandbyFiles("n2", [path], Count: 1, Signature: path, newer)] };

    private void Accept()
    {
        var now = DateTimeOffset.FromUnixTimeMilliseconds(_cluster.Now);
        AcceptedFindings.Accept(_cluster.Cib.Document ?? new XDocument(_cluster.Cib), Assert.Single(Findings), "On purpose.", now.AddDays(1), now);
    }
}
