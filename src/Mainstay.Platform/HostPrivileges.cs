using System.Runtime.InteropServices;

namespace Mainstay.Platform;

/// <summary>
/// Requests the privileges that keep a daemon responsive. Each request returns the reason for a refusal, or null on
/// success. Tests override the methods to simulate refusals.
/// </summary>
public partial class HostPrivileges
{
    private const int Ordinary = 0;
    private const int RoundRobin = 2;
    private const int PriorityMax = 99;
    private const int ResetOnFork = 0x40000000;
    private const int LockCurrentFutureOnFault = 1 | 2 | 4;
    private const int BestNice = -20;
    private const string NeverKilled = "-1000";

    /// <summary>This host.</summary>
    public static HostPrivileges Host { get; } = new();

    /// <summary>Gives the calling thread the highest round-robin real-time priority.</summary>
    public virtual string? TakeRoundRobin() => ProblemOf(SetScheduler(0, RoundRobin | ResetOnFork, PriorityMax));

    /// <summary>Sets nice -20, the highest priority that is not real-time.</summary>
    public virtual string? TakeBestNice() => ProblemOf(SetNice(0, 0, BestNice));

    /// <summary>Returns the calling thread to the ordinary priority.</summary>
    public virtual void DropPriority()
    {
        _ = SetScheduler(0, Ordinary | ResetOnFork, 0);
        _ = SetNice(0, 0, 0);
    }

    /// <summary>Locks each page in memory when it is first touched.</summary>
    /// <remarks>
    /// The kernel counts the garbage collector's whole reservation against <c>RLIMIT_MEMLOCK</c>. If that limit
    /// applies, this call fails at once, so later allocations cannot fail because of it.
    /// </remarks>
    public virtual string? LockMemory() => ProblemOf(LockAll(LockCurrentFutureOnFault));

    /// <summary>Protects this process from the OOM killer.</summary>
    public virtual string? SpareFromMemoryKiller() => Write("/proc/self/oom_score_adj", NeverKilled);

    /// <summary>
    /// Moves this process to the root CPU control group. A kernel with RT_GROUP_SCHED allows real-time priority only
    /// there.
    /// </summary>
    public virtual string? MoveToRootGroup()
    {
        var self = Environment.ProcessId.ToString(System.Globalization.CultureInfo.InvariantCulture);
        if (File.Exists("/sys/fs/cgroup/cpu/cpu.rt_runtime_us")) return Write("/sys/fs/cgroup/cpu/cgroup.procs", self);

        // Only the true root group has no cgroup.type. A container's root allows no real-time priority, so the move
        // would take the daemon out of its unit for nothing.
        return File.Exists("/sys/fs/cgroup/cgroup.procs") && !File.Exists("/sys/fs/cgroup/cgroup.type")
            ? Write("/sys/fs/cgroup/cgroup.procs", self)
            : "the root control group is not accessible";
    }

    private static string? Write(string file, string text)
    {
        try
        {
            File.WriteAllText(file, text);
            return null;
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            return problem.Message;
        }
    }

    private static string? ProblemOf(int result) => result == 0 ? null : Marshal.GetLastPInvokeErrorMessage();

    [LibraryImport("libc", EntryPoint = "sched_setscheduler", SetLastError = true)]
    private static partial int SetScheduler(int thread, int policy, in int priority);

    [LibraryImport("libc", EntryPoint = "setpriority", SetLastError = true)]
    private static partial int SetNice(int which, int thread, int nice);

    [LibraryImport("libc", EntryPoint = "mlockall", SetLastError = true)]
    private static partial int LockAll(int flags);
}
