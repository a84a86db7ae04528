using System.Diagnostics;
using System.Text.Json;
using System.Text.RegularExpressions;
using Mainstay.Testing;

namespace Mainstay.Lab.Tests.Harness;

/// <summary>
/// Several hosts on this machine, in their own namespaces (lab/README.md). Every instance has its own state directory, so
/// several may live side by side; it is always taken down, at the latest with the test process.
/// </summary>
internal sealed partial class LabCluster : IDisposable
{
    private static readonly string[] Tools = ["ip", "nft", "nsenter", "unshare", "python3"];
    private static int s_number;

    private readonly string _directory;
    private readonly List<LabProcess> _processes = [];
    private readonly EventHandler _onExit;
    private bool _isUp;

    private LabCluster(string name)
    {
        // eng/acceptance.sh names a folder in which it finds the labs of an interrupted test.
        var folder = Environment.GetEnvironmentVariable("MAINSTAY_LAB_FOLDER") ?? "/srv";
        _directory = $"{folder}/lab-{name}-{Environment.ProcessId}-{Interlocked.Increment(ref s_number)}";
        _onExit = (_, _) => Down();
        AppDomain.CurrentDomain.ProcessExit += _onExit;
    }

    /// <summary>Path of the lab tool.</summary>
    public static string Tool { get; } = Path.Combine(Repository.Root, "lab", "lab");

    /// <summary>Why labs cannot run here, or <see langword="null"/>.</summary>
    /// <param name="programs">Further programs that the test needs.</param>
    public static string? Obstacle(params string[] programs)
    {
        if (Environment.UserName != "root") return "the lab needs root";
        var missing = Tools.Concat(programs).FirstOrDefault(p => Programs.Find(p) is null);
        return missing is null ? null : $"the lab needs the program {missing} (eng/install-lab-packages.sh)";
    }

    /// <summary>Skips the calling test where labs cannot run.</summary>
    public static void SkipWhereImpossible(params string[] programs) =>
        Assert.SkipWhen(Obstacle(programs) is not null, Obstacle(programs) ?? "");

    /// <summary>Brings up hosts n1 to nN.</summary>
    /// <param name="name">Part of the state directory's name.</param>
    /// <param name="hosts">How many.</param>
    /// <param name="options">Further options of <c>lab up</c>: <c>--init systemd</c>, <c>--links 2</c> ...</param>
    public static LabCluster Up(string name, int hosts, params string[] options)
    {
        var cluster = new LabCluster(name);
        cluster._isUp = true;
        try
        {
            cluster.Lab(["up", $"{hosts}", .. options]);
        }
        catch
        {
            cluster.Dispose();
            throw;
        }

        return cluster;
    }

    /// <summary>Runs a command in a host and returns its output; fails the test where it does not end with 0 within the time.</summary>
    public string Exec(string node, params string[] command) => Lab(["exec", node, .. command]);

    /// <summary>Runs a shell script in a host.</summary>
    public string Shell(string node, string script) => Exec(node, "sh", "-c", script);

    /// <summary>Runs a step of <c>lab/labkit/host.sh</c>, which installs Mainstay for the scenarios and benchmarks too.</summary>
    public void RunHostStep(string nodes, params string[] step) =>
        Exec(nodes, [Path.Combine(Repository.Root, "lab", "labkit", "host.sh"), .. step]);

    /// <summary>Copies the logs and recordings of all hosts to <c>artifacts/lab-logs</c>, and returns the ends of the logs.</summary>
    public string KeepLogs() => KeepLogs(_directory, Path.GetFileName(_directory));

