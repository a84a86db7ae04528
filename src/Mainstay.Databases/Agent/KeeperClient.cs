using System.Diagnostics;
using System.Net.Sockets;
using System.Text.Json;
using Mainstay.Agents.Processes;

namespace Mainstay.Databases.Agent;

/// <summary>Starts, asks and ends the keeper of a database.</summary>
internal sealed class KeeperClient(LocalDatabase database, KeeperFiles files, DatabasePolicy policy)
{
    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(15);
    private static readonly TimeSpan s_restartPause = TimeSpan.FromSeconds(2);

    private readonly KeeperOrigin _origin = KeeperOrigin.OfThisProcess(database.Password);
    private long? _lastStart;
    private bool _hasReplaced;

    /// <summary>Whether a keeper of another program is replaced. That can wait for a monitor, so it delays no change of the role.</summary>
    public bool RenewsProgram { get; set; }

    private string[] Arguments => ["keeper", $"{database.Server.Engine}", database.Name];

    /// <summary>Asks until an answer meets a condition, the keeper fails, or the time is over. Returns the last answer.</summary>
    public KeeperAnswer? Await(TimeSpan limit, Func<KeeperAnswer, bool> isEnough, bool startsKeeper = true)
    {
        var begun = Stopwatch.GetTimestamp();
        KeeperAnswer? last = null;
        Waiter.Uninterrupted.Until(limit, IsOver, s_poll);
        return last;

        bool IsOver()
        {
            var answer = Ask(limit - Stopwatch.GetElapsedTime(begun));
            last = answer ?? last;
            if (File.Exists(files.Failed)) return true;
            if (answer is not null && startsKeeper && IsOutdated(answer)) Replace();
            else if (answer is not null) return isEnough(answer);
            if (startsKeeper) StartIfMissing();
            return !startsKeeper;
        }
    }

    /// <summary>Ends the keeper and its jobs. The server is not affected.</summary>
    public void Kill()
    {
        ServerProcess.KillAll(() => ServerProcess.Find(IsKeeper));
        try
        {
            ServerProcess.KillAll(database.User.Jobs);
        }
        catch (DatabaseException error)
        {
            // A killed job that still flushes a large copy serves no client, and a failed stop would get the node fenced.
            new DatabaseJournal(database).Write($"A job is left behind: {error.Reason}");
        }
    }

    private bool IsOutdated(KeeperAnswer answer) =>
        !_hasReplaced && (_origin.HasNewPasswordFor(answer) || (RenewsProgram && _origin.HasNewProgramFor(answer)));

    private void Replace()
    {
        _hasReplaced = true;
        new DatabaseJournal(database).Write("A new keeper takes over, because the program or the password has changed.");
        Kill();
    }

    private bool IsKeeper(int pid) =>
        ProcessTable.CommandLine(pid).TakeLast(Arguments.Length).SequenceEqual(Arguments, StringComparer.Ordinal)
        && ServerProcess.UserOf(pid) == 0;

    /// <summary>The keeper inherits the parameters. It becomes a child of the manager, which runs a monitor as soon as it ends.</summary>
    private void StartIfMissing()
    {
        if (_lastStart is { } last && Stopwatch.GetElapsedTime(last) < s_restartPause) return;
        _lastStart = Stopwatch.GetTimestamp();
        const string Script = """exec setsid -f "$@" </dev/null >/dev/null 2>&1""";
        ServerTool.Run(new ProcessStartInfo("sh", ["-c", Script, "sh", Environment.ProcessPath!, .. Arguments]) { WorkingDirectory = "/" });
    }

    private KeeperAnswer? Ask(TimeSpan limit)
    {
        try
        {
            using var socket = KeeperFiles.NewSocket();
            socket.ReceiveTimeout = Math.Max(1, (int)limit.TotalMilliseconds);
            socket.Connect(new UnixDomainSocketEndPoint(files.SocketPath));
            socket.Send([.. JsonSerializer.SerializeToUtf8Bytes(policy, LocalJson.Default.DatabasePolicy), (byte)'\n']);
            using var reader = new StreamReader(new NetworkStream(socket));
            return DatabaseJson.TryRead(reader.ReadLine(), LocalJson.Default.KeeperAnswer);
        }
        catch (Exception error) when (error is SocketException or IOException)
        {
            return null;
        }
    }
}
