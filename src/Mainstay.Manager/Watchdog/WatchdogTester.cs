using Mainstay.Platform.Watchdog;

namespace Mainstay.Manager.Watchdog;

/// <summary>
/// Starts the watchdog, never feeds it, and notes on the disk how long the host stays alive. If the host is reset,
/// <see cref="EvidenceStore"/> draws the conclusion from the last note after the boot.
/// </summary>
internal sealed class WatchdogTester(IWatchdogHost host, WatchdogFiles files, WatchdogSettings settings)
{
    private const int NoteMs = 200;

    /// <summary>The tester waits this much longer than twice the timeout before it gives up.</summary>
    private const int MarginMs = 3000;

    private const int FeederWaitMs = 30_000;

    private readonly EvidenceStore _store = new(files);
    private readonly WatchdogDescription _description = host.Inspect(settings.Device);

    /// <summary>Runs the test. It returns only if the host was not reset.</summary>
    /// <param name="id">Names the test.</param>
    /// <param name="now">The date of the test.</param>
    /// <param name="interrupted">Ends the test without a verdict.</param>
    public void Run(string id, DateTimeOffset now, CancellationToken interrupted)
    {
        var evidence = _store.Read(_description);
        var test =
            new WatchdogTestRun(id, now, WatchdogTestOutcome.Running, settings.TimeoutSeconds * 1000, AliveMs: 0);
        File.WriteAllText(files.TestMarker, id);
        _store.Write(evidence.With(test));
        try
        {
            using var device = TakeDevice();
            try
            {
                test = Starve(device, evidence, test, interrupted);

                // The result is stored before the device is touched, because a late reset may still come.
                _store.Write(evidence.With(test));
            }
            finally
            {
                GiveUp(device);
            }
        }
        catch (Exception exception) when (exception is IOException or NotSupportedException)
        {
            var reason = $"{_description.Device} cannot be tested: {exception.Message}";
            _store.Write(evidence.With(test with { Outcome = WatchdogTestOutcome.Inconclusive, Reason = reason }));
        }
    }

    private WatchdogTestRun Starve(
        IWatchdogDevice device, WatchdogEvidence evidence, WatchdogTestRun test, CancellationToken interrupted)
    {
        if (!device.HasMagicClose && device.TryStop())
        {
            throw WatchdogErrors.Refusal(WatchdogInspector.StopsAtClose(_description));
        }

        _ = device.TrySetTimeout(settings.TimeoutSeconds);
        test = test with { TimeoutMs = (device.TimeoutSeconds ?? settings.TimeoutSeconds) * 1000 };
        device.Feed();
        var fedAtMs = host.NowMs;
        while (!interrupted.IsCancellationRequested)
        {
            test = test with { AliveMs = host.NowMs - fedAtMs };
            if (test.AliveMs > (2L * test.TimeoutMs) + MarginMs)
            {
                return test with { Outcome = WatchdogTestOutcome.Failed };
            }

            _store.Write(evidence.With(test));
            host.Sleep(NoteMs);
        }

        return test with { Outcome = WatchdogTestOutcome.Inconclusive, Reason = "the tester was told to end" };
    }

    /// <summary>Opens the device. A feeder gives it back when it sees a permit.</summary>
    private IWatchdogDevice TakeDevice()
    {
        if (!host.HasFeeder(_description)) return host.Open(_description);
        using var permit = new PermitFile(files);
        permit.Write(new FeedingPermit(0, IsIdle: true), _description.Device);
        try
        {
            WaitUntil(() => !host.HasFeeder(_description));
            return host.Open(_description);
        }
        finally
        {
            permit.Delete();
        }
    }

    private void GiveUp(IWatchdogDevice device)
    {
        if (device.TryStop()) return;
        WatchdogFeeder.RaiseTimeout(device);
        host.StartFeeder(_description.Device);
        WaitUntil(() =>
        {
            device.Feed();
            return host.HasFeeder(_description);
        });
    }

    private void WaitUntil(Func<bool> isDone)
    {
        var limitMs = host.NowMs + FeederWaitMs;
        while (!isDone() && host.NowMs < limitMs) host.Sleep(NoteMs);
    }
}
