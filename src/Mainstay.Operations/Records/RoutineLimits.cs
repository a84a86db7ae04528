namespace Mainstay.Operations.Records;

/// <summary>The values that a stored record may have. Status and health also read records without a seal.</summary>
internal static class RoutineLimits
{
    /// <summary>The longest wait, in seconds.</summary>
    public const long WaitSecondsMax = int.MaxValue;

    // A day is left for the offset of the local time zone.
    private static readonly long s_latestTime = DateTimeOffset.MaxValue.AddDays(-1).ToUnixTimeSeconds();

    /// <summary>Whether all values of a record are in their ranges.</summary>
    public static bool AreKept(RoutineRecord record) =>
        HasKnownNames(record) && HasSoundNumbers(record) && HasSoundLists(record);

    private static bool HasKnownNames(RoutineRecord record) =>
        Enum.IsDefined(record.Kind) && Enum.IsDefined(record.State) && RoutinePlan.Steps(record).Contains(record.Step);

    private static bool HasSoundNumbers(RoutineRecord record)
    {
        var doneMax = record.IsOpen ? record.Nodes.Count - 1 : record.Nodes.Count;
        return record is { Done: >= 0, Began: >= 0, LimitSeconds: >= 0 and <= WaitSecondsMax }
            && record.Done <= doneMax
            && record.Began <= s_latestTime
            && record.Driver is null or { Process: > 0 };
    }

    // The JSON reader lets a null pass as an item of a list.
    private static bool HasSoundLists(RoutineRecord record) =>
        !record.Nodes.Concat(record.Members).Any(string.IsNullOrEmpty)
        && record.Places.All(place => place is { Primitives: >= 0 })
        && record.Results.All(result => result is { FenceMs: not < 0, RecoveryMs: not < 0, GapMs: not < 0 });
}
