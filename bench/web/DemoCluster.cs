using System.Diagnostics;
using System.Text.RegularExpressions;

namespace Mainstay.Web.Bench;

/// <summary>The three real nodes of <c>mainstay demo</c>. The browsers visit node3.</summary>
internal sealed partial class DemoCluster : IAsyncDisposable
{
    private const string Visited = "node3";
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("bench-web-");
    private readonly string _tool;
    private readonly Process _demo;

    public DemoCluster(string programs)
    {
        _tool = Path.GetFullPath(Path.Combine(programs, "mainstay"));
        _demo = Process.Start(Prepare(["demo", "--interactive", "--directory", _folder.FullName]))!;
    }

    /// <summary>The page for signing in, with a token.</summary>
    public string SignInAddress { get; private set; } = "";

    /// <summary>The overview.</summary>
    public string Address => new Uri(new Uri(SignInAddress), "./").AbsoluteUri;

    private string NodeFolder => Path.Combine(_folder.FullName, Visited);

    /// <summary>Waits for the demo, adds groups of four monitored resources, and waits until they run.</summary>
    public async Task StartAsync(int groups)
    {
        var line = "";
        while (!line.Contains("Your turn", StringComparison.Ordinal))
        {
            line = await _demo.StandardOutput.ReadLineAsync() ?? throw new InvalidOperationException("the demo has ended");
            if (VisitedAddress().Match(line) is { Success: true } match) SignInAddress = match.Groups["address"].Value;
        }

        _ = _demo.StandardOutput.ReadToEndAsync();

        // Without stickiness, each stopped group would make the cluster balance all others anew.
        await RunAsync("crm_attribute", "--type", "rsc_defaults", "--name", "resource-stickiness", "--update", "100");
        var file = Path.Combine(_folder.FullName, "groups.xml");
        await File.WriteAllTextAsync(file, $"<resources>{string.Concat(Enumerable.Range(1, groups).Select(Group))}</resources>");
        await RunAsync("cibadmin", "--modify", "--allow-create", "--scope", "resources", "--xml-file", file);
        await SettleAsync();
    }

    public Task SettleAsync() => RunAsync("crm_resource", "--wait", "--timeout", "600s");

    /// <summary>Runs the tool on the visited node.</summary>
    public async Task RunAsync(params string[] words)
    {
        var start = Prepare(words);
        start.Environment["MAINSTAY_MANAGER_SOCKET"] = Path.Combine(NodeFolder, "run", "manager.sock");
        using var tool = Process.Start(start)!;
        var output = await tool.StandardOutput.ReadToEndAsync();
        await tool.WaitForExitAsync();
        if (tool.ExitCode != 0) throw new InvalidOperationException($"mainstay {string.Join(' ', words)} has failed: {output}");
    }

    /// <summary>All processes of the visited node.</summary>
    public List<NodeProcess> Processes() => NodeProcess.WithVariable($"MAINSTAY_DEMO_NODE={NodeFolder}");

    public async ValueTask DisposeAsync()
    {
        _demo.StandardInput.Close();
        await _demo.WaitForExitAsync();
        _demo.Dispose();
        _folder.Delete(recursive: true);
    }

    private static string Group(int group)
    {
        var members = Enumerable.Range(1, 4).Select(member => $"""
            <primitive id="r{group}-{member}" class="ocf" provider="mainstay" type="Dummy">
              <operations><op id="m{group}-{member}" name="monitor" interval="10s"/></operations>
            </primitive>
            """);
        return $"<group id='g{group}'>{string.Concat(members)}</group>";
    }

    [GeneratedRegex(Visited + @": (?<address>https://\S+)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex VisitedAddress();

    private ProcessStartInfo Prepare(string[] words) =>
        new(_tool, words) { UseShellExecute = false, RedirectStandardInput = true, RedirectStandardOutput = true };
}
