using Mainstay.Cib;
using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>Corrects a plan's ordering for when a remote connection may start and when it can be used.</summary>
internal static class ConnectionOrders
{
    /// <summary>
    /// Lets a connection start without waiting for the fencing of other remote nodes, on which it can never have run.
    /// During that wait its healthy node would be unmonitored, and would reset itself if it has a watchdog.
    /// </summary>
    /// <param name="steps">The steps of a plan that has not begun, by their numbers.</param>
    public static void Loosen(IReadOnlyDictionary<int, Step> steps)
    {
        foreach (var step in steps.Values)
        {
            if (step.Action is not { Task: "start", Resource: { } agent }) continue;
            if (!RemoteNodeList.IsConnectionAgent(agent.Class, agent.Provider, agent.Type)) continue;
            step.Inputs = [.. step.Inputs.Where(input => !FencesOtherRemote(steps.GetValueOrDefault(input)?.Action, agent.Id))];
        }
    }

    /// <summary>
    /// Lets the old owner of a migrated connection end it without waiting for a service's migration to the remote node.
    /// No plan has the first half of that migration before this stop, so both would wait for ever.
    /// </summary>
    public static void FreeOldOwners(IReadOnlyDictionary<int, Step> steps, ReplicatedState state)
    {
        foreach (var stop in steps.Values.Where(step => step.Action.Task == "stop"))
        {
            if (state.FindRemote(stop.Resource) is not { Remote: { IsUp: true, Owner: not 0 } remote } node) continue;
            if (state.NodeName(remote.Owner) == stop.Action.NodeName) continue;
            stop.Inputs = [.. stop.Inputs.Where(input => !IsArrival(steps.GetValueOrDefault(input)?.Action, node.Name))];
        }

        static bool IsArrival(GraphAction? action, string node) => action?.Task == "migrate_from" && action.NodeName == node;
    }

    /// <summary>
    /// A plan restarts a machine whose connection has failed to start. The connection's stop ends that failure, so a new
    /// plan would leave the dead machine alone, and would try the connection until every member has banned it.
    /// </summary>
    public static void MarkMachineRecoveries(IReadOnlyDictionary<int, Step> steps, ReplicatedState state)
    {
        foreach (var stop in steps.Values)
        {
            if (stop is not { Action.Task: "stop", Resource: { } machine }) continue;
            var followsFailure = stop.Inputs.Any(input => EndsFailedStart(steps.GetValueOrDefault(input), machine, state));
            if (followsFailure) stop.RecoversUnder = state.Configuration;
        }
    }

    /// <summary>Whether an aborted plan may still run a step that <see cref="MarkMachineRecoveries"/> marked.</summary>
    public static bool ContinuesRecovery(Step step, ReplicatedState state) =>
        ReferenceEquals(step.RecoversUnder, state.Configuration)
        && state.FindNode(step.Action.NodeName ?? "") is not { HasTransientMaintenance: true };

    /// <summary>
    /// A plan starts a connection without waiting for the fencing of its owner. An owner that still lives would see its connection
    /// fail, and the healthy remote node would be fenced too. If the fencing fails, the start goes ahead as planned.
    /// </summary>
    public static string? FindOwnerToFence(GraphRun run, GraphAction action, ReplicatedState state)
    {
        if (action.Task != "start" || state.FindRemote(action.Resource?.Id)?.Remote is not { IsUp: true } remote) return null;
        var owner = state.NodeName(remote.LastOwner);
        return run.IsFencing(owner) ? owner : null;
    }

    /// <summary>
    /// The member whose fencing must come before that of a remote node. In a split, that owner may still serve the healthy node,
    /// and may win the race.
    /// </summary>
    public static string? FindLostOwner(GraphRun run, string target, ReplicatedState state)
    {
        if (state.FindRemote(target)?.Remote is not { Owner: 0, OwnerLostAt: not null } remote) return null;
        var owner = state.NodeName(remote.LastOwner);
        return state.Data.AllSpeakRelease5 && run.IsFencing(owner) ? owner : null;
    }

    /// <summary>
    /// The member whose fencing the migration of a connection must wait for. It may be the target of an earlier
    /// migration, and may still connect. The new owner would take that for a failure of the healthy remote node.
    /// </summary>
    public static string? FindLostMember(GraphRun run, GraphAction action, ReplicatedState state)
    {
        if (action is not { Task: "migrate_to", Resource: { } agent }) return null;
        if (!RemoteNodeList.IsConnectionAgent(agent.Class, agent.Provider, agent.Type)) return null;
        return state.RingNodes.FirstOrDefault(node => node is { IsMember: false, RingSince: 0 } && run.IsFencing(node.Name))?.Name;
    }

    /// <summary>
    /// The node whose failed connection a step may not stop yet, because its fencing waits for a migration. The stop
    /// ends the failure, so the plan after the migration would no longer fence the node.
    /// </summary>
    public static string? FindNodeToKeepFailed(GraphRun run, Step step, ReplicatedState state)
    {
        if (step.Action.Task != "stop" || state.FindRemote(step.Resource) is not { } node) return null;
        return run.IsFencing(node.Name) && state.MustAwaitMigrationTo(node) ? node.Name : null;
    }

    /// <summary>
    /// Whether an action must wait because its node has no connection, and the cluster is about to deal with that. A probe that failed
    /// there would count as a second copy, so the resource would be restarted wherever it runs well.
    /// </summary>
    public static bool AwaitsConnection(GraphRun run, Step step, ReplicatedState state)
    {
        if (step.Action.RouterNode is null) return false;
        if (state.FindRemote(step.Action.NodeName) is not { Remote: { Owner: 0 } remote } node) return false;
        if (step.Action.Task is not ("monitor" or "start" or "promote")) return HasFailedUnconnected(step, node);
        if (run.Beginnings(node.Name).Any(start => start.State is StepState.Waiting or StepState.Fired)) return true;

        // The last owner is going to report that its monitor has failed. Without a monitor only a failed action shows the loss.
        var history = state.Data.Nodes.GetValueOrDefault(remote.LastOwner)?.History.GetValueOrDefault(node.Name);
        return history?.Entries.Values.Any(entry => entry.IntervalMs > 0) == true;
    }

    /// <summary>
    /// Whether the same action has already failed for lack of a connection. Such a failed stop gets the node fenced. If
    /// that is impossible, as for a guest whose machine is unmanaged, every plan repeats the stop.
    /// </summary>
    private static bool HasFailedUnconnected(Step step, NodeRecord node)
    {
        var last = node.History.GetValueOrDefault(step.Resource ?? "")?.Entries.GetValueOrDefault($"{step.Resource}_last_0");
        return last?.Operation == step.Action.Task && last.Status == RemoteResults.NotConnected.Status;
    }

    private static bool EndsFailedStart(Step? step, string machine, ReplicatedState state)
    {
        if (step?.Action is not { Task: "stop", Resource: { } agent, NodeName: { } member } action) return false;
        if (!RemoteNodeList.IsConnectionAgent(agent.Class, agent.Provider, agent.Type)) return false;
        if (action.Attribute("CRM_meta_container") != machine) return false;
        var last = ReplicatedState.EntryOf(state.FindNode(member), agent.Id, "last");
        return last is { Operation: "start" } && ReplicatedState.IsFailed(last);
    }

    private static bool FencesOtherRemote(GraphAction? action, string node) =>
        action is { Task: "stonith" } && action.NodeName != node && ActionRoute.MemberId(action) is null;
}
