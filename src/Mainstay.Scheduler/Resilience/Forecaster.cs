using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Scheduler;

/// <summary>Makes one <see cref="ClusterForecast"/>. An action succeeds unless a known fact prevents it.</summary>
internal sealed class Forecaster(CibDocument start, ForecastOptions options, PlanInterruptions? interruptions = null)
{
    // Fencing, recovery and what depends on it take a few transitions. More mean that the plans go in circles.
    private const int TransitionsMax = 10;

    private readonly FenceCoverage _coverage =
        new(start, new FencingMeans(start, options.Planning.Now), options.Planning.Now, options.Live);

    private readonly HostDefects _defects = new(options.Live ?? new LiveFacts());
    private readonly PromotionAssumption _promotions = new(options.Planning.Now);
    private readonly List<ForecastTransition> _transitions = [];
    private readonly List<Message> _doubts = [];
    private readonly List<GraphAction> _failed = [];
    private readonly List<string> _fenced = [];
    private readonly List<string> _unfenced = [];
    private long _steps;
    private bool _hasIdled;

    public ClusterForecast Run()
    {
        // Each action that fails ends its transition.
        int limit = TransitionsMax + (options.Live?.Unrunnable.Count ?? 0) + (interruptions?.Count ?? 0);
        var cib = start;
        for (int count = 0; ; count++)
        {
            var plan = Planner.Plan(cib, options.Planning);
            var fencings = JudgeFencing(plan);
            var graph = WithoutImpossibleFencing(plan.Graph);
            if (interruptions is not null) graph = interruptions.Cut(plan, graph);
            var next = count < limit ? Advance(cib, plan, graph, fencings) : null;
            _steps += plan.State.Work.Total;
            if (next is null) return Finish(cib, plan, graph, fencings);
            cib = next;
        }
    }

    // Returns the real actions. Some graphs contain pseudo-actions, such as load_stopped, even if there is no work.
    private static IEnumerable<GraphAction> Work(TransitionGraph graph) =>
        Actions(graph).Where(action => action.Kind != GraphActionKind.PseudoEvent);

    private static IEnumerable<GraphAction> Actions(TransitionGraph graph) =>
        graph.Synapses.SelectMany(synapse => synapse.Actions);

    private static bool IsFencing(GraphAction action) =>
        action.Task == "stonith" && action.Attribute("CRM_meta_stonith_action") != "on";

    /// <summary>Returns the changes for which at least one action ran. The other changes are planned again.</summary>
    private static IEnumerable<PlannedResourceChange> StartedChanges(Plan plan, SimulatedExecution execution)
    {
        var results = execution.Results.ToDictionary(result => result.Action.Id, result => result.IsSuccess);
        var byResource = Actions(plan.Graph)
            .Where(action => action.Task is "start" or "stop" or "promote" or "demote"
                or "migrate_to" or "migrate_from" or "reload" or "reload-agent")
            .ToLookup(action => action.Planned?.Resource?.Id, action => action.Id, StringComparer.Ordinal);
        foreach (var change in plan.PlannedChanges.Resources)
        {
            var actions = byResource[change.Resource].ToList();
            if (!actions.Exists(results.ContainsKey)) continue;
            bool isDone = actions.TrueForAll(id => results.GetValueOrDefault(id));
            yield return isDone ? change : change with { IsBlocked = true };
        }
    }

    /// <summary>The CIB after a transition; null if the cluster is at rest.</summary>
    private CibDocument? Advance(CibDocument cib, Plan plan, TransitionGraph graph, List<PlannedNodeChange> fencings)
    {
        // An agent sets its score as it starts, so the score is there when a manager plans again in mid-transition.
        if (interruptions is not null && _promotions.Apply(cib, plan.State) is { } withScores) return withScores;
        if (!Work(graph).Any()) return options.AssumesPromotion ? _promotions.Apply(cib, plan.State) : null;
        var next = cib.Clone();
        if (next.Status is null) next.Root.Add(new XElement("status"));
        var status = new SimulatedStatus(next, options.Planning.Now, plan.State.Work);
        var bookkeeping = new ManagerBookkeeping(status);
        bookkeeping.NoteDigests(Work(graph));
        var execution = new SimulatedExecution(next, plan.State, options.Planning.Now);
        execution.Run(graph, _defects.Failures(Work(graph)));
        var done = execution.Results.Where(result => result.IsSuccess).Select(result => result.Action).ToList();
        _failed.AddRange(execution.Results.Where(result => !result.IsSuccess).Select(result => result.Action));
        _hasIdled = execution.Results.All(result => result.Action.Kind == GraphActionKind.PseudoEvent);
        bookkeeping.Apply(done);
        if (interruptions is not null) PromotionAssumption.DeleteScoresOfStopped(status, done);
        _doubts.AddRange(_promotions.Note(done));
        _doubts.AddRange(UnfencingDoubts(plan.State, done));
        _doubts.AddRange(_defects.Doubts(done));
        if (options.KeepsTransitions) Keep(cib, fencings, StartedChanges(plan, execution));

        // A node that is fenced takes its vote with it.
        if (_fenced.Count > 0 && options.Live?.Votes?.HasQuorumWithout(_fenced) == false)
        {
            next.Root.SetAttributeValue("have-quorum", "0");
        }

        return next;
    }

