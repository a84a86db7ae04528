using Mainstay.Api;

namespace Mainstay.Operations.Notifications.Topics;

/// <summary>Tells the answers of the health report that have changed and lasted, and a maintenance that has lasted a day.</summary>
internal sealed class VerdictTopics(TopicBook book, HealthReport health)
{
    private const long OutageDelayMs = 30_000;

    // A planned move is an outage too, and a start can take minutes.
    private const long StartDelayMs = 600_000;

    // A restarted standby catches up, and a rebooted node returns, within this time.
    private const long RiskDelayMs = 120_000;
    private const long UnknownDelayMs = TimeSpan.MillisecondsPerHour;
    private const long MaintenanceDelayMs = TimeSpan.MillisecondsPerDay;
    private const int CausesMax = 3;

    private readonly List<HealthFinding> _maintenances =
        [.. health.Findings.Where(finding => finding.Code is "maintenance-mode" or "node-maintenance" or "resource-unmanaged")];

    public void Compare()
    {
        CompareMaintenances();

        // Such a report has judged no service, so it cannot say that one is gone.
        if (health.Runs is null) return;
        var wanted = health.Services.Where(service => !service.IsSwitchedOff).ToList();
        foreach (var service in wanted)
        {
            CompareRuns(service);
            CompareSurvives(service);
        }

        var names = wanted.Select(service => service.Name).ToHashSet(StringComparer.Ordinal);
        foreach (var topic in book.Open(TopicKind.Runs).Concat(book.Open(TopicKind.Survives)))
        {
            if (!names.Contains(topic.Subject)) book.End(topic, $"{topic.Subject} was disabled or deleted.", []);
        }
    }

    private void CompareRuns(ServiceVerdict service)
    {
        var topic = book.Find(TopicKind.Runs, service.Name);
        var answer = service.Runs.Answer;
        if (answer == VerdictAnswer.Yes)
        {
            if (topic.IsOpen) book.End(topic, $"{service.Name} runs again.", [service.Runs.Reason.Text]);
            return;
        }

        var unknown = $"It is unknown whether {service.Name} runs.";
        if (answer == VerdictAnswer.Unknown && service.Blockers.Count == 0)
        {
            TakeUnknown(topic, unknown, service.Runs);
            return;
        }

        var cause = service.Blockers is [var root, ..] ? root.Kind : BlockerKind.Other;
        if (!book.HasLasted(topic, "down", cause == BlockerKind.Starting ? StartDelayMs : OutageDelayMs)) return;
        if (topic is { IsOpen: true, Cause: { } told })
        {
            // The ways out depend on the cause, so a new one is worth a message.
            var isNews = cause != told && cause != BlockerKind.Starting && topic.Relapses < CausesMax;
            if (!isNews || !book.HasLasted(topic, cause.ToString(), OutageDelayMs)) return;
            topic = topic with { Relapses = topic.Relapses + 1 };
        }

        var ways = service.Blockers.SelectMany(blocker => blocker.WaysOut)
            .DistinctBy(way => way.Command, StringComparer.Ordinal)
            .OrderBy(way => way.IsDangerous);
        List<string> lines = service.Blockers.Count > 0
            ? [.. service.Blockers.Select(blocker => blocker.Summary.Text), .. TopicBook.LinesOf([.. ways])]
            : [service.Runs.Reason.Text];
        var title = answer == VerdictAnswer.No ? $"{service.Name} does not run." : unknown;
        book.Tell(topic with { Answer = answer, Cause = cause }, HealthSeverity.Critical, title, lines);
    }

    private void CompareSurvives(ServiceVerdict service)
    {
        // An outage and a maintenance have their own messages.
        var isHeld = service.Survives.Facts.Any(fact => fact is { Kind: FactKind.Managed, State: FactState.Fails });
        if (service.Runs.Answer != VerdictAnswer.Yes || isHeld) return;
        var topic = book.Find(TopicKind.Survives, service.Name);
        string[] reason = [service.Survives.Reason.Text];
        switch (service.Survives.Answer)
        {
            case VerdictAnswer.Yes when topic.IsOpen:
                book.End(topic, $"{service.Name} would survive the loss of its node again.", reason);
                break;
            case VerdictAnswer.No when topic is not { IsOpen: true, Answer: VerdictAnswer.No } && book.HasLasted(topic, "no", RiskDelayMs):
                var title = $"{service.Name} would not survive the loss of its node.";
                book.Tell(topic with { Answer = VerdictAnswer.No }, HealthSeverity.Warning, title, reason);
                break;
            case VerdictAnswer.Unknown:
                // Each change of the cluster makes the answer unknown until the next survey.
                book.Keep(topic, "no");
                book.Keep(topic, "over");
                TakeUnknown(topic, $"It is unknown whether {service.Name} would survive the loss of its node.", service.Survives);
                break;
            default:
                break;
        }
    }

    private void TakeUnknown(ToldTopic topic, string title, Conclusion conclusion)
    {
        if (topic.IsOpen || _maintenances.Count > 0 || !book.HasLasted(topic, "unknown", UnknownDelayMs)) return;
        book.Tell(topic with { Answer = VerdictAnswer.Unknown, Cause = null }, HealthSeverity.Warning, title, [conclusion.Reason.Text]);
    }

    private void CompareMaintenances()
    {
        foreach (var finding in _maintenances.Where(finding => finding.Accepted is null))
        {
            var topic = book.Find(TopicKind.Maintenance, SubjectOf(finding));
            if (topic.IsOpen) continue;
            var hasLasted = book.HasLasted(topic, "on", MaintenanceDelayMs) || book.Now - finding.Since >= MaintenanceDelayMs;
            string[] lines = [finding.Summary.Text, $"    {finding.Command}"];
            if (hasLasted) book.Tell(topic, HealthSeverity.Warning, $"The maintenance of {NameOf(topic)} has lasted a day.", lines);
        }

        foreach (var topic in book.Open(TopicKind.Maintenance))
        {
            if (_maintenances.Exists(finding => SubjectOf(finding) == topic.Subject)) continue;
            book.End(topic, $"The maintenance of {NameOf(topic)} has ended.", []);
        }
    }

    private static string SubjectOf(HealthFinding finding) => finding.Code switch
    {
        "resource-unmanaged" => $"resource/{finding.Resource}",
        "node-maintenance" => $"node/{finding.Node}",
        _ => "cluster",
    };

    private static string NameOf(ToldTopic topic) => topic.Subject.Split('/', 2) is [_, var name] ? name : "the cluster";
}
