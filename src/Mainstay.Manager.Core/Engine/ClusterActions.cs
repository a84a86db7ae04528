using System.Globalization;
using Mainstay.Cib;
using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>A plan's actions as ordered commands.</summary>
internal static class ClusterActions
{
    /// <summary>Creates the action that runs an agent on a node.</summary>
    public static InFlightAction Dispatch(Step step, ActionRoute route)
    {
        var action = step.Action;
        var attributes = new SmallMap<string>();
        foreach (var (name, value) in action.Attributes) attributes[name] = value;
        foreach (var (name, value) in action.NumberedParameters) attributes[name] = value;
        return new InFlightAction
        {
            TransitionKey = step.TransitionKey,
            NodeId = route.NodeId,
            RouterId = route.RouterId,
            Key = action.Key,
            ResourceId = action.Resource?.Id ?? "",
            Class = action.Resource?.Class,
            Provider = action.Resource?.Provider,
            Type = action.Resource?.Type,
            Task = action.Task,
            IntervalMs = action.Task == "cancel" ? 0 : action.IntervalMs,
            TimeoutMs = action.TimeoutMs,
            StartDelayMs = action.StartDelayMs,
            ShutdownLock = action.ShutdownLock,
            Attributes = attributes,
        };
    }

    /// <summary>
    /// Returns the command for a cluster action, or null if none is needed. The action counts as done when it is sent.
    /// </summary>
    public static Command? For(Step step, ReplicatedState state, long wallMs)
    {
        var action = step.Action;
        var lineage = state.Data.Lineage;
        var nodeId = ActionRoute.MemberId(action) ?? state.FindRemote(action.NodeName)?.Id ?? 0;
        switch (action.Task)
        {
            case "do_shutdown":
                return new PermitShutdownCommand(nodeId) { Time = wallMs, Lineage = lineage };
            case "clear_failcount":
                var operation = action.Attribute("CRM_meta_operation");
                long? interval = operation is null ? null : action.IntervalMs;
                return new ClearFailureCommand(nodeId, step.Resource ?? "", operation, interval) { Time = wallMs, Lineage = lineage };
            case "lrm_delete" or "delete":
                return new CleanupCommand(
                    "", step.Resource, action.NodeName, Operation: null, IntervalMs: null, IsRefresh: true, IsHistoryOnly: true)
                {
                    Time = wallMs,
                    Lineage = lineage,
                };
            default:
                return null;
        }
    }

    /// <summary>Returns the command for a pseudo action that concerns remote or guest nodes; otherwise null.</summary>
    public static Command? ForRemoteNodes(GraphAction action, long planBase)
    {
        if (action is { Task: "stonith", NodeName: { } guest }) return new GuestFencedCommand(guest, planBase);
        if (action.Maintenance.Count == 0) return null;
        var nodes = action.Maintenance.ToLookup(change => change.InMaintenance, change => change.NodeId);
        return new RemoteMaintenanceCommand(Entering: [.. nodes[true]], Leaving: [.. nodes[false]]);
    }

    /// <summary>A fencing request.</summary>
    public static FenceStartCommand Fence(
        Step step, string operation, TransitionGraph graph, ReplicatedState state, int twoNodeDelayMs, long wallMs) => new(
        FencingOperation.PlannedPrefix + step.TransitionKey,
        Request: null,
        step.Action.NodeName ?? "",
        operation,
        state.NodeName(state.Coordinator),
        "mainstay-manager",
        (int)Math.Clamp(Interval.Parse(graph.FencingTimeout, 60_000), 1000, int.MaxValue),
        ToleranceMs: 0,
        DelayMs(step.Action, operation, state, twoNodeDelayMs))
        {
            Time = wallMs,
            Lineage = state.Data.Lineage,
            DigestsAll = step.Action.Attribute("CRM_meta_digests_all"),
            DigestsSecure = step.Action.Attribute("CRM_meta_digests_secure"),
        };

    private static int DelayMs(GraphAction action, string operation, ReplicatedState state, int twoNodeDelayMs)
    {
        var byPriority = (int)Interval.Parse(action.Attribute("CRM_meta_priority_fencing_delay"));
        if (byPriority > 0 || operation == "on") return byPriority;
        var lead = int.Parse(action.Attribute(VolumeLead.Attribute) ?? "0", CultureInfo.InvariantCulture);
        return TwoNodeDelay.For(state, action.NodeName ?? "", twoNodeDelayMs, lead);
    }
}