    /// <summary>Keeps the logs of a lab that another program has started, in a folder with this name.</summary>
    public static string KeepLogs(string labDirectory, string name)
    {
        var folder = Path.Combine(Repository.Root, "artifacts", "lab-logs", name);
        var info = new ProcessStartInfo(Path.Combine(Repository.Root, "lab", "cluster"), ["logs", folder])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
            Environment = { ["LAB_DIR"] = labDirectory },
        };
        using var process = new LabProcess(info, "cluster logs");
        var result = process.WaitForEnd(TimeSpan.FromMinutes(4));
        return result.Output + result.Error;
    }

    /// <summary>Runs a command in a host and returns exit code, output and errors.</summary>
    public CommandResult Try(string node, params string[] command) => Run(["exec", node, .. command]);

    /// <summary>Starts a command in a host and keeps its output lines; ends with the cluster.</summary>
    public LabProcess Start(string node, params string[] command)
    {
        var process = new LabProcess(StartInfo(["exec", node, .. command]), $"{node}: {string.Join(' ', command)}");
        _processes.Add(process);
        return process;
    }

    /// <summary>A path that all hosts see, and that is removed with the lab.</summary>
    public string SharedPath(string name) => Path.Combine(_directory, name);

    /// <summary>A path in a running host as this process can open it.</summary>
    public string PathIn(string node, string path) =>
        $"/proc/{File.ReadAllText(Path.Combine(_directory, node, "pid")).Trim()}/root{path}";

    /// <summary>Writes a file in a host.</summary>
    public void Write(string node, string path, string content, bool isExecutable = false)
    {
        var info = StartInfo(
            ["exec", node, "sh", "-c", $"mkdir -p $(dirname {path}) && cat > {path} && chmod {(isExecutable ? "755" : "644")} {path}"]);
        info.RedirectStandardInput = true;
        using var process = Process.Start(info)!;
        process.StandardInput.Write(content);
        process.StandardInput.Close();
        Assert.True(process.WaitForExit(30_000) && process.ExitCode == 0, $"writing {path} in {node} failed");
    }

    /// <summary>Cuts a host's power: every process in it is gone at once.</summary>
    public void PowerOff(string node) => Lab(["poweroff", node]);

    /// <summary>Boots a host again, with the same disk; runs its <c>/etc/lab/boot</c>.</summary>
    public void PowerOn(string node) => Lab(["poweron", node]);

    /// <summary>Drops all packets of a host, or those to and from one other.</summary>
    public void Cut(string node, string? peer = null) => Lab(peer is null ? ["cut", node] : ["cut", node, peer]);

    /// <summary>Stops all processes of a host from running.</summary>
    public void Freeze(string node) => Lab(["freeze", node]);

    /// <summary>Lets them run again.</summary>
    public void Thaw(string node) => Lab(["thaw", node]);

    /// <summary>Undoes all network faults.</summary>
    public void Heal() => Lab(["heal"]);

    /// <summary>Any other command of the lab tool.</summary>
    public string Lab(params string[] arguments)
    {
        var result = Run(arguments);
        Assert.True(result.ExitCode == 0, $"lab {string.Join(' ', arguments)} ended with {result.ExitCode}: {result.Error}{result.Output}");
        return result.Output;
    }

    /// <summary>Waits until something holds; fails the test with what was seen last where it does not within the time.</summary>
    public static async Task UntilAsync(string what, TimeSpan limit, Func<(bool Holds, string Seen)> look)
    {
        var watch = Stopwatch.StartNew();
        while (true)
        {
            var (holds, seen) = look();
            if (holds) return;
            Assert.True(watch.Elapsed < limit, $"not within {limit.TotalSeconds:0.#} s: {what}; last seen:\n{seen}");

            // Each look starts several processes. A long wait looks less often, which leaves the processors to other labs.
            var pauseMs = watch.Elapsed < TimeSpan.FromSeconds(2) ? 100 : 300;
            await Task.Delay(pauseMs, TestContext.Current.CancellationToken);
        }
    }

    /// <summary>Ends the hosts with everything in them and removes their files.</summary>
    public void Down()
    {
        if (!_isUp) return;
        _isUp = false;
        foreach (var process in _processes) process.Dispose();
        Run(["down"]);
        if (Directory.Exists(_directory)) Directory.Delete(_directory, recursive: true);
    }

    public void Dispose()
    {
        AppDomain.CurrentDomain.ProcessExit -= _onExit;
        Down();
    }

    [GeneratedRegex("^(n[0-9]+|sw)$", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex SingleHost();

    private CommandResult Run(IReadOnlyList<string> arguments)
    {
        using var process = new LabProcess(StartInfo(arguments), string.Join(' ', arguments));
        return process.WaitForEnd(TimeSpan.FromSeconds(240));
    }

    private ProcessStartInfo StartInfo(IReadOnlyList<string> arguments)
    {
        // The lab tool needs 60 ms of processor time to start. For a command in a single host, its script does the same.
        var info = arguments is ["exec", var node, ..] && SingleHost().IsMatch(node)
            ? new ProcessStartInfo("/bin/sh", [Path.Combine(_directory, "exec"), .. arguments.Skip(1)])
            : new ProcessStartInfo(Tool, arguments);
        info.RedirectStandardOutput = true;
        info.RedirectStandardError = true;
        info.UseShellExecute = false;
        info.Environment["LAB_DIR"] = _directory;
        info.Environment["LC_ALL"] = "C";
        return info;
    }
}

/// <summary>How a command ended.</summary>
internal readonly record struct CommandResult(int ExitCode, string Output, string Error)
{
    /// <summary>The output as JSON.</summary>
    public JsonElement Json() => JsonElement.Parse(Output);
}
