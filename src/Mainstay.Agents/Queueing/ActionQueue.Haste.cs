namespace Mainstay.Agents.Queueing;

/// <summary>Runs monitors before their interval has elapsed.</summary>
internal sealed partial class ActionQueue
{
    /// <summary>
    /// The minimum time between two early monitors. It keeps short-lived helper processes of a service from causing a
    /// flood of monitors.
    /// </summary>
    public static readonly TimeSpan HastePause = TimeSpan.FromSeconds(1);

    /// <summary>For this long after a failure, the end of a service belongs to that failure.</summary>
    private static readonly TimeSpan FailureAftermath = TimeSpan.FromSeconds(30);

    /// <summary>Runs a resource's monitors early, for example because one of its processes has exited.</summary>
    public void LookAt(Moment now, string resourceId, List<QueueEffect> effects)
    {
        if (!_lanes.TryGetValue(resourceId, out var lane)) return;
        foreach (var entry in RecurringOf(lane).Where(e => e.Action.Name == "monitor" && !WouldRepeatFailure(now, lane, e)))
        {
            // A running monitor may have checked before the event, so it must run again.
            if (entry.State == EntryState.Running) entry.IsHasty = true;
            else if (entry.State == EntryState.Idle) Hasten(now, entry);
        }

        HandleTimeout(now, effects);
    }

    /// <summary>
    /// Whether the cluster would count the result of an early run as a second failure. A dying service first gives an error and
    /// then "not running", and each of several monitors would report its end. An ignored failure starts no recovery, so the
    /// other monitors must still report.
    /// </summary>
    private static bool WouldRepeatFailure(Moment now, ResourceLane lane, QueueEntry entry) => RecurringOf(lane).Any(failed =>
        now.Elapsed - failed.NewFailureAt < FailureAftermath && (failed == entry || !IgnoresFailures(failed.Action)));

    private static bool IgnoresFailures(ResourceAction action) =>
        string.Equals(action.Parameters.GetValueOrDefault("CRM_meta_on_fail"), "ignore", StringComparison.OrdinalIgnoreCase);

    private void CancelEarlyRuns(Moment now, ResourceLane lane)
    {
        var early = RecurringOf(lane).Where(entry => !entry.MustReport && entry.RegularAt > now.Elapsed);
        foreach (var entry in early.Where(entry => WouldRepeatFailure(now, lane, entry)).ToList())
        {
            entry.IsHasty = false;
            lane.Waiting.Remove(entry);
            AwaitInterval(lane, entry);
        }
    }

    private void Hasten(Moment now, QueueEntry entry)
    {
        entry.IsHasty = false;
        var at = entry.HastenedTo is { } last && last + HastePause > now.Elapsed ? last + HastePause : now.Elapsed;
        if (entry.Deadline <= at) return;
        entry.HastenedTo = at;
        SetDeadline(entry, at);
    }
}
