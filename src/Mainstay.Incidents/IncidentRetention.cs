namespace Mainstay.Incidents;

/// <summary>Decides which entries the store keeps.</summary>
public static class IncidentRetention
{
    /// <summary>How long an entry is kept, in the time that the node's managers have run.</summary>
    public const long LifetimeMs = 366 * TimeSpan.MillisecondsPerDay;

    /// <summary>The room for past incidents. The time line has as much again.</summary>
    public const int ShareBytes = 3 << 20;

    /// <summary>A copy without the entries that are too old or do not fit. It notes what was dropped early.</summary>
    public static IncidentBook Trim(IncidentBook book, int shareBytes = ShareBytes)
    {
        var byExpiry = book.Entries.Where(entry => !entry.IsCurrent).ToLookup(entry => book.RunningMs - entry.RunningMs > LifetimeMs);
        var expired = byExpiry[true].ToList();
        var incidents = FindExcess(byExpiry[false].Where(entry => entry.Placement is null), shareBytes);
        var placements = FindExcess(byExpiry[false].Where(entry => entry.Placement is not null), shareBytes);
        var dropped = expired.Concat(incidents).Concat(placements).Select(entry => entry.Key).ToHashSet(StringComparer.Ordinal);

        var trimmed = new IncidentBook();
        foreach (var entry in book.Entries.Where(entry => !dropped.Contains(entry.Key)))
        {
            if (entry.Coverage is { } coverage && expired.MaxBy(old => old.RunningMs) is { } newest)
            {
                var since = Math.Min(newest.Time, coverage.LastSeen - LifetimeMs);
                trimmed.Put(entry with { Coverage = coverage with { Since = Math.Max(coverage.Since, since) } });
            }
            else
            {
                trimmed.Put(entry);
            }
        }

        foreach (var alike in incidents.GroupBy(SubjectOf, StringComparer.Ordinal))
        {
            var until = alike.Max(entry => entry.Time);
            var subject = alike.Key.Length > 0 ? alike.Key : book.Coverage?.Node;
            var warning = Message.Of(
                "incidents-dropped",
                $"there were too many entries about {subject:id}, so those until {IncidentBook.Print(until):to} were dropped");
            NoteLoss(trimmed, $"dropped/{alike.Key}", new IncidentLoss(until, warning));
        }

        if (placements.Count > 0) NoteLoss(trimmed, "dropped-placements", new IncidentLoss(placements.Max(entry => entry.Time)));
        return trimmed;
    }

    private static void NoteLoss(IncidentBook book, string key, IncidentLoss loss)
    {
        if (book.Entries.Any(entry => entry.Key == key && entry.Time > loss.Until)) return;
        book.Put(new IncidentEntry(key) { Loss = loss, RunningMs = book.RunningMs });
    }

    private static string SubjectOf(IncidentEntry entry) =>
        entry.Placement?.Resource ?? entry.Incident?.Cause.ValueOf("resource") ?? entry.Incident?.Node ?? "";

    // The subject that takes the most room gives up its oldest entry, so a flapping service displaces only its own past.
    private static List<IncidentEntry> FindExcess(IEnumerable<IncidentEntry> entries, int shareBytes)
    {
        var largestFirst = Comparer<long>.Create((one, other) => other.CompareTo(one));
        var subjects = new PriorityQueue<Queue<IncidentEntry>, long>(largestFirst);
        long total = 0;
        foreach (var alike in entries.GroupBy(SubjectOf, StringComparer.Ordinal))
        {
            var size = alike.Sum(IncidentFile.SizeOf);
            subjects.Enqueue(new Queue<IncidentEntry>(alike), size);
            total += size;
        }

        var excess = new List<IncidentEntry>();
        while (total > shareBytes && subjects.TryDequeue(out var largest, out var taken))
        {
            var oldest = largest.Dequeue();
            var freed = IncidentFile.SizeOf(oldest);
            excess.Add(oldest);
            total -= freed;
            if (largest.Count > 0) subjects.Enqueue(largest, taken - freed);
        }

        return excess;
    }
}
