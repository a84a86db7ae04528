using System.Xml.Linq;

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

    private string Do(string line)
    {
        Assert.True(_console.Run(line) == 0, _console.Error);
        return _console.Output;
    }
}
