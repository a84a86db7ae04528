using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// Location rules tie resources to the agents that set node attributes, such as <c>ping</c>. A running resource must not leave its
/// node only because that agent is slower there than elsewhere, or because a new manager has not finished probing it.
/// </summary>
internal sealed class AwaitedAttributes
{
    /// <summary>The families whose location rules read each attribute.</summary>
    private readonly OrdinalMap<HashSet<string>> _readers = [];
    private readonly HashSet<string> _cloned = new(StringComparer.Ordinal);

    /// <summary>Reads the rules of a configuration.</summary>
    public static AwaitedAttributes Of(CibDocument configuration, ResourceFamilies families)
    {
        var awaited = new AwaitedAttributes();
        foreach (var location in configuration.Section("constraints")?.Elements("rsc_location") ?? [])
        {
            var resources = location.Descendants("resource_ref").Select(reference => reference.Id()).Append(location.Value("rsc"));
            foreach (var element in location.Descendants())
            {
                if ((element.Value("attribute") ?? element.Value("score-attribute")) is not { } name || name.StartsWith('#')) continue;
                awaited._readers.TryAdd(name, new HashSet<string>(StringComparer.Ordinal));
                awaited._readers[name].UnionWith(resources.OfType<string>().Select(families.Find));
            }
        }

        var cloned = configuration.Section("resources")?.Elements("clone").Descendants("primitive") ?? [];
        awaited._cloned.UnionWith(cloned.Select(primitive => primitive.Id()).OfType<string>());
        return awaited;
    }

    /// <summary>The healthy families that run on a node which is about to get an attribute that they depend on.</summary>
    public SortedSet<string> WaitingFamilies(ReplicatedState state, ResourceFamilies families)
    {
        var waiting = new SortedSet<string>(StringComparer.Ordinal);
        var nodes = state.Data.Nodes.Values;
        foreach (var (name, readers) in _readers)
        {
            // An attribute that no node has is permanent, or no agent sets it.
            if (!nodes.Any(node => node.Attributes.ContainsKey(name))) continue;
            var running = nodes
                .Where(node => node is { IsMember: true, IsShuttingDown: false } && IsAttributeExpected(state, node, name))
                .SelectMany(node => node.History)
                .Where(pair => !LocalRest.IsStopped(pair.Value));
            waiting.UnionWith(running.Select(pair => families.Find(pair.Key)).Where(readers.Contains));
        }

        if (waiting.Count == 0) return waiting;
        var failed = nodes.SelectMany(node => node.History).Where(pair => HasFailed(pair.Value));
        waiting.ExceptWith(failed.Select(pair => families.Find(pair.Key)));
        return waiting;
    }

    private static bool HasFailed(ResourceHistory history) =>
        history.Entries.Values.Any(entry => entry is not { Operation: "monitor", IntervalMs: 0 } && ReplicatedState.IsFailed(entry));

    private bool IsAttributeExpected(ReplicatedState state, NodeRecord node, string name)
    {
        if (node.Attributes.ContainsKey(name))
        {
            // The node has its first value, but the dampening still hides it from the scheduler.
            return state.Data.Dampenings.TryGetValue(name, out var dampening)
                && dampening.Shown.TryGetValue(node.Id, out var shown)
                && shown is null;
        }

        return state.Data.InFlight.Values.Any(action =>
            action.NodeId == node.Id && action.Task is "start" or "monitor" && _cloned.Contains(InstanceName.Base(action.ResourceId)));
    }
}
