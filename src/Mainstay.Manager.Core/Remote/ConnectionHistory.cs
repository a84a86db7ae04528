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

        if (!history.Entries.TryGetValue($"{connection}_migrate_to_0", out var handOver)) return records;
        if (ReplicatedState.IsFailed(handOver) || !IsAbandoned(state, member, connection, handOver)) return records;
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

    /// <summary>Whether the second half of a migration will not follow. The first half has moved nothing.</summary>
    private static bool IsAbandoned(ReplicatedState state, NodeRecord source, string connection, OperationRecord handOver)
    {
        var target = state.FindNode(handOver.MigrateTarget ?? "");
        if (IsTakenUp(state, target, connection)) return false;
        if (!source.IsMember || target is not { IsMember: true }) return true;

        // The scheduler resumes a migration only if the target is known to have had no connection just before it.
        if (ReplicatedState.EntryOf(target, connection, "last") is not { } last || last.LastChange >= handOver.LastChange) return true;

        // A monitor that was started again on the source shows that a plan has given the migration up.
        return source.History[connection].Entries.Values.Any(record => record.IntervalMs > 0 && record.CallId > handOver.CallId);
    }

    /// <summary>
    /// Whether the target has connected, tries to, or has failed to. A lost target counts only while its record of the takeover
    /// lasts, because the first half alone would look like a failure.
    /// </summary>
    private static bool IsTakenUp(ReplicatedState state, NodeRecord? target, string connection) =>
        (state.FindRemote(connection)?.Remote is { OwnerLostAt: null } remote && remote.LastOwner == target?.Id)
        || ReplicatedState.EntryOf(target, connection, "migrate_from") is not null
        || state.Data.InFlight.Values.Any(action => action.Task == "migrate_from" && action.ResourceId == connection);

    private static bool IsEndedBy(OperationRecord handOver, OperationRecord record) =>
        record.IntervalMs > 0 && record.CallId < handOver.CallId && !ReplicatedState.IsFailed(record);
}
