namespace Mainstay.Manager.Core;

/// <content>Raises alerts for the events that this node observes itself.</content>
public sealed partial class ManagerCore
{
    private readonly OrdinalMap<ObservedAction> _observed = [];
    private SortedSet<uint>? _observedNodes;
    private string? _alertSource;

    /// <summary>Sends the alert configuration to the shell if it may have changed.</summary>
    private void ConfigureAlerts(CoreOutbox outbox)
    {
        var source = _state is { } state ? state.Data.Configuration : _stored.Xml;
        if (!source.Contains("<alert ", StringComparison.Ordinal)) source = null;
        if (string.Equals(source, _alertSource, StringComparison.Ordinal)) return;
        _alertSource = source;
        outbox.Add(new ConfigureAlerts(source));
    }

    /// <summary>
    /// Raises alerts for the nodes that joined or left since the ring's last report. The first report is only a
    /// baseline.
    /// </summary>
    private void ObserveNodes(IReadOnlyList<uint> members, CoreOutbox outbox)
    {
        var last = _observedNodes;
        _observedNodes = [.. members];
        if (last is null) return;
        foreach (var id in last.Union(members).Order().Where(id => id != _identity.NodeId))
        {
            var isMember = _observedNodes.Contains(id);
            if (isMember != last.Contains(id)) outbox.Add(new NodeAlert(id, NodeName(id), isMember));
        }
    }

    private string NodeName(uint id) =>
        _state?.NodeName(id) ?? (_directory.TryGetValue(id, out var node) ? node.Name : $"node {id}");

    /// <summary>Remembers an action that this node runs, because its result identifies it only by key.</summary>
    private void ObserveStart(InFlightAction action)
    {
        if (action.Task == "cancel") return;
        var code = 0;
        if (action.IntervalMs > 0)
        {
            // The executor goes on with a recurring action that it has, under the new key.
            var old = _observed.FirstOrDefault(pair => pair.Value.IsSameAs(action));
            if (old.Value is { } known)
            {
                code = known.ExitCode;
                _observed.Remove(old.Key);
            }
        }

        _observed[action.TransitionKey] = new ObservedAction(action, code);
    }

    private void ObserveResult(ActionOutcome outcome, CoreOutbox outbox)
    {
        if (!_observed.TryGetValue(outcome.TransitionKey, out var observed)) return;
        var isCancelled = outcome.Status == 1;
        var action = observed.Action;
        if (action.IntervalMs == 0 || isCancelled) _observed.Remove(outcome.TransitionKey);
        else _observed[outcome.TransitionKey] = observed with { ExitCode = outcome.ExitCode };
        _ = TransitionKey.TryParse(outcome.TransitionKey, out var key);

        // A probe with the expected result raises no alert.
        var isProbe = action is { Task: "monitor", IntervalMs: 0 };
        if (isProbe && outcome.Status == 0 && outcome.ExitCode == key.ExpectedResult) return;
        outbox.Add(new ResourceAlert
        {
            Node = action.NodeId == _identity.NodeId ? _identity.NodeName : NodeName(action.NodeId),
            Resource = action.ResourceId,
            Task = action.Task,
            IntervalMs = action.IntervalMs,
            ExitCode = isCancelled ? observed.ExitCode : outcome.ExitCode,
            ExpectedCode = key.ExpectedResult,
            Status = outcome.Status,
            ExecTimeMs = isCancelled ? 0 : outcome.ExecTimeMs,
        });
    }

    /// <summary>An action this node was told to run, and the last exit code it gave.</summary>
    internal sealed record ObservedAction(InFlightAction Action, int ExitCode)
    {
        public bool IsSameAs(InFlightAction other) =>
            Action.NodeId == other.NodeId
            && Action.ResourceId == other.ResourceId
            && Action.Task == other.Task
            && Action.IntervalMs == other.IntervalMs;
    }
}
