using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Scheduler;

/// <summary>
/// An agent sets its promotion score only after its instance has started, so no plan can know the score. This class
/// assumes the lowest score that another instance has, and names a doubt where a promotion then follows.
/// </summary>
internal sealed class PromotionAssumption(long now)
{
    private readonly HashSet<(string Resource, string Node)> _started = [];
    private readonly HashSet<string> _assumed = new(StringComparer.Ordinal);

    /// <summary>Remembers the starts among actions that have succeeded.</summary>
    /// <returns>The doubts about promotions among them.</returns>
    public List<Message> Note(IEnumerable<GraphAction> actions)
    {
        var doubts = new List<Message>();
        foreach (var action in actions)
        {
            if (action is not { Resource: { } resource, NodeName: { } node }) continue;
            string id = ResourceStatus.BaseId(resource.Id);
            if (action.Task == "start") _started.Add((id, node));
            if (action.Task == "promote" && _assumed.Contains(id))
            {
                doubts.Add(Message.Of(
                    "loss-promotion-assumed",
                    $"the agent of {id:resource} decides after its start whether and where it is promoted"));
            }
        }

        return doubts;
    }

    /// <summary>A copy of the CIB with the assumed scores; null if there is nothing to assume.</summary>
    public CibDocument? Apply(CibDocument cib, ClusterState state)
    {
        var instances = state.AllResources
            .Where(resource => resource is { Variant: ResourceVariant.Clone, IsPromotable: true })
            .SelectMany(clone => clone.Primitives())
            .Where(AwaitsScore)
            .ToList();
        if (instances.Count == 0) return null;
        var copy = cib.Clone();
        var status = new SimulatedStatus(copy, now, state.Work);
        foreach (var instance in instances)
        {
            var node = instance.Active[0];
            string score = LowestScore(state, instance);
            SimulatedStatus.SetTransient(status.NodeState(node.Name, node.Id), ScoreName(instance), score);
            _assumed.Add(instance.BaseName);
        }

        return copy;
    }

    /// <summary>Deletes the promotion scores of the instances that have stopped, as their agents do.</summary>
    public static void DeleteScoresOfStopped(SimulatedStatus status, IEnumerable<GraphAction> actions)
    {
        foreach (var action in actions)
        {
            if (action is not { Task: "stop", Planned.Resource: { IsPrimitive: true } instance }) continue;
            if (status.FindNodeState(action.NodeName, action.NodeId) is not { } node) continue;
            node.Elements("transient_attributes").Descendants()
                .Where(pair => pair.Value("name") == ScoreName(instance))
                .Remove();
        }
    }

    private static string LowestScore(ClusterState state, ClusterResource instance) => state.NodeList
        .Select(node => node.Attributes.GetValueOrDefault(ScoreName(instance)))
        .Where(text => Score.Parse(text).Value > 0)
        .MinBy(text => Score.Parse(text).Value) ?? "1";

    private static string ScoreName(ClusterResource instance) => "master-" + ServiceCensus.NameOf(instance);

    private bool AwaitsScore(ClusterResource instance) =>
        instance.Active is [var node]
        && _started.Contains((instance.BaseName, node.Name))
        && !node.Attributes.ContainsKey(ScoreName(instance));
}
