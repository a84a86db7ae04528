namespace Mainstay.Manager.Core;

/// <summary>
/// The scheduler orders two results by their times if they are of the same call, or if two members have reported them for a remote
/// node. These times must therefore follow the true order, whatever the clocks do.
/// </summary>
internal static class ResultOrder
{
    /// <summary>Dates a new result after the entries of its history with which its time is compared.</summary>
    public static ResultCommand After(ResultCommand result, ResourceHistory? history)
    {
        var record = result.Record;
        var previous = history?.Entries.Values
            .Where(entry => entry.CallId == record.CallId || entry.Node != record.Node)
            .MaxBy(entry => entry.LastChange);
        if (previous is null || previous.LastChange < record.LastChange) return result;

        // The state recognises a result that is reported twice by its equal time.
        var isRepeated = (previous.CallId, previous.ExitCode, previous.Status) == (record.CallId, record.ExitCode, record.Status);
        return result with { Record = record with { LastChange = previous.LastChange + (isRepeated ? 0 : 1) } };
    }

    /// <summary>
    /// The state postdates results to order the two ends of a migration. A node's own history needs the same times, because it
    /// replaces the state's when the node joins again.
    /// </summary>
    public static void CopyTimes(ResourceHistory? shared, ResourceHistory? own)
    {
        if (shared is null || own is null) return;
        foreach (var (id, entry) in shared.Entries)
        {
            if (!own.Entries.TryGetValue(id, out var known) || known.TransitionKey != entry.TransitionKey) continue;
            if (known.LastChange < entry.LastChange) own.Entries[id] = known with { LastChange = entry.LastChange };
        }
    }
}
