using System.Threading.Channels;
using Mainstay.Incidents;
using Mainstay.Manager.Core;
using Microsoft.Extensions.Logging;

namespace Mainstay.Manager.Recording;

/// <summary>
/// Keeps the store of incidents up to date. The loop only queues observations. One task turns them into entries, and gives these to
/// one write at a time. While the disk is slow or full, the entries wait in memory.
/// </summary>
internal sealed partial class IncidentRecorder : IAsyncDisposable
{
    private const int QueueMax = 16 * 1024;
    private const int UnwrittenGrowthMax = 10_000;

    private static readonly TimeSpan GatherPeriod = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan RetryPeriod = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan RenewalPeriod = TimeSpan.FromMilliseconds(IncidentCoverage.RenewalMs);
    private static readonly TimeSpan EndLimit = TimeSpan.FromSeconds(2);

    // A null in the queue asks for the renewal of the coverage.
    private readonly Channel<StepObservation?> _queue = Channel.CreateBounded<StepObservation?>(QueueMax);
    private readonly CancellationTokenSource _ending = new();
    private readonly StepObserver _observer;
    private readonly IncidentCollector _collector;
    private readonly Action<IReadOnlyList<IncidentEntry>> _write;
    private readonly ILogger _logger;
    private readonly TimeProvider _clock;
    private readonly long _started;
    private readonly Task _running;

    // Only the loop uses this field.
    private bool _hasSkipped;

    // Only the task uses these fields.
    private IncidentBook _unwritten = new();
    private int _trimAt = UnwrittenGrowthMax;
    private Task<IncidentBook?>? _writing;
    private long? _failedAt;

    /// <summary>Starts the task. It passes the entries to <paramref name="write"/>, which may block or throw.</summary>
    public IncidentRecorder(
        ManagerIdentity identity,
        IReadOnlyList<ListedNode> nodes,
        Action<IReadOnlyList<IncidentEntry>> write,
        ILogger logger,
        TimeProvider clock)
    {
        _observer = new StepObserver(nodes);
        _collector = new IncidentCollector(identity, clock.GetUtcNow().ToUnixTimeMilliseconds());
        _write = write;
        _logger = logger;
        _clock = clock;
        _started = clock.GetTimestamp();
        _queue.Writer.TryWrite(null);
        _running = Task.Run(RunAsync);
    }

    private bool HasUnwritten => _unwritten.Entries.Count > 0;

    /// <summary>Observes a step. The loop calls this, so it neither waits nor throws.</summary>
    public void Add(CoreTime now, CoreInput input, ReadOnlySpan<CoreOutput> outputs, IManagerViews views)
    {
        try
        {
            if (_observer.Observe(now.WallMs, input, outputs, views) is { } step && !_hasSkipped)
            {
                _hasSkipped = !_queue.Writer.TryWrite(step);
            }
            else if (_hasSkipped && _queue.Reader.Count == 0 && !_ending.IsCancellationRequested)
            {
                _hasSkipped = false;
                _queue.Writer.TryWrite(StepObserver.Begin(now.WallMs, views));
            }
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            LogDefect(_logger, exception);
        }
    }

    /// <summary>Writes the remaining entries, but waits only briefly for the disk.</summary>
    public async ValueTask DisposeAsync()
    {
        _queue.Writer.TryWrite(null);
        if (!_queue.Writer.TryComplete()) return;
        await _ending.CancelAsync().ConfigureAwait(false);
        await _running.WaitAsync(EndLimit, _clock).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (_running.IsCompleted) _ending.Dispose();
    }

    [LoggerMessage(3055, LogLevel.Warning, "Incidents cannot be stored: {Reason}. This does not affect the cluster. Retrying")]
    private static partial void LogFailure(ILogger logger, string reason);

    [LoggerMessage(3056, LogLevel.Information, "Incidents are stored again")]
    private static partial void LogRecovery(ILogger logger);

    [LoggerMessage(3057, LogLevel.Warning, "An event is missing from the incidents. This does not affect the cluster. Please report it")]
    private static partial void LogDefect(ILogger logger, Exception exception);

    private async Task RunAsync()
    {
        using var renewal = _clock.CreateTimer(_ => _queue.Writer.TryWrite(null), state: null, RenewalPeriod, RenewalPeriod);
        while (!_ending.IsCancellationRequested)
        {
            Collect();
            if (_writing is { IsCompleted: true }) await EndWriteAsync().ConfigureAwait(false);
            var isPaused = _failedAt is { } failed && _clock.GetElapsedTime(failed) < RetryPeriod;
            if (_writing is null && !isPaused) BeginWrite();
            await Task.Delay(GatherPeriod, _clock, _ending.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (_writing is null && !HasUnwritten) await _queue.Reader.WaitToReadAsync(CancellationToken.None).ConfigureAwait(false);
        }

        Collect();
        await EndWriteAsync().ConfigureAwait(false);
        BeginWrite();
        await EndWriteAsync().ConfigureAwait(false);
    }

    private void Collect()
    {
        var isRenewalDue = false;
        for (var left = QueueMax; left > 0 && _queue.Reader.TryRead(out var step); left--)
        {
            try
            {
                if (step is null) isRenewalDue = true;
                else _collector.Take(step);
            }
            catch (Exception exception) when (exception is not OutOfMemoryException)
            {
                LogDefect(_logger, exception);
            }
        }

        var changes = _collector.TakeChanges(_clock.GetUtcNow().ToUnixTimeMilliseconds());
        if (changes is [{ Coverage: not null }] && !isRenewalDue) return;
        var runningMs = (long)_clock.GetElapsedTime(_started).TotalMilliseconds;
        _unwritten.Put(changes.Select(entry => entry with { RunningMs = runningMs }));
        if (_unwritten.Entries.Count < _trimAt) return;
        _unwritten = IncidentRetention.Trim(_unwritten);
        _trimAt = _unwritten.Entries.Count + UnwrittenGrowthMax;
    }

    // The write has its own thread, because a hanging disk must not hold one of those that run the loop.
    private void BeginWrite()
    {
        if (!HasUnwritten) return;
        var batch = _unwritten;
        var isRetry = _failedAt is not null;
        _unwritten = new IncidentBook();
        try
        {
            _writing = Task.Factory.StartNew(
                () => Write(batch, isRetry), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        }
        catch (TaskSchedulerException)
        {
            // The host has no thread to spare now. The next round tries again.
            _unwritten = batch;
        }
    }

    /// <summary>Returns the batch if it has to be written again.</summary>
    private IncidentBook? Write(IncidentBook batch, bool isRetry)
    {
        try
        {
            _write(batch.Entries);
            if (isRetry) LogRecovery(_logger);
            return null;
        }
        catch (Exception exception)
        {
            // This includes a lack of memory, which may be over at the next attempt.
            if (!isRetry) LogFailure(_logger, exception.Message);
            return batch;
        }
    }

    private async Task EndWriteAsync()
    {
        if (_writing is null) return;
        var refused = await _writing.ConfigureAwait(false);
        _writing = null;
        _failedAt = refused is null ? null : _clock.GetTimestamp();
        if (refused is null) return;
        refused.Put(_unwritten.Entries);
        _unwritten = refused;
    }
}
