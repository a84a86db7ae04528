using System.Diagnostics;
using Mainstay.Agents.Processes;
using static Mainstay.Keeping.HostProcesses;

namespace Mainstay.Databases.Local;

/// <summary>Finds, starts and stops the processes of a server. They are known by their working folder, whoever has started them.</summary>
internal sealed class ServerProcess(LocalDatabase database)
{
    private const int InterruptSignal = 2;
    private const int QuitSignal = 3;

    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan s_quitLimit = TimeSpan.FromSeconds(1);

    private ProcessIdentity? _main;
    private Process? _child;

    /// <summary>Is called when a server that this process has started ends.</summary>
    public Action? Ended { get; set; }

    /// <summary>The main process, or null. PostgreSQL's other processes can outlive it.</summary>
    public ProcessIdentity? Main
    {
        get
        {
            if (_main is { } known && ProcessTable.IsAlive(known)) return known;
            _main = All().Find(process => IsMain(process.Pid)) is { Pid: > 0 } found ? found : null;
            return _main;
        }
    }

    /// <summary>Whether a process belongs to a database server. RPM appends a semicolon and a number to a replaced program.</summary>
    public static bool IsServer(int pid) => Path.GetFileName(LinkOf(pid, "exe")).Split(';', '.')[0] is "postgres" or "mysqld" or "mariadbd";

    public static bool IsMain(int pid) =>
        ProcessTable.CommandLine(pid) is [var title, ..] && !title.StartsWith("postgres:", StringComparison.Ordinal);

    /// <summary>Starts the server in a session of its own, so that it outlives this process.</summary>
    public void Launch(IEnumerable<string> arguments)
    {
        Kill();
        var child = new Systemd.ServerLaunch(database).Start(arguments);
        _child?.Dispose();
        _child = child;
        _child.Exited += (_, _) => Ended?.Invoke();
        _child.EnableRaisingEvents = true;
        _main = ProcessTable.Identify(_child.Id);
    }

    /// <summary>Shuts the server down, and kills it after a time. Clients with a waiting commit get an error in both cases.</summary>
    public void Stop(TimeSpan patience)
    {
        var isPostgreSql = database.Server.Engine == DatabaseEngine.PostgreSQL;
        if (Main is { } main && ProcessTable.Read(main.Pid) is { IsSuspended: false })
        {
            Ask(main, isPostgreSql ? InterruptSignal : NativeMethods.SIGTERM, patience);
            if (isPostgreSql) Ask(main, QuitSignal, s_quitLimit);
        }

        Kill();
    }

    public void Kill()
    {
        KillAll(() => _main is { } main ? [main, .. All()] : All());
        _main = null;
    }

    /// <summary>Whether any process of the server exists.</summary>
    public bool IsPresent() => All().Count > 0;

    private static void Ask(ProcessIdentity main, int signal, TimeSpan limit)
    {
        ProcessTable.Signal(main, signal);
        Waiter.Uninterrupted.Until(limit, () => !ProcessTable.IsAlive(main), s_poll);
    }

    private List<ProcessIdentity> All()
    {
        var folder = FolderFacts.RealPath(database.Server.DataFolder);
        return Find(pid => LinkOf(pid, "cwd") == folder && IsServer(pid));
    }
}
