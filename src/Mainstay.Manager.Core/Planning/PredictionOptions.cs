using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>Lets a tool plan as the coordinator does. <see cref="IManagerViews.GetPredictionCib"/> gives it the input.</summary>
public static class PredictionOptions
{
    /// <summary>Adds the manager's deviations from Pacemaker's plans, and its corrections of the graph.</summary>
    public static PlannerOptions ForPrediction(this PlannerOptions options) => options.AsManager() with { Correction = Correct };

    private static TransitionGraph Correct(TransitionGraph graph)
    {
        if (graph.IsEmpty) return graph;
        var steps = GraphCorrections.Apply(graph, id: 0, coordinator: "", state: null, runsRemotes: true);
        return graph.WithInputs(action => steps[action.Id].Inputs);
    }
}
