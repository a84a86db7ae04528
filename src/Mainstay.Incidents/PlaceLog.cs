using Mainstay.Api;

namespace Mainstay.Incidents;

/// <summary>The places in which resources serve now, and the times in which they have served.</summary>
public sealed class PlaceLog
{
    private readonly Dictionary<RecordedPlace, (long Number, long Since)> _present = [];
    private readonly List<(long Number, PlacementSpan Span)> _changes = [];
    private long _count;

    /// <summary>The time of the next additions and removals.</summary>
    public long Now { get; set; }

    /// <summary>The present places.</summary>
    public IEnumerable<RecordedPlace> Present => _present.Keys;

    /// <summary>Whether a resource serves in a place.</summary>
    public bool Contains(RecordedPlace place) => _present.ContainsKey(place);

    /// <summary>Notes that a resource serves in a place, unless that is known.</summary>
    public void Add(RecordedPlace place)
    {
        if (!_present.TryAdd(place, (_count, Now))) return;
        _changes.Add((_count, Span(place, Now, IncidentEntry.Ongoing)));
        _count++;
    }

    /// <summary>Notes that a resource no longer serves in a place. Says whether it did.</summary>
    public bool Remove(RecordedPlace place)
    {
        if (!_present.Remove(place, out var begun)) return false;
        _changes.Add((begun.Number, Span(place, begun.Since, Now)));
        return true;
    }

    /// <summary>Removes the places on a node, or all places.</summary>
    public void RemoveAll(string? node = null)
    {
        foreach (var place in Present.Where(place => node is null || place.Node == node).ToList()) Remove(place);
    }

    /// <summary>Returns the spans that have begun or ended since the last call. A span keeps its number.</summary>
    public List<(long Number, PlacementSpan Span)> TakeChanges()
    {
        var changes = _changes.ToList();
        _changes.Clear();
        return changes;
    }

    private static PlacementSpan Span(RecordedPlace place, long from, long to) =>
        new(place.Resource, place.Node, place.IsPromoted, from, to);
}
