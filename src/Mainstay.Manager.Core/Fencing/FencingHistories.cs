namespace Mainstay.Manager.Core;

/// <summary>
/// Keeps the fencing histories of all partitions after a merge. The entries of a state that was given up are only shown. They
/// never prove that a node is down, because the node may have started again unseen by the partition that fenced it.
/// </summary>
internal static class FencingHistories
{
    /// <summary>Every member sends its entries in every exchange, so their number is limited.</summary>
    private const int MergedMax = 100;

    /// <summary>The entries for a hello; null for none.</summary>
    public static List<FencingEntry>? ForHello(StateSnapshot? data) => data is null ? null : Newest(Combine(data));

    /// <summary>Adds the entries that only other members know.</summary>
    public static void Merge(StateSnapshot data, IReadOnlyList<HelloCommand> hellos, IEnumerable<HelloCommand> others)
    {
        // An earlier release would drop the entries from its state, and its digest would differ.
        if (hellos.Any(hello => hello.Protocol < HelloCommand.Release4Protocol))
        {
            data.MergedFencingHistory = null;
            return;
        }

        var entries = (data.MergedFencingHistory ?? [])
            .Concat(others.SelectMany(hello => hello.FencingHistory ?? []))
            .ExceptBy(data.FencingHistory.Select(Identity), Identity)
            .OrderBy(entry => entry.Completed);
        data.MergedFencingHistory = Newest([.. entries]);
    }

    /// <summary>All ended operations, oldest first. The state's own entries keep their order, whatever their dates are.</summary>
    public static List<FencingEntry> Combine(StateSnapshot data)
    {
        var merged = new Queue<FencingEntry>(data.MergedFencingHistory ?? []);
        var all = new List<FencingEntry>();
        foreach (var own in data.FencingHistory)
        {
            while (merged.TryPeek(out var other) && other.Completed <= own.Completed) all.Add(merged.Dequeue());
            all.Add(own);
        }

        all.AddRange(merged);
        return all;
    }

    /// <summary>Both sides of a split go on with a pending operation, so one id can have two results.</summary>
    private static (string Id, string State, string? Delegate) Identity(FencingEntry entry) => (entry.Id, entry.State, entry.Delegate);

    private static List<FencingEntry>? Newest(List<FencingEntry> entries) => entries.Count == 0 ? null : [.. entries.TakeLast(MergedMax)];
}