    private ClusterForecast Finish(CibDocument cib, Plan plan, TransitionGraph graph, List<PlannedNodeChange> fencings)
    {
        if (options.KeepsTransitions)
        {
            Keep(cib, fencings, plan.PlannedChanges.Resources.Select(change => change with { IsBlocked = true }));
        }

        return new ClusterForecast(cib, plan.State, [.. Work(graph)])
        {
            Transitions = _transitions,
            Fenced = _fenced,
            Unfenced = _unfenced,
            Doubts = [.. _doubts.DistinctBy(doubt => doubt.Text, StringComparer.Ordinal)],
            HiddenFailures = [.. _defects.HiddenFailures(_failed, plan.State)],
            Steps = _steps,
            IsStuck = _hasIdled && Work(graph).Any(),
        };
    }

    private void Keep(CibDocument cib, List<PlannedNodeChange> fencings, IEnumerable<PlannedResourceChange> changes)
    {
        var resources = changes.Where(change => change.Change != "Leave").ToList();
        if (fencings.Count + resources.Count == 0) return;
        _transitions.Add(new ForecastTransition(cib, new PlannedChanges(fencings, resources)));
    }

    /// <summary>Finds out which of the planned fencings can succeed.</summary>
    /// <returns>The fencings that no earlier transition has tried.</returns>
    private List<PlannedNodeChange> JudgeFencing(Plan plan)
    {
        var tried = _fenced.Concat(_unfenced).ToHashSet(StringComparer.Ordinal);
        foreach (var action in Work(plan.Graph).Where(IsFencing))
        {
            if (plan.State.FindNode(action.NodeName) is not { } node || tried.Contains(node.Name)) continue;
            if (CanFence(plan.State, node)) _fenced.Add(node.Name);
            else _unfenced.Add(node.Name);
        }

        return [.. plan.PlannedChanges.Nodes.Where(change => !tried.Contains(change.Node))];
    }

    private IEnumerable<Message> UnfencingDoubts(ClusterState state, List<GraphAction> actions) =>
        actions.Where(action => action.Task == "stonith" && !IsFencing(action))
            .Select(action => state.FindNode(action.NodeName))
            .OfType<ClusterNode>()
            .Where(node => !_coverage.SurelyUnfences(state, node))
            .Select(node => Message.Of(
                "loss-unfencing-uncertain",
                $"{node:node} has to be unfenced first, and a fence device may fail at that"));

    private bool CanFence(ClusterState state, ClusterNode node)
    {
        if (options.KnownDown.Contains(node.Name, StringComparer.OrdinalIgnoreCase)) return true;
        var path = _coverage.PathTo(state, node, [node]);
        _doubts.AddRange(path.Doubts);
        return path.CanBeFenced;
    }

    private TransitionGraph WithoutImpossibleFencing(TransitionGraph graph)
    {
        if (_unfenced.Count == 0) return graph;
        var waiting = graph.Synapses
            .SelectMany(synapse => synapse.Inputs, (synapse, input) => (Synapse: synapse, Input: input))
            .ToLookup(edge => edge.Input, edge => edge.Synapse);
        var blocked = new HashSet<int>();
        var next = new Stack<Synapse>(graph.Synapses.Where(synapse =>
            synapse.Actions.Any(action => IsFencing(action) && _unfenced.Contains(action.NodeName!))));
        while (next.TryPop(out var synapse))
        {
            if (!blocked.Add(synapse.Id)) continue;
            foreach (var dependent in synapse.Actions.SelectMany(action => waiting[action.Id])) next.Push(dependent);
        }

        return new TransitionGraph
        {
            FailedStartOffset = graph.FailedStartOffset,
            Synapses = [.. graph.Synapses.Where(synapse => !blocked.Contains(synapse.Id))],
        };
    }
}
