using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>
/// The resources that the coordinator's plans stop and start again on the same node. A stopped resource has no stickiness, so a
/// plan that is made between the two actions would otherwise move it.
/// </summary>
internal sealed class BegunRestarts
{
    private readonly List<BegunRestart> _restarts = [];

    /// <summary>Takes the restarts from a new plan. An earlier restart lasts for as long as each plan has its start.</summary>
    /// <param name="graph">The plan.</param>
    /// <param name="isHeld">Whether a resource waits for a running action, and will then be planned again.</param>
    /// <param name="resources">Shows the restarts of commands, whose starts are planned only after all stops.</param>
    public void Note(TransitionGraph graph, Func<string, bool> isHeld, ManagedResources resources)
    {
        var stops = Places(graph, "stop").ToList();
        List<BegunRestart> candidates = [.. _restarts, .. stops];
        if (candidates.Count == 0) return;
        var starts = Places(graph, "start").ToHashSet();
        var held = _restarts.Where(restart => isHeld(restart.Resource)).ToHashSet();
        held.UnionWith(OfCommands(stops, resources));
        _restarts.Clear();
        _restarts.AddRange(candidates.Distinct().Where(restart => starts.Contains(restart) || held.Contains(restart)));
    }

    /// <summary>Names the restarts in the scheduler's input.</summary>
    public void Mark(XElement? status)
    {
        if (_restarts.Count == 0) return;
        var byNode = _restarts.ToLookup(restart => restart.Node, restart => restart.Resource, StringComparer.Ordinal);
        foreach (var node in status?.Elements("node_state") ?? [])
        {
            var resources = string.Join(' ', byNode[node.Value("uname") ?? ""]);
            if (resources.Length > 0) node.SetAttributeValue(ClusterNode.RestartingAttribute, resources);
        }
    }

    /// <summary>Forgets all restarts.</summary>
    public void Clear() => _restarts.Clear();

    /// <summary>Saves or restores the fields.</summary>
    public void Keep(Checkpoint checkpoint) => checkpoint.Keep(_restarts);

    private static IEnumerable<BegunRestart> Places(TransitionGraph graph, string task)
    {
        foreach (var action in graph.Synapses.SelectMany(synapse => synapse.Actions))
        {
            if (action.Task != task || action is not { Resource: { } resource, NodeName: { } node }) continue;
            yield return new BegunRestart(resource.Id, node);
        }
    }

    /// <summary>The restarts that last while a command keeps a resource stopped. Its dependents stop in the same plan.</summary>
    private IEnumerable<BegunRestart> OfCommands(List<BegunRestart> stops, ManagedResources resources)
    {
        var marked = RestartMark.Holders(resources.Configuration.Configuration).ToList();
        if (marked.Count == 0) return [];

        // A resource that stops on a new node has moved since its earlier restart.
        var moved = stops.Except(_restarts).Select(stop => stop.Resource).ToHashSet(StringComparer.Ordinal);
        var earlier = _restarts.Where(restart => !moved.Contains(restart.Resource));
        var primitives = marked.DescendantsAndSelf("primitive")
            .Select(member => member.Id())
            .ToHashSet(StringComparer.Ordinal);
        return stops.Exists(stop => IsMarked(stop.Resource)) ? earlier.Concat(stops) : earlier;

        bool IsMarked(string resource) =>
            primitives.Contains(InstanceName.Base(resource))
            || marked.Exists(holder => resources.IsPartOfBundle(resource, holder));
    }
}

/// <summary>A resource, by its id in the history, and the node on which it restarts.</summary>
internal sealed record BegunRestart(string Resource, string Node);
