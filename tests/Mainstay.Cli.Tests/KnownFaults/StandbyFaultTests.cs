using Mainstay.Cli.Tests.Pcs;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.KnownFaults;

/// <summary>The known fault in which a node stays in standby, so that it takes no service over.</summary>
public sealed class StandbyFaultTests
{
    [Fact]
    public void A_node_leaves_a_standby_that_stands_in_its_second_set_of_attributes()
    {
        // 'node unstandby' leaves the empty set behind, and crm_standby then creates the second one.
        const string Node = """
            <node id="2" uname="node2">
              <instance_attributes id="first"/>
              <instance_attributes id="second"><nvpair id="switch" name="standby" value="on"/></instance_attributes>
            </node>
            """;
        using var pcs = new PcsConsole();
        var cib = File.ReadAllText(pcs.CibPath).Replace("""<node id="2" uname="node2"/>""", Node, StringComparison.Ordinal);
        File.WriteAllText(pcs.CibPath, cib);
        Assert.Equal("on", (string?)pcs.ById("switch").Attribute("value"));

        Assert.Equal(0, pcs.Run("node unstandby node2"));

        var values = pcs.Configuration.Descendants("nvpair").Select(pair => (string?)pair.Attribute("value")).ToList();
        KnownFault.Expect("standby-stays-on", () => Assert.DoesNotContain("on", values));
    }
}
