using Mainstay.Web.Forms;

namespace Mainstay.Web.Tests;

/// <summary>The forms of volumes are given to the real commands. A file has no keepers, so only their words are checked.</summary>
public sealed class VolumeFormTests : IDisposable
{
    private static readonly Words s_words = new("en");
    private static readonly VolumeView s_volume = VolumePanelTests.Sample(DatabaseCondition.Degraded, CopyActivity.Held);
    private readonly FileCluster _cluster = new();

    public void Dispose() => _cluster.Dispose();

    [Theory]
    [InlineData("create", "size=10G", "data --size=10G --fstype=ext4 --yes")]
    [InlineData(
        "create",
        "storage=file-in|file-in=/srv/a b|size=1G|mount=/c d|link=1|fstype=xfs",
        "data '--file-in=/srv/a b' --size=1G '--mount=/c d' --link=1 --fstype=xfs --yes")]
    [InlineData(
        "create",
        "size=1G|vg=vg0|storage=device|device=n1=/dev/b,n2=/dev/c|overwrite=n1:/dev/b",
        "data --device=n1=/dev/b,n2=/dev/c --overwrite=n1:/dev/b --fstype=ext4 --yes")]
    [InlineData("switchover", "", "data n2")]
    [InlineData("verify", "", "data")]
    [InlineData("repair", "", "data --repair --yes")]
    [InlineData("resize", "size=+5G", "data --size=+5G --yes")]
    [InlineData("rebuild", "", "data n2 --yes")]
    [InlineData(
        "rebuild", "node=n3|storage=vg|vg=vg1|link=n3=192.0.2.3|discard=true", "data n3 --vg=vg1 --link=n3=192.0.2.3 --discard --yes")]
    [InlineData("inspect", "", "data n2")]
    [InlineData("inspect", "act=end", "data n2 --end")]
    [InlineData("promote", "", "data n2 --accept-data-loss --yes")]
    [InlineData("release", "", "data --yes")]
    [InlineData("delete", "", "data --confirm=data")]
    public async Task A_form_is_a_command_that_the_api_takes(string act, string answers, string words)
    {
        var form = FormOf(act, await StateAsync());
        var change = form.Change(FormTests.Filled(form, answers));

        var preview = await _cluster.Client.PreviewAsync(change);

        Assert.Equal($"pcs volume {(act == "repair" ? "verify" : act)} {words}\n", preview.Pcs);
    }

    [Fact]
    public async Task The_preview_refuses_an_option_of_another_command()
    {
        var change = ChangeForm.Steps(ChangeStep.Of("volume release", "data").With("size", "1G"));

        await Assert.ThrowsAsync<ApiException>(() => _cluster.Client.PreviewAsync(change));
    }

    [Theory]
    [InlineData("repair", "data")]
    [InlineData("rebuild", "n2")]
    [InlineData("promote", "data")]
    [InlineData("delete", "data")]
    public void An_act_that_loses_data_needs_a_typed_name(string act, string name)
    {
        var form = FormOf(act, new ClusterView());

        Assert.Equal([name], form.NamesToType!(form.Initial));
    }

    [Fact]
    public async Task A_larger_cluster_has_to_name_the_two_nodes()
    {
        var state = await StateAsync();
        var form = FormOf("create", state with { Nodes = [.. state.Nodes, state.Nodes[0] with { Name = "n3" }] });

        Assert.Contains("--nodes=n1,n3", TextOf(form.Change(FormTests.Filled(form, "size=1G|first=n1|second=n3"))));
    }

    [Fact]
    public async Task A_volume_that_exists_gets_no_storage()
    {
        var state = await StateAsync();
        var form = new GuidedForms(s_words, state with { Health = state.Health! with { Volumes = [s_volume] } }).Protect();

        var change = form.Change(FormTests.Filled(form, "units=smbd|mirror=true|data=/srv|size=1G|volume=data"));

        Assert.Equal("protect smbd --data=/srv --volume=data", TextOf(change));
    }

    private static string TextOf(ChangeRequest change)
    {
        var step = Assert.Single(change.Steps!);
        var options = step.Options?.Select(option => option.Value.Length == 0 ? $"--{option.Key}" : $"--{option.Key}={option.Value}");
        return string.Join(' ', [step.Command, .. step.Arguments!, .. options ?? []]);
    }

    private static ChangeForm FormOf(string act, ClusterView state)
    {
        var forms = new VolumeForms(s_words, state);
        return act switch
        {
            "create" => forms.Create(),
            "switchover" => forms.Switchover(s_volume, "n2"),
            "verify" => forms.Verify(s_volume),
            "repair" => forms.Repair(s_volume),
            "resize" => forms.Resize(s_volume),
            "rebuild" => forms.Rebuild(s_volume, "n2"),
            "inspect" => forms.Inspect(s_volume, "n2"),
            "promote" => forms.Promote(s_volume, "n2"),
            "release" => forms.Release(s_volume),
            _ => forms.Delete(s_volume),
        };
    }

    private Task<ClusterView> StateAsync() => _cluster.Client.GetAsync<ClusterView>("/state");
}
