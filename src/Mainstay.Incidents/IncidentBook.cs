using System.Globalization;
using Mainstay.Api;

namespace Mainstay.Incidents;

/// <summary>The entries of the store in memory, in the order in which they first appeared.</summary>
public sealed class IncidentBook
{
    private readonly OrderedDictionary<string, IncidentEntry> _entries = new(StringComparer.Ordinal);

    /// <summary>All entries.</summary>
    public IReadOnlyList<IncidentEntry> Entries => _entries.Values;

    /// <summary>The time that the book covers; null if nothing was observed.</summary>
    public IncidentCoverage? Coverage => _entries.GetValueOrDefault(IncidentEntry.CoverageKey)?.Coverage;

    /// <summary>The latest <see cref="IncidentEntry.RunningMs"/>.</summary>
    public long RunningMs { get; private set; }

    /// <summary>The incidents, the oldest first.</summary>
    public IEnumerable<IncidentView> Incidents => Entries.Select(entry => entry.Incident).OfType<IncidentView>();

    /// <summary>The times in which the node observed nothing.</summary>
    public IEnumerable<UnrecordedSpan> Gaps => Entries.Select(entry => entry.Gap).OfType<UnrecordedSpan>();

    /// <summary>What the book lacks.</summary>
    public IEnumerable<IncidentLoss> Losses => Entries.Select(entry => entry.Loss).OfType<IncidentLoss>();

    /// <summary>Adds or replaces an entry. The coverage of a new run ends the run before it.</summary>
    public void Put(IncidentEntry entry)
    {
        if (entry.Coverage is { } coverage && Coverage is { } covered)
        {
            if (coverage.Run != covered.Run) EndRun(coverage.Since);
            entry = entry with { Coverage = coverage with { Since = Math.Min(covered.Since, coverage.LastSeen) } };
        }

        if (entry.Services is { } services && _entries.GetValueOrDefault(entry.Key)?.Services is { } earlier)
        {
            entry = entry with { Services = services.After(earlier) };
        }

        _entries[entry.Key] = entry;
        RunningMs = Math.Max(RunningMs, entry.RunningMs);
    }

    /// <summary>Adds or replaces several entries.</summary>
    public void Put(IEnumerable<IncidentEntry> entries)
    {
        foreach (var entry in entries) Put(entry);
    }

    /// <summary>Notes that the node has seen nothing from its last observation until a time.</summary>
    public void EndRun(long until)
    {
        if (Coverage is not { } coverage) return;
        foreach (var entry in Entries.Where(entry => entry.IsCurrent).ToList())
        {
            var ended = entry with { RunningMs = RunningMs };
            if (entry.Incident is { } incident) Put(ended with { Incident = incident with { State = IncidentStates.Unknown } });
            if (entry.Placement is { } placement) Put(ended with { Placement = placement with { To = coverage.LastSeen } });
        }

        Put(new IncidentEntry($"{coverage.Run}/end") { Gap = new UnrecordedSpan(coverage.LastSeen, until), RunningMs = RunningMs });
    }

    /// <summary>Notes that a part of a file could not be read.</summary>
    public void NoteDamage(string path)
    {
        var warning = Message.Of("incidents-recording-damaged", $"{path:path} is damaged, so incidents may be missing");
        var loss = new IncidentLoss(Coverage?.LastSeen ?? 0, warning);
        Put(new IncidentEntry($"damaged/{path}") { Loss = loss, RunningMs = RunningMs });
    }

    /// <summary>The time line of a period.</summary>
    public PlacementHistory Placements(long from, long to)
    {
        var spans = Entries.Select(entry => entry.Placement).OfType<PlacementSpan>()
            .Select(span => span with { From = Math.Max(span.From, from), To = Math.Min(span.To, to) })
            .Where(span => span.From < span.To)
            .OrderBy(span => span.From);

        // Where bars were dropped, the lack of a bar must not look like an outage.
        var dropped = Losses.Where(loss => loss.Warning is null).Select(loss => new UnrecordedSpan(from, loss.Until));
        var unknown = dropped.Concat(Gaps)
            .Select(gap => new UnrecordedSpan(Math.Max(gap.From, from), Math.Min(gap.To, to)))
            .Where(gap => gap.From < gap.To);
        var joins = Entries.Select(entry => entry.Services).OfType<ServiceMap>()
            .SelectMany(map => map.Joined)
            .OrderBy(join => join.Key, StringComparer.Ordinal)
            .Select(join => new ServiceJoin(join.Key, join.Value));
        return new PlacementHistory(from, to, [.. spans], [.. unknown]) { Joins = [.. joins] };
    }

    /// <summary>A time for a stored warning, which may be read in any time zone.</summary>
    internal static string Print(long wallMs) =>
        DateTimeOffset.FromUnixTimeMilliseconds(wallMs).ToString("yyyy-MM-dd HH:mm:ss zzz", CultureInfo.InvariantCulture);
}
