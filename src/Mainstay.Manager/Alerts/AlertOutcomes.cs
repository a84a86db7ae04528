using Mainstay.Agents.Alerts;
using Mainstay.Client;

namespace Mainstay.Manager.Alerts;

/// <summary>Remembers the alerts whose last call has failed, for the health check. It is thread-safe.</summary>
internal sealed class AlertOutcomes(Func<AlertCall, Task<string?>> run, TimeProvider time)
{
    /// <summary>A quiet cluster calls no alert, so a failure cannot wait for a success to end it.</summary>
    private static readonly TimeSpan s_memory = TimeSpan.FromDays(1);

    private readonly Lock _gate = new();
    private readonly Dictionary<(string Alert, string? Recipient), (AlertFailure Failure, long Timestamp)> _failures = [];

    /// <summary>The failures of the last day; null for none.</summary>
    public IReadOnlyList<AlertFailure>? Failures
    {
        get
        {
            lock (_gate)
            {
                var recent = _failures.Values.Where(entry => time.GetElapsedTime(entry.Timestamp) < s_memory).ToList();
                return recent.Count == 0 ? null : recent.ConvertAll(entry => entry.Failure);
            }
        }
    }

    /// <summary>Runs a call, and returns its problem or null.</summary>
    public async Task<string?> RunAsync(AlertCall call)
    {
        var problem = await run(call).ConfigureAwait(false);
        var key = (call.Id, call.Variables.GetValueOrDefault("CRM_alert_recipient"));
        lock (_gate)
        {
            var since = _failures.Remove(key, out var earlier) ? earlier.Failure.Since : time.GetUtcNow().ToUnixTimeSeconds();
            if (problem is not null) _failures[key] = (new AlertFailure(call.Id, problem, since), time.GetTimestamp());
        }

        return problem;
    }
}
