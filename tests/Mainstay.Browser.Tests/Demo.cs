using System.Diagnostics;
using System.Text.RegularExpressions;
using Mainstay.Testing;

namespace Mainstay.Browser.Tests;

[CollectionDefinition("demo")]
public sealed class DemoCollection : ICollectionFixture<Demo>;

/// <summary><c>./mainstay demo --interactive</c> and a Chromium, for all tests in turn. Each begins with <see cref="ResetAsync"/>.</summary>
public sealed class Demo : IAsyncLifetime
{
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(40);
    private static readonly string s_program =
        Environment.GetEnvironmentVariable("MAINSTAY_PROGRAMS") is { } folder ? Path.Combine(folder, "mainstay") : Path.Combine(Repository.Root, "mainstay");

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("demo-");
    private readonly Dictionary<string, Uri> _addresses = [];
    private readonly Dictionary<string, HttpClient> _connections = [];
    private readonly HashSet<string> _reportedFaults = [];
    private Process _demo = null!;
    private IPlaywright? _playwright;
    private IBrowser? _browser;
    private string _configuration = "";

    public string Folder => _folder.FullName;

    public string Token => _addresses["node1"].Fragment["#token=".Length..];

    /// <summary>What the demo has printed for a node.</summary>
    public Uri AddressOf(string node) => _addresses[node];

    public ApiClient Api(string node = "node3", string? secret = null) => new(_connections[node], secret ?? Token);

    public async ValueTask InitializeAsync()
    {
        var start = new ProcessStartInfo(s_program, ["demo", "--interactive", "--directory", _folder.FullName]) { UseShellExecute = false, RedirectStandardInput = true, RedirectStandardOutput = true };
        start.Environment["OCF_ROOT"] = $"/usr/lib/ocf:{Path.Combine(Repository.Root, "tests", "Mainstay.Browser.Tests", "ocf")}";
        _demo = Process.Start(start)!;
        for (var told = ""; !told.Contains("Your turn");)
        {
            var line = await _demo.StandardOutput.ReadLineAsync() ?? throw new InvalidOperationException("the demo has ended:\n" + told);
            if (Regex.Match(line, @"(node\d): (https://\S+)") is { Success: true } match) _addresses[match.Groups[1].Value] = new Uri(match.Groups[2].Value);
            told += line + "\n";
        }

        _ = _demo.StandardOutput.ReadToEndAsync();
        foreach (var (node, address) in _addresses) _connections[node] = ApiClient.Connect(address.AbsoluteUri, [await FingerprintAsync(node)]);
        await RunAsync("constraint location", "web", "prefers", "node1=10");
        _configuration = (await RunAsync("cibadmin", "--query", "--scope", "configuration")).Output;
    }

    public async ValueTask DisposeAsync()
    {
        if (_browser is not null) await _browser.DisposeAsync();
        _playwright?.Dispose();
        foreach (var connection in _connections.Values) connection.Dispose();
        _demo.StandardInput.Close();
        await _demo.WaitForExitAsync();
        _demo.Dispose();
        RequireNoFaultOfTheInterface();
        _folder.Delete(recursive: true);
    }

    /// <summary>Three nodes, no failures, and the web server on node1.</summary>
    public async Task ResetAsync()
    {
        foreach (var context in _browser?.Contexts.ToList() ?? []) await context.CloseAsync();
        RequireNoFaultOfTheInterface();
        if ((await Api().GetAsync<ClusterView>("/state")).Condition != "running") await RunAsync("cluster start", "node1", "node2", "node3");
        var before = await UntilAsync(state => state is { HasQuorum: true, IsBusy: false });

        // A test that has failed with a node off must not fail all tests after it.
        foreach (var node in before.Nodes.Where(node => node is { IsUp: false, IsRemote: false })) await TypeAsync($"on {node.Name}");
        await UntilAsync(state => state.Nodes.All(node => node.IsRemote || node.State == "online"));
        await RunAsync("cibadmin", "--replace", "--scope", "configuration", "--xml-text", _configuration);

        // The fencings of earlier tests would add up to a finding.
        await RunAsync("stonith history cleanup");
        if ((await Api().GetAsync<ClusterView>("/state")).Problems.Count > 0) await RunAsync("resource cleanup");
        await RunAsync("status wait", "60");
        var calm = await UntilAsync(state => state is { IsBusy: false, Problems: [] } && Place(state) == "node1");
        await Api().PostAsync<IncidentAcknowledgement, SharedChange>("/incidents/acknowledgements", new(calm.Node, calm.Time));
    }

    /// <summary>Adds definitions, and does not wait for their success.</summary>
    public Task<TaskView> DefineAsync(string text) => Api().RunAsync(new ChangeRequest { Version = "*", Text = text });

