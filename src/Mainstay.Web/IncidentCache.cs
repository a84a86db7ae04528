namespace Mainstay.Web;

/// <summary>
/// The incidents of one session. The node reads its whole store for each answer, so this asks only after something has
/// happened, and only about the time that can have changed.
/// </summary>
public sealed class IncidentCache(LiveFeed feed, TimeProvider clock)
{
    // The manager stores an incident within a second.
    private const long RecordingDelayMs = 1500;
    private const long PauseDuringRecoveryMs = 10_000;
    private const long OverlapMs = 60_000;

    private readonly Lock _gate = new();
    private Task<IncidentList>? _reading;
    private IncidentList? _known;
    private long _readAt;

    /// <summary>The incidents of the time in which an acknowledgement is remembered, the newest first.</summary>
    /// <exception cref="ApiException">The node has no recording, or does not show it to this user.</exception>
    public Task<IncidentList> ReadAsync()
    {
        lock (_gate)
        {
            var now = clock.GetUtcNow().ToUnixTimeMilliseconds();
            if (_reading is null || (_reading.IsCompleted && IsOutdated(now))) _reading = RefreshAsync(now);
            return _reading;
        }
    }

    private bool IsOutdated(long now)
    {
        var hasFailed = !_reading!.IsCompletedSuccessfully;
        if ((hasFailed || feed.State.IsBusy) && now - _readAt < PauseDuringRecoveryMs) return false;
        if (hasFailed) return true;

        // Only trouble begins an incident, but any event can end one.
        var isOpen = _known!.Incidents.Any(incident => incident.State == IncidentStates.Open);
        return (isOpen ? feed.LastEventAt : feed.LastTroubleAt) + RecordingDelayMs > _readAt;
    }

    private async Task<IncidentList> RefreshAsync(long now)
    {
        var oldest = now - (IncidentAcknowledgement.LifetimeDays * TimeSpan.MillisecondsPerDay);
        var settled = IncidentSeries.Unfold(_known?.Incidents ?? []);
        var open = settled.Where(incident => incident.State == IncidentStates.Open).Select(incident => incident.Detected);
        var from = _known is null || _reading?.IsCompletedSuccessfully != true ? oldest : open.Append(_readAt - OverlapMs).Min();
        _readAt = now;
        var fresh = await feed.Api.GetAsync<IncidentList>($"/incidents?from={from}");
        var earlier = settled.Where(incident => incident.Detected < from && incident.Detected >= oldest);
        var incidents = IncidentSeries.Fold([.. IncidentSeries.Unfold(fresh.Incidents), .. earlier]);
        return _known = fresh with { Incidents = incidents, Since = _known?.Since ?? fresh.Since };
    }
}
