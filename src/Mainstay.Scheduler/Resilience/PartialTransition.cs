namespace Mainstay.Scheduler;

/// <summary>The order in which the actions of a transition end, where the graph leaves a choice.</summary>
internal enum ActionOrder
{
    /// <summary>The action that comes first in the graph.</summary>
    Forward,

    /// <summary>All stops and demotions, and then the action that comes last in the graph.</summary>
    StopsFirst,
}

/// <summary>Cuts a transition short, as a manager does when it makes a new plan before the old one has ended.</summary>
internal static class PartialTransition
{
    // Fencing, monitors and notifications come first, so that every cut makes progress.
    private enum Phase
    {
        Other,
        EarlyStop,
        Change,
    }

    /// <summary>The number of actions that change where or how a resource runs.</summary>
    public static int CountChanges(TransitionGraph graph) => graph.Synapses.Count(IsChange);

    /// <summary>The part of a graph that is done when a number of changes have ended.</summary>
    /// <param name="graph">The transition.</param>
    /// <param name="changes">How many of the actions of <see cref="CountChanges"/> are done.</param>
    /// <param name="order">Which action ends next.</param>
    public static TransitionGraph Beginning(TransitionGraph graph, int changes, ActionOrder order)
    {
        var missingInputs = graph.Synapses.ToDictionary(synapse => synapse.Id, synapse => synapse.Inputs.Count);
        var waiting = graph.Synapses
            .SelectMany(synapse => synapse.Inputs, (synapse, input) => (Synapse: synapse, Input: input))
            .ToLookup(edge => edge.Input, edge => edge.Synapse);
        var ready = new PriorityQueue<Synapse, (Phase Phase, int Position)>();
        foreach (var synapse in graph.Synapses.Where(synapse => synapse.Inputs.Count == 0)) Enqueue(synapse);

        var done = new HashSet<int>();
        int changesLeft = changes;
        bool hasStopped = false;
        while (ready.TryDequeue(out var synapse, out var rank))
        {
            // Cut after all stops and before any start, because that state depends least on the previous placement.
            if (rank.Phase == Phase.Change && hasStopped) break;
            if (rank.Phase != Phase.Other && changesLeft == 0) break;
            if (rank.Phase != Phase.Other) changesLeft--;
            hasStopped |= rank.Phase == Phase.EarlyStop;
            done.Add(synapse.Id);
            foreach (var next in synapse.Actions.SelectMany(action => waiting[action.Id]))
            {
                missingInputs[next.Id]--;
                if (missingInputs[next.Id] == 0) Enqueue(next);
            }
        }

        return new TransitionGraph
        {
            FailedStartOffset = graph.FailedStartOffset,
            Synapses = [.. graph.Synapses.Where(synapse => done.Contains(synapse.Id))],
        };

        void Enqueue(Synapse synapse) =>
            ready.Enqueue(synapse, (PhaseOf(synapse, order), order == ActionOrder.Forward ? synapse.Id : -synapse.Id));
    }

    private static Phase PhaseOf(Synapse synapse, ActionOrder order)
    {
        if (!IsChange(synapse)) return Phase.Other;
        bool isStop = synapse.Actions.Any(action => action.Task is "stop" or "demote");
        return isStop && order == ActionOrder.StopsFirst ? Phase.EarlyStop : Phase.Change;
    }

    private static bool IsChange(Synapse synapse) => synapse.Actions.Any(action => action is
    {
        Kind: GraphActionKind.ResourceOperation,
        Task: "start" or "stop" or "promote" or "demote" or "migrate_to",
    });
}
