namespace Mainstay.Platform;

/// <summary>
/// Keeps load and paging from delaying the thread that feeds an armed watchdog. Children inherit neither the real-time priority
/// nor the locked memory.
/// </summary>
/// <param name="host">The system calls that request the priority and the memory lock.</param>
/// <param name="warn">Takes a warning for each thing that is refused.</param>
public sealed class FeedingPriority(HostPrivileges host, Action<string> warn)
{
    private bool _isRaised;

    /// <summary>Follows the state of the watchdog. Only the feeding thread may call this.</summary>
    public void Follow(bool isArmed)
    {
        if (isArmed == _isRaised) return;
        _isRaised = isArmed;
        if (isArmed)
        {
            Raise();
            return;
        }

        host.DropPriority();
    }

    private void Raise()
    {
        if (host.TakeRoundRobin() is { } refusal)
        {
            var priority = host.TakeBestNice() is null ? "nice -20" : "normal priority";
            warn($"The watchdog is fed at {priority}, because real-time priority is refused ({refusal}). "
                + "Heavy load may reset this host. Give the daemon CAP_SYS_NICE, and its control group a real-time budget.");
        }

        if (host.LockMemory() is { } unlocked)
        {
            warn($"Memory cannot be locked ({unlocked}), so paging may let the watchdog reset this host. Give the daemon CAP_IPC_LOCK.");
        }
    }
}
