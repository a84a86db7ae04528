namespace Mainstay.Manager.Watchdog;

/// <summary>
/// Runs a keeper on threads of its own, so that neither a busy thread pool nor a slow disk delays a feeding.
/// </summary>
internal sealed class WatchdogThreads : IDisposable
{
    /// <summary>An armed device needs fewer looks. Withdrawn evidence must still be noticed within 5 seconds.</summary>
    private const int PeriodsPerLookWhileArmed = 2;

    private static readonly TimeSpan LookPeriod = TimeSpan.FromSeconds(2);

    private readonly WatchdogKeeper _keeper;
    private readonly FeedingPriority _priority;
    private readonly AutoResetEvent _ordered = new(initialState: false);
    private readonly ManualResetEventSlim _ending = new(initialState: false, spinCount: 0);
    private readonly Thread _feeding;
    private readonly Thread _looking;

    public WatchdogThreads(WatchdogKeeper keeper, FeedingPriority priority)
    {
        _priority = priority;
        _keeper = keeper;
        _keeper.Ordered += Wake;
        _feeding = new Thread(Feed) { IsBackground = true, Name = "watchdog" };
        _looking = new Thread(Look) { IsBackground = true, Name = "watchdog-look" };
        _feeding.Start();
        _looking.Start();
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _keeper.Ordered -= Wake;
        _ending.Set();
        _ordered.Set();
        _looking.Join();
        _feeding.Join();
        _ordered.Dispose();
        _ending.Dispose();
    }

    private void Wake(object? sender, EventArgs e) => _ordered.Set();

    private void Feed()
    {
        while (!_ending.IsSet)
        {
            _priority.Follow(_keeper.IsCounting);
            _ordered.WaitOne(_keeper.Step());
        }
    }

    private void Look()
    {
        for (var period = 0L; !_ending.Wait(LookPeriod); period++)
        {
            if (_keeper.IsArmed && period % PeriodsPerLookWhileArmed != 0) continue;
            try
            {
                _keeper.Look();
            }
            catch (IOException)
            {
                // A lack of descriptors or a read error must not end the manager. The last result stays valid until the
                // next inspection.
            }
        }
    }
}
