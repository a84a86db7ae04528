namespace Mainstay.Manager.Core;

/// <summary>
/// Every time limit of self-fencing, computed from the watchdog, the ring's timeouts and the size of the cluster as they are now.
/// docs/internals/self-fencing.md has the reasoning. A node promises with each pulse that nothing runs on it a certain time
/// after it has sent the pulse, unless a majority confirms a later one. It keeps the promise by feeding its watchdog
/// only for the first part of that time.
/// </summary>
internal static class SelfFencingBounds
{
    /// <summary>The time between two pulses.</summary>
    public const int PulseMs = 1000;

    /// <summary>
    /// The same for a node with a lease, whose pulses only permit starts. This saves the processor time that the
    /// renewals take. The newest confirmed pulse is then up to 3 s old, which leaves room in <see cref="LeastFeedingMs"/>.
    /// </summary>
    public const int LeasedPulseMs = 1500;

    /// <summary>
    /// The shortest time for which a node feeds after a confirmed pulse. A killed manager has that long to come back, and a node
    /// that is cut off has that long to stop its resources.
    /// </summary>
    public const int LeastFeedingMs = 5 * PulseMs;

    /// <summary>The age that the newest confirmed pulse of a healthy node without a lease can reach.</summary>
    public const int ConfirmedAgeMs = 2 * PulseMs;

    /// <summary>The allowance for confirming a pulse. After the ring resumes, the next confirmation takes up to a period.</summary>
    private const int ConfirmationMs = ConfirmedAgeMs + PulseMs;

    /// <summary>
    /// The same for a renewal. Half a second may pass between two requests, both before and after an outage. The last
    /// feeding before it and the first one after it may each be off by a tenth of a second.
    /// </summary>
    private const int RenewalMs = 1200;

    /// <summary>The time from the watchdog's signal until the host has stopped.</summary>
    private const int ResetMs = 500;

    // Clocks may be wrong by a tenth: the lost node's may run slow, and the waiting node's fast.
    private const int SlowClock = 9;
    private const int FastClock = 11;

    /// <summary>
    /// The longest time for which the ring delivers nothing after node losses that leave a quorate partition.
    /// </summary>
    public static long RingPauseMs(RingTimings ring, int nodes)
    {
        // The ring waits for the device's vote, and the arbiter may first wait until the lost side's vote has lapsed.
        var deviceMs = Math.Max(ring.DeviceSyncTimeoutMs, ring.DeviceTimeoutMs * 26 / 10);
        var oneLossMs = ring.TokenMs + ring.ConsensusMs + deviceMs;
        var survivesTwoLosses = nodes >= (deviceMs > 0 ? 3 : 4);

        // A second loss can come just as the ring has formed. In a small cluster only the agreement may have to be repeated.
        return oneLossMs + (survivesTwoLosses ? oneLossMs : ring.ConsensusMs);
    }

    /// <summary>
    /// The reset time that a node can promise. The option sets how long the others wait. They wait longer if the
    /// watchdog needs it, or if healthy nodes would otherwise be reset while the ring forms again.
    /// </summary>
    /// <param name="watchdog">The node's watchdog.</param>
    /// <param name="ringPauseMs">See <see cref="RingPauseMs"/>.</param>
    /// <param name="optionMs"><c>fencing-watchdog-timeout</c>; negative for the shortest safe time.</param>
    public static int PromiseMs(WatchdogFacts watchdog, long ringPauseMs, long optionMs) =>
        DownWithinMs(watchdog, ringPauseMs + ConfirmationMs, optionMs);

    /// <summary>
    /// The same for a renewal, if a healthy node must outlast an outage of the whole network. An outage that the ring
    /// itself tolerates must never reset it.
    /// </summary>
    public static int LeaseMs(WatchdogFacts watchdog, RingTimings ring, long outageMs, long optionMs) =>
        DownWithinMs(watchdog, Math.Max(outageMs, ring.TokenMs) + RenewalMs, optionMs);

    /// <summary>The longest outage that a promise for pulses outlasts, if the ring works again at once.</summary>
    public static long PulseOutageMs(WatchdogFacts watchdog, int promiseMs) => UnfedMs(watchdog, promiseMs) - ConfirmationMs;

    /// <summary>The longest outage that a lease outlasts.</summary>
    public static long LeaseOutageMs(WatchdogFacts watchdog, int leaseMs) => UnfedMs(watchdog, leaseMs) - RenewalMs;

    /// <summary>How long after a confirmed pulse the node may feed this watchdog and still keep the promise.</summary>
    public static long FeedingMs(WatchdogFacts watchdog, int promiseMs)
    {
        var feedingMs = promiseMs - AfterFeedingMs(watchdog);
        if (watchdog.Holding != WatchdogHolding.Lost) return feedingMs;

        // The promise may date from before the loss of the holder. That loss alone must not reset a healthy node.
        return Math.Max(feedingMs, Math.Min(LeastFeedingMs, promiseMs - LatestResetMs(watchdog)));
    }

    /// <summary>How long the others wait after they have heard the last pulse of a node with this promise.</summary>
    public static long WaitMs(int promiseMs) => ((long)promiseMs * FastClock / SlowClock) + ResetMs;

    /// <summary>A time on this node's clock that another clock has certainly not exceeded.</summary>
    public static long AtMostMs(long ownMs) => ((ownMs * FastClock) + SlowClock - 1) / SlowClock;

    /// <summary>A node survives for its feeding time, on a clock that may be fast, plus the watchdog's timeout.</summary>
    private static int DownWithinMs(WatchdogFacts watchdog, long survivedMs, long optionMs)
    {
        var feedingMs = Math.Max(LeastFeedingMs, (survivedMs - watchdog.TimeoutMs) * FastClock / 10);
        var leastMs = feedingMs + AfterFeedingMs(watchdog);
        var byOptionMs = (optionMs - ResetMs) * SlowClock / FastClock;
        return (int)Math.Min(Math.Max(byOptionMs, leastMs), WatchdogPromise.NeverMs);
    }

    private static long UnfedMs(WatchdogFacts watchdog, int promiseMs) =>
        (((FeedingMs(watchdog, promiseMs) * 10) + FastClock - 1) / FastClock) + watchdog.TimeoutMs;

    /// <summary>
    /// The longest time from the last permitted feeding to the reset. The kernel feeds once more when the last
    /// descriptor closes. Without a holder, a manager that is killed just before the reset would cause that.
    /// </summary>
    private static long AfterFeedingMs(WatchdogFacts watchdog) =>
        watchdog.Holding == WatchdogHolding.Held ? LatestResetMs(watchdog) : 2 * LatestResetMs(watchdog);

    /// <summary>An unknown timer may reset only at its second expiry.</summary>
    private static long LatestResetMs(WatchdogFacts watchdog) => watchdog.LatestResetMs ?? (2 * watchdog.TimeoutMs);
}
