namespace Mainstay.Web.Summaries;

/// <summary>A time in which a service ran on a node.</summary>
public sealed record ServiceBar(string Node, long From, long To);

/// <summary>A row of the time line. The instances of a clone lie above each other in it.</summary>
public sealed record ServiceLane(string Service, bool IsPromoted, bool IsClone, IReadOnlyList<ServiceBar> Bars)
{
    /// <summary>When the service was created; 0 if that was before the recording.</summary>
    public long Founded { get; init; }

    /// <summary>Whether the service should run now. The time after the last bar is an outage only then.</summary>
    public bool IsWanted { get; init; }

    /// <summary>The times in a period in which the service existed and ran nowhere.</summary>
    public IEnumerable<(long From, long To)> Outages(long from, long to)
    {
        // The wait for the first start of a new service is no outage, and a deleted one has no known beginning.
        var beginsWithBar = Bars.Count > 0 && (Founded > from || !IsWanted);
        var covered = beginsWithBar ? Bars.Min(bar => bar.From) : Math.Max(from, Founded);
        foreach (var bar in Bars.OrderBy(bar => bar.From))
        {
            if (bar.From > covered) yield return (covered, bar.From);
            covered = Math.Max(covered, bar.To);
        }

        if (IsWanted && covered < to) yield return (covered, to);
    }
}

/// <summary>Turns the spans of primitives into the bars of services.</summary>
public static class ServiceLanes
{
    /// <summary>One lane for each service, and another for the promoted role. Lanes with interruptions come first.</summary>
    public static List<ServiceLane> Of(PlacementHistory history, ResourceTree tree)
    {
        var spans = history.Spans.ToLookup(span => (Resource: span.Resource.Split(':')[0], span.IsPromoted));
        var joined = history.Joins.ToDictionary(join => join.Resource, join => join.Time, StringComparer.Ordinal);
        var lanes = new List<ServiceLane>();
        foreach (var service in tree.Services)
        {
            var members = tree.PrimitivesOf(service).ToList();

            // A member that is switched off is no outage of its group.
            if (members.Exists(member => member.State != "disabled")) members.RemoveAll(member => member.State == "disabled");
            var isClone = service.Kind is "clone" or "promotable" or "bundle";
            var running = Running([.. members.Select(member => member.Id)], id => spans[(id, false)], joined);
            var founded = members.Select(member => joined.GetValueOrDefault(member.Id)).DefaultIfEmpty().Min();
            var whole = new ServiceLane(service.Id, IsPromoted: false, isClone, running)
            {
                Founded = founded,
                IsWanted = service.State != "disabled",
            };
            lanes.Add(whole);

            // What a member did before it joined is no part of the service's lane, and must not be hidden.
            foreach (var member in members.Where(member => joined.GetValueOrDefault(member.Id) > founded))
            {
                var own = spans[(member.Id, false)];
                if (!own.Any(span => span.From < joined[member.Id])) continue;
                lanes.Add(new ServiceLane(member.Id, IsPromoted: false, IsClone: false, Merged(own)));
            }

            if (service.Kind != "promotable") continue;
            var promoted = members.Select(member => spans[(member.Id, true)]).Where(role => role.Any());
            lanes.Add(whole with { IsPromoted = true, IsClone = false, Bars = Common(promoted) });
        }

        var deleted = spans.Where(resource => tree.Find(resource.Key.Resource) is null)
            .Select(resource => new ServiceLane(resource.Key.Resource, resource.Key.IsPromoted, IsClone: false, Merged(resource)));
        return [.. lanes.OrderByDescending(lane => IsInterrupted(lane, history.To)), .. deleted];
    }

    private static bool IsInterrupted(ServiceLane lane, long end) => lane.Bars.Count == 0 || lane.Bars.Any(bar => bar.To < end);

    // A member cannot be missed in the time before it joined the group, so it counts as running wherever the oldest member ran.
    private static List<ServiceBar> Running(
        List<string> members, Func<string, IEnumerable<PlacementSpan>> spansOf, Dictionary<string, long> joined)
    {
        if (members.MinBy(joined.GetValueOrDefault) is not { } oldest) return [];
        return Common(members.Select(member =>
        {
            var since = joined.GetValueOrDefault(member);
            if (since == joined.GetValueOrDefault(oldest)) return spansOf(member);
            var before = spansOf(oldest).Where(span => span.From < since).Select(span => span with { To = Math.Min(span.To, since) });
            return spansOf(member).Concat(before);
        }));
    }

    // A group serves only while all its members do.
    private static List<ServiceBar> Common(IEnumerable<IEnumerable<PlacementSpan>> members) =>
        members.Select(Merged).DefaultIfEmpty([]).Aggregate(Intersection);

    private static List<ServiceBar> Merged(IEnumerable<PlacementSpan> spans)
    {
        var bars = new List<ServiceBar>();
        foreach (var span in spans.OrderBy(span => span.Node, StringComparer.Ordinal).ThenBy(span => span.From))
        {
            if (bars is [.., var last] && last.Node == span.Node && span.From <= last.To)
            {
                bars[^1] = last with { To = Math.Max(last.To, span.To) };
            }
            else
            {
                bars.Add(new ServiceBar(span.Node, span.From, span.To));
            }
        }

        return bars;
    }

    // Both lists are sorted by node and time.
    private static List<ServiceBar> Intersection(List<ServiceBar> first, List<ServiceBar> second)
    {
        var common = new List<ServiceBar>();
        var inFirst = 0;
        var inSecond = 0;
        while (inFirst < first.Count && inSecond < second.Count)
        {
            var (left, right) = (first[inFirst], second[inSecond]);
            var byNode = string.CompareOrdinal(left.Node, right.Node);
            var overlap = new ServiceBar(left.Node, Math.Max(left.From, right.From), Math.Min(left.To, right.To));
            if (byNode == 0 && overlap.From < overlap.To) common.Add(overlap);
            if (byNode < 0 || (byNode == 0 && left.To < right.To)) inFirst++;
            else inSecond++;
        }

        return common;
    }
}
