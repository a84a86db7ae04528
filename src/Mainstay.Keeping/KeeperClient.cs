using System.Diagnostics;
using System.Net.Sockets;
using Mainstay.Agents.Processes;

namespace Mainstay.Keeping;

/// <summary>Starts, asks and ends a keeper.</summary>
/// <param name="files">Has its socket.</param>
/// <param name="arguments">The arguments that make this program that keeper.</param>
/// <param name="journal">Its log.</param>
internal abstract class KeeperClient<TAnswer>(KeeperFiles files, string[] arguments, KeeperJournal journal)
    where TAnswer : class
{
    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(15);
    private static readonly TimeSpan s_restartPause = TimeSpan.FromSeconds(2);

    private long? _lastStart;
    private bool _hasReplaced;

    /// <summary>Whether a keeper of another program is replaced. That can wait for a monitor, so it delays no change of the role.</summary>
    public bool RenewsProgram { get; set; }

    /// <summary>Asks until an answer meets a condition, the keeper fails, or the time is over. Returns the last answer.</summary>
    public TAnswer? Await(TimeSpan limit, Func<TAnswer, bool> isEnough, bool startsKeeper = true)
    {
        var begun = Stopwatch.GetTimestamp();
        TAnswer? last = null;
        Waiter.Uninterrupted.Until(limit, IsOver, s_poll);
        return last;

        bool IsOver()
        {
            var answer = Ask(limit - Stopwatch.GetElapsedTime(begun));
            last = answer ?? last;
            if (File.Exists(files.Failed)) return true;
            if (answer is not null && startsKeeper && !_hasReplaced && IsOutdated(answer)) Replace();
            else if (answer is not null) return isEnough(answer);
            if (startsKeeper) StartIfMissing();
            return !startsKeeper;
        }
    }

    /// <summary>Ends the keeper. What it looks after is not affected.</summary>
    public virtual void Kill() => HostProcesses.KillAll(() => HostProcesses.Find(IsKeeper));

    /// <summary>Whether a keeper has another program or password, and can be replaced now.</summary>
    protected abstract bool IsOutdated(TAnswer answer);

    /// <summary>The JSON of the settings that can change.</summary>
    protected abstract byte[] WriteQuestion();

    protected abstract TAnswer? ReadAnswer(string? line);

    private void Replace()
    {
        _hasReplaced = true;
        journal.Write("A new keeper takes over, because the program or the password has changed.");
        Kill();
    }

    private bool IsKeeper(int pid) =>
        ProcessTable.CommandLine(pid).TakeLast(arguments.Length).SequenceEqual(arguments, StringComparer.Ordinal)
        && HostProcesses.UserOf(pid) == 0;

    /// <summary>The keeper inherits the parameters. It becomes a child of the manager, which runs a monitor as soon as it ends.</summary>
    private void StartIfMissing()
    {
        if (_lastStart is { } last && Stopwatch.GetElapsedTime(last) < s_restartPause) return;
        _lastStart = Stopwatch.GetTimestamp();
        const string Script = """exec setsid -f "$@" </dev/null >/dev/null 2>&1""";
        KeeperTool.Run(new ProcessStartInfo("sh", ["-c", Script, "sh", Environment.ProcessPath!, .. arguments]) { WorkingDirectory = "/" });
    }

    private TAnswer? Ask(TimeSpan limit)
    {
        try
        {
            using var socket = KeeperFiles.NewSocket();
            socket.ReceiveTimeout = Math.Max(1, (int)limit.TotalMilliseconds);
            socket.Connect(new UnixDomainSocketEndPoint(files.SocketPath));
            socket.Send([.. WriteQuestion(), (byte)'\n']);
            using var reader = new StreamReader(new NetworkStream(socket));
            return ReadAnswer(reader.ReadLine());
        }
        catch (Exception error) when (error is SocketException or IOException)
        {
            return null;
        }
    }
}
