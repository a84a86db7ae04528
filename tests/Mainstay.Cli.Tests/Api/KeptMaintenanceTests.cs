using Mainstay.Api;

namespace Mainstay.Cli.Tests.Api;

/// <summary>A typed write ends a maintenance only for a caller who knows of it.</summary>
public sealed class KeptMaintenanceTests : IDisposable
{
    private const string Dummy = "'agent':'ocf:heartbeat:Dummy'";
    private const string Group = "{'members':[{'id':'a'," + Dummy + "},{'id':'b'," + Dummy + "}]}";

    private readonly ApiConsole _api = new();

    public void Dispose() => _api.Dispose();

    [Theory]
    [InlineData("a", "maintenance=true", "resources/a", "{" + Dummy + "}")]
    [InlineData("a", "is-managed=false", "groups/g", Group)]
    [InlineData("g", "maintenance=true", "groups/g", Group)]
    public void Only_the_present_version_lets_an_omission_end_it(string id, string hold, string path, string body)
    {
        _api.Do("resource", "meta", id, hold);

        var blind = _api.Put(path, body, ifMatch: "*");

        Assert.Equal(WriteOutcome.Unchanged, blind.Outcome);
        Assert.Contains($"{id} {hold}", Assert.Single(blind.Reports).Message);
        _api.Put(path, body, _api.VersionOf(path));
        Assert.DoesNotContain(hold, _api.Text);
    }

    [Fact]
    public void A_named_value_ends_it_and_an_omitted_role_still_enables()
    {
        _api.Do("resource", "meta", "a", "maintenance=true", "is-managed=false", "target-role=Stopped");

        _api.Put("resources/a", "{" + Dummy + ",'meta':{'maintenance':'false'}}");

        Assert.Equal("""{"maintenance":"false","is-managed":"false"}""", _api.Read("resources/a")["meta"]!.ToJsonString());
    }

    [Fact]
    public void An_edit_that_was_read_before_the_maintenance_keeps_it()
    {
        var earlier = _api.VersionOf("resources/a");
        _api.Do("resource", "meta", "a", "maintenance=true");

        Edit(earlier);
        Assert.Contains("maintenance=true", _api.Text);
        Edit(_api.VersionOf("resources/a"));
        Assert.DoesNotContain("maintenance", _api.Text);
    }

    [Fact]
    public void An_attribute_of_a_node_leaves_its_maintenance_alone()
    {
        _api.Do("node", "maintenance", "n1");

        _api.Put("nodes/n1/attributes/rack", "{'value':'7'}");

        Assert.Equal("on", (string?)_api.Read("nodes/n1/attributes/maintenance")["value"]);
    }

    private void Edit(string version)
    {
        var definition = new ResourceDefinition("ocf:heartbeat:Dummy") { Description = "edited", Version = version };
        _api.Start(new ChangeRequest { Version = _api.Version, Edits = [ObjectEdit.Put(DefinitionKind.Resource, "a", definition)] });
    }
}
