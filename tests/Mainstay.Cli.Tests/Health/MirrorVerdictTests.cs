using System.Xml.Linq;
using Mainstay.Cli.Text.Status;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.Health;

/// <summary>The verdict about a DRBD mirror under LINBIT's agent, whose primary is n1.</summary>
public sealed class MirrorVerdictTests
{
    // The agent's default scores, from ocf_linbit_drbd(7).
    private const int WithSoundDisk = 10_000;
    private const int WithOnlyThePeersDisk = 10;

    private readonly SampleCluster _cluster = new(size: 2);

    [Fact]
    public void A_mirror_whose_secondary_has_lost_its_disk_is_not_said_to_survive()
    {
        _cluster.Find("web").ReplaceWith(XElement.Parse("""
            <clone id="mirror">
              <meta_attributes id="mirror-meta"/>
              <primitive id="disk" class="ocf" provider="linbit" type="drbd">
                <operations>
                  <op id="disk-primary" name="monitor" interval="10s" role="Promoted"/>
                  <op id="disk-secondary" name="monitor" interval="20s" role="Unpromoted"/>
                </operations>
              </primitive>
            </clone>
            """));
        _cluster.Set("mirror-meta", "promotable", "true");
        Record("n1", "promote", WithSoundDisk);
        Record("n2", "start", WithOnlyThePeersDisk);

        var report = _cluster.Check();

        Assert.DoesNotContain(report.Findings, finding => finding.Code is "service-down" or "service-unpromoted");
        var headline = HealthText.Lines(report).First();
        KnownFault.Expect("drbd-failed-disk-unnoticed", () => Assert.DoesNotContain("would survive", headline));
    }

    private void Record(string node, string operation, int promotionScore)
    {
        _cluster.Set($"{node}-set", "master-disk", $"{promotionScore}");
        var (interval, result) = operation == "promote" ? (10_000, 8) : (20_000, 0);
        var state = _cluster.Cib.Descendants("node_state").Single(element => (string?)element.Attribute("id") == node);
        state.Descendants("lrm_resources").Single().ReplaceNodes(XElement.Parse($"""
            <lrm_resource id="disk" class="ocf" provider="linbit" type="drbd">
              <lrm_rsc_op id="disk_last_0" operation_key="disk_{operation}_0" operation="{operation}" call-id="5" interval="0"
                          rc-code="0" op-status="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"
                          transition-key="1:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa"
                          transition-magic="0:0;1:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa"/>
              <lrm_rsc_op id="disk_monitor_{interval}" operation_key="disk_monitor_{interval}" operation="monitor" call-id="99"
                          interval="{interval}" rc-code="{result}" op-status="0"
                          transition-key="2:1:{result}:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa"
                          transition-magic="0:{result};2:1:{result}:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa"/>
            </lrm_resource>
            """));
    }
}
