namespace Mainstay.Manager.Core;

/// <summary>How plans see the resources that ran on a remote node when their history was set aside, until a probe has answered.</summary>
internal static class UnconfirmedCopies
{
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

    /// <summary>
    /// A dropped probe is about to replace the record of a stop. The monitors that this stop has ended would then show the
    /// resource as active, and plans would restart it where it really runs.
    /// </summary>
    public static void ForgetEndedMonitors(NodeRecord node, ResultCommand command)
    {
        if (!IsDroppedProbe(command.Record) || !node.History.TryGetValue(command.ResourceId, out var history)) return;
        if (LocalRest.IsStopped(history)) history.Entries.Clear();
    }

    private static bool IsDroppedProbe(OperationRecord record) =>
        record is { Operation: "monitor", IntervalMs: 0 } && record.Status == RemoteResults.Dropped.Status;

    /// <summary>Whether a resource was last known to be active on a remote node. An earlier dropped probe does not show that.</summary>
    private static bool WasActive(NodeRecord node, string resource)
    {
        var remote = node.Remote!;
        if (remote.Unanswered.ContainsKey(resource)) return true;
        var history = remote.Unconfirmed.GetValueOrDefault(resource) ?? node.History.GetValueOrDefault(resource);
        return history is not null && !LocalRest.IsStopped(history) && !history.Entries.Values.All(IsDroppedProbe);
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
}
