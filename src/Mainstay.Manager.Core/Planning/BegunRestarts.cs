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
    /// <param name="configuration">Shows the restarts of commands, whose starts are planned only after all stops.</param>
    public void Note(TransitionGraph graph, Func<string, bool> isHeld, CibDocument configuration)
    {
        var stops = Places(graph, "stop").ToList();
        List<BegunRestart> candidates = [.. _restarts, .. stops];
        if (candidates.Count == 0) return;
        var starts = Places(graph, "start").ToHashSet();
        var marked = MarkedResources(configuration);
        var held = _restarts.Where(restart => marked.Count > 0 || isHeld(restart.Resource)).ToHashSet();

        // What depends on a marked resource stops in the same plan.
        if (stops.Exists(stop => marked.Contains(InstanceName.Base(stop.Resource)))) held.UnionWith(stops);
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

    private static HashSet<string> MarkedResources(CibDocument configuration) =>
        RestartMark.Holders(configuration.Configuration)
            .SelectMany(holder => holder.DescendantsAndSelf("primitive"))
            .Select(primitive => primitive.Id() ?? "")
            .ToHashSet(StringComparer.Ordinal);

    private static IEnumerable<BegunRestart> Places(TransitionGraph graph, string task)
    {
        foreach (var action in graph.Synapses.SelectMany(synapse => synapse.Actions))
        {
            if (action.Task != task || action is not { Resource: { } resource, NodeName: { } node }) continue;
            yield return new BegunRestart(resource.Id, node);
        }
    }
}

/// <summary>A resource, by its id in the history, and the node on which it restarts.</summary>
internal sealed record BegunRestart(string Resource, string Node);
