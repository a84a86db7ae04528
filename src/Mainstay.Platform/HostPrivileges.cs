using System.Runtime.InteropServices;

namespace Mainstay.Platform;

/// <summary>
/// What a daemon asks of its host so that it always runs in time. Each says why it was not granted, or nothing; tests put hosts that refuse
/// in its place.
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

    /// <summary>The highest real-time priority, round robin, for the calling thread.</summary>
    public virtual string? TakeRoundRobin() => ProblemOf(SetScheduler(0, RoundRobin | ResetOnFork, PriorityMax));

    /// <summary>The best of the ordinary priorities.</summary>
    public virtual string? TakeBestNice() => ProblemOf(SetNice(0, 0, BestNice));

    /// <summary>Returns the calling thread to the ordinary priority.</summary>
    public virtual void DropPriority()
    {
        _ = SetScheduler(0, Ordinary | ResetOnFork, 0);
        _ = SetNice(0, 0, 0);
    }

    /// <summary>Memory that stays in memory, from the first touch on.</summary>
    /// <remarks>
    /// The kernel counts the garbage collector's whole reservation against <c>RLIMIT_MEMLOCK</c>. Where that limit applies, this
    /// call therefore fails at once, and no later allocation does.
    /// </remarks>
    public virtual string? LockMemory() => ProblemOf(LockAll(LockCurrentFutureOnFault));

    /// <summary>Life where memory runs out.</summary>
    public virtual string? SpareFromMemoryKiller() => Write("/proc/self/oom_score_adj", NeverKilled);

    /// <summary>A kernel with RT_GROUP_SCHED gives real time only to the root of the processor's control groups.</summary>
    public virtual string? MoveToRootGroup()
    {
        var self = Environment.ProcessId.ToString(System.Globalization.CultureInfo.InvariantCulture);
        if (File.Exists("/sys/fs/cgroup/cpu/cpu.rt_runtime_us")) return Write("/sys/fs/cgroup/cpu/cgroup.procs", self);

        // Only the true root has no type. A container's gives no real time, and the move would take the daemon out of its unit for nothing.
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
