using System.Diagnostics;
using Mainstay.Manager.Core;
using Microsoft.Extensions.Logging;
using Microsoft.Win32.SafeHandles;

namespace Mainstay.Manager.Watchdog;

/// <summary>
/// Feeds the watchdog on a thread of its own, exactly as long as the core has allowed. What the manager that ran before was allowed holds
/// until the core has a say. A device that an sbd feeds is left alone.
/// </summary>
internal sealed class WatchdogKeeper : IDisposable
{
    private static readonly TimeSpan LookPeriod = TimeSpan.FromSeconds(5);

    private readonly WatchdogSettings _settings;
    private readonly string _permitPath;
    private readonly ILogger _logger;
    private readonly Lock _gate = new();
    private readonly ManualResetEventSlim _changed = new();
    private readonly Thread _thread;
    private Action<WatchdogFacts>? _report;
    private WatchdogDevice? _device;
    private SafeFileHandle? _permitFile;
    private FeedingPermit? _permit;
    private WatchdogState _state;
    private bool _hasFailed;
    private volatile bool _isEnding;

    public WatchdogKeeper(WatchdogSettings settings, string runDirectory, ILogger logger)
    {
        _settings = settings;
        _permitPath = Path.Combine(runDirectory, "watchdog.permit");
        _logger = logger;
        _thread = new Thread(Run) { IsBackground = true, Name = "watchdog", Priority = ThreadPriority.Highest };
    }

    /// <summary>The host's monotonic clock.</summary>
    private static long NowMs => (long)Stopwatch.GetElapsedTime(0).TotalMilliseconds;

    /// <summary>Takes over a device that is counting already; to be called as soon as the process runs.</summary>
    public void Start()
    {
        lock (_gate)
        {
            _permit = FeedingPermit.Read(_permitPath);
            if (_permit is { } left && (left.IsIdle || left.UntilMs > NowMs)) Open();
            else Look();
        }

        _thread.Start();
    }

    /// <summary>Tells now and from now on what there is.</summary>
    public void Report(Action<WatchdogFacts> report)
    {
        lock (_gate)
        {
            _report = report;
            long? held = _permit is { } left ? left.UntilMs - NowMs : null;
            report(Facts with { HeldForMs = held, WasIdle = _permit?.IsIdle == true });
        }
    }

    /// <summary>The core's order, with the time it has now.</summary>
    public void Order(FeedWatchdog order, long coreNowMs)
    {
        lock (_gate)
        {
            if (_state == WatchdogState.Available && order.UntilMs > coreNowMs) Open();
            if (_state != WatchdogState.Armed) return;
            var permit = new FeedingPermit(NowMs + order.UntilMs - coreNowMs, order.IsIdle);

            // The file never says less than what is done: an extension is written before it counts, and a cut after it.
            if (permit.UntilMs < _permit?.UntilMs) _permit = permit;
            _permitFile ??= File.OpenHandle(_permitPath, FileMode.OpenOrCreate, FileAccess.Write);
            permit.Write(_permitFile);
            _permit = permit;
        }

        _changed.Set();
    }

    /// <summary>Nobody counts on this node's reset any more.</summary>
    public void Release()
    {
        lock (_gate)
        {
            _permit = null;
            _permitFile?.Dispose();
            _permitFile = null;
            File.Delete(_permitPath);
            if (_device is null) return;
            _device.Disarm();
            _device.Dispose();
            _device = null;
            _logger.WatchdogReleased(_settings.Device);
            Become(WatchdogState.Available);
        }
    }

    /// <summary>The process ends. A device that was not released goes on counting.</summary>
    public void Dispose()
    {
        _isEnding = true;
        _changed.Set();
        if (_thread.IsAlive) _thread.Join();
        _device?.Dispose();
        _permitFile?.Dispose();
        _changed.Dispose();
    }

    private WatchdogFacts Facts => new(_state, _device?.TimeoutMs ?? (_settings.TimeoutSeconds * 1000));

    private void Run()
    {
        var lookedAt = NowMs;
        while (!_isEnding)
        {
            lock (_gate)
            {
                Feed();
                if (_device is null && NowMs - lookedAt >= LookPeriod.TotalMilliseconds)
                {
                    lookedAt = NowMs;
                    Look();
                }
            }

            _changed.Wait(_device is null ? LookPeriod : Period);
            _changed.Reset();
        }
    }

    private TimeSpan Period => TimeSpan.FromMilliseconds(Math.Clamp((_device?.TimeoutMs ?? 0) / 8, 100, 1000));

    private void Feed()
    {
        if (_permit is not { } permit) return;

        // Until the core speaks, nothing can begin to run here.
        var isAllowed = permit.UntilMs > NowMs || (permit.IsIdle && _report is null);
        if (_device is null || !isAllowed) return;
        try
        {
            _device.Feed();
        }
        catch (IOException exception)
        {
            _logger.WatchdogFails(_settings.Device, exception.Message);
        }
    }

    private void Open()
    {
        if (_device is not null) return;
        if (SbdDaemon.IsRunning || SbdDaemon.IsEnabled)
        {
            Look();
            return;
        }

        try
        {
            _device = WatchdogDevice.Open(_settings);
            _device.Feed();
            if (_device.IsTimeoutKnown) _logger.WatchdogOpened(_settings.Device, _device.TimeoutMs / 1000);
            else _logger.WatchdogOpenedBlindly(_settings.Device, _device.TimeoutMs / 1000);
            Become(WatchdogState.Armed);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            if (!_hasFailed) _logger.WatchdogFails(_settings.Device, exception.Message);
            _hasFailed = true;
            Become(SbdDaemon.IsRunning ? WatchdogState.Foreign : WatchdogState.None);
        }
    }

    /// <summary>Looks who could feed a device: sbd may come later, or go.</summary>
    private void Look()
    {
        if (SbdDaemon.IsRunning || SbdDaemon.IsEnabled) Become(WatchdogState.Foreign);
        else if (_hasFailed || !File.Exists(_settings.Device)) Become(WatchdogState.None);
        else Become(WatchdogState.Available);
    }

    private void Become(WatchdogState state)
    {
        if (state == _state) return;
        _state = state;
        if (state == WatchdogState.Foreign) _logger.WatchdogLeftToSbd(_settings.Device);
        _report?.Invoke(Facts);
    }
}
