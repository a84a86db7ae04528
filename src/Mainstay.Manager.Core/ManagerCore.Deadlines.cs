namespace Mainstay.Manager.Core;

/// <content>How long the coordinator waits for an action, and how much of that time the action may wait on its node.</content>
public sealed partial class ManagerCore
{
    /// <summary>A probe can wait 12 s for its turn on the node, which a short <c>cluster-delay</c> would not cover.</summary>
    private const long ProbeDeliveryMinMs = 20_000;

    private readonly ActionDeadlines _deadlines = new();

    private void ArmDeadline(InFlightAction action, int? place = null)
    {
        // A new coordinator restarts all deadlines, so other members need not track them.
        if (_state is not { } state || !IsCoordinator) return;
        var limitMs = action.TimeoutMs + action.StartDelayMs + DeliveryMs(state, action);
        _deadlines.Add(action, limitMs, _now.MonotonicMs, place);
    }

    /// <summary>The state does not say in which order a node got its actions, so each may be the last.</summary>
    private void ArmAllDeadlines()
    {
        if (_state is not { } state) return;
        var byNode = state.Data.InFlight.Values.CountBy(action => action.NodeId).ToDictionary();
        foreach (var action in state.Data.InFlight.Values) ArmDeadline(action, byNode[action.NodeId]);
    }

    /// <summary>
    /// The time allowed for delivering a result. It covers a ring pause, because a stop that is treated as lost gets a
    /// healthy node fenced.
    /// </summary>
    private long DeliveryMs(ReplicatedState state, InFlightAction action)
    {
        var deliveryMs = Math.Max(Options(state).Milliseconds("cluster-delay"), _selfFencer.RingPauseMs + SelfFencingBounds.PulseMs);
        return action is { Task: "monitor", IntervalMs: 0 } ? Math.Max(deliveryMs, ProbeDeliveryMinMs) : deliveryMs;
    }

    private ActionPatience PatienceFor(InFlightAction action)
    {
        if (_state is not { } state) return default;

        // A node that is cut off has only seconds to stop everything before its watchdog resets it.
        var hasPromisedReset = state.Data.Nodes.GetValueOrDefault(_identity.NodeId)?.SelfResetMs > 0;
        if (hasPromisedReset && !state.Data.Quorum.IsQuorate) return default;
        if (_rollCall.AllSpeak(HelloCommand.Release4Protocol)) return new ActionPatience(ActionDeadlines.TurnMs, LimitMs: null);

        // A coordinator of an earlier release allows no time for queueing, so the wait must fit into the delivery time.
        return new ActionPatience(ActionDeadlines.TurnMs, DeliveryMs(state, action) * 3 / 4);
    }
}
