using System.Collections;

namespace Mainstay.Scheduler;

/// <summary>
/// The synapses of a graph, created on first access. A plan can have half a million, and a caller that only needs the
/// placement reads none. Their source data does not change once the graph is built.
/// </summary>
/// <param name="actions">The actions of the graph in the order of the synapses.</param>
/// <param name="factory">Describes actions.</param>
internal sealed class PlannedSynapses(List<PlanAction> actions, GraphActionFactory factory) : IReadOnlyList<Synapse>
{
    private Synapse?[]? _made;

    public int Count => actions.Count;

    /// <summary>The same object at each call.</summary>
    public Synapse this[int index] => (_made ??= new Synapse?[Count])[index] ??= Describe(index);

    /// <summary>Creates a synapse without caching it, for callers that read each synapse once.</summary>
    public Synapse Describe(int index)
    {
        var action = actions[index];
        return new Synapse
        {
            Id = index,
            Priority = Math.Max(action.Resource?.Priority ?? 0, action.Priority),
            Actions = [factory.Create(action)],
            Inputs = Inputs(action),
        };
    }

    /// <summary>Creates the action with the given id without caching it.</summary>
    public GraphAction Action(int id) => factory.Create(id);

    public IEnumerator<Synapse> GetEnumerator()
    {
        for (int i = 0; i < Count; i++) yield return this[i];
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private static int[] Inputs(PlanAction action)
    {
        int count = 0;
        foreach (ref readonly var input in action.Before.AsSpan())
        {
            if (input.IsGraphed) count++;
        }

        if (count == 0) return [];
        int[] inputs = new int[count];
        foreach (ref readonly var input in action.Before.AsSpan())
        {
            if (input.IsGraphed) inputs[--count] = input.Action.Id;
        }

        Array.Sort(inputs);
        return inputs;
    }
}
