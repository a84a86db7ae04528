using Mainstay.Api;

namespace Mainstay.Cli.Tests.Api;

/// <summary>The member <c>edits</c> of a change.</summary>
public sealed class TypedEditTests : IDisposable
{
    private static readonly ResourceDefinition s_dummy = new("ocf:heartbeat:Dummy");
    private readonly ApiConsole _api = new();

    public static TheoryData<string> Scripted => ["delete-member", "delete-group", "reorder", "create-and-delete", "replace"];

    public void Dispose() => _api.Dispose();

    [Fact]
    public void An_edit_may_name_what_a_later_one_creates_and_all_are_one_write()
    {
        var task = _api.Start(Change(
            ObjectEdit.Put(DefinitionKind.Order, "o", new OrderDefinition("g", "c")),
            ObjectEdit.Put(DefinitionKind.Resource, "c", s_dummy)));
        Assert.Equal((TaskStates.Succeeded, "0.2"), (task.State, task.Version));
        Assert.Equal("definitions of c, o", task.Summary);
    }

    [Fact]
    public void One_bad_edit_leaves_the_configuration_as_it_was()
    {
        var before = _api.Text;
        var change = Change(
            ObjectEdit.Put(DefinitionKind.Resource, "c", s_dummy),
            ObjectEdit.Put(DefinitionKind.Tag, "t", new TagDefinition(["nothing"])));
        Assert.Contains("nothing", Assert.Throws<ApiException>(() => _api.Start(change)).Message);
        Assert.Equal(before, _api.Text);
    }

    [Fact]
    public void An_operator_can_neither_make_nor_preview_an_edit()
    {
        _api.Scopes = ApiScopes.Of("operator");
        var change = Change(ObjectEdit.Delete(DefinitionKind.Location, "home"));
        Assert.Equal(ApiCodes.ScopeMissing, Assert.Throws<ApiException>(() => _api.Start(change)).Problem.Code);
        Assert.Equal(ApiCodes.ScopeMissing, Assert.Throws<ApiException>(() => _api.Preview(change)).Problem.Code);
    }

    [Fact]
    public void A_masked_password_is_kept()
    {
        var parameters = new Dictionary<string, string> { ["ip"] = "192.0.2.9", ["password"] = "******" };
        _api.Start(Change(ObjectEdit.Put(DefinitionKind.FenceDevice, "power", new FenceDeviceDefinition("fence_test", parameters))));
        Assert.Equal(ApiConsole.Password, _api.ById("power-pw").Attribute("value")!.Value);
        Assert.Equal("192.0.2.9", _api.ById("power-ip").Attribute("value")!.Value);
    }

    [Fact]
    public void The_preview_of_a_deletion_names_the_stop_and_its_service_and_offers_no_rollback()
    {
        var preview = _api.Preview(Change(ObjectEdit.Delete(DefinitionKind.Resource, "a")));
        Assert.Contains(preview.Moves, move => move is { Action: "stop", Subject: "a", Service: "g" });
        Assert.False(preview.CanTakeBack);
    }

    [Theory]
    [MemberData(nameof(Scripted))]
    public void The_offered_commands_of_pcs_make_the_same(string name)
    {
        var change = name switch
        {
            "delete-member" => Change(ObjectEdit.Delete(DefinitionKind.Resource, "a")),
            "delete-group" => Change(ObjectEdit.Delete(DefinitionKind.Group, "g")),
            "reorder" => Change(ObjectEdit.Put(DefinitionKind.Group, "g", new GroupDefinition([s_dummy with { Id = "b" }, s_dummy with { Id = "a" }]))),
            "replace" => Change(
                ObjectEdit.Put(DefinitionKind.Resource, "c", s_dummy with { Operations = [new("monitor", "10s")] }),
                ObjectEdit.Put(DefinitionKind.Location, "home", ContractJson.Read<LocationDefinition>("""{"resource":"c","node":"n1","score":"5"}""")),
                ObjectEdit.Delete(DefinitionKind.Group, "g")),
            _ => Change(ObjectEdit.Put(DefinitionKind.Tag, "t", new TagDefinition(["a"])), ObjectEdit.Delete(DefinitionKind.Location, "home")),
        };
        using var other = new ApiConsole();
        other.Play(_api.Preview(change).Pcs);
        _api.Start(change);
        Assert.Equal(_api.Text, other.Text);
    }

    [Fact]
    public void What_somebody_changes_during_a_stop_is_not_overwritten()
    {
        _api.Cluster = new BusyCluster(_api) { DuringWait = "resource meta a priority=5" };
        var change = Change(ObjectEdit.Put(DefinitionKind.Resource, "a", s_dummy with { Description = "mine" }), ObjectEdit.Delete(DefinitionKind.Resource, "b"));
        var task = _api.Start(change with { Version = _api.Preview(change).Version });
        Assert.Contains(task.Reports, report => report.Detail?.Code == "edit-overtaken");
        Assert.Contains("priority=5", _api.Text);
    }

    [Fact]
    public void No_offered_command_replaces_the_whole_configuration()
    {
        var ungroup = Change(ObjectEdit.Delete(DefinitionKind.Group, "g") with { KeepMembers = true });
        Assert.Equal("", _api.Preview(ungroup).Pcs);
        Assert.Equal("", _api.Preview(new ChangeRequest { Text = "primitive c ocf:heartbeat:Dummy\ngroup g a\ngroup h b c" }).Pcs);
    }

    [Fact]
    public void A_tag_that_a_constraint_names_is_not_deleted()
    {
        _api.Put("tags/t", "{'members':['g']}");
        _api.Put("constraints/locations/l", "{'resource':'t','node':'n1','score':'5'}");
        Assert.Contains("referenced in constraints", Assert.Throws<ApiException>(() => _api.Delete("tags/t")).Message);
    }

    private static ChangeRequest Change(params ObjectEdit[] edits) => new() { Version = "*", Edits = edits };
}
