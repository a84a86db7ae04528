namespace Mainstay.Manager.Core;

/// <summary>What there is on this node to reset it when nobody feeds it.</summary>
public enum WatchdogState
{
    /// <summary>Nothing.</summary>
    None,

    /// <summary>A device that nobody uses.</summary>
    Available,

    /// <summary>A device that this manager has opened: it resets the node when it is not fed.</summary>
    Armed,

    /// <summary>An sbd daemon feeds the device, also where this manager hangs: the node can promise nothing.</summary>
    Foreign,
}

/// <summary>The node's watchdog as the shell sees it.</summary>
/// <param name="State">Whether there is one.</param>
/// <param name="TimeoutMs">From the last feeding to the reset.</param>
/// <param name="RingPauseMs">How long the ring may need to go on after the loss of a node: nothing is delivered meanwhile.</param>
/// <param name="HeldForMs">How long the manager that ran before could have fed the device; null: it had made no promise.</param>
/// <param name="WasIdle">That manager had nothing running.</param>
public sealed record WatchdogFacts(WatchdogState State, int TimeoutMs, int RingPauseMs, long? HeldForMs = null, bool WasIdle = false)
{
    /// <summary>No watchdog.</summary>
    public static WatchdogFacts None { get; } = new(WatchdogState.None, 0, 0);
}

/// <summary>See <see cref="ManagerCore.HandleWatchdog"/>.</summary>
public sealed record WatchdogInput(WatchdogFacts Facts) : CoreInput;

/// <summary>
/// Feed the watchdog until then and no longer, whatever happens; opens the device where it is not open. Replaces the last order.
/// </summary>
/// <param name="UntilMs">On the monotonic scale of the core.</param>
/// <param name="IsIdle">Nothing runs here that another node must not run too.</param>
public sealed record FeedWatchdog(long UntilMs, bool IsIdle) : CoreOutput;

/// <summary>Close the watchdog so that it does not reset the node.</summary>
public sealed record ReleaseWatchdog : CoreOutput;
