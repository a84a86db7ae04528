using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>Both sides of the trade of self-fencing, also for settings that the cluster does not have yet.</summary>
/// <param name="WaitMs">How long the others wait for the reset of a lost node.</param>
/// <param name="AfterVoteMs">How long they wait at least after they have got the vote of a quorum device.</param>
/// <param name="OutageMs">The longest outage of the whole network that a node with services outlasts.</param>
public sealed record WatchdogWait(long WaitMs, long AfterVoteMs, long OutageMs)
{
    /// <summary>
    /// <c>watchdog-outage-tolerance</c> in a new cluster. Pacemaker with sbd outlasts no longer an outage with default
    /// timeouts (docs/internals/benchmarks.md). Those timeouts grow by 1.43 s with each node after the third.
    /// </summary>
    public static int UsualOutageSeconds(int nodes)
    {
        var furtherMs = 1430 * Math.Max(0, nodes - 3);
        return 12 + ((furtherMs + 999) / 1000);
    }

    /// <summary>The times of a node that heeds only pulses.</summary>
    /// <param name="watchdog">The node's watchdog.</param>
    /// <param name="ring">The ring's timeouts.</param>
    /// <param name="nodes">The number of configured nodes.</param>
    /// <param name="options">The cluster's properties.</param>
    public static WatchdogWait ByPulses(WatchdogFacts watchdog, RingTimings ring, int nodes, ClusterOptionValues options)
    {
        var pauseMs = SelfFencingBounds.RingPauseMs(ring, nodes);
        var promiseMs = SelfFencingBounds.PromiseMs(watchdog, pauseMs, SelfFencing.Option(options));
        var waitMs = SelfFencingBounds.WaitMs(promiseMs);
        return new WatchdogWait(waitMs, waitMs, SelfFencingBounds.PulseOutageMs(watchdog, promiseMs));
    }

    /// <summary>The times of a node with a lease.</summary>
    /// <param name="watchdog">The node's watchdog.</param>
    /// <param name="ring">The ring's timeouts.</param>
    /// <param name="outageMs"><c>watchdog-outage-tolerance</c>.</param>
    /// <param name="options">The cluster's properties.</param>
    public static WatchdogWait ByLease(WatchdogFacts watchdog, RingTimings ring, long outageMs, ClusterOptionValues options)
    {
        var optionMs = SelfFencing.Option(options);
        var leaseMs = SelfFencingBounds.LeaseMs(watchdog, ring, outageMs, optionMs);
        var afterPulseMs = SelfFencingBounds.PromiseMs(watchdog, ringPauseMs: 0, optionMs);
        return new WatchdogWait(
            SelfFencingBounds.WaitMs(leaseMs),
            SelfFencingBounds.WaitMs(afterPulseMs),
            SelfFencingBounds.LeaseOutageMs(watchdog, leaseMs));
    }
}
