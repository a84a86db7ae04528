using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Operations.Local;

namespace Mainstay.Cli.Tests.Health;

/// <summary>What counts as a means of fencing, and as its proof.</summary>
public sealed class FencingEvidenceTests
{
    private const long Minute = 60_000;

    private readonly SampleCluster _cluster = new();
    private readonly XDocument _cib;

    public FencingEvidenceTests() => _cib = new XDocument(_cluster.Cib);

    [Fact]
    public void A_drill_is_critical_from_its_fencing_until_one_passes()
    {
        FencingProof.Begin(_cib, "n3", 100);
        Assert.Equal(["drill-failed/n3//"], _cluster.Check().Emergency?.FindingKeys);

        FencingProof.Pass(_cib, "n3", 200);
        Assert.Equal((HealthSeverity.Ok, 200_000), (_cluster.Check().Verdict, _cluster.Check().Fencing[2].ProvenAt));
    }

    [Theory]
    [InlineData("pcmk_host_map", "n1:1;n2:3;n3:2", null)]
    [InlineData("password", "new", 200_000L)]
    public void A_changed_device_loses_its_proof(string parameter, string value, long? provenAt)
    {
        FencingProof.Begin(_cib, "n3", 100);
        FencingProof.Pass(_cib, "n3", 200);

        _cluster.Set("power-set", parameter, value);

        Assert.Equal(provenAt, _cluster.Check().Fencing[2].ProvenAt);
    }

    [Theory]
    [InlineData("", "power", "power", "")]
    [InlineData("", "watchdog", "watchdog", "power spare-pdu")]
    [InlineData("power spare-pdu", "power", "power", "")]
    [InlineData("power spare-pdu", "spare-pdu", "spare-pdu", "power")]
    [InlineData("power,spare-pdu", "spare-pdu", "power spare-pdu", "")]
    [InlineData("power,spare-pdu spare-pdu", "spare-pdu", "spare-pdu", "")]
    [InlineData("dump power", "power", "power", "")]
    public void A_drill_proves_only_the_level_that_has_fenced(string levels, string device, string proven, string passedOver)
    {
        _cluster.Find("power").AddAfterSelf(
            XElement.Parse("<primitive id='spare-pdu' class='stonith' type='fence_test'/>"),
            XElement.Parse("<primitive id='dump' class='stonith' type='fence_kdump'/>"));
        var entries = levels.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select((devices, index) =>
            XElement.Parse($"<fencing-level id='level-{index}' target='n3' index='{index + 1}' devices='{devices}'/>"));
        _cluster.Cib.Element("configuration")!.Add(new XElement("fencing-topology", entries));

        FencingProof.Begin(_cib, "n3", 100);
        FencingProof.Pass(_cib, "n3", 200, device);

        var report = _cluster.Check();
        Assert.Equal(proven.Split(' '), report.Fencing[2].ProvenBy!);
        Assert.Equal(passedOver, string.Join(' ', FencingProof.Read(_cib, "n3", 200).Scope!.PassedOver));
        Assert.Equal(passedOver.Length > 0, report.Findings.Any(finding => finding.Key == "fencing-unproven/n3//"));
    }

    [Theory]
    [InlineData("fence_kdump")]
    [InlineData("fence_heuristics_ping")]
    public void An_agent_that_switches_nothing_is_no_means(string agent)
    {
        _cluster.Find("power").AddAfterSelf(XElement.Parse($"<primitive id='helper' class='stonith' type='{agent}'/>"));
        Assert.All(_cluster.Check().Fencing, node => Assert.Equal(["power"], node.Means));
        Assert.Equal(agent != "fence_kdump", _cluster.Check().Findings.Any(finding => finding.Code == "heuristic-fences-alone"));

        var before = new XDocument(_cib);
        _cluster.Find("power").Remove();

        Assert.True(FencingLoss.Of(before, _cib, DateTimeOffset.UnixEpoch)?.NeedsForce);
        Assert.All(_cluster.Check().Fencing, node => Assert.False(node.CanBeFenced));
        Assert.Contains(_cluster.Check().Findings, finding => finding.Code == "loss-stops-services");
    }

    [Fact]
    public void The_other_nodes_wait_ten_minutes_after_a_refused_login()
    {
        var yesterday = new DeviceCheck("power", "settings", -1000 * Minute, [], Problem: null);
        var refused = yesterday with { Time = 0, RefusedLogins = 1 };

        Assert.Equal(["power"], DeviceLoginPolicy.Spared([yesterday, refused], 9 * Minute));
        Assert.Empty(DeviceLoginPolicy.Spared([yesterday, refused], 10 * Minute));
        Assert.Equal([refused], DeviceLoginPolicy.Refusals([yesterday, refused]));

        var justNow = yesterday with { Time = -Minute };
        Assert.Empty(DeviceLoginPolicy.Spared([justNow, refused], Minute));
        Assert.Empty(DeviceLoginPolicy.Refusals([justNow, refused]));
        Assert.Equal(["power"], DeviceLoginPolicy.Spared([justNow, refused, refused], Minute));
    }
}
