using Mainstay.Api;

namespace Mainstay.Cli.Tests.Api;

/// <summary>A typed write replaces the whole object, and warns if that ends a maintenance.</summary>
public sealed class EndedMaintenanceTests : IDisposable
{
    private const string Dummy = "'agent':'ocf:heartbeat:Dummy'";
    private const string Group = "{'members':[{'id':'a'," + Dummy + "},{'id':'b'," + Dummy + "}]}";

    private readonly ApiConsole _api = new();

    public void Dispose() => _api.Dispose();

    [Theory]
    [InlineData("a", "maintenance=true", "resources/a", "{" + Dummy + "}")]
    [InlineData("a", "is-managed=false", "groups/g", Group)]
    [InlineData("g", "maintenance=true", "groups/g", Group)]
    public void An_omission_ends_it_with_a_warning(string id, string hold, string path, string body)
    {
        _api.Do("resource", "meta", id, hold);

        var result = _api.Put(path, body);

        Assert.Contains($"{hold} from '{id}'", Assert.Single(result.Reports, IsAboutMaintenance).Message);
        Assert.DoesNotContain(hold, _api.Text);
    }

    [Fact]
    public void A_named_value_and_an_omitted_role_need_no_warning()
    {
        _api.Do("resource", "meta", "a", "maintenance=true", "is-managed=false", "target-role=Stopped");

        var result = _api.Put("resources/a", "{" + Dummy + ",'meta':{'maintenance':'false','is-managed':'false'}}");

        Assert.DoesNotContain(result.Reports, IsAboutMaintenance);
    }

    [Fact]
    public void The_preview_of_an_edit_warns_too()
    {
        _api.Do("resource", "meta", "a", "maintenance=true");
        var edit = ObjectEdit.Put(DefinitionKind.Resource, "a", new ResourceDefinition("ocf:heartbeat:Dummy"));

        var preview = _api.Preview(new ChangeRequest { Version = _api.Version, Edits = [edit] });

        Assert.Contains(preview.Reports, IsAboutMaintenance);
    }

    private static bool IsAboutMaintenance(ApiReport report) => report is { Severity: "warning", Detail.Code: "write-ends-maintenance" };
}
