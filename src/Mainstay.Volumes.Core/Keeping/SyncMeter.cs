namespace Mainstay.Volumes.Core.Keeping;

/// <summary>Estimates the end of a resync or a comparison. It changes rarely, because each report wakes the other keeper.</summary>
internal sealed class SyncMeter
{
    private const long PeriodMs = 2000;

    private (DrbdActivity Activity, long Time, double Percent)? _start;
    private (SyncProgress Progress, long Time)? _last;

    public SyncProgress? Measure(DrbdFacts drbd, long now)
    {
        if (drbd.Activity is DrbdActivity.None or DrbdActivity.Negotiating)
        {
            _start = null;
            _last = null;
            return null;
        }

        if (_start?.Activity != drbd.Activity || drbd.DonePercent < _start.Value.Percent) _start = (drbd.Activity, now, drbd.DonePercent);
        if (_last is { } last && now - last.Time < PeriodMs) return last.Progress;
        var gained = drbd.DonePercent - _start.Value.Percent;
        var seconds = (now - _start.Value.Time) / 1000.0;
        long? left = gained > 0 ? (long)Math.Ceiling(seconds * (100 - drbd.DonePercent) / gained) : null;
        _last = (new SyncProgress(drbd.Activity == DrbdActivity.Verifying, (int)drbd.DonePercent, left), now);
        return _last.Value.Progress;
    }
}
