namespace Mainstay.Manager.Core;

/// <summary>
/// Resources that ran on a remote node when their history was set aside, and that no probe has reported on since. A plan takes them
/// for stopped. It normally probes them before any start, but not if it cannot start the node's connection, as in a maintenance.
/// </summary>
internal sealed class UnconfirmedCopies(ReplicatedState state)
{
    private ILookup<string, NodeRecord>? _nodes;

    /// <summary>
    /// Whether a guest is connected, but a cleanup has erased the history of its connection. Actions that were under way can give it
    /// active resources again. A plan must not see those before the connection is probed, or it would restart the guest as failed.
    /// </summary>
    public static bool AwaitsConnectionProbe(ReplicatedState state, NodeRecord node) =>
        node.Remote is { Facts.Container: not null, Owner: not 0 } remote
        && state.Data.Nodes.TryGetValue(remote.Owner, out var owner)
        && !owner.History.ContainsKey(node.Name)
        && !owner.History.Keys.Contains(node.Name, StringComparer.OrdinalIgnoreCase);

    /// <summary>
    /// Returns the result to record for an action that a remote node has not answered. Plans ignore such a probe if its
    /// resource is healthy elsewhere. The probe of a known copy replaces that copy's history, so it is recorded as an
    /// error, which plans take for a failed copy.
    /// </summary>
    public static RemoteResult Unanswered(NodeRecord node, InFlightAction action, RemoteResult result)
    {
        if (action is not { Task: "monitor", IntervalMs: 0 }) return result;
        if (!WasActive(node, action.ResourceId)) return result with { Status = RemoteResults.Dropped.Status };
        var error = RemoteResults.AsError(result);

        // With any other exit code, plans would take the copy for unpromoted, and would promote a second one.
        return WasPromoted(node, action.ResourceId) ? error with { ExitCode = RemoteResults.FailedPromoted } : error;
    }

    /// <summary>Whether a resource was last known to be active on a remote node. An earlier dropped probe does not show that.</summary>
    private static bool WasActive(NodeRecord node, string resource)
    {
        var remote = node.Remote!;
        if (remote.Unanswered.ContainsKey(resource)) return true;
        var history = remote.Unconfirmed.GetValueOrDefault(resource) ?? node.History.GetValueOrDefault(resource);
        return history is not null && !LocalRest.IsStopped(history) && !history.Entries.Values.All(IsDroppedProbe);

        static bool IsDroppedProbe(OperationRecord record) =>
            record is { Operation: "monitor", IntervalMs: 0 } && record.Status == RemoteResults.Dropped.Status;
    }

    /// <summary>Whether a resource was last known to be promoted on a remote node, or was being promoted there.</summary>
    private static bool WasPromoted(NodeRecord node, string resource)
    {
        var remote = node.Remote!;
        if (remote.Unanswered.GetValueOrDefault(resource)?.Task == "promote") return true;
        var history = remote.Unconfirmed.GetValueOrDefault(resource) ?? node.History.GetValueOrDefault(resource);
        if (history is null) return false;
        var newest = history.Entries.Values.MaxBy(record => record.CallId);
        return newest?.ExitCode == RemoteResults.FailedPromoted || ReloadResults.IsPromoted(resource, history);
    }

    /// <summary>Whether a step would start or promote a resource that may be active on another node.</summary>
    public bool Forbid(Step step, uint nodeId)
    {
        if (step is not { Action.Task: "start" or "promote", Resource: { } resource }) return false;
        _nodes ??= state.RemoteNodes
            .SelectMany(UnknownToPlans, (node, id) => (Node: node, Resource: id))
            .ToLookup(copy => copy.Resource, copy => copy.Node, StringComparer.Ordinal);
        if (!_nodes[resource].Any(node => node.Id != nodeId && !IsMachineDown(node.Remote!))) return false;

        // The instances of an anonymous clone share one id, and may well run side by side.
        var isShared = step.Action.Attribute("CRM_meta_clone") is not null && InstanceName.Base(resource) == resource;
        return step.Action.Task == "promote" || !isShared;
    }

    private IEnumerable<string> UnknownToPlans(NodeRecord node)
    {
        var setAside = node.Remote!.Unconfirmed.Keys;
        if (!AwaitsConnectionProbe(state, node)) return setAside;
        var active = node.History.Where(pair => !LocalRest.IsStopped(pair.Value)).Select(pair => pair.Key);
        var pending = state.Data.InFlight.Values.Where(action => action.NodeId == node.Id && LocalRest.Begins(action.Task));
        return setAside.Concat(active).Concat(pending.Select(action => action.ResourceId));
    }

    /// <summary>Whether a guest's machine is known to run on no node. A member that has no history of it has not been probed yet.</summary>
    private bool IsMachineDown(RemoteRecord remote)
    {
        if (remote is not { Owner: 0, Facts.Container: { } machine }) return false;
        if (state.Data.InFlight.Values.Any(action => action.ResourceId == machine && action.Task == "monitor")) return false;
        return state.Data.Nodes.Values.All(node => node.History.TryGetValue(machine, out var history)
            ? LocalRest.IsStopped(history)
            : node.Id != remote.LastOwner || node is { IsMember: false, IsExpectedDown: true });
    }
}
