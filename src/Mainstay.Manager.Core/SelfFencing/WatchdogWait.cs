using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>Predicts the wait for a node's watchdog, also for timeouts that the ring does not have yet.</summary>
public static class WatchdogWait
{
    /// <summary>How long the others wait for the reset of a lost node, in milliseconds.</summary>
    /// <param name="watchdog">The node's watchdog.</param>
    /// <param name="ring">The ring's timeouts.</param>
    /// <param name="nodes">The number of configured nodes.</param>
    /// <param name="options">The cluster's properties.</param>
    public static long For(WatchdogFacts watchdog, RingTimings ring, int nodes, ClusterOptionValues options)
    {
        var pauseMs = SelfFencingBounds.RingPauseMs(ring, nodes);
        return SelfFencingBounds.WaitMs(SelfFencingBounds.PromiseMs(watchdog, pauseMs, SelfFencing.Option(options)));
    }
}
