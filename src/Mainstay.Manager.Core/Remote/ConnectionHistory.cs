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
        if (remote.Owner != 0 && OvercomeFailure(connection, history) is { } failure && IsUnmanaged())
        {
            records = [.. records.Where(record => record.Id != failure.Id)];
        }

        return state.FindAbandonedHandOver(member, connection) is { } handOver ? BeforeHandOver(records, handOver) : records;

        // The record of the node follows the configuration only with the next plan.
        bool IsUnmanaged() =>
            remote.IsInMaintenance == true || (state.Data.AllSpeakRelease5 && state.Managed.IsLeftAlone(connection, member.Name));
    }

    /// <summary>The records without the first half of a migration that was given up, and without the monitors that it ended.</summary>
    public static IList<OperationRecord> BeforeHandOver(IList<OperationRecord> records, OperationRecord handOver) =>
        [.. records.Where(record => record.Id != handOver.Id && !IsEndedBy(handOver, record))];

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

    private static bool IsEndedBy(OperationRecord handOver, OperationRecord record) =>
        record.IntervalMs > 0 && record.CallId < handOver.CallId && !ReplicatedState.IsFailed(record);
}
