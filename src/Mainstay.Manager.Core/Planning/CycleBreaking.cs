using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// Breaks the cycles in the scheduler's graph where that is safe. Only a stop, a demotion or the migration of a connection ever
/// loses an input, so no service can run twice because of it. It keeps all that makes it safe: fencings, notifications, the
/// stops of its dependents, and the connection to its own node.
/// A cycle without such an input stays, and is reported (<see cref="WaitKind.Cycle"/>).
/// </summary>
internal static class CycleBreaking
{
    /// <summary>Why a stop does not need an input. The kinds are given up in this order, and only while a cycle is left.</summary>
    private enum Dispensable
    {
        /// <summary>A probe behind a connection. That connection may start only after the stop, as when a guest has failed.</summary>
        RemoteProbe,

        /// <summary>The clearing of a deleted resource's fail count, which waits for the restart of a failed connection.</summary>
        Clearing,

        /// <summary>The start of the connection to another node, to which the service moves.</summary>
        Connection,

        /// <summary>The end of the migration of such a connection.</summary>
        HandOver,

        /// <summary>A migration to the node whose connection stops. It cannot begin before that connection is back.</summary>
        Arrival,

        /// <summary>A probe on a member. It looks for a dependent that is not known to run.</summary>
        Probe,
    }

    /// <summary>Changes the steps of a plan that has not begun.</summary>
    /// <param name="steps">The plan's steps by their numbers.</param>
    public static void Break(IReadOnlyDictionary<int, Step> steps)
    {
        var cycles = Cycles.Find(steps);
        if (cycles.Count == 0) return;

        // The start of a migrating connection is a pseudo action, which names its resource only in its key.
        var handOvers = steps.Values
            .Where(step => step.Action.Task == "migrate_from" && IsOfConnection(step))
            .Select(step => StartKey(step.Resource))
            .ToHashSet(StringComparer.Ordinal);
        foreach (var cycle in cycles) Break(cycle, handOvers);
    }

    private static void Break(List<Step> cycle, HashSet<string> handOvers)
    {
        var members = cycle.ToDictionary(step => step.Action.Id);

        // The migration of a connection inherits the inputs of its stop.
        var stops = cycle.FindAll(step =>
            step.Action.Task is "stop" or "demote" || (step.Action.Task == "migrate_to" && IsOfConnection(step)));
        foreach (var kind in Enum.GetValues<Dispensable>())
        {
            foreach (var stop in stops) stop.Inputs = [.. stop.Inputs.Where(input => !MustGo(input, stop, kind))];
        }

        bool MustGo(int number, Step stop, Dispensable kind) =>
            members.TryGetValue(number, out var input)
            && Classify(input, stop, handOvers) == kind
            && ProbeDependencies.WaitsFor(input, stop, members);
    }

    /// <summary>Returns null if the stop needs the input.</summary>
    private static Dispensable? Classify(Step input, Step stop, HashSet<string> handOvers)
    {
        var action = input.Action;
        if (input.IsProbe) return action.RouterNode is null ? Dispensable.Probe : Dispensable.RemoteProbe;
        if (action.Task == "clear_failcount") return Dispensable.Clearing;
        if (action.Task == "migrate_from" && action.NodeName == stop.Resource && IsOfConnection(stop)) return Dispensable.Arrival;
        if (action.Key == StartKey(stop.Action.NodeName)) return null;
        if (action.Task == "start" && IsOfConnection(input)) return Dispensable.Connection;
        return handOvers.Contains(action.Key) ? Dispensable.HandOver : null;
    }

    private static bool IsOfConnection(Step step) =>
        step.Action.Resource is { } agent && RemoteNodeList.IsConnectionAgent(agent.Class, agent.Provider, agent.Type);

    private static string StartKey(string? resource) => $"{resource}_start_0";
}
