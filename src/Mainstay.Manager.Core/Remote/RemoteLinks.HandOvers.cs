namespace Mainstay.Manager.Core;

/// <content>The old owner's part in the migration of a connection.</content>
internal sealed partial class RemoteLinks
{
    /// <summary>A takeover that works is over before the first of these pokes.</summary>
    private const int HandOverPokeMs = 5000;

    /// <summary>
    /// Expects another member to connect to a node, so that this does not count as a failure of this member's
    /// connection.
    /// </summary>
    /// <param name="node">The node.</param>
    /// <param name="withinMs">
    /// How long that member keeps trying, even if the ring loses it and the migration is abandoned. It is 0 until the
    /// takeover is dispatched.
    /// </param>
    public void ExpectTakeover(string node, long withinMs)
    {
        if (_links.GetValueOrDefault(node) is not { IsConnected: true } link) return;
        if (link.Phase == LinkPhase.Open) link.Phase = LinkPhase.HandingOver;
        link.TakeoverUntilMs = Math.Max(link.TakeoverUntilMs, NowMs + withinMs);
    }

    /// <summary>
    /// Stops this member's end of a migration without waiting for a plan. The target's record of the takeover is about to be
    /// erased. The scheduler would then take the migration for failed, and would fence the node.
    /// </summary>
    public void FinishHandOver(string node, CoreOutbox outbox)
    {
        if (_links.GetValueOrDefault(node) is { IsConnected: true } link) context.RunUnplanned(UnplannedStop(link), outbox);
    }

    /// <summary>
    /// Keeps asking the daemon after the migration has ended the monitors. A takeover that fails leaves the connection here, so
    /// nothing else would notice that the host is dead.
    /// </summary>
    private void WatchHandOver(RunAction departure, RemoteLink? link)
    {
        if (link is not { IsConnected: true, Container: null } || context.State?.Data.AllSpeakRelease5 != true) return;
        if (link.Monitors.Exists(monitor => !monitor.IsPlanned)) return;
        link.Monitors.Add(new LinkMonitor
        {
            TransitionKey = "",
            IntervalMs = HandOverPokeMs,
            TimeoutMs = TimeoutOf(departure),
            DueMs = NowMs + HandOverPokeMs,
        });
        Schedule(link);
    }
}
