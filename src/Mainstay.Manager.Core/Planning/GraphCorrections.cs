using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>The only place that corrects the scheduler's graph. <see cref="SchedulerInput"/> prepares its input.</summary>
internal static class GraphCorrections
{
    /// <summary>Returns the steps of a plan by their numbers, in the order that the manager keeps.</summary>
    /// <param name="graph">The scheduler's graph, which is not changed.</param>
    /// <param name="id">The number of the transition.</param>
    /// <param name="coordinator">The incarnation of the manager that carries it out.</param>
    /// <param name="state">The state that the plan was made from. A prediction has none.</param>
    /// <param name="runsRemotes">Whether all members know remote nodes.</param>
    public static SortedDictionary<int, Step> Apply(
        TransitionGraph graph, long id, string coordinator, ReplicatedState? state, bool runsRemotes)
    {
        var steps = new SortedDictionary<int, Step>();
        foreach (var synapse in graph.Synapses)
        {
            foreach (var action in synapse.Actions) steps[action.Id] = new Step(action, synapse, id, coordinator);
        }

        if (runsRemotes) ConnectionOrders.Loosen(steps);
        if (state is { Data.AllSpeakRelease5: true })
        {
            ConnectionOrders.FreeOldOwners(steps, state);
            FinalShutdown.Loosen(steps, state);
        }

        CycleBreaking.Break(steps);
        ProbeDependencies.Add(steps);
        if (runsRemotes && state is not null)
        {
            GuestFencings.AwaitProof(steps, state);
            ConnectionOrders.MarkMachineRecoveries(steps, state);
        }

        // This comes last, so that it also covers the orders that were added above.
        foreach (var step in Cycles.Find(steps).SelectMany(cycle => cycle)) step.Wait = Wait.ForCycle();
        return steps;
    }
}
