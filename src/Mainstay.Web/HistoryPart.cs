namespace Mainstay.Web;

/// <summary>A component that shows the recorded events together with those that have just happened.</summary>
public abstract class HistoryPart : LivePart
{
    protected int Hours { get; set; } = 24;

    /// <summary>The events of the period; null until they are read.</summary>
    protected HistoryView? History =>
        Recorded is { } past ? past with { Events = [.. past.Events, .. After(past)] } : null;

    // The feed keeps a hundred events: the recording is read again before one could fall between the two.
    protected override object Key => (State.Condition, Visitor.Feed.Count / 50);

    private HistoryView? Recorded { get; set; }

    /// <summary>The matching events, the newest first. Without the recording, these are the live ones.</summary>
    protected List<EventView>? Events(Func<EventView, bool> matches)
    {
        if (History is { } history) return [.. history.Events.Where(matches).Reverse()];
        return Problem is null ? null : [.. Visitor.Feed.Events.Where(matches)];
    }

    protected override async Task LoadAsync()
    {
        var from = Clock.GetUtcNow().AddHours(-Hours).ToUnixTimeMilliseconds();
        Recorded = await Api.GetAsync<HistoryView>($"/history?from={from}");
    }

    // The recording is written once a second. What is newer comes from the live events.
    private IEnumerable<EventView> After(HistoryView past)
    {
        var latest = past.Events.TakeLast(20).ToList();
        bool IsRecorded(EventView live) => latest.Exists(known =>
            live.Time <= known.Time || (live.Text == known.Text && live.Time - known.Time < 1000));
        return Visitor.Feed.Events.TakeWhile(live => !IsRecorded(live)).Reverse();
    }
}
