namespace Mainstay.Manager.Core;

/// <summary>
/// A reload keeps the role of an instance. The history has no entry for a reload, and the start that usually stands for it would
/// make a promoted instance count as unpromoted.
/// </summary>
internal static class ReloadResults
{
    private const int Promoted = 8;
    private const int PromotedDegraded = 191;

    public static bool IsReload(string task) => task is "reload" or "reload-agent";

    /// <summary>Turns the reload of a promoted instance into a promotion with the same outcome. Other results stay as they are.</summary>
    public static ResultCommand KeepRole(ResultCommand result, ResourceHistory? history)
    {
        var record = result.Record;
        if (!IsReload(record.Operation) || history is null || !IsPromoted(result.ResourceId, history)) return result;
        if (ReplicatedState.IsFailed(record) && record.ExitReason.Length == 0) record = record with { ExitReason = "The reload failed" };
        return result with { Record = record with { Operation = "promote", Key = $"{result.ResourceId}_promote_0" } };
    }

    /// <summary>
    /// Whether a reload has succeeded for an instance whose role was forgotten meanwhile, by a cleanup or with the last manager.
    /// Such a result is not recorded, so that a probe finds the role.
    /// </summary>
    public static bool NeedsProbe(InFlightAction action, OperationRecord result, ResourceHistory? history) =>
        IsReload(action.Task)
        && history is null
        && action.Attribute("CRM_meta_promoted_max") is not null
        && !ReplicatedState.IsFailed(result);

    public static bool IsPromoted(string resource, ResourceHistory history)
    {
        var lastCall = history.Entries.GetValueOrDefault($"{resource}_last_0")?.CallId ?? 0;
        return history.Entries.Values.Any(entry =>
            entry.CallId >= lastCall
            && entry is { Operation: "promote" } or { Operation: "monitor", ExitCode: Promoted or PromotedDegraded });
    }
}
