namespace Mainstay.Manager.Core;

/// <summary>
/// Delays restarts that may prove unnecessary. A plan treats a resource as stopped while it is being probed, and would
/// restart its dependents. An example is the address of a running database after a cleanup. If a resource can start
/// again only after a probe, its stop therefore waits for that probe too. This costs no time, and the result usually
/// leads to a plan without the restart.
/// </summary>
internal static class AwaitedProbes
{
    /// <summary>
    /// Whether an action stops or demotes a resource whose next start or promotion waits for a pending probe.
    /// </summary>
    public static bool Delay(GraphRun run, Step step, uint nodeId, ReplicatedState state, ResourceFamilies families)
    {
        if (!run.HasOpenProbes || step.Action.Task is not ("stop" or "demote") || step.Resource is not { } resource) return false;
        if (step.AwaitedProbe is { IsOpen: true }) return true;
        if (!HasNoFailure(state, nodeId, resource) || FollowsFailedConnection(run, step, state)) return false;

        // A delay gains nothing here. The clients of a clone with notifications have been sent away, and those of a
        // migrated service are elsewhere.
        if (step.Action.Attribute("CRM_meta_notify") is "true") return false;
        if (step.Inputs.Any(input => run.Find(input)?.Action.Task is "migrate_from")) return false;
        step.AwaitedProbe = run.WithUnfinishedInputs(run.Beginnings(resource)).FirstOrDefault(input => input.IsProbe && input.IsOpen);

        // Without quorum, all starts are blocked whatever the probes find.
        if (state.Data.Quorum.IsQuorate && !run.Beginnings(resource).Any())
        {
            step.AwaitedProbe = run.BlockedStarts.ProbesThatMaySpare(resource).FirstOrDefault(probe => probe.IsOpen)
                ?? FindUnmanagedRelative(run, step, state, families);
        }

        return step.AwaitedProbe is not null;
    }

    /// <summary>A plan cannot start an unmanaged resource that it takes for stopped, so it stops the dependents for good.</summary>
    private static Step? FindUnmanagedRelative(GraphRun run, Step stop, ReplicatedState state, ResourceFamilies families)
    {
        var family = families.Find(stop.Resource!);
        return run.UnmanagedProbes(state).Find(probe => probe.IsOpen && families.Find(probe.Resource!) == family);
    }

    /// <summary>
    /// Whether the resource has no failure. A failed resource is stopped at once, so that it is ready to start when the
    /// probe ends.
    /// </summary>
    public static bool HasNoFailure(ReplicatedState state, uint nodeId, string resource) =>
        state.Data.Nodes.TryGetValue(nodeId, out var node)
        && node.History.TryGetValue(resource, out var history)
        && !history.Entries.Values.Any(IsFailure);

    /// <summary>A probe that finds its resource running is recorded like a failure, but is none.</summary>
    public static bool IsFailure(OperationRecord entry) =>
        entry is not { Operation: "monitor", IntervalMs: 0 } && ReplicatedState.IsFailed(entry);

    /// <summary>
    /// Whether a container is restarted because the start of its connection has failed. The connection's stop ends that
    /// failure, so the plan after the probe would leave the broken container alone.
    /// </summary>
    private static bool FollowsFailedConnection(GraphRun run, Step step, ReplicatedState state) => step.Inputs.Any(input =>
        run.Find(input) is { Action: { Task: "stop", NodeName: { } member } stop, Resource: { } connection }
        && stop.Attribute("CRM_meta_container") == step.Resource
        && ReplicatedState.EntryOf(state.FindNode(member), connection, "last_failure")?.Operation == "start");
}
