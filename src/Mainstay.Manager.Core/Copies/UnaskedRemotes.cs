using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// After a restart of all managers, only a remote node's daemon knows what runs there, and it says so when it is connected. A plan
/// orders a start after the probe on such a node. Where no probe is allowed, the start waits for the connection instead.
/// </summary>
internal sealed class UnaskedRemotes
{
    private readonly ILookup<string, UnprobedPlace> _places;

    /// <summary>The nodes that were never connected, each with the start of its connection and the steps before that.</summary>
    private readonly List<(string Node, List<Step> Steps)> _connections = [];

    /// <param name="steps">The steps of a plan that has not begun, by their numbers.</param>
    /// <param name="state">The state that the plan was made from.</param>
    public UnaskedRemotes(IReadOnlyDictionary<int, Step> steps, ReplicatedState state)
    {
        var unseen = state.ConfiguredRemotes.Nodes
            .Where(node => state.FindRemote(node.Name)?.Remote?.Facts is null)
            .Select(node => node.Name)
            .ToHashSet(StringComparer.Ordinal);
        var places = unseen.Count > 0 ? UnprobedPlaces.Read(state.Configuration) : [];
        _places = places.ToLookup(place => place.Primitive.Id() ?? "", StringComparer.Ordinal);
        if (_places.Count == 0) return;
        foreach (var start in steps.Values.Where(step => step.Action.Task == "start" && unseen.Contains(step.Resource ?? "")))
        {
            if (WithInputs(start, steps) is { } chain) _connections.Add((start.Resource!, chain));
        }
    }

    /// <summary>The node whose connection a step must wait for; null if there is none.</summary>
    public string? FindAwaited(Step step, uint nodeId, ReplicatedState state)
    {
        if (_connections.Count == 0 || !UnseenGuests.MayMakeUnseenCopy(step, nodeId, state)) return null;
        var places = _places[InstanceName.Base(step.Resource!)];
        foreach (var (node, steps) in _connections)
        {
            if (places.Any(place => place.IsOn(node)) && steps.Exists(awaited => awaited.IsOpen)) return node;
        }

        return null;
    }

    /// <summary>
    /// Returns a step with all that come before it; null if one of those may itself wait. That leaves out a guest whose machine
    /// has yet to start, and which is empty anyway.
    /// </summary>
    private static List<Step>? WithInputs(Step step, IReadOnlyDictionary<int, Step> steps)
    {
        List<Step> chain = [step];
        var seen = new HashSet<int>();
        for (var index = 0; index < chain.Count; index++)
        {
            foreach (var number in chain[index].Inputs.Where(seen.Add))
            {
                if (!steps.TryGetValue(number, out var input)) continue;
                if (!UnseenGuests.MayBeAwaited(input) && input.Action.Resource?.Class != "stonith") return null;
                chain.Add(input);
            }
        }

        return chain;
    }
}
