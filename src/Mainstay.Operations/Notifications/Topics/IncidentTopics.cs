using Mainstay.Api;

namespace Mainstay.Operations.Notifications.Topics;

/// <summary>Tells the latest incident of each node and resource, the latest fencing of each node, and their ends.</summary>
internal sealed class IncidentTopics(TopicBook book, OwnPartition partition, ClusterNews news)
{
    private const long WindowMs = TimeSpan.MillisecondsPerDay;

    // Most recoveries are over by then, so the first message can say how it went.
    private const long DelayMs = 6000;

    // Each node notices a failure at its own moment, and by its own clock.
    private const long OtherObserverToleranceMs = 15_000;
    private const long ReminderPauseMs = 300_000;
    private const int ReminderFactor = 10;
    private const int DetailsMax = 20;

    /// <summary>The time from which incidents matter.</summary>
    public static long WindowStart(NotificationLedger ledger, long now) => ledger.Topics
        .Where(topic => topic is { Kind: TopicKind.Incident, IsOpen: true })
        .Select(topic => topic.Detected - OtherObserverToleranceMs)
        .Append(now - WindowMs)
        .Min();

    /// <summary>Compares the incidents with the ledger. Those before the first destination are not told.</summary>
    public void Compare(long firstAdded)
    {
        // A node that has not seen the end was cut off or restarted, so the failure that it has recorded may be its own.
        var latest = news.Incidents.Where(incident => incident.State != IncidentStates.Unknown)
            .SelectMany(Occurrence.In)
            .DistinctBy(occurrence => occurrence.Subject, StringComparer.Ordinal)
            .ToDictionary(occurrence => occurrence.Subject, StringComparer.Ordinal);
        var subjects = latest.Keys.Union(book.Open(TopicKind.Incident).Select(topic => topic.Subject), StringComparer.Ordinal);

        // The first item gives a message its title.
        foreach (var subject in subjects.OrderBy(subject => latest.GetValueOrDefault(subject)?.FencingTitle is null))
        {
            var topic = book.Find(TopicKind.Incident, subject);
            var occurrence = latest.GetValueOrDefault(subject);
            if (occurrence is { IsToldByFencing: false } && IsNew(occurrence, topic, firstAdded)) TakeNew(occurrence, topic);
            else if (topic.IsOpen) AwaitEnd(occurrence, topic);
        }
    }

    private static int CountOf(IncidentView incident) => incident.Repeats?.Count ?? 1;

    private long ToleranceOf(ToldTopic topic) => topic.Observer == partition.Node ? 0 : OtherObserverToleranceMs;

    private bool IsNew(Occurrence occurrence, ToldTopic topic, long firstAdded)
    {
        var (_, detected, incident) = occurrence;
        if (detected < Math.Max(firstAdded, book.Now - WindowMs)) return false;
        var isLossOfQuorum = occurrence.Origin is null && incident.Kind == IncidentKinds.QuorumLost;
        if (isLossOfQuorum && book.Find(TopicKind.Quorum, incident.Node).Time >= detected) return false;

        // A time from a clock that was ahead must not silence the incidents until then.
        var isFromFuture = topic.Detected > book.Now + OtherObserverToleranceMs;
        return isFromFuture ? detected != topic.Detected : detected > topic.Detected + ToleranceOf(topic);
    }

    private void TakeNew(Occurrence occurrence, ToldTopic topic)
    {
        var incident = occurrence.Incident;
        var seen = topic with { Detected = occurrence.Detected, Observer = partition.Node };
        var isRepeat = topic.IsOpen && incident.Repeats is not null;
        if (isRepeat && (CountOf(incident) < topic.Count * ReminderFactor || book.Now - topic.Time < ReminderPauseMs))
        {
            // A series needs more time than a single failure to count as over.
            book.Note(seen with { Relapses = Math.Max(topic.Relapses, 1) });
            book.HasPassed(book.Now + DelayMs);
            return;
        }

        var began = Math.Min(incident.Repeats?.FirstDetected ?? occurrence.Detected, book.Now);
        if (incident.State == IncidentStates.Open && !book.HasPassed(began + DelayMs)) return;
        var severity = incident.State == IncidentStates.Open ? HealthSeverity.Critical : HealthSeverity.Warning;
        book.Tell(seen with { Count = CountOf(incident) }, severity, TitleOf(occurrence), LinesOf(occurrence));
        book.HasPassed(book.Now + DelayMs);
    }

    private void AwaitEnd(Occurrence? occurrence, ToldTopic topic)
    {
        if (occurrence is not null && occurrence.Detected >= topic.Detected - ToleranceOf(topic))
        {
            if (occurrence.Incident.State == IncidentStates.Open) return;
            book.End(topic, TitleOf(occurrence), [.. LinesOf(occurrence), .. Present()]);
        }
        else if (IsCalm())
        {
            book.End(topic, topic.Title!, [$"{partition.Node} has not seen how the incident ended.", .. Present()]);
        }
    }

    private bool IsCalm() => !news.Health.Findings.Any(finding => finding.Code == "node-unclean")
        && news.Health.Services.All(service => service.IsSwitchedOff || service.Runs.Answer != VerdictAnswer.No);

    private IncidentStory StoryOf(IncidentView incident) =>
        new(incident, Notification.TimeText) { ServiceOf = news.ServiceOf, FencingHistory = news.Fencing };

    private string TitleOf(Occurrence occurrence) => occurrence.FencingTitle ?? StoryOf(occurrence.Incident).Title.Text;

    private List<string> LinesOf(Occurrence occurrence)
    {
        var incident = occurrence.Incident;
        var story = StoryOf(incident);
        List<string> lines = [.. story.Lines.Concat(story.Details.Take(DetailsMax)).Select(line => line.Text)];
        if (occurrence.Origin is { } origin) lines.Insert(0, StoryOf(origin).Title.Text);
        if (story.Details.Count > DetailsMax) lines.Add($"'mainstay incidents' shows {story.Details.Count - DetailsMax} more.");
        if (incident.Repeats is null) lines.Add($"The cluster noticed it at {Notification.TimeText(incident.Detected)}.");
        return lines;
    }

    // The end of an incident does not mean that all is well.
    private IEnumerable<string> Present()
    {
        if (partition.Absent.Count > 0) yield return $"Still offline: {Message.Join(ListStyle.And, partition.Absent)}.";
        if (news.Health.Runs is { } runs) yield return runs.Reason.Text;
        if (news.Health is { Runs.Answer: VerdictAnswer.Yes, Survives.Answer: VerdictAnswer.No })
        {
            yield return news.Health.Survives.Reason.Text;
        }
    }
}