    public static string? Place(ClusterView state) => state.Resources.FirstOrDefault(one => one.Id == "web") is { State: "started", Nodes: [var node] } ? node : null;

    /// <summary>Types a line at the demo's prompt.</summary>
    public Task TypeAsync(string line) => _demo.StandardInput.WriteLineAsync(line);

    public async Task<TaskView> RunAsync(string command, params string[] arguments)
    {
        var task = await Api().RunAsync(new ChangeRequest { Version = "*", Steps = [ChangeStep.Of(command, arguments)] });
        Assert.True(task.State == TaskStates.Succeeded, ContractJson.Write(task));
        return task;
    }

    public async Task<ClusterView> UntilAsync(Func<ClusterView, bool> isTrue)
    {
        using var limit = new CancellationTokenSource(Patience);
        ClusterView? last = null;
        try
        {
            await foreach (var item in Api().EventsAsync(limit.Token))
            {
                if (item is ClusterView state && isTrue(last = state)) return state;
            }
        }
        catch (OperationCanceledException)
        {
            // Told below, with the last state.
        }

        // CI shows only the beginning of a message.
        var problems = string.Join("; ", last?.Problems.Select(problem => problem.Message) ?? []);
        throw new TimeoutException(last is null ? "no state" : $"{problems} {ContractJson.Write(last)}");
    }

    public async Task<string> FingerprintAsync(string node) =>
        (await ToolAsync(["host", "fingerprint"], ("MAINSTAY_STATE_DIR", Path.Combine(_folder.FullName, node, "state")))).Output.Trim();

    /// <summary>What makes a tool one that is typed on a node.</summary>
    public (string Name, string Value)[] VariablesOf(string node) =>
        [("MAINSTAY_MANAGER_SOCKET", Directory.GetFiles(Path.Combine(Folder, node), "manager.sock", SearchOption.AllDirectories)[0])];

    public static Task<(int Code, string Output)> ToolAsync(string[] words, params (string Name, string Value)[] variables) => ToolAsync(words, "", variables);

    public static async Task<(int Code, string Output)> ToolAsync(string[] words, string input, (string Name, string Value)[] variables)
    {
        var start = new ProcessStartInfo(s_program, words) { UseShellExecute = false, RedirectStandardInput = true, RedirectStandardOutput = true, RedirectStandardError = true };
        foreach (var (name, value) in variables) start.Environment[name] = value;
        using var tool = Process.Start(start)!;
        await using (tool.StandardInput) await tool.StandardInput.WriteAsync(input);
        var output = string.Concat(await Task.WhenAll(tool.StandardOutput.ReadToEndAsync(), tool.StandardError.ReadToEndAsync()));
        await tool.WaitForExitAsync();
        return (tool.ExitCode, output);
    }

    /// <summary>A browser of its own, at the address that the demo has printed.</summary>
    public async Task<IPage> OpenAsync(string node = "node3", BrowserNewContextOptions? options = null)
    {
        var chromium = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(':').Select(folder => Path.Combine(folder, "chromium")).FirstOrDefault(File.Exists);
        Assert.SkipWhen(chromium is null, "install chromium");
        _playwright ??= await Playwright.CreateAsync();
        _browser ??= await _playwright.Chromium.LaunchAsync(new() { ExecutablePath = chromium });
        SetDefaultExpectTimeout((float)Patience.TotalMilliseconds);
        options ??= new();
        (options.IgnoreHTTPSErrors, options.ViewportSize) = (true, options.ViewportSize ?? new() { Width = 1200, Height = 760 });
        var page = await (await _browser.NewContextAsync(options)).NewPageAsync();
        await page.GotoAsync(AddressOf(node).AbsoluteUri);
        return page;
    }

    public async Task<IPage> SignInAsync(string node = "node3", BrowserNewContextOptions? options = null) => await (await OpenAsync(node, options)).SignInAsync();

    /// <summary>Code that the native binary lacks can fail without a trace on the page. So the logs of the tests until now are read.</summary>
    private void RequireNoFaultOfTheInterface()
    {
        var lines = _addresses.Keys.SelectMany(node => File.ReadLines(Path.Combine(Folder, node, "mainstay-node.log")));
        var faults = lines.Where(line => Regex.IsMatch(line, @"Unhandled exception|System\.(NotSupported|PlatformNotSupported|MissingMethod|TypeLoad)Exception|missing (native code|metadata)")).ToList();
        var fresh = faults.Except(_reportedFaults).ToList();
        _reportedFaults.UnionWith(fresh);
        Assert.True(fresh.Count == 0, "an earlier test has met a fault of the interface:\n" + string.Join('\n', fresh));
    }
}
