namespace Mainstay.Manager;

/// <summary>Lets the manager's periodic checks share one wake-up, which costs more than most of them.</summary>
internal static class PollTick
{
    private const int PeriodMs = 2000;

    /// <summary>Waits for the next tick that is at least half a period away.</summary>
    public static Task NextAsync(CancellationToken stopping) => Task.Delay(DelayMs(Environment.TickCount64), stopping);

    internal static int DelayMs(long nowMs)
    {
        var delay = PeriodMs - (int)(nowMs % PeriodMs);
        return delay < PeriodMs / 2 ? delay + PeriodMs : delay;
    }
}
