namespace Mainstay.Agents.Queueing;

/// <summary>Runs monitors before their interval has elapsed.</summary>
internal sealed partial class ActionQueue
{
    /// <summary>
    /// The minimum time between two early monitors. It keeps short-lived helper processes of a service from causing a
    /// flood of monitors.
    /// </summary>
    public static readonly TimeSpan HastePause = TimeSpan.FromSeconds(1);

    /// <summary>Runs a resource's monitors early, for example because one of its processes has exited.</summary>
    public void LookAt(Moment now, string resourceId, List<QueueEffect> effects)
    {
        if (!_lanes.TryGetValue(resourceId, out var lane)) return;
        if (RecurringOf(lane).Any(static entry => entry.HasNewFailure)) return;
        foreach (var entry in RecurringOf(lane).Where(static e => e.Action.Name == "monitor"))
        {
            // A running monitor may have checked before the event, so it must run again.
            if (entry.State == EntryState.Running) entry.IsHasty = true;
            else if (entry.State == EntryState.Idle) Hasten(now, entry);
        }

        HandleTimeout(now, effects);
    }

    /// <summary>
    /// The cluster already knows of the failure, and would count the result of an early run as a second one. A dying service
    /// first gives an error and then "not running", and each of several monitors would report its end.
    /// </summary>
    private void CancelEarlyRuns(Moment now, ResourceLane lane)
    {
        foreach (var entry in RecurringOf(lane).Where(entry => !entry.MustReport && entry.RegularAt > now.Elapsed).ToList())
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
