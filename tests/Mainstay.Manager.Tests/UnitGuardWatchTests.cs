using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Manager.Local;

namespace Mainstay.Manager.Tests;

public sealed class UnitGuardWatchTests
{
    private readonly XElement _cib = XElement.Parse("""
        <cib>
          <configuration>
            <crm_config><cluster_property_set id="options"/></crm_config>
            <nodes><node id="1" uname="n1"><instance_attributes id="n1-values"/></node><node id="2" uname="n2"/></nodes>
            <resources>
              <group id="site">
                <meta_attributes id="site-meta"/>
                <primitive id="address" class="ocf" provider="mainstay" type="Address"/>
                <primitive id="web" class="systemd" type="nginx"><meta_attributes id="web-meta"/></primitive>
              </group>
              <group id="plain"><meta_attributes id="plain-meta"/><primitive id="mail" class="systemd" type="postfix"/></group>
            </resources>
            <constraints>
              <rsc_location id="site-on-its-nodes" rsc="site" resource-discovery="never">
                <rule id="rule" score="-INFINITY"><expression id="test" attribute="#uname" operation="ne" value="n2"/></rule>
              </rsc_location>
            </constraints>
            <rsc_defaults><meta_attributes id="defaults"/></rsc_defaults>
          </configuration>
        </cib>
        """);

    [Fact]
    public void Only_a_protected_service_is_guarded_and_only_on_its_nodes()
    {
        var service = Assert.Single(UnitGuardWatch.FindManaged(CibDocument.FromRoot(_cib), "n2"));

        Assert.Equal(["address", "web"], service.Resources);
        Assert.Equal(["nginx"], service.Units);
        Assert.Empty(UnitGuardWatch.FindManaged(CibDocument.FromRoot(new XElement(_cib)), "n1"));
    }

    [Theory]
    [InlineData("options", "maintenance-mode", "true", "n1", false)]
    [InlineData("n1-values", "maintenance", "on", "n1", false)]
    [InlineData("n1-values", "maintenance", "on", "n2", true)]
    [InlineData("defaults", "is-managed", "false", "n1", false)]
    [InlineData("site-meta", "is-managed", "false", "n1", false)]
    [InlineData("web-meta", "is-managed", "false", "n1", true)]
    public void An_address_is_managed_unless_it_or_its_node_is_held(string set, string name, string value, string node, bool isManaged)
    {
        _cib.Descendants().Single(element => element.Id() == set)
            .Add(new XElement("nvpair", new XAttribute("id", "hold"), new XAttribute("name", name), new XAttribute("value", value)));

        Assert.Equal(isManaged ? ["address"] : [], ManagedAddressWatch.FindManaged(CibDocument.FromRoot(_cib), node).ToArray());
    }

    [Theory]
    [InlineData("options", "maintenance-mode", "true", false)]
    [InlineData("options", "maintenance-mode", "false", true)]
    [InlineData("n1-values", "maintenance", "on", false)]
    [InlineData("n1-values", "standby", "on", true)]
    [InlineData("defaults", "is-managed", "false", false)]
    [InlineData("site-meta", "maintenance", "true", false)]
    [InlineData("web-meta", "is-managed", "false", false)]
    [InlineData("plain-meta", "is-managed", "false", true)]
    public void Each_kind_of_maintenance_ends_the_guard(string set, string name, string value, bool isGuarded)
    {
        _cib.Descendants().Single(element => element.Id() == set).Add(XElement.Parse($"<nvpair id='p' name='{name}' value='{value}'/>"));

        Assert.Equal(isGuarded ? 1 : 0, UnitGuardWatch.FindManaged(CibDocument.FromRoot(_cib), "n2").Count);
    }
}
