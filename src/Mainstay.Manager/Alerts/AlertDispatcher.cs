using System.Collections.Concurrent;
using System.Threading.Channels;
using Mainstay.Agents.Alerts;
using Mainstay.Manager.Core;
using Microsoft.Extensions.Logging;

namespace Mainstay.Manager.Alerts;

/// <summary>
/// Runs one alert agent for each event, alert and recipient, in the order of the events. An agent delays only later
/// calls for the same recipient.
/// </summary>
internal sealed class AlertDispatcher(Func<AlertCall, Task<string?>> run, TimeProvider time, ILogger logger)
{
    /// <summary>How long an ending manager waits for alerts. The other nodes fence this one if its next manager comes too late.</summary>
    private static readonly TimeSpan EndWait = TimeSpan.FromSeconds(5);

    private readonly Channel<(CoreOutput Output, DateTimeOffset Time)> _inputs =
        Channel.CreateUnbounded<(CoreOutput, DateTimeOffset)>(new UnboundedChannelOptions { SingleReader = true });
    private readonly ConcurrentDictionary<(string Alert, string Recipient), AlertLane> _lanes = new();
    private AlertBook _book = AlertBook.Read(configuration: null);
    private long _sequence;

    /// <summary>Takes an <see cref="Alert"/> or new <see cref="ConfigureAlerts"/>; never blocks.</summary>
    public void Take(CoreOutput output) => _inputs.Writer.TryWrite((output, time.GetUtcNow()));

    /// <summary>Runs until <see cref="EndAsync"/>.</summary>
    public async Task RunAsync()
    {
        await foreach (var (output, at) in _inputs.Reader.ReadAllAsync().ConfigureAwait(false))
        {
            try
            {
                if (output is ConfigureAlerts configure) _book = AlertBook.Read(configure.Configuration);
                else if (output is Alert alert) Send(alert, at);
            }
            catch (Exception exception) when (exception is not OutOfMemoryException)
            {
                // Whatever is wrong with an alert, the cluster goes on.
                logger.AlertFailed(output.GetType().Name, exception.ToString());
            }
        }
    }

    /// <summary>Takes nothing more, and waits a few seconds for the calls that are left.</summary>
    /// <param name="running">The task of <see cref="RunAsync"/>.</param>
    /// <param name="hurry">Ends the wait.</param>
    public async Task EndAsync(Task running, CancellationToken hurry)
    {
        _inputs.Writer.TryComplete();
        await running.ConfigureAwait(false);
        if (_lanes.IsEmpty) return;
        try
        {
            await Task.WhenAll(_lanes.Values.Select(lane => lane.EndAsync())).WaitAsync(EndWait, time, hurry).ConfigureAwait(false);
        }
        catch (Exception exception) when (exception is TimeoutException or OperationCanceledException)
        {
            logger.AlertsLeft();
        }
    }

    private void Send(Alert alert, DateTimeOffset at)
    {
        foreach (var target in _book.For(alert, at.ToUnixTimeSeconds()))
        {
            var call = new AlertCall
            {
                Id = target.Id,
                Path = target.Path,
                Variables = AlertVariables.For(alert, target, at, ++_sequence),
                Timeout = target.Timeout,
            };
            _lanes.GetOrAdd((target.Id, target.Recipient), lane => new AlertLane(lane.Alert, run, time, logger)).Add(call);
        }
    }
}
