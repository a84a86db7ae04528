using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Tests.Health;

/// <summary>A service that waits for a possible copy is named, with the command that ends the wait.</summary>
public sealed class CopyRulesTests
{
    private const string Confirm = "mainstay resource refresh web node=n3 --strict --confirm-stopped";

    private readonly SampleCluster _cluster = new();

    public CopyRulesTests() => _cluster.Record("stop", result: 0);

    private XElement Third => _cluster.Cib.Descendants("node_state").Last();

    [Fact]
    public void A_copy_on_an_absent_node_is_the_emergency_and_the_safe_way_comes_first()
    {
        Leave(expected: "down");
        Mark(new CopyMark("web"));

        var report = _cluster.Check();

        Assert.Equal(HealthSeverity.Critical, report.Verdict);
        Assert.Equal("web may still run on n3, so it starts on no other node.", report.Emergency!.Cause.Text);
        var ways = report.Emergency.WaysOut.Select(way => (way.Command, way.IsDangerous));
        Assert.Equal([("mainstay cluster start n3", false), (Confirm, true)], ways);
        Assert.DoesNotContain(report.Findings, finding => finding.Code == "resource-unmanaged");
    }

    [Fact]
    public void A_copy_under_an_old_name_is_named()
    {
        Mark(new CopyMark("web", OldName: "shop"));

        var emergency = _cluster.Check().Emergency!;

        Assert.Equal("web does not start, because it may still run on n3 under its old name shop.", emergency.Cause.Text);
        Assert.Equal(Confirm, Assert.Single(emergency.WaysOut).Command);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_copy_that_a_probe_or_a_fencing_will_settle_needs_no_administrator(bool isLost)
    {
        if (isLost) Leave(expected: "member");
        Mark(new CopyMark("web"));

        Assert.DoesNotContain(_cluster.Check().Findings, finding => finding.Code == "possible-copy");
    }

    [Fact]
    public void A_copy_beside_a_running_service_is_a_warning()
    {
        _cluster.Record("start", result: 0);
        Leave(expected: "down");
        Mark(new CopyMark("web"));

        var finding = Assert.Single(_cluster.Check().Findings, finding => finding.Code == "possible-copy");

        Assert.Equal(HealthSeverity.Warning, finding.Severity);
        Assert.Equal("web may also still run on n3, so it cannot move or restart.", finding.Summary.Text);
    }

    [Fact]
    public void An_unmanaged_service_on_two_nodes_is_critical()
    {
        _cluster.Record("start", result: 0);
        var history = _cluster.Cib.Descendants("lrm").First(lrm => lrm.Descendants("lrm_resource").Any(web => web.Attribute("id")!.Value == "web"));
        Third.Elements("lrm").Remove();
        Third.Add(new XElement(history));
        var primitive = _cluster.Cib.Descendants("primitive").Single(web => web.Attribute("id")!.Value == "web");
        primitive.Add(XElement.Parse("<meta_attributes id='m'><nvpair id='m1' name='maintenance' value='true'/></meta_attributes>"));

        var finding = Assert.Single(_cluster.Check().Findings, finding => finding.Code == "runs-twice");

        Assert.Equal(HealthSeverity.Critical, finding.Severity);
    }

    private void Mark(CopyMark mark) => Third.Add(new XElement(CopyMark.ListElement, mark.ToXml()));

    private void Leave(string expected)
    {
        Third.SetAttributeValue("in_ccm", "0");
        Third.SetAttributeValue("crmd", "0");
        Third.SetAttributeValue("join", "down");
        Third.SetAttributeValue("expected", expected);
    }
}
