using Mainstay.Agents;
using Mainstay.Agents.Processes;

namespace Mainstay.Keeping;

/// <summary>Finds and ends processes of this host.</summary>
internal static class HostProcesses
{
    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan s_killLimit = TimeSpan.FromSeconds(30);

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

    /// <summary>Kills processes until none is left, because one may start another meanwhile.</summary>
    public static void KillAll(Func<List<ProcessIdentity>> find)
    {
        var victims = new HashSet<ProcessIdentity>();
        if (Waiter.Uninterrupted.Until(s_killLimit, AreGone, s_poll)) return;
        throw new KeeperException(Message.Of("database-unkillable", "a process does not end after SIGKILL; a disk may hang"));

        bool AreGone()
        {
            victims.UnionWith(find());
            victims.RemoveWhere(process => !ProcessTable.Signal(process, NativeMethods.SIGKILL) && !HasThreads(process));
            return victims.Count == 0;
        }
    }

    /// <summary>A process looks dead as soon as its first thread has ended, but it keeps its locks until the last one has.</summary>
    private static bool HasThreads(ProcessIdentity process)
    {
        const int LinksWithOneThread = 3;
        return ProcessTable.Read(process.Pid)?.Identity == process
            && FileStatus.Find($"/proc/{process.Pid}/task")?.LinkCount > LinksWithOneThread;
    }
}
