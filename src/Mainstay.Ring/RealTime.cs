namespace Mainstay.Ring;

/// <summary>
/// Requests real-time priority, locked memory and protection from the OOM killer (section <c>system</c> of
/// corosync.conf). The daemon also runs without them.
/// </summary>
internal static class RealTime
{
    /// <summary>Raises the calling thread's priority. Logs one warning for each privilege that is denied.</summary>
    /// <param name="wantsRoundRobin">Whether real-time priority is wanted (<c>system.sched_rr</c>).</param>
    /// <param name="host">The system calls that request the privileges.</param>
    /// <param name="warn">Takes the warnings.</param>
    /// <param name="moveToRootGroup">
    /// <c>system.move_to_root_cgroup</c>: yes, no, or auto to move only if the priority is refused.
    /// </param>
    public static void Raise(bool wantsRoundRobin, HostPrivileges host, Action<string> warn, string moveToRootGroup = "no")
    {
        if (moveToRootGroup == "yes" && host.MoveToRootGroup() is { } unmoved) warn($"move_to_root_cgroup has no effect: {unmoved}");
        var reason = wantsRoundRobin ? host.TakeRoundRobin() : null;
        if (reason is not null && moveToRootGroup == "auto" && host.MoveToRootGroup() is null) reason = host.TakeRoundRobin();
        if (reason is not null)
        {
            var isNice = host.TakeBestNice() is null;
            warn($"real-time priority is not permitted ({reason}); running at {(isNice ? "nice -20" : "normal priority")}:"
                + " a busy host may delay the token (allow it with CAP_SYS_NICE or LimitRTPRIO)");
        }

        if (host.LockMemory() is { } unlocked)
        {
            warn($"memory cannot be locked ({unlocked}): under memory pressure the token may be delayed"
                + " (allow it with CAP_IPC_LOCK or LimitMEMLOCK)");
        }

        if (host.SpareFromMemoryKiller() is { } unspared)
        {
            warn($"the kernel may kill this process when memory runs out ({unspared}); "
                + $"prevent that with CAP_SYS_RESOURCE or OOMScoreAdjust=-1000");
        }
    }
}
