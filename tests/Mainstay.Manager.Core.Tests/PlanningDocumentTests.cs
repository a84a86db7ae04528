using System.Xml.Linq;

namespace Mainstay.Manager.Core.Tests;

/// <summary>What the scheduler is given instead of what stands in the configuration.</summary>
public sealed class PlanningDocumentTests
{
    private static readonly SortedDictionary<uint, ListedNode> Ring = new()
    {
        [1] = new ListedNode(1, "n1", 1),
        [2] = new ListedNode(2, "n2", 1),
    };

    [Theory]
    [InlineData("<nodes><node id='168430081' uname='n1'/><node id='168430082' uname='n2'/></nodes>", "1=n1 2=n2")]
    [InlineData("<nodes><node id='0d4e-uuid' uname='N1'/></nodes>", "1=N1")]
    [InlineData("<nodes><node id='1' uname='n1'/><node id='77' uname='n1'/><node id='2' uname='n2'/></nodes>", "1=n1 2=n2")]
    [InlineData("<nodes><node id='2' uname='n1'/><node id='1' uname='n2'/></nodes>", "1=n1 2=n2")]
    [InlineData("<nodes><node id='1' uname='old'/><node id='9' uname='n1'/></nodes>", "1=n1")]
    [InlineData("<nodes><node id='9' uname='gone'/><node id='1' uname='n1'/></nodes>", "1=n1 9=gone")]
    public void Nodes_are_known_by_name_whatever_id_an_import_has_given_them(string nodes, string expected)
    {
        var element = XElement.Parse(nodes);
        NodeEntries.Align(element, Ring);
        var entries = element.Elements("node").Select(node => $"{node.Attribute("id")?.Value}={node.Attribute("uname")?.Value}").Order(StringComparer.Ordinal);
        Assert.Equal(expected, string.Join(' ', entries));
        Assert.False(NodeEntries.Align(element, Ring), "a second look finds nothing");
    }

    [Fact]
    public void A_node_keeps_its_attributes_when_its_entry_gets_the_rings_id()
    {
        var element = XElement.Parse(
            "<nodes><node id='1' uname='n1'/><node id='uuid' uname='n1'><instance_attributes id='a'><nvpair id='s' name='standby' value='on'/>"
            + "</instance_attributes></node></nodes>");
        NodeEntries.Align(element, Ring);
        var node = Assert.Single(element.Elements("node"));
        Assert.Equal("on", node.Descendants("nvpair").Single().Attribute("value")?.Value);
    }

    [Fact]
    public void Guests_are_ordinary_resources_and_bundles_with_a_resource_inside_stay_stopped()
    {
        var resources = XElement.Parse(
            "<resources><primitive id='vm'><meta_attributes id='m'><nvpair id='r' name='remote-node' value='g1'/></meta_attributes></primitive>"
            + "<bundle id='b'><meta_attributes id='bm'><nvpair id='br' name='target-role' value='Started'/></meta_attributes><docker image='i'/>"
            + "<primitive id='in'/></bundle><bundle id='plain'><docker image='i'/></bundle></resources>");
        UnsupportedResources.Disable(resources);
        Assert.DoesNotContain(resources.Descendants("nvpair"), pair => pair.Attribute("name")?.Value == "remote-node");
        var roles = resources.Descendants("nvpair").Where(pair => pair.Attribute("name")?.Value == "target-role").ToList();
        Assert.Equal(("Stopped", "b"), (roles.Single().Attribute("value")?.Value, roles[0].Ancestors("bundle").Single().Attribute("id")?.Value));
    }
}
