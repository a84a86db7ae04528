namespace Mainstay.Manager.Core;

/// <summary>
/// Circles in the scheduler's graph that run through the probe of a remote node. The stop of a failed guest waits for probes of its
/// machine. One of them needs a connection to be started, and that start waits for the guest's fencing, which is the same stop.
/// Nothing of such a plan could ever run. A stop is safe without the probe, so that order is dropped.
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
