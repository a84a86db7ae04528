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
        foreach (var step in steps.Values.Where(step => step.Action.Task is "stop" or "demote"))
        {
            step.Inputs = [.. step.Inputs.Where(input => !IsCircular(steps.GetValueOrDefault(input), step))];
        }

        bool IsCircular(Step? input, Step step) =>
            input is { IsProbe: true, Action.RouterNode: not null } && ProbeDependencies.WaitsFor(input, step, steps);
    }
}
