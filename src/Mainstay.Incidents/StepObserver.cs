using Mainstay.Cib;
using Mainstay.Manager.Core;

namespace Mainstay.Incidents;

/// <summary>What one step of the manager's core means for incidents. Another thread may read it.</summary>
/// <param name="Time">The time of the step.</param>
/// <param name="Events">The events that can matter.</param>
/// <param name="Configuration">The configuration in force, which must not be changed.</param>
/// <param name="IsIdle">Whether the cluster is at rest.</param>
public sealed record StepObservation(long Time, IReadOnlyList<Trace> Events, CibDocument? Configuration, bool IsIdle)
{
    /// <summary>A copy of the CIB, if resources may run whose start the node has not seen.</summary>
    public CibDocument? Cib { get; init; }

    /// <summary>Whether the steps before this one were not observed.</summary>
    public bool IsFirst { get; init; }

    /// <summary>If a node is lost, the time of the last message from each node.</summary>
    public IReadOnlyList<(string Node, long Time)> LastHeard { get; init; } = [];
}

/// <summary>Picks from each step what incidents need. It runs in the manager's loop, so it leaves all other work to others.</summary>
public sealed class StepObserver(IReadOnlyList<ListedNode> nodes)
{
    private readonly Dictionary<uint, long> _lastHeard = [];
    private IReadOnlyList<ListedNode> _nodes = nodes;
    private bool _awaitsRest;

    /// <summary>The state from which an observation begins.</summary>
    public static StepObservation Begin(long time, IManagerViews views) => new(time, [], views.GetConfiguration(), views.IsIdle)
    {
        Cib = views.Mode == ReplicaMode.Member ? views.GetBriefCib() : null,
        IsFirst = true,
    };

    /// <summary>Returns null for the many steps that change nothing, such as pulses.</summary>
    public StepObservation? Observe(long time, CoreInput input, ReadOnlySpan<CoreOutput> outputs, IManagerViews views)
    {
        if (input is NodeListInput list) _nodes = list.Nodes;
        if (input is MessageInput message) _lastHeard[message.Sender] = time;
        List<Trace>? events = null;
        foreach (var output in outputs)
        {
            if (output is not Trace { Kind: not (TraceTopic.Attribute or TraceTopic.Transition) } trace) continue;
            events ??= [];
            events.Add(trace);
        }

        if (events is null && !(_awaitsRest && views.IsIdle)) return null;
        events ??= [];
        _awaitsRest = !views.IsIdle;
        return new StepObservation(time, events, views.GetConfiguration(), views.IsIdle)
        {
            Cib = events.Exists(BringsResources) ? views.GetBriefCib() : null,
            LastHeard = events.Exists(trace => trace.Detail.Code == "event-node-lost") ? LastHeardByName() : [],
        };
    }

    internal static bool BringsResources(Trace trace) => trace.Detail.Code is "event-state-received" or "event-node-joined";

    private List<(string Node, long Time)> LastHeardByName() =>
        [.. _nodes.Where(node => _lastHeard.ContainsKey(node.NodeId)).Select(node => (node.Name, _lastHeard[node.NodeId]))];
}
