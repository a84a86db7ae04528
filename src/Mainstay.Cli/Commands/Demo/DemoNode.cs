using System.Diagnostics;
using Mainstay.Client;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;

namespace Mainstay.Cli.Commands.Demo;

/// <summary>A node of the demo: three real daemons with folders and a loopback address of their own.</summary>
internal sealed class DemoNode(DemoLayout layout, DemoNodePlace place, string programs)
{
    /// <summary>Runs <c>$2 ...</c> with its output appended to <c>$1</c>, in a session of its own where the machine can.</summary>
    private const string DetachedCommand = """
        exec >>"$1" 2>&1
        shift
        if command -v setsid >/dev/null; then exec setsid "$@"; else exec "$@"; fi
        """;

    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(60);
    private readonly List<Process> _children = [];

    /// <summary>Name, address and folders.</summary>
    public DemoNodePlace Place { get; } = place;

    /// <summary>The node's name.</summary>
    public string Name => Place.Name;

    /// <summary>Client of the node's manager.</summary>
    public ManagerClient Client { get; } = new(place.ManagerSocket);

    /// <summary>Powers the node on: its agent comes up, and is asked over TLS to start the cluster.</summary>
    public void PowerOn()
    {
        // A host's run directory is empty after a boot.
        foreach (var entry in Directory.EnumerateFileSystemEntries(Place.RunDirectory))
        {
            Delete(entry);
        }

        var host = new LocalHost(layout.PathsOf(Place));
        foreach (var log in new[] { "mainstay-ring.log", "mainstay-manager.log" })
        {
            File.CreateSymbolicLink(Path.Combine(Place.RunDirectory, log), Path.GetFullPath(Path.Combine(Place.Folder, log)));
        }

        Start("mainstay-node");
        Waiter.Uninterrupted.Until(s_patience, () => host.Agent.IsRunning || _children[^1].HasExited);
        using var agent = new AgentClient(new KnownHosts(host.Paths.AgentDir).Find(Name)!);
        try
        {
            agent.Call(HostCall.Of("cluster_start"), s_patience);
        }
        catch (HostException failure)
        {
            throw new DemoFailedException($"{Name} does not start: {failure.Message}");
        }
    }

    /// <summary>Cuts the node's power: SIGKILL to everything that runs on it.</summary>
    public void CutPower()
    {
        NodeProcesses.CutPower(Place);
        foreach (var child in _children)
        {
            child.WaitForExit();
            child.Dispose();
        }

        _children.Clear();
    }

    private void Start(string program)
    {
        // The shell only redirects: a pipe to the demo would kill the daemons when the demo ends (--keep).
        string[] arguments =
        [
            "-c", DetachedCommand, "sh",
            Path.Combine(Place.Folder, program + ".log"),
            Path.Combine(programs, program),
            "--state-dir", Place.StateDirectory,
        ];
        var start = new ProcessStartInfo("/bin/sh", arguments)
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            WorkingDirectory = Place.Folder,
        };
        foreach (var (name, value) in layout.PathsOf(Place).Variables) start.Environment[name] = value;
        (start.Environment["PCSD_BIND_ADDR"], start.Environment["PCSD_PORT"]) = (Place.Address, $"{layout.AgentPort}");
        start.Environment["MAINSTAY_DEMO_NODE"] = Place.Folder;
        start.Environment["MAINSTAY_COMMAND"] = Path.Combine(programs, "mainstay");
        _children.Add(ProcessRunner.StartWithoutLimit(start));
    }

    private static void Delete(string entry)
    {
        if (Directory.Exists(entry))
        {
            Directory.Delete(entry, recursive: true);
        }
        else
        {
            File.Delete(entry);
        }
    }
}
