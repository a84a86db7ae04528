using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Cli.Tests.Api;
using Mainstay.Cli.Tools;
using Mainstay.Operations.Resources;

namespace Mainstay.Cli.Tests.References;

/// <summary>An edit of one resource takes effect there, and changes no other resource without a warning.</summary>
public sealed class SharedEditTests : IDisposable
{
    private static readonly string[] s_ids = ["first", "second", "owner", "user"];

    private readonly ReferenceConsole _console = new(XElement.Parse("""
        <resources>
          <primitive id="power" class="stonith" type="fence_mock"/>
          <template id="t" class="ocf" provider="heartbeat" type="Dummy">
            <instance_attributes id="t-set" score="10"><nvpair id="t-state" name="state" value="/t"/></instance_attributes>
            <meta_attributes id="t-meta"><nvpair id="t-role" name="target-role" value="Stopped"/></meta_attributes>
            <operations>
              <op id="t-start" name="start" interval="0" timeout="99"/>
              <op id="t-monitor" name="monitor" interval="10"/>
            </operations>
          </template>
          <primitive id="first" template="t"/>
          <primitive id="second" template="t"/>
          <primitive id="owner" class="ocf" provider="heartbeat" type="Dummy">
            <instance_attributes id="set"><nvpair id="state" name="state" value="/o"/></instance_attributes>
            <meta_attributes id="meta"><nvpair id="role" name="target-role" value="Started"/></meta_attributes>
            <operations id="ops">
              <op id="start" name="start" interval="0" timeout="99"/>
              <op id="monitor" name="monitor" interval="10"/>
            </operations>
          </primitive>
          <primitive id="user" class="ocf" provider="heartbeat" type="Dummy">
            <instance_attributes id="user-set"><nvpair id-ref="state"/></instance_attributes>
            <meta_attributes id-ref="meta"/>
            <operations id-ref="ops"/>
          </primitive>
        </resources>
        """));

    public void Dispose() => _console.Dispose();

    [Theory]
    [InlineData("pcs resource disable owner", "owner", "target-role=Stopped")]
    [InlineData("pcs resource disable user", "user", "target-role=Stopped")]
    [InlineData("pcs resource unmanage owner", "owner", "is-managed=false")]
    [InlineData("pcs resource unmanage first --monitor", "first", "enabled=")]
    [InlineData("pcs resource enable first", "first", "target-role=Started")]
    [InlineData("pcs resource update first state=/new", "first", "state=/new")]
    [InlineData("pcs resource update user state=/new", "user", "state=/new")]
    [InlineData("pcs resource update user op monitor interval=33", "user", "interval=33")]
    [InlineData("crm resource stop owner", "owner", "target-role=Stopped")]
    [InlineData("crm resource trace first", "first", "timeout=99 trace_ra=1")]
    [InlineData("crm configure set first.state /new", "first", "state=/new")]
    [InlineData("crm configure monitor user 33", "user", "interval=33")]
    [InlineData("crm_resource -r first -p state -v /new", "first", "state=/new")]
    [InlineData("crm_resource -r owner -m -p target-role -v Stopped", "owner", "target-role=Stopped")]
    public void An_edit_changes_only_its_resource(string command, string id, string expected)
    {
        var others = ListAllBut(id);

        _console.Do(command);

        var listing = _console.Do($"pcs resource config {id}");
        Assert.Contains(expected, listing);
        Assert.Contains("timeout=99", listing);
        Assert.Equal(others, ListAllBut(id));
    }

    [Fact]
    public void Repeated_switches_take_effect_and_use_one_set()
    {
        for (var round = 0; round < 2; round++)
        {
            _console.Do("pcs resource disable owner");
            Assert.Contains("disabled", _console.Do("pcs resource status owner"));
            _console.Do("pcs resource enable owner");
            Assert.DoesNotContain("disabled", _console.Do("pcs resource status owner"));
        }

        Assert.Equal(2, _console.Api.ById("owner").Elements("meta_attributes").Count());
    }

    [Theory]
    [InlineData("pcs resource update owner state=/new")]
    [InlineData("pcs resource op delete owner monitor")]
    [InlineData("crm configure set owner.state /new")]
    [InlineData("crm_resource -r owner -p state -v /new")]
    public void A_change_of_a_shared_setting_names_its_other_users(string command) =>
        Assert.Contains("also applies to 'user'", _console.Do(command));

    [Theory]
    [InlineData("pcs resource update first state=", "'first' takes 'state' from 't'")]
    [InlineData("pcs resource op delete user monitor", "'user' takes 'monitor' from 'owner'")]
    [InlineData("crm_resource -r first -d state", "'first' takes 'state' from 't'")]
    [InlineData("crm resource param first delete state", "'first' takes 'state' from 't'")]
    [InlineData("cibsecret stash owner state", "is shared")]
    public void A_removal_leaves_the_source_alone(string command, string message)
    {
        var before = _console.Do("pcs resource config");
        Assert.Contains(message, _console.Run(command));
        Assert.Equal(before, _console.Do("pcs resource config"));
    }

    [Fact]
    public void The_marker_of_a_secret_reaches_no_resource_that_lacks_the_file()
    {
        var context = new ToolContext(
            "cibsecret", TextWriter.Null, TextWriter.Null, TextReader.Null, _console.Api.Variable, TerminalFacts.Plain);

        SecretParameter.Find(context, "owner", "state").Write(SecretFiles.Marker);

        Assert.Equal("lrm://\n", _console.Do("crm_resource -r owner -g state"));
        Assert.Equal("/o\n", _console.Do("crm_resource -r user -g state"));
    }

    [Fact]
    public void A_value_from_the_API_overrides_a_template_with_a_higher_score()
    {
        _console.Api.Put("resources/first", "{'template':'t','parameters':{'state':'/new'}}", ifMatch: "*");
        Assert.Equal("/new\n", _console.Do("crm_resource -r first -g state"));
    }

    private string ListAllBut(string id) => _console.Do("pcs resource config " + string.Join(' ', s_ids.Where(other => other != id)));
}
