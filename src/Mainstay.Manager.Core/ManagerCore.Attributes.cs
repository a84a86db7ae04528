namespace Mainstay.Manager.Core;

/// <content>
/// Node attributes. Every change is sent as a command at once, so that any node can answer queries for all nodes. The
/// coordinator announces the end of a dampening. All members measure its time, so that a new coordinator can continue
/// the wait.
/// </content>
public sealed partial class ManagerCore
{
    private const long AttributeWriteRetryMs = 2_000;

    private readonly OrdinalMap<AttributeWait> _attributeWaits = [];

    /// <summary>When the next dampening is over.</summary>
    private long NextAttributeWriteMs =>
        _exchange.IsReceiving || _attributeWaits.Count == 0
            ? long.MaxValue
            : _attributeWaits.Values.Min(wait => wait.DeadlineMs);

    /// <summary>
    /// Sets the attributes that this node joins with. The previous manager's shutdown request is not inherited.
    /// </summary>
    public void HandleInherited(CoreTime now, IReadOnlyList<AttributeView> attributes, CoreOutbox outbox)
    {
        Advance(now);
        foreach (var attribute in attributes.Where(attribute => attribute.Name != "shutdown"))
        {
            _ownAttributes[attribute.Name] = new NodeAttribute(attribute.Value, attribute.IsPrivate, attribute.IsUtilization);
        }

        var text = attributes switch
        {
            [{ Name: StartState.Attribute } wish] => Message.Of(
                "event-start-state", $"This node joins with standby={wish.Value:value}, as PCMK_node_start_state says"),
            [{ Name: Scheduler.ClusterNode.MissingSbdAttribute }] => Message.Of("event-sbd-missing", "This node joins without its sbd"),
            _ => Message.Of("event-attributes-inherited", "The attributes of this node's last manager are taken over"),
        };
        outbox.Add(new Trace(TraceTopic.Attribute, text, _identity.NodeName));
    }

    private void Request(SetAttribute request, CoreOutbox outbox)
    {
        var change = request.Change;
        if (change.IsPattern && !ReplicatedState.IsValidPattern(change.Name))
        {
            var reason = Message.Of(
                "attribute-pattern-unusable", $"'{change.Name:pattern}' is not a regular expression that can be used.");
            Refuse(request, AnswerCodes.Usage, reason, outbox);
            return;
        }

        if (change.Node is null && !change.AllNodes) change = change with { Node = _identity.NodeName };
        Send(new AttributeCommand(Await(request.Id), change, request.DampeningMs) { Time = _now.WallMs }, outbox);
    }

    private void Request(WriteAttributes request, CoreOutbox outbox) =>
        Send(new WriteAttributesCommand(Await(request.Id), Name: null, ChangedAt: 0) { Time = _now.WallMs }, outbox);

    private void WriteDampened(ReplicatedState state, CoreOutbox outbox)
    {
        var dampenings = state.Data.Dampenings;
        if (dampenings.Count == 0 && _attributeWaits.Count == 0) return;
        foreach (var name in _attributeWaits.Keys.Where(name => dampenings.GetValueOrDefault(name) is not { ChangedAt: > 0 }).ToList())
        {
            _attributeWaits.Remove(name);
        }

        foreach (var (name, dampening) in dampenings)
        {
            if (dampening.ChangedAt == 0) continue;
            if (!_attributeWaits.TryGetValue(name, out var wait) || wait.ChangedAt != dampening.ChangedAt)
            {
                _attributeWaits[name] = wait = new AttributeWait(dampening.ChangedAt, _now.MonotonicMs + dampening.DelayMs);
            }

            if (!IsCoordinator || wait.DeadlineMs > _now.MonotonicMs) continue;
            _attributeWaits[name] = wait with { DeadlineMs = _now.MonotonicMs + AttributeWriteRetryMs };
            Send(
                new WriteAttributesCommand("", name, dampening.ChangedAt) { Time = _now.WallMs, Lineage = state.Data.Lineage }, outbox);
        }
    }

    /// <summary>The end of the dampening for an attribute that changed at a given position.</summary>
    internal readonly record struct AttributeWait(long ChangedAt, long DeadlineMs);
}
