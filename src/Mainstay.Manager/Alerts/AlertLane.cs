using System.Diagnostics.CodeAnalysis;
using System.Threading.Channels;
using Mainstay.Agents.Alerts;
using Microsoft.Extensions.Logging;

namespace Mainstay.Manager.Alerts;

/// <summary>
/// Runs the calls of one alert for one recipient in sequence, so that notifications keep the order of the events. If a
/// call is slow, later calls run in parallel with it, up to a limit. A hanging agent therefore delays later alerts only
/// briefly, and cannot exhaust the host while a resource fails repeatedly.
/// </summary>
[SuppressMessage("Design", "CA1001", Justification = "a semaphore without a wait handle holds nothing")]
internal sealed class AlertLane
{
    /// <summary>The maximum number of concurrent calls.</summary>
    public const int RunningMax = 32;

    /// <summary>The maximum number of queued calls. A further call displaces the oldest.</summary>
    public const int WaitingMax = 1000;

    /// <summary>How long a call waits for the one before.</summary>
    public static readonly TimeSpan QueueTimeout = TimeSpan.FromSeconds(5);

    private readonly Channel<AlertCall> _waiting;
    private readonly SemaphoreSlim _places = new(RunningMax);
    private readonly Func<AlertCall, Task<string?>> _run;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly Task _pump;

    public AlertLane(string id, Func<AlertCall, Task<string?>> run, TimeProvider time, ILogger logger)
    {
        _run = run;
        _time = time;
        _logger = logger;
        _waiting = Channel.CreateBounded<AlertCall>(
            new BoundedChannelOptions(WaitingMax) { FullMode = BoundedChannelFullMode.DropOldest, SingleReader = true },
            _ => logger.AlertDropped(id));
        _pump = PumpAsync();
    }

    public void Add(AlertCall call) => _waiting.Writer.TryWrite(call);

    /// <summary>Takes nothing more; completes when the last call has ended.</summary>
    public async Task EndAsync()
    {
        _waiting.Writer.TryComplete();
        await _pump.ConfigureAwait(false);
        for (var place = 0; place < RunningMax; place++) await _places.WaitAsync().ConfigureAwait(false);
    }

    private async Task PumpAsync()
    {
        await foreach (var call in _waiting.Reader.ReadAllAsync().ConfigureAwait(false))
        {
            await _places.WaitAsync().ConfigureAwait(false);
            try
            {
                await CallAsync(call).WaitAsync(QueueTimeout, _time).ConfigureAwait(false);
            }
            catch (TimeoutException)
            {
                // The call continues in the background until its own timeout.
            }
        }
    }

    private async Task CallAsync(AlertCall call)
    {
        try
        {
            if (await _run(call).ConfigureAwait(false) is { } problem) _logger.AlertFailed(call.Id, problem);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            _logger.AlertFailed(call.Id, exception.Message);
        }
        finally
        {
            _places.Release();
        }
    }
}
