using Mainstay.Api;

namespace Mainstay.Operations.Notifications.Topics;

/// <summary>Tells the latest incident of each node and resource, and its end.</summary>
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
            .DistinctBy(SubjectOf, StringComparer.Ordinal)
            .ToDictionary(SubjectOf, StringComparer.Ordinal);
        foreach (var subject in latest.Keys.Union(book.Open(TopicKind.Incident).Select(topic => topic.Subject), StringComparer.Ordinal))
        {
            var topic = book.Find(TopicKind.Incident, subject);
            var incident = latest.GetValueOrDefault(subject);
            if (incident is not null && IsNew(incident, topic, firstAdded)) TakeNew(incident, topic);
            else if (topic.IsOpen) AwaitEnd(incident, topic);
        }
    }

    private static string SubjectOf(IncidentView incident) => incident.Kind switch
    {
        IncidentKinds.ResourceFailed => $"resource/{incident.Cause.ValueOf("resource")}",
        IncidentKinds.QuorumLost => $"quorum/{incident.Node}",
        _ => $"node/{incident.Node}",
    };

    private static int CountOf(IncidentView incident) => incident.Repeats?.Count ?? 1;

    private long ToleranceOf(ToldTopic topic) => topic.Observer == partition.Node ? 0 : OtherObserverToleranceMs;

    private bool IsNew(IncidentView incident, ToldTopic topic, long firstAdded)
    {
        if (incident.Detected < Math.Max(firstAdded, book.Now - WindowMs)) return false;
        if (incident.Kind == IncidentKinds.QuorumLost && book.Find(TopicKind.Quorum, incident.Node).Time >= incident.Detected) return false;

        // A time from a clock that was ahead must not silence the incidents until then.
        var isFromFuture = topic.Detected > book.Now + OtherObserverToleranceMs;
        return isFromFuture ? incident.Detected != topic.Detected : incident.Detected > topic.Detected + ToleranceOf(topic);
    }

    private void TakeNew(IncidentView incident, ToldTopic topic)
    {
        var seen = topic with { Detected = incident.Detected, Observer = partition.Node };
        var isRepeat = topic.IsOpen && incident.Repeats is not null;
        if (isRepeat && (CountOf(incident) < topic.Count * ReminderFactor || book.Now - topic.Time < ReminderPauseMs))
        {
            // A series needs more time than a single failure to count as over.
            book.Note(seen with { Relapses = Math.Max(topic.Relapses, 1) });
            book.HasPassed(book.Now + DelayMs);
            return;
        }

        var began = Math.Min(incident.Repeats?.FirstDetected ?? incident.Detected, book.Now);
        if (incident.State == IncidentStates.Open && !book.HasPassed(began + DelayMs)) return;
        var severity = incident.State == IncidentStates.Open ? HealthSeverity.Critical : HealthSeverity.Warning;
        var story = StoryOf(incident);
        book.Tell(seen with { Count = CountOf(incident) }, severity, story.Title.Text, LinesOf(incident));
        book.HasPassed(book.Now + DelayMs);
    }

    private void AwaitEnd(IncidentView? incident, ToldTopic topic)
    {
        if (incident is not null && incident.Detected >= topic.Detected - ToleranceOf(topic))
        {
            if (incident.State != IncidentStates.Open) book.End(topic, StoryOf(incident).Title.Text, [.. LinesOf(incident), .. Present()]);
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

    private List<string> LinesOf(IncidentView incident)
    {
        var story = StoryOf(incident);
        List<string> lines = [.. story.Lines.Concat(story.Details.Take(DetailsMax)).Select(line => line.Text)];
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
