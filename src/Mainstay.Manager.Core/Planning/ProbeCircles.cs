using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// Breaks cycles in the scheduler's graph that run through a probe on a remote node. The stop of a failed guest waits
/// for probes of its machine. One probe needs a connection to start, and that start waits for the guest's fencing,
/// which is the same stop. Such a plan would deadlock. A stop is safe without the probe, so that ordering is dropped.
/// </summary>
internal static class ProbeCircles
{
    /// <summary>Changes the steps of a plan that has not begun.</summary>
    /// <param name="steps">The plan's steps by their numbers.</param>
    public static void Break(IReadOnlyDictionary<int, Step> steps)
    {
        DropCircularInputs(steps, (input, _) => input is { IsProbe: true, Action.RouterNode: not null });

        // A deleted resource stops after its fail count is cleared, which waits for the restart of a failed connection.
        // On a guest, that restart waits for the stop.
        DropCircularInputs(steps, (input, _) => input.Action.Task == "clear_failcount");

        // A service that moves to a guest stops only when that guest is connected. The guest's machine can wait for a
        // probe on the service's present node, whose connection migrates only after that stop. Or the guest restarts, and a
        // clone that the service needs can stop there only after the service has stopped everywhere.
        DropCircularInputs(steps, ConnectsAnotherNode);

        // The start of a migrating connection is a pseudo action, which names its resource only in its key.
        var handOvers = steps.Values
            .Where(step => step.Action.Task == "migrate_from" && IsOfConnection(step))
            .Select(step => StartKey(step.Resource))
            .ToHashSet(StringComparer.Ordinal);
        DropCircularInputs(
            steps, (input, stop) => handOvers.Contains(input.Action.Key) && input.Action.Key != StartKey(stop.Action.NodeName));
    }

    private static void DropCircularInputs(IReadOnlyDictionary<int, Step> steps, Func<Step, Step, bool> isDispensable)
    {
        foreach (var step in steps.Values.Where(step => step.Action.Task is "stop" or "demote"))
        {
            step.Inputs = [.. step.Inputs.Where(input => !IsCircular(steps.GetValueOrDefault(input), step))];
        }

        bool IsCircular(Step? input, Step step) =>
            input is not null && isDispensable(input, step) && ProbeDependencies.WaitsFor(input, step, steps);
    }

    private static bool ConnectsAnotherNode(Step input, Step stop) =>
        input.Action.Task == "start" && IsOfConnection(input) && input.Resource != stop.Action.NodeName;

    private static bool IsOfConnection(Step step) =>
        step.Action.Resource is { } agent && RemoteNodeList.IsConnectionAgent(agent.Class, agent.Provider, agent.Type);

    private static string StartKey(string? resource) => $"{resource}_start_0";
}
