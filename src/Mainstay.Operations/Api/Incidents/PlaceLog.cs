using Mainstay.Api;

namespace Mainstay.Operations.Api.Incidents;

/// <summary>The places in which resources serve now, and the times in which they have served.</summary>
public sealed class PlaceLog
{
    private readonly Dictionary<RecordedPlace, long> _since = [];
    private readonly List<PlacementSpan> _ended = [];

    /// <summary>The time of the next additions and removals.</summary>
    public long Now { get; set; }

    /// <summary>The present places.</summary>
    public IEnumerable<RecordedPlace> Present => _since.Keys;

    /// <summary>Whether a resource serves in a place.</summary>
    public bool Contains(RecordedPlace place) => _since.ContainsKey(place);

    /// <summary>Notes that a resource serves in a place, unless that is known.</summary>
    public void Add(RecordedPlace place) => _since.TryAdd(place, Now);

    /// <summary>Notes that a resource no longer serves in a place. Says whether it did.</summary>
    public bool Remove(RecordedPlace place)
    {
        if (!_since.Remove(place, out var since)) return false;
        _ended.Add(Span(place, since, Now));
        return true;
    }

    /// <summary>Removes the places on a node, or all places.</summary>
    public void RemoveAll(string? node = null)
    {
        foreach (var place in Present.Where(place => node is null || place.Node == node).ToList()) Remove(place);
    }

    /// <summary>All spans, cut to a period. The present places last until its end.</summary>
    public List<PlacementSpan> Spans(long from, long to) =>
    [
        .. _ended.Concat(_since.Select(entry => Span(entry.Key, entry.Value, to)))
            .Select(span => span with { From = Math.Max(span.From, from), To = Math.Min(span.To, to) })
            .Where(span => span.From < span.To)
            .OrderBy(span => span.From),
    ];

    private static PlacementSpan Span(RecordedPlace place, long from, long to) =>
        new(place.Resource, place.Node, place.IsPromoted, from, to);
}
