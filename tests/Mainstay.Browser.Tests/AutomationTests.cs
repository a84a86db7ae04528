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
        Assert.Equal((1, true), (code, output.Contains("requires the scope 'configure'")));

        var entries = (await demo.Api().GetAsync<IReadOnlyList<AuditEntry>>("/audit")).Where(entry => entry.Caller == "night");
        Assert.Equal(["scope-missing", "succeeded", "running"], entries.Select(entry => entry.Outcome));
        Assert.Equal("mainstay resource disable server --wait=60", entries.Last().Action);
    }

    [Fact]
    public async Task The_tools_go_where_the_environment_says_or_nowhere()
    {
        var made = await demo.Api().PostAsync<TokenRequest, SharedChange>("/tokens", new TokenRequest("desk", "admin"));
        (string, string)[] there =
            [("MAINSTAY_API", demo.AddressOf("node2").AbsoluteUri), ("MAINSTAY_TOKEN", made.Token!.Secret!), ("MAINSTAY_FINGERPRINT", await demo.FingerprintAsync("node2"))];
        Task<(int Code, string Output)> TypeAsync(string line) => Demo.ToolAsync(line.Split(' '), there);
        Assert.Contains("Started node1", (await TypeAsync("pcs status")).Output);
        Assert.StartsWith("server runs on node1 and stays there.", (await TypeAsync("explain server")).Output);
        Assert.Equal((105, "Error: there is no resource 'nothing'\n"), await TypeAsync("explain nothing"));
        Assert.Equal((0, ""), await TypeAsync("pcs property set batch-limit=7"));
        Assert.Equal((0, "7\n"), await TypeAsync("api run crm_attribute --quiet --name batch-limit"));

        var file = Path.Combine(demo.Folder, "more.crm");
        await File.WriteAllTextAsync(file, "primitive more ocf:mainstay:Dummy\n");
        Assert.Equal(2, (await TypeAsync($"apply {file} --dry-run")).Code);
        Assert.Contains("The change is rolled back.", (await TypeAsync($"apply {file} --take-back-after 3600")).Output);
        Assert.Equal(0, (await Demo.ToolAsync(["apply", file, "--take-back-after", "3600"], "keep\n", there)).Code);
        Assert.Equal((0, "No change\n"), await TypeAsync($"apply {file}"));
        await TypeAsync("resource delete more");

        foreach (var line in new[] { "cibadmin --erase", "crm status", $"cluster cib-push {file}", $"cluster cib {file}", "api token list" })
        {
            Assert.StartsWith("Error: MAINSTAY_API is set, and '", (await TypeAsync(line)).Output);
        }

        Assert.Contains("has no option 'f'", (await TypeAsync($"-f {file} cluster stop")).Output);
        Assert.Contains("takes no file", (await TypeAsync($"api run explain server -f {file}")).Output);
        await File.WriteAllTextAsync(file, (await TypeAsync("cluster cib")).Output);
        Assert.Equal(0, (await TypeAsync($"-f {file} property set batch-limit=8")).Code);
        Assert.Contains("batch-limit=7", (await TypeAsync("property config")).Output);

        // What only reads is not in the log; what is written past the API is.
        Assert.Equal(0, (await Demo.ToolAsync(["crm_attribute", "--name", "batch-limit", "--update", "9"], demo.VariablesOf("node1"))).Code);
        var version = (await demo.Api("node1").GetAsync<ClusterView>("/state")).Version;
        var entries = await demo.Api("node1").GetAsync<IReadOnlyList<AuditEntry>>("/audit");
        Assert.Contains(entries, entry => entry is { Caller: "desk", Action: "mainstay property set batch-limit=7" });
        Assert.DoesNotContain(entries, entry => entry is { Caller: "desk", Action: "mainstay status" });
        Assert.Contains(entries, entry => entry is { Node: "node1", Outcome: "written" } && entry.Action.EndsWith($": {version}.0", StringComparison.Ordinal));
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

        // The feed may still show the revision that announces the trial, which comes before that of the change.
        var changed = Version.Parse(task.Version ?? before.Version);
        await demo.UntilAsync(state => Version.Parse(state.Version) > changed && state.Resources.All(one => one.Id != "bad"));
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
