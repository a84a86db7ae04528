using Bunit;
using Mainstay.Web.Forms;

namespace Mainstay.Web.Tests;

/// <summary>Somebody else changes the configuration while a form is open.</summary>
public sealed class ConflictTests : RenderingTests
{
    [Fact]
    public async Task A_form_keeps_the_stop_that_a_colleague_has_ordered()
    {
        await BeginAsync();
        var dialog = Dialog(await Editors().EditAsync(DefinitionKind.Resource, "a"));
        await Input(dialog, "op_sleep").InputAsync("2");
        Cluster.Do("resource", "disable", "a");
        await dialog.Find("form").SubmitAsync();
        await ApplyButton(dialog).ClickAsync();
        Assert.Contains("op_sleep=2", Cluster.Text);
        Assert.Contains("target-role=Stopped", Cluster.Text);
    }

    [Fact]
    public async Task The_same_field_needs_a_decision_for_each_value_of_the_colleague()
    {
        await BeginAsync();
        var dialog = Dialog(await Editors().EditAsync(DefinitionKind.Resource, "a"));
        await Input(dialog, "op_sleep").InputAsync("2");
        foreach (var theirs in new[] { "3", "4" })
        {
            Cluster.Do("resource", "update", "a", "op_sleep=" + theirs);
            await dialog.Find("form").SubmitAsync();
            Assert.Matches($@"op_sleep\s*{theirs}\s*2", dialog.Find("tbody").TextContent);
            Assert.Empty(dialog.FindAll("[data-apply]"));
        }

        await dialog.Find("form").SubmitAsync();
        await ApplyButton(dialog).ClickAsync();
        Assert.Contains("op_sleep=2", Cluster.Text);
    }

    [Fact]
    public async Task Two_fields_of_one_operation_are_merged()
    {
        await BeginAsync();
        Cluster.Do("resource", "op", "add", "a", "monitor", "interval=10s", "timeout=20s");
        var form = await Editors().EditAsync(DefinitionKind.Resource, "a");
        form.Initial.Rows("operations")[0]["timeout"] = "33s";
        Cluster.Do("resource", "update", "a", "op", "monitor", "interval=15s", "timeout=20s");
        await MergeAndApplyAsync(form);
        var stored = await Cluster.Client.GetAsync<ResourceDefinition>("/configuration/resources/a");
        Assert.Equal(new OperationDefinition("monitor", "15s", "33s"), Assert.Single(stored.Operations!));
    }

    [Fact]
    public async Task A_new_clone_keeps_what_a_colleague_has_done_to_its_group()
    {
        await BeginAsync();
        var form = await Editors().NewCloneAsync(Visitor.Feed.State.Resources.First(resource => resource.Id == "g"));
        Cluster.Do("resource", "meta", "b", "owner=other");
        Cluster.Do("resource", "create", "c", "ocf:mainstay:Dummy", "--group", "g");
        await MergeAndApplyAsync(form);
        Assert.Matches("(?s)owner=other.*group g a b c.*clone g-clone g", Cluster.Text);
    }

    [Fact]
    public async Task A_form_does_not_bring_back_what_a_colleague_has_deleted()
    {
        await BeginAsync();
        var dialog = Dialog(await Editors().EditAsync(DefinitionKind.Location, "home"));
        Cluster.Do("constraint", "delete", "home");
        await dialog.Find("form").SubmitAsync();
        Assert.Contains("home", dialog.Find("[data-code=not-found]").TextContent);
    }

    private async Task MergeAndApplyAsync(ChangeForm form)
    {
        var merge = new EditMerge(Cluster.Client, form.Basis);
        var change = await merge.MergeAsync(form.Change(form.Initial));
        Assert.Empty(merge.Conflicts);
        await Cluster.Client.RunAsync(change with { Version = "*" });
    }
}
