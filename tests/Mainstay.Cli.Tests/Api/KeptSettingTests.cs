using System.Text;

namespace Mainstay.Cli.Tests.Api;

/// <summary>A change does not silently remove a setting that protects a service.</summary>
public sealed class KeptSettingTests : IDisposable
{
    private readonly ApiConsole _api = new();

    public void Dispose() => _api.Dispose();

    [Theory]
    [InlineData("resource meta a priority=1", "resource meta a maintenance=true")]
    [InlineData("resource meta a maintenance=false", "resource meta a maintenance=true")]
    [InlineData("resource meta g target-role=Started", "resource disable g")]
    [InlineData("resource meta g target-role=Started", "resource disable a")]
    [InlineData("resource create x Dummy", "resource unmanage x --monitor")]
    [InlineData("resource clone g", "resource disable g-clone")]
    [InlineData("resource bundle create box container podman image=web", "resource disable box")]
    [InlineData("resource defaults update priority=1", "resource defaults update is-managed=false")]
    [InlineData("resource defaults update maintenance=false", "resource defaults update maintenance=true")]
    [InlineData("node utilization n1 cpu=4", "node maintenance n1")]
    public void An_old_export_ends_no_hold(string preparation, string hold)
    {
        _api.Do(preparation.Split(' '));
        var file = Write(_api.Do("export"));
        Assert.Equal("No change\n", _api.Do("apply", "--prune", file));

        _api.Do(hold.Split(' '));

        Assert.Equal("No change\n", _api.Do("apply", file));
        Assert.Equal("No change\n", _api.Do("apply", "--prune", file));
    }

    [Theory]
    [InlineData("resource meta a maintenance=true")]
    [InlineData("resource defaults update is-managed=false")]
    [InlineData("node maintenance n1")]
    [InlineData("property set maintenance-mode=true")]
    public void An_old_cib_ends_no_hold(string hold)
    {
        _api.Do("resource", "defaults", "update", "priority=1");
        var file = Write(File.ReadAllText(_api.CibPath));
        _api.Do(hold.Split(' '));

        Assert.Equal("No change\n", _api.Do("apply", file));
        Assert.Equal("No change\n", _api.Do("apply", "--prune", file));
    }

    [Fact]
    public void A_file_changes_only_the_holds_that_it_names()
    {
        _api.Do("resource", "meta", "a", "target-role=Stopped", "is-managed=false");

        _api.Do("apply", Write("primitive a Dummy meta target-role=Started\n"));

        Assert.Contains("a is-managed=false", _api.Error);
        Assert.Equal(("Started", "false"), (Meta("a", "target-role"), Meta("a", "is-managed")));
    }

    [Fact]
    public void A_resource_stays_disabled_when_its_group_is_pruned()
    {
        _api.Do("resource", "create", "x", "Dummy");
        var file = Write(_api.Do("export"));
        _api.Do("resource", "group", "add", "later", "x");
        _api.Do("resource", "disable", "later");

        _api.Do("apply", "--prune", file);

        Assert.Equal("Stopped", Meta("x", "target-role"));
    }

    [Theory]
    [InlineData("timeout=120s", "drops on-fail=block:")]
    [InlineData("on-fail=block", "drops timeout=30s:")]
    [InlineData("timeout=120s on-fail=block", null)]
    public void An_update_names_the_settings_that_it_drops_from_an_operation(string settings, string? warning)
    {
        _api.Do("resource create x Dummy op stop timeout=30s on-fail=block".Split(' '));

        _api.Do($"resource update x op stop {settings}".Split(' '));

        if (warning is null) Assert.Empty(_api.Error);
        else Assert.Contains(warning, _api.Error);
    }

    private string? Meta(string resource, string name) => (string?)_api.Read($"resources/{resource}")["meta"]?[name];

    private string Write(string text) => _api.Write(Encoding.UTF8.GetBytes(text));
}
