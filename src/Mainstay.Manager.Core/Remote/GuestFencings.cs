using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>
/// The fencing of a guest is a pseudo action that declares the guest's machine down. A plan orders it after one stop of
/// the machine, or after none if the machine is still to be probed. This class makes it wait for every stop and probe
/// that could show the machine to be running.
/// </summary>
internal static class GuestFencings
{
    /// <param name="steps">The steps of a plan that has not begun, by their numbers.</param>
    /// <param name="state">The state that the plan was made from.</param>
    public static void AwaitProof(IReadOnlyDictionary<int, Step> steps, ReplicatedState state)
    {
        ILookup<string, Step>? byKey = null;
        ILookup<string?, Step>? nodeFencings = null;
        foreach (var fencing in steps.Values)
        {
            if (fencing.Action is not { Kind: GraphActionKind.PseudoEvent, Task: "stonith", NodeName: { } guest }) continue;
            if (state.FindRemote(guest)?.Remote?.Facts?.Container is not { } machine) continue;
            byKey ??= steps.Values.ToLookup(step => step.Action.Key, StringComparer.Ordinal);
            var stops = byKey[$"{machine}_stop_0"].ToList();
            foreach (var stop in stops) Order(stop, fencing, steps);

            foreach (var host in UnprobedHosts(machine, state))
            {
                nodeFencings ??= steps.Values
                    .Where(step => step.TakesNodeDown)
                    .ToLookup(step => step.Action.NodeName, StringComparer.Ordinal);
                foreach (var hostFencing in nodeFencings[host.Name]) Order(hostFencing, fencing, steps);
            }

            // After a cleanup, a healthy guest looks failed until its machine and its connection have been found again.
            var probes = byKey[$"{machine}_monitor_0"].Concat(byKey[$"{guest}_monitor_0"]);
            List<Step> recovery = [fencing, .. stops, .. byKey[$"{guest}_stop_0"]];
            foreach (var probe in probes.Where(probe => MayFind(probe, machine, state)))
            {
                foreach (var step in recovery) Order(probe, step, steps);
            }
        }
    }

    /// <summary>
    /// Whether a command would declare a guest down that may run on a lost node. A plan without quorum cannot fence that
    /// node first.
    /// </summary>
    public static bool IsUnproven(Command command, ReplicatedState state) =>
        command is GuestFencedCommand fenced
        && !state.Data.Quorum.IsQuorate
        && state.TimelessOptions.Boolean("fencing-enabled")
        && state.FindRemote(fenced.Node)?.Remote?.Facts?.Container is { } machine
        && UnprobedHosts(machine, state).Any(host => !host.IsMember);

    /// <summary>A plan has no stop on a node that was lost between a cleanup and its probe, but the machine may run there.</summary>
    private static IEnumerable<NodeRecord> UnprobedHosts(string machine, ReplicatedState state) =>
        state.RingNodes.Where(node => !node.IsExpectedDown && !node.History.ContainsKey(machine));

    /// <summary>A remote node that has not run the machine must not hold the recovery up, because it may be out of reach.</summary>
    private static bool MayFind(Step probe, string machine, ReplicatedState state) =>
        probe.Action.RouterNode is null || state.FindRemote(probe.Action.NodeName)?.Remote?.Unconfirmed.ContainsKey(machine) == true;

    private static void Order(Step first, Step then, IReadOnlyDictionary<int, Step> steps)
    {
        if (then.Inputs.Contains(first.Action.Id) || ProbeDependencies.WaitsFor(first, then, steps)) return;
        then.Inputs = [.. then.Inputs, first.Action.Id];
    }
}
