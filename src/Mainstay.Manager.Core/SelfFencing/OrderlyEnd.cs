namespace Mainstay.Manager.Core;

/// <summary>
/// Ends the promises that an orderly stop would break (docs/internals/self-fencing.md). A node that leaves services running closes
/// its watchdog only when no quorum can count on it any more.
/// </summary>
internal sealed class OrderlyEnd(
    IReplicaContext replica, WatchdogLease lease, PromiseBook promises, PromiseMaker maker, WatchdogFeeding feeder)
{
    /// <summary>A disk that hangs must not hold up a stop for the sake of a write that safety does not need.</summary>
    private const int ReportLimitMs = 5000;

    /// <summary>By node, the generation of its promise that this node's last delivered pulse has reported as stored.</summary>
    private SortedDictionary<uint, long> _reported = [];
    private bool _isPermitted;
    private long _reportDueMs = long.MaxValue;

    /// <summary>When this node stops waiting for its own disk; the maximum for never.</summary>
    public long DeadlineMs => _reportDueMs > NowMs ? _reportDueMs : long.MaxValue;

    private uint Self => replica.Identity.NodeId;

    private long NowMs => replica.Now.MonotonicMs;

    /// <summary>Whether a member waits to hear that this node has stored the withdrawal of its promise.</summary>
    private bool OwesReport => promises.All.Any(promise =>
        promise.IsWithdrawn
        && promise.NodeId != Self
        && replica.Group.Contains(promise.NodeId)
        && _reported.GetValueOrDefault(promise.NodeId) < promise.Generation);

    /// <summary>Another node may leave. One of an earlier release closes its watchdog without a word, so each member notes that.</summary>
    public void NoteLeaving(NodeRecord node)
    {
        if (node.History.Values.Any(LocalRest.OutlivesManager)) promises.Withdraw(node.Id, PromiseText.Closed(node.Name));
    }

    /// <summary>This node may leave.</summary>
    public void Begin(ReplicatedState state, WatchdogFacts watchdog, CoreOutbox outbox)
    {
        if (_isPermitted) return;
        _isPermitted = true;
        _reportDueMs = NowMs + ReportLimitMs;
        StopCountingOnOthers(state);
        if (OwesReport) lease.PublishPromise();
        if (!MustKeepWatchdog(watchdog)) return;
        maker.Withdraw(outbox);
        if (FindAbsentHolders() is not { } holders) return;
        var text = PromiseText.StopWaits(holders);
        outbox.Add(new Trace(TraceTopic.Fencing, text, replica.Identity.NodeName) { Level = TraceLevel.Error });
    }

    /// <summary>Returns true once, when the manager may close the watchdog and end.</summary>
    public bool TryFinish(WatchdogFacts watchdog)
    {
        if (!_isPermitted || MustKeepWatchdog(watchdog)) return false;

        // The next manager on this node must know that it owes nothing.
        var owesWrite = promises.Own is { IsWithdrawn: true } && promises.IsUnwritten;
        if ((OwesReport || owesWrite) && _reportDueMs > NowMs) return false;
        _isPermitted = false;
        return true;
    }

    /// <summary>Why a stop of this node could not end now; null if it could.</summary>
    public Message? FindObstacle(ReplicatedState state, WatchdogFacts watchdog)
    {
        if (!MustKeepWatchdog(watchdog) || FindAbsentHolders() is not { } holders) return null;
        var isLeavingServices = _isPermitted || (state.Data.Nodes.GetValueOrDefault(Self) is { } own && HasUnmanaged(state, own));
        return isLeavingServices ? PromiseText.StopWaits(holders) : null;
    }

    /// <summary>A write of the promises has ended.</summary>
    public void EndWrite()
    {
        if (_isPermitted) lease.PublishPromise();
    }

    /// <summary>A pulse of this node was delivered.</summary>
    public void TakeOwnPulse(PulseCommand pulse) => _reported = pulse.Stored ?? _reported;

    /// <summary>Saves or restores the fields.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(_reported);
        checkpoint.Keep(ref _isPermitted);
        checkpoint.Keep(ref _reportDueMs);
    }

    private bool MustKeepWatchdog(WatchdogFacts watchdog) =>
        promises.OwedMs > 0
        && feeder.HasOrdered
        && feeder.KnowsOfServices
        && watchdog.State is WatchdogState.Armed or WatchdogState.Available;

    /// <summary>
    /// A node with unmanaged services may stop after this one, and could not tell it then. This node therefore withdraws that
    /// node's promise now, unless the nodes that stay can tell every quorum. The node makes a new one when both meet again.
    /// </summary>
    private void StopCountingOnOthers(ReplicatedState state)
    {
        foreach (var node in state.RingNodes.Where(node => node.IsMember && node.Id != Self))
        {
            if (promises.Find(node.Name) is not { Status: WatchdogStatus.Armed }) continue;
            if (QuorumOverlap.IsPartOfEveryLaterQuorum(replica, id => id == node.Id || Stays(id))) continue;
            if (HasUnmanaged(state, node)) promises.Withdraw(node.Id, PromiseText.Unheard(node.Name, replica.Identity.NodeName));
        }

        bool Stays(uint id) => state.Data.Nodes.GetValueOrDefault(id) is { IsMember: true, IsShuttingDown: false };
    }

    /// <summary>The absent nodes that count on this node's promise, if they can have quorum without the others; otherwise null.</summary>
    private List<string>? FindAbsentHolders()
    {
        if (promises.IsUntold || QuorumOverlap.IsPartOfEveryLaterQuorum(replica, CanKnow)) return null;
        return [.. replica.Directory.Values.Where(node => !CanKnow(node.NodeId)).Select(node => node.Name)];

        bool CanKnow(uint id) => replica.Group.Contains(id) || promises.HasStoredWithdrawal(id);
    }

    /// <summary>Whether a stop of the node would leave a service running, as far as that can be known beforehand.</summary>
    private static bool HasUnmanaged(ReplicatedState state, NodeRecord node)
    {
        var active = node.History.Where(entry => LocalRest.OutlivesManager(entry.Value)).ToList();
        if (active.Count == 0) return false;
        if (node.HasTransientMaintenance || active.Exists(entry => LocalRest.HasFailedToStop(entry.Value))) return true;
        return active.Exists(entry => state.Managed.IsLeftAlone(entry.Key, node.Name));
    }
}
