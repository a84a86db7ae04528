using Mainstay.Api;
using static Mainstay.Cli.Tests.Api.PreviewTests;

namespace Mainstay.Cli.Tests.Api;

public sealed class ConcurrentTaskTests : IDisposable
{
    private readonly ApiConsole _api = new();

    public void Dispose() => _api.Dispose();

    [Theory]
    [InlineData("node standby n1", "standby=on", true)]
    [InlineData("=property node-action-limit=4", "node-action-limit=4", true)]
    [InlineData("resource delete b", "primitive b ", false)]
    public void A_change_on_any_version_is_repeated_and_keeps_what_others_wrote(string change, string text, bool isThere)
    {
        var cluster = new BusyCluster(_api);
        foreach (var limit in Enumerable.Range(20, 7)) cluster.Interruptions.Enqueue($"property set batch-limit={limit}");
        _api.Cluster = cluster;
        Assert.Equal(TaskStates.Succeeded, _api.Start(Change(change)).State);
        _api.Cluster = null;
        Assert.Contains("batch-limit=26", _api.Text);
        Assert.Equal(isThere, _api.Text.Contains(text));
    }

    [Fact]
    public void A_change_on_a_named_version_is_not_repeated()
    {
        var change = Change("node standby n1") with { Version = _api.Version };
        var cluster = new BusyCluster(_api);
        cluster.Interruptions.Enqueue("property set batch-limit=20");
        _api.Cluster = cluster;
        Assert.Equal(ApiCodes.VersionConflict, Assert.Throws<ApiException>(() => _api.Start(change)).Problem.Code);
        Assert.Empty(cluster.Writes);
    }

    [Theory]
    [InlineData("resource delete nope", 404)]
    [InlineData("resource creat c Dummy", 422)]
    [InlineData("resource enable nope; resource cleanup a", 404)]
    public void A_mistake_in_the_first_step_is_a_refusal_and_no_task(string change, int status)
    {
        var refusal = Assert.Throws<ApiException>(() => _api.Start(Change(change)));
        Assert.Equal(status, ApiCodes.StatusOf(refusal.Problem.Code));
    }

    [Fact]
    public void The_task_of_a_deletion_has_the_new_version()
    {
        var version = _api.Start(Change("resource delete b")).Version;
        Assert.Equal(_api.Version, version);
    }
}
