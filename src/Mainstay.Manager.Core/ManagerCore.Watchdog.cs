using Mainstay.Leases;

namespace Mainstay.Manager.Core;

/// <content>
/// The inputs of the <see cref="SelfFencer"/>, and the actions that wait until this node may run them.
/// </content>
public sealed partial class ManagerCore
{
    private readonly SortedSet<string> _heldBack = new(StringComparer.Ordinal);

    /// <summary>Whether this node was without quorum and lease while it held these actions, so that others may have taken over.</summary>
    private bool _heldBackWithoutQuorum;

    /// <summary>
    /// Whether this node may start resources. It must not while the others may consider it fenced, because the dispatch
    /// may be stale. It resumes when a majority replies or, without a watchdog, when its own message is delivered.
    /// </summary>
    private bool MayStartResources => _selfFencer.HoldsLease && !_selfFencer.AwaitsWatchdog && _rollCall.IsCaughtUp;

    /// <summary>Handles the report that the watchdog was found, was opened or is unavailable.</summary>
    public void HandleWatchdog(CoreTime now, WatchdogFacts facts, CoreOutbox outbox)
    {
        Advance(now);
        _selfFencer.TakeWatchdog(facts);
        Settle(now, outbox);
    }

    /// <summary>The ring's timeouts are known, or have changed.</summary>
    public void HandleRingTimings(CoreTime now, RingTimings timings, CoreOutbox outbox)
    {
        Advance(now);
        _selfFencer.TakeTimings(timings);
        Settle(now, outbox);
    }

    /// <summary>An earlier manager has stored promises. The shell reports them before the ring is joined.</summary>
    public void HandlePromisesLoaded(CoreTime now, StoredPromises stored, CoreOutbox outbox)
    {
        Advance(now);
        _selfFencer.Promises.Load(stored);
        _selfFencer.Declarations.Load(stored);
        Settle(now, outbox);
    }

    /// <summary>Handles the result of writing the promises to disk.</summary>
    public void HandlePromisesStored(CoreTime now, PromisesStoredInput result, CoreOutbox outbox)
    {
        Advance(now);
        _selfFencer.EndWrite(result);
        Settle(now, outbox);
    }

    /// <summary>Handles what the ring daemon has heard from the voters of leases.</summary>
    public void HandleLeaseReport(CoreTime now, LeaseReport? report, CoreOutbox outbox)
    {
        Advance(now);
        _selfFencer.TakeReport(report);
        Settle(now, outbox);
    }

    private void OnShutdownPermitted(uint nodeId, CoreOutbox outbox)
    {
        if (Protocol < HelloCommand.Release5Protocol)
        {
            if (nodeId == _identity.NodeId) EndInOrder(outbox);
            return;
        }

        _selfFencer.NotePermit(_state!, nodeId, outbox);
        if (_selfFencer.TryFinishStop()) EndInOrder(outbox);
    }

    private void EndInOrder(CoreOutbox outbox)
    {
        _selfFencer.Leave(outbox);
        outbox.Add(new EndProcess(0, ShutdownText()));
    }

    /// <summary>Fails an action that would put a service under a promise which this node cannot keep.</summary>
    private bool RefusesStart(InFlightAction action, CoreOutbox outbox)
    {
        const int GenericError = 1;
        const int NotExecuted = 4;
        if (action is not { Task: "start" or "promote" or "migrate_from", Class: not "stonith", IsConnection: false }) return false;
        if (_selfFencer.FindStartRefusal() is not { } reason) return false;
        _selfFencer.NoteRefusal(action);
        ObserveStart(action);

        // The executor records the failure as usual, but its order to run the agent is dropped.
        var orders = new CoreOutbox();
        _executor.Start(action, _now.WallMs, orders);
        foreach (var order in orders.Items.Where(order => order is not RunAction)) outbox.Add(order);
        var outcome = new ActionOutcome
        {
            TransitionKey = action.TransitionKey,
            ExitCode = GenericError,
            Status = NotExecuted,
            ExitReason = reason.Text,
            LastChange = _now.EpochSeconds,
        };
        Finish(_executor, outcome, outbox);
        return true;
    }

    private bool HoldsBack(InFlightAction action)
    {
        if (MayStartResources || action.Class == "stonith" || !LocalRest.Begins(action.Task)) return false;
        _heldBack.Add(action.TransitionKey);
        _selfFencer.HurryPulse();
        return true;
    }

    /// <summary>Neither an action that has been given up nor a node that was removed is a reason to wait.</summary>
    private bool AwaitsLostNode(ReplicatedState state) =>
        _heldBack.Any(state.Data.InFlight.ContainsKey)
        && RemainingNodes(state).Any(node => node is { IsMember: false, IsExpectedDown: false });

    private void RunHeldBack(CoreOutbox outbox)
    {
        var isCutOff = !_selfFencer.HoldsLease && _ringQuorum is not { IsQuorate: true };
        _heldBackWithoutQuorum = _heldBack.Count > 0 && (_heldBackWithoutQuorum || isCutOff);
        if (_heldBack.Count == 0 || !MayStartResources) return;

        // Quorum alone does not show what the lost nodes have started meanwhile. They must join or be fenced first.
        if (_heldBackWithoutQuorum && _state is { } state && AwaitsLostNode(state)) return;

        // This node's hello has already listed its actions, so the others would not know of an action that begins now.
        if (_exchange.IsUnderWay) return;
        List<string> keys = [.. _heldBack];
        _heldBack.Clear();
        foreach (var key in keys)
        {
            if (Mode != ReplicaMode.Member) continue;
            if (_state?.Data.InFlight.TryGetValue(key, out var action) == true) OnDispatched(action, outbox);
        }
    }
}
