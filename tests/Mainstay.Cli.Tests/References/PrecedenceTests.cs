using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Cli.Tests.ClusterTools;
using Mainstay.Manager.Core;
using Mainstay.Operations.Changes;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Tests.References;

/// <summary>Own values keep their place among those from templates, references, rules and containers.</summary>
public sealed class PrecedenceTests : IDisposable
{
    private readonly ReferenceConsole _console = new(XElement.Parse("""
        <resources>
          <template id="bmc" class="stonith" type="fence_mock">
            <instance_attributes id="bmc-set" score="9"><nvpair id="bmc-account" name="account" value="b"/></instance_attributes>
            <meta_attributes id="off" score="9"><nvpair id="off-role" name="target-role" value="Stopped"/></meta_attributes>
          </template>
          <group id="devices">
            <instance_attributes id="devices-set"><nvpair id="delay" name="delay" value="5"/></instance_attributes>
            <primitive id="power" template="bmc">
              <instance_attributes id="power-set"><nvpair id="account" name="account" value="lrm://"/></instance_attributes>
              <meta_attributes id="on"><nvpair id="on-role" name="target-role" value="Started"/></meta_attributes>
            </primitive>
          </group>
          <template id="t" class="ocf" provider="heartbeat" type="Dummy">
            <instance_attributes id="t-set"><nvpair id="t-state" name="state" value="/t"/></instance_attributes>
            <meta_attributes id="t-meta"><nvpair id="t-priority" name="priority" value="1"/></meta_attributes>
            <operations id="ops">
              <op id="t-start" name="start" interval="0" timeout="99"/>
              <op id="t-monitor" name="monitor" interval="10"/>
            </operations>
          </template>
          <template id="linked" class="ocf" provider="heartbeat" type="Dummy"><operations id-ref="ops"/></template>
          <primitive id="ruled" template="t">
            <instance_attributes id="special" score="2">
              <rule id="rule" score="INFINITY"><expression id="on-n1" attribute="#uname" operation="eq" value="n1"/></rule>
              <nvpair id="special-state" name="state" value="/n1"/>
            </instance_attributes>
          </primitive>
          <group id="g">
            <primitive id="member" class="ocf" provider="heartbeat" type="Dummy">
              <meta_attributes id="meta"><nvpair id="priority" name="priority" value="2"/></meta_attributes>
            </primitive>
          </group>
          <primitive id="user" template="linked"><meta_attributes id-ref="meta"/></primitive>
          <clone id="c">
            <meta_attributes id="c-meta"><nvpair id="c-priority" name="priority" value="3"/></meta_attributes>
            <primitive id="child" template="t"/>
          </clone>
        </resources>
        """));

    public void Dispose() => _console.Dispose();

    [Fact]
    public void A_device_fences_with_its_own_values_and_none_of_its_group()
    {
        var cib = CibDocument.FromRoot(_console.Cib.Root!);
        var device = Assert.Single(DeviceCatalog.For(cib, "n1", 0));
        Assert.Equal(KeyValuePair.Create("account", "lrm://"), Assert.Single(device.Parameters));
        Assert.False(TwoNodeDelay.IsReplaced(cib));
    }

    [Fact]
    public void The_output_of_a_device_shows_no_stored_secret()
    {
        using var manager = new FakeManager()
            .Answer("GET /v1/cib", _console.Cib.ToString())
            .Answer("GET /v1/secrets/power/account", """{"value":"s3cret","isIntact":true}""");
        _console.Api.ManagerSocket = manager.SocketPath;

        var output = _console.Do("stonith_admin -s power");

        Assert.Contains("n1", output);
        Assert.DoesNotContain("s3cret", output);
    }

    [Theory]
    [InlineData("pcs resource update ruled state=")]
    [InlineData("crm_resource -r ruled -p state -v ")]
    public void An_edited_default_stays_below_a_rule(string command)
    {
        _console.Do(command + "/first");
        _console.Do(command + "/second");

        var settings = SharedSettings.Named(_console.Api.ById("ruled"), EffectiveResource.ParameterSet, "state");
        Assert.Equal("/n1 /second /t", string.Join(' ', settings.Select(setting => setting.Value)));
    }

    [Fact]
    public void A_member_follows_its_group_again_after_the_group_was_started()
    {
        _console.Do("crm -F resource stop member");
        _console.Do("crm -F resource start g");
        Assert.Equal("Started", _console.Api.ById("member").Effective().Meta("target-role"));
        _console.Do("pcs resource disable g");
        Assert.Equal("Stopped", _console.Api.ById("member").Effective().Meta("target-role"));
    }

    [Theory]
    [InlineData("c")]
    [InlineData("child")]
    public void The_value_of_a_clone_is_deleted_although_its_child_inherits_one(string id) =>
        Assert.Contains("Deleted 'c' option", _console.Do($"crm_resource -r {id} --meta -d priority"));

    [Theory]
    [InlineData("child")]
    [InlineData("user")]
    public void An_added_operation_overrides_that_of_the_template(string id)
    {
        _console.Do($"pcs resource op add {id} start timeout=90");

        var operations = _console.Api.ById(id).Effective().Operations.ToList();
        Assert.Equal("90", Assert.Single(operations, operation => operation.Text("name") == "start").Text("timeout"));
        Assert.Equal(2, operations.Count);
    }

    [Fact]
    public void A_monitor_with_another_interval_than_the_template_needs_no_force()
    {
        _console.Do("pcs resource op add child monitor interval=33");

        var operations = _console.Api.ById("child").Effective().Operations;
        Assert.Equal("33", Assert.Single(operations, operation => operation.Text("name") == "monitor").Text("interval"));
    }

    [Fact]
    public void An_export_keeps_the_exception_from_a_referenced_hold()
    {
        _console.Do("pcs resource meta user is-managed=true");
        var cib = _console.Cib;
        var shared = CibTree.FindResource(cib, "member")!.Element("meta_attributes")!;
        shared.Add(XElement.Parse("<nvpair id='hold' name='is-managed' value='false'/>"));
        var user = CibTree.FindResource(cib, "user")!;

        ResourceHolds.RemoveReleases(cib);

        Assert.Equal("true", user.Effective().Meta("is-managed"));
    }

    [Fact]
    public void The_index_is_rebuilt_only_after_an_edit_that_concerns_references()
    {
        var cib = _console.Cib;
        var user = CibTree.FindResource(cib, "user")!;
        var shared = Assert.Single(user.Effective().Sets(EffectiveResource.MetaSet));
        var references = SharedSettings.ReferencesTo(shared);

        shared.Add(XElement.Parse("<nvpair id='added' name='note' value='x'/>"));
        Assert.Same(references, SharedSettings.ReferencesTo(shared));

        user.Add(XElement.Parse("<instance_attributes id='new'><nvpair id-ref='added'/></instance_attributes>"));
        Assert.Equal("x", user.Effective().Parameter("note"));
        shared.Remove();
        Assert.Null(user.Effective().Parameter("note"));
        user.Element("meta_attributes")!.SetAttributeValue("id-ref", "c-meta");
        Assert.Empty(SharedSettings.ReferencesTo(shared));
    }
}
