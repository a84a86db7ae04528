namespace Mainstay.Manager.Core;

/// <summary>
/// Orders that the scheduler's graph lacks. The scheduler takes a resource for stopped on a node until its probe has
/// answered there, and orders only starts after that probe. But the resource may well run: the node's manager was
/// restarted, or an administrator refreshed its history. So two more actions must wait. A promotion waits for the
/// probes of its resource, which may be promoted already. A node's shutdown waits for the probes on that node.
/// </summary>
internal static class ProbeDependencies
{
    /// <summary>Adds these orders to the steps of a plan that has not begun.</summary>
    /// <param name="steps">The plan's steps by their numbers.</param>
    public static void Add(IReadOnlyDictionary<int, Step> steps)
    {
        var probes = steps.Values.Where(step => step.IsProbe).ToList();
        if (probes.Count == 0) return;
        var byResource = probes.ToLookup(ResourceOf, StringComparer.Ordinal);
        var byNode = probes.ToLookup(NodeOf, StringComparer.Ordinal);
        foreach (var step in steps.Values)
        {
            if (step.Action.Task == "promote") Await(step, byResource[ResourceOf(step)], steps);
            if (step.Action.Task != "do_shutdown") continue;
            foreach (var probe in byNode[NodeOf(step)])
            {
                // A device that cannot unfence the node must not keep it from leaving.
                probe.Inputs = [.. probe.Inputs.Where(input => steps.GetValueOrDefault(input)?.Action.Task != "stonith")];
                probe.IsAwaitedByShutdown = true;
            }

            Await(step, byNode[NodeOf(step)], steps);
        }
    }

    private static void Await(Step step, IEnumerable<Step> probes, IReadOnlyDictionary<int, Step> steps)
    {
        // An ordering that closes a cycle would keep both actions from ever running.
        var awaited = probes.Where(probe => !WaitsFor(probe, step, steps)).Select(probe => probe.Action.Id);
        step.Inputs = [.. step.Inputs, .. awaited];
    }

    private static string ResourceOf(Step step) => InstanceName.Base(step.Resource ?? "");

    private static string NodeOf(Step step) => step.Action.NodeId ?? "";

    /// <summary>Whether one step waits for another, directly or through further steps.</summary>
    public static bool WaitsFor(Step later, Step earlier, IReadOnlyDictionary<int, Step> steps)
    {
        var open = new Stack<int>(later.Inputs);
        var seen = new HashSet<int>();
        while (open.TryPop(out var number))
        {
            if (number == earlier.Action.Id) return true;
            if (!seen.Add(number) || !steps.TryGetValue(number, out var input)) continue;
            foreach (var next in input.Inputs) open.Push(next);
        }

        return false;
    }
}
