using Mainstay.Api;

namespace Mainstay.Operations.Notifications.Topics;

/// <summary>Collects the result of one comparison between the cluster and what has been told.</summary>
/// <param name="told">The topics of the ledger.</param>
/// <param name="earlier">The sightings of the round before.</param>
/// <param name="now">The time.</param>
internal sealed class TopicBook(IReadOnlyList<ToldTopic> told, IReadOnlyDictionary<string, long> earlier, long now)
{
    // A problem that keeps coming back has to stay away longer before its end is told.
    private static readonly long[] s_endDelaysMs = [30_000, 600_000, IncidentSeries.GapMs];

    private readonly Dictionary<(TopicKind, string), ToldTopic> _told = told.ToDictionary(topic => (topic.Kind, topic.Subject));

    public long Now => now;

    public List<ToldTopic> Changes { get; } = [];

    public List<NewsItem> Items { get; } = [];

    /// <summary>The conditions that were seen in this round. Any other begins anew.</summary>
    public Dictionary<string, long> Sightings { get; } = new(StringComparer.Ordinal);

    /// <summary>The time until a condition will have lasted long enough.</summary>
    public long NextLookMs { get; private set; } = long.MaxValue;

    public ToldTopic Find(TopicKind kind, string subject) => _told.GetValueOrDefault((kind, subject)) ?? new ToldTopic(kind, subject);

    public List<ToldTopic> Open(TopicKind kind) => [.. told.Where(topic => topic.Kind == kind && topic.IsOpen)];

    /// <summary>Notes that a condition holds, and says whether it has held for a time.</summary>
    public bool HasLasted(ToldTopic topic, string condition, long delayMs)
    {
        var key = KeyOf(topic, condition);
        var since = Math.Min(earlier.GetValueOrDefault(key, now), now);
        Sightings[key] = since;
        return HasPassed(since + delayMs);
    }

    /// <summary>Keeps the time of a condition that cannot be seen just now.</summary>
    public void Keep(ToldTopic topic, string condition)
    {
        var key = KeyOf(topic, condition);
        if (earlier.TryGetValue(key, out var since)) Sightings[key] = since;
    }

    public bool HasPassed(long time)
    {
        if (time > now) NextLookMs = Math.Min(NextLookMs, time - now);
        return time <= now;
    }

    /// <summary>Tells a problem, or something new about it.</summary>
    public void Tell(ToldTopic topic, HealthSeverity severity, string title, IEnumerable<string> lines)
    {
        var isRelapse = topic.Revision > 0 && now - topic.Time < IncidentSeries.GapMs;
        var relapses = topic.IsOpen ? topic.Relapses : 0;
        if (!topic.IsOpen && isRelapse) relapses = topic.Relapses + 1;
        Items.Add(new NewsItem(topic.Kind, topic.Subject, severity, title, [.. lines]));
        Note(topic with { IsOpen = true, Time = now, Title = Notification.OneLine(title), Relapses = relapses });
    }

    /// <summary>Notes that a problem is gone, and tells its end if it has stayed away.</summary>
    public void End(ToldTopic topic, string title, IEnumerable<string> lines)
    {
        if (!HasLasted(topic, "over", s_endDelaysMs[Math.Min(topic.Relapses, s_endDelaysMs.Length - 1)])) return;
        Items.Add(new NewsItem(topic.Kind, topic.Subject, HealthSeverity.Ok, "Resolved: " + title, [.. lines]));
        Note(topic with { IsOpen = false, Time = now });
    }

    /// <summary>Changes a topic without a message. The revision grows whatever the clocks say.</summary>
    public void Note(ToldTopic topic) => Changes.Add(topic with { Revision = Math.Max(now, topic.Revision + 1) });

    /// <summary>The lines for what an administrator can do.</summary>
    public static IEnumerable<string> LinesOf(IReadOnlyList<WayOut> ways)
    {
        if (ways.Count > 0) yield return "What you can do, the safest first:";
        foreach (var way in ways)
        {
            yield return way.IsDangerous ? $"- Dangerous: {way.Summary}" : $"- {way.Summary}";
            yield return $"    {way.Command}";
        }
    }

    private static string KeyOf(ToldTopic topic, string condition) => $"{topic.Kind}/{topic.Subject}/{condition}";
}
