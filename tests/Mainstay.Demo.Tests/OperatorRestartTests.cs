using Mainstay.Api;
using Mainstay.Testing;

namespace Mainstay.Demo.Tests;

/// <summary>A restart disables or bans its resource for a while. It needs a running cluster.</summary>
[Collection(nameof(LoopbackNode))]
public sealed class OperatorRestartTests : IDisposable
{
    private readonly LoopbackNode _node = new();

    public void Dispose() => _node.Dispose();

    [Fact]
    [Suite(Suite.Long)]
    public async Task An_operator_restarts_a_service_but_no_fence_device()
    {
        await _node.StartAsync();
        _node.Do("stonith", "create", "power", "fence_mainstay_process", "directory=" + _node.Folder);
        _node.Do("resource", "create", "web", "ocf:mainstay:Dummy", "--wait=120");

        Assert.Contains(ApiCodes.ScopeMissing, Operate("resource restart", "power"));
        Assert.Contains(ApiCodes.ScopeMissing, Operate("resource restart", "power", "node1"));
        Assert.Contains(TaskStates.Succeeded, Operate("resource restart", "web"));
        Assert.Contains(TaskStates.Succeeded, Operate("stonith cleanup", "power"));
    }

    private string Operate(string command, params string[] arguments)
    {
        var change = new ChangeRequest { Version = "*", Force = true, Steps = [ChangeStep.Of(command, arguments)] };
        var query = new Dictionary<string, string>();
        return _node.Serve(new WorkOrder("start", query, "hacluster", ApiScopes.Of("operator"), change));
    }
}
