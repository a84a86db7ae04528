using System.Xml.Linq;
using Mainstay.Api;

namespace Mainstay.Cli.Tests.Health;

/// <summary>The notice about a service that would restart on its node without end.</summary>
public sealed class FailureThresholdTests
{
    private static readonly Dictionary<string, Action<SampleCluster>> s_excuses = new()
    {
        ["own threshold"] = cluster => cluster.Set("web-meta", "migration-threshold", "INFINITY"),
        ["default threshold"] = cluster => cluster.Set("usual", "migration-threshold", "0"),
        ["disabled"] = cluster => cluster.Set("web-meta", "target-role", "Stopped"),
        ["no monitor"] = cluster => cluster.Find("web-monitor").Remove(),
        ["no restart"] = cluster => cluster.Find("web-monitor").SetAttributeValue("on-fail", "block"),
        ["clone"] = cluster => cluster.Find("web").ReplaceWith(new XElement("clone", new XAttribute("id", "webs"), cluster.Find("web"))),
        ["one node"] = cluster =>
        {
            cluster.Constrain("<rsc_location id='not-n2' rsc='web' node='n2' score='-INFINITY'/>");
            cluster.Constrain("<rsc_location id='not-n3' rsc='web' node='n3' score='-INFINITY'/>");
        },
    };

    private readonly SampleCluster _cluster = new();

    public FailureThresholdTests() => _cluster.Find("threshold").Remove();

    public static TheoryData<string> Excuses => [.. s_excuses.Keys];

    private HealthFinding? Notice => _cluster.Check().Findings.SingleOrDefault(finding => finding.Code == "no-failure-threshold");

    [Fact]
    public void The_notice_offers_the_defaults_of_a_new_cluster_and_leaves_the_verdict_alone()
    {
        Assert.Equal("mainstay resource defaults update migration-threshold=3 failure-timeout=5min", Notice!.Command);
        Assert.Equal(["migration-threshold=3", "failure-timeout=5min"], Notice.Step!.Arguments!);
        Assert.Equal(HealthSeverity.Ok, _cluster.Check().Verdict);
    }

    [Fact]
    public void A_failure_timeout_of_the_administrator_stays()
    {
        _cluster.Set("usual", "failure-timeout", "1h");

        Assert.Equal("mainstay resource defaults update migration-threshold=3", Notice!.Command);
    }

    [Theory]
    [MemberData(nameof(Excuses))]
    public void There_is_no_notice_where_a_threshold_is_decided_or_useless(string excuse)
    {
        s_excuses[excuse](_cluster);

        Assert.Null(Notice);
    }
}
