namespace Mainstay.Manager.Core;

/// <summary>
/// A member's history of a connection, as the CIB shows it. Two kinds of record are left out, because the scheduler would take them
/// for a failure of the connection as it is now, and would fence a healthy remote node.
/// </summary>
internal static class ConnectionHistory
{
    public static IList<OperationRecord> Shown(ReplicatedState state, NodeRecord member, string connection, ResourceHistory history)
    {
        var records = history.Entries.Values;
        if (state.FindRemote(connection)?.Remote is not { } remote) return records;
        if (remote is { IsInMaintenance: true, Owner: not 0 } && OvercomeFailure(connection, history) is { } failure)
        {
            records = [.. records.Where(record => record.Id != failure.Id)];
        }

        if (remote.LastOwner != member.Id || AbandonedHandOver(state, member, connection, history) is not { } handOver) return records;
        return [.. records.Where(record => record.Id != handOver.Id && !IsEndedBy(handOver, record))];
    }

    /// <summary>
    /// A failed monitor that a later start or stop has dealt with. For an unmanaged connection the scheduler lets no later action end
    /// a failure, so a maintenance would take the node offline.
    /// </summary>
    private static OperationRecord? OvercomeFailure(string connection, ResourceHistory history)
    {
        if (history.Entries.GetValueOrDefault($"{connection}_last_failure_0") is not { IntervalMs: > 0 } failure) return null;
        var last = history.Entries.GetValueOrDefault($"{connection}_last_0");
        return last is { Operation: "start" or "stop" } && last.CallId > failure.CallId ? failure : null;
    }

    /// <summary>A <c>migrate_to</c> whose second half will not follow. It has moved nothing, so the connection is where it was.</summary>
    private static OperationRecord? AbandonedHandOver(ReplicatedState state, NodeRecord source, string connection, ResourceHistory history)
    {
        if (!history.Entries.TryGetValue($"{connection}_migrate_to_0", out var handOver) || ReplicatedState.IsFailed(handOver)) return null;
        var target = state.FindNode(handOver.MigrateTarget ?? "");
        if (IsTakenUp(state, target, connection)) return null;

        // The scheduler resumes a migration only between two members, and only if the target has reported nothing since.
        var canGoOn = source.IsMember
            && target is { IsMember: true }
            && ReplicatedState.EntryOf(target, connection, "last")?.LastChange < handOver.LastChange;
        var isWatchedAgain = history.Entries.Values.Any(record => record.IntervalMs > 0 && record.CallId > handOver.CallId);
        return canGoOn && !isWatchedAgain ? null : handOver;
    }

    /// <summary>Whether the target tries to connect, or has failed to.</summary>
    private static bool IsTakenUp(ReplicatedState state, NodeRecord? target, string connection) =>
        ReplicatedState.EntryOf(target, connection, "migrate_from") is not null
        || state.Data.InFlight.Values.Any(action => action.Task == "migrate_from" && action.ResourceId == connection);

    private static bool IsEndedBy(OperationRecord handOver, OperationRecord record) =>
        record.IntervalMs > 0 && record.CallId < handOver.CallId && !ReplicatedState.IsFailed(record);
}
