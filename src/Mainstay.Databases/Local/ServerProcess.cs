using System.Diagnostics;
using Mainstay.Agents;
using Mainstay.Agents.Processes;

namespace Mainstay.Databases.Local;

/// <summary>Finds, starts and stops the processes of a server. They are known by their working folder, whoever has started them.</summary>
internal sealed class ServerProcess(LocalDatabase database)
{
    private const int InterruptSignal = 2;
    private const int QuitSignal = 3;

    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan s_quitLimit = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_killLimit = TimeSpan.FromSeconds(30);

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

    /// <summary>The live processes that meet a condition. Those in containers are left out, because their paths mean other files.</summary>
    public static List<ProcessIdentity> Find(Func<int, bool> matches)
    {
        var own = LinkOf(Environment.ProcessId, "ns/pid");
        var found = ProcessTable.List().Where(pid => matches(pid) && LinkOf(pid, "ns/pid") == own);
        return [.. found.Select(ProcessTable.Identify).OfType<ProcessIdentity>()];
    }

    /// <summary>The target of a link in a process's folder. It is empty if the process has ended.</summary>
    public static string LinkOf(int pid, string link)
    {
        try
        {
            // A package upgrade replaces the program of a running server.
            return (new FileInfo($"/proc/{pid}/{link}").LinkTarget ?? "").Replace(" (deleted)", "", StringComparison.Ordinal);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException && !Shortage.Is(error))
        {
            return "";
        }
    }

    /// <summary>Whether a process belongs to a database server. RPM appends a semicolon and a number to a replaced program.</summary>
    public static bool IsServer(int pid) => Path.GetFileName(LinkOf(pid, "exe")).Split(';', '.')[0] is "postgres" or "mysqld" or "mariadbd";

    /// <summary>The real user of a process; null if it has ended.</summary>
    public static uint? UserOf(int pid)
    {
        try
        {
            var ids = File.ReadLines($"/proc/{pid}/status").FirstOrDefault(line => line.StartsWith("Uid:", StringComparison.Ordinal));
            return ids is null ? null : uint.Parse(ids.Split('\t')[1]);
        }
        catch (IOException error) when (!Shortage.Is(error))
        {
            return null;
        }
    }

    public static bool IsMain(int pid) =>
        ProcessTable.CommandLine(pid) is [var title, ..] && !title.StartsWith("postgres:", StringComparison.Ordinal);

    /// <summary>Kills processes until none is left, because one may start another meanwhile.</summary>
    public static void KillAll(Func<List<ProcessIdentity>> find)
    {
        var victims = new HashSet<ProcessIdentity>();
        if (Waiter.Uninterrupted.Until(s_killLimit, AreGone, s_poll)) return;
        throw new DatabaseException(Message.Of("database-unkillable", "a process does not end after SIGKILL; a disk may hang"));

        bool AreGone()
        {
            victims.UnionWith(find());
            victims.RemoveWhere(process => !ProcessTable.Signal(process, NativeMethods.SIGKILL) && !HasThreads(process));
            return victims.Count == 0;
        }
    }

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

    /// <summary>A process looks dead as soon as its first thread has ended, but it keeps its locks until the last one has.</summary>
    private static bool HasThreads(ProcessIdentity process)
    {
        const int LinksWithOneThread = 3;
        return ProcessTable.Read(process.Pid)?.Identity == process
            && FileStatus.Find($"/proc/{process.Pid}/task")?.LinkCount > LinksWithOneThread;
    }

    private List<ProcessIdentity> All()
    {
        var folder = FolderFacts.RealPath(database.Server.DataFolder);
        return Find(pid => LinkOf(pid, "cwd") == folder && IsServer(pid));
    }
}
