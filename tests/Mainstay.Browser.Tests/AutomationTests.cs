namespace Mainstay.Browser.Tests;

/// <summary>The API of the running demo, without a browser.</summary>
[Collection("demo")]
public sealed class AutomationTests(Demo demo) : IAsyncLifetime
{
    public async ValueTask InitializeAsync() => await demo.ResetAsync();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task The_tool_runs_commands_on_another_host_as_far_as_its_token_goes()
    {
        var made = await demo.Api().PostAsync<TokenRequest, SharedChange>("/tokens", new TokenRequest("night", "operator"));
        (string, string)[] variables =
            [("MAINSTAY_API", demo.AddressOf("node2").AbsoluteUri), ("MAINSTAY_TOKEN", made.Token!.Secret!), ("MAINSTAY_FINGERPRINT", await demo.FingerprintAsync("node2"))];
        Assert.Contains("stop     server node1", (await Demo.ToolAsync(["api", "preview", "resource", "disable", "server"], variables)).Output);
        Assert.Equal(0, (await Demo.ToolAsync(["api", "run", "resource", "disable", "server", "--wait=60"], variables)).Code);
        Assert.Contains("\"state\": \"disabled\"", (await Demo.ToolAsync(["api", "get", "/resources/server"], variables)).Output);
        var (code, output) = await Demo.ToolAsync(["api", "run", "resource", "delete", "server"], variables);
        Assert.Equal((1, true), (code, output.Contains("takes the scope 'configure'")));

        var entries = (await demo.Api().GetAsync<IReadOnlyList<AuditEntry>>("/audit")).Where(entry => entry.Caller == "night");
        Assert.Equal(["scope-missing", "succeeded", "running"], entries.Select(entry => entry.Outcome));
        Assert.Equal("mainstay resource disable server --wait=60", entries.Last().Action);
    }

    [Fact]
    public async Task A_change_whose_resource_fails_is_taken_back_by_itself()
    {
        var before = await demo.Api().GetAsync<ConfigurationView>("/configuration");
        var change = new ChangeRequest
        {
            Version = before.Version,
            Text = "primitive bad ocf:mainstay:Dummy params fail_start_on=node2\nlocation there bad inf: node2",
            TakeBackAfter = 3600,
        };
        var task = await demo.Api().RunAsync(change);
        await demo.UntilAsync(state => state.Version != before.Version && state.Resources.All(one => one.Id != "bad"));
        task = await demo.Api().GetAsync<TaskView>($"/tasks/{task.Id}?wait=60");
        Assert.Equal((TaskStates.TakenBack, "operation-failed"), (task.State, task.Reports[^1].Code));
        Assert.Equal(before.Objects.Select(one => one.Text), (await demo.Api().GetAsync<ConfigurationView>("/configuration")).Objects.Select(one => one.Text));
        Assert.Equal("not-on-trial", (await Assert.ThrowsAsync<ApiException>(() => demo.Api().SendAsync(HttpMethod.Post, $"/tasks/{task.Id}/keep"))).Problem.Code);
    }

    [Fact]
    public async Task Of_changes_made_at_once_on_one_version_one_is_applied()
    {
        var version = (await demo.Api().GetAsync<ClusterView>("/state")).Version;
        var outcomes = await Task.WhenAll(Enumerable.Range(1, 3).Select(async number =>
        {
            var change = new ChangeRequest { Version = version, Steps = [ChangeStep.Of("property set", $"batch-limit={number}")] };
            try
            {
                return (await demo.Api($"node{number}").RunAsync(change)).State;
            }
            catch (ApiException refusal)
            {
                return refusal.Problem.Code;
            }
        }));
        Assert.Equal([TaskStates.Succeeded, ApiCodes.VersionConflict, ApiCodes.VersionConflict], outcomes.Order());
    }
}
