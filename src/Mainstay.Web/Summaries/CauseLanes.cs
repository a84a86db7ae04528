namespace Mainstay.Web.Summaries;

/// <summary>A time in which a node or the quorum was <c>online</c>, <c>offline</c> or <c>lost</c>.</summary>
public sealed record ConditionSpan(string Condition, long From, long To);

/// <summary>Makes the lanes of the nodes and the quorum. A time for which no event speaks gets no span.</summary>
public sealed class CauseLanes(HistoryView past, PlacementHistory placements)
{
    /// <summary>The lane of a member, given whether it is up now.</summary>
    public List<ConditionSpan> OfNode(string node, bool? isUp) => Spans(isUp, happened => happened.Detail?.Code switch
    {
        _ when happened.Node != node => null,
        "event-node-joined" => "online",
        "event-node-left" => "offline",
        "event-node-lost" or "event-manager-ended" or "event-manager-left" => "lost",
        _ => null,
    });

    /// <summary>The lane of the quorum, given whether the partition has it now.</summary>
    public List<ConditionSpan> OfQuorum(bool? hasQuorum) => Spans(hasQuorum, happened => happened.Detail?.Code switch
    {
        "event-quorum-gained" => "online",
        "event-quorum-lost" => "lost",
        _ => null,
    });

    private List<ConditionSpan> Spans(bool? isOnlineNow, Func<EventView, string?> conditionAfter)
    {
        var spans = new List<ConditionSpan>();
        var changes = past.Events.Where(happened => conditionAfter(happened) is not null).ToList();
        foreach (var (from, to) in ObservedPeriods())
        {
            var inside = changes.FindAll(change => change.Time >= from && change.Time <= to);
            var wasOnline = to == placements.To ? isOnlineNow : null;
            if (inside is [var first, ..]) wasOnline = conditionAfter(first) != "online";
            if (wasOnline is null) continue;

            var open = new ConditionSpan(wasOnline.Value ? "online" : "offline", from, to);
            foreach (var change in inside)
            {
                spans.Add(open with { To = change.Time });
                open = new ConditionSpan(conditionAfter(change)!, change.Time, to);
            }

            spans.Add(open);
        }

        return spans;
    }

    private IEnumerable<(long From, long To)> ObservedPeriods()
    {
        var from = Math.Max(placements.From, past.IsCut ? past.Events[0].Time : past.RecordedSince);
        foreach (var gap in placements.Unknown.OrderBy(gap => gap.From))
        {
            if (gap.From > from) yield return (from, gap.From);
            from = Math.Max(from, gap.To);
        }

        if (from < placements.To) yield return (from, placements.To);
    }
}
