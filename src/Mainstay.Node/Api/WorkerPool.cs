using System.Diagnostics;
using System.Threading.RateLimiting;
using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Reports;

namespace Mainstay.Node.Api;

/// <summary>
/// Limits the workers, because the node has services to run. Reads, plans and writes have separate slots and queues.
/// </summary>
internal sealed class WorkerPool(Func<ProcessStartInfo> prepare) : IDisposable
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(5);

    // A write waits up to 30 minutes for the resources that it deletes to stop.
    private static readonly TimeSpan s_writeTimeout = TimeSpan.FromMinutes(35);

    private readonly ConcurrencyLimiter _reads = Slots(running: 4, waiting: 32);
    private readonly ConcurrencyLimiter _plans = Slots(running: 2, waiting: 16);
    private readonly ConcurrencyLimiter _writes = Slots(running: 4, waiting: 32);

    // A refusal here would look like a missing permission, so these checks wait as long as their connections do.
    private readonly ConcurrencyLimiter _accessChecks = Slots(running: 2, waiting: int.MaxValue);

    /// <summary>Starts a worker without a slot, for a caller that has its own limit.</summary>
    public Worker Start(WorkOrder order) => new(prepare(), order);

    /// <summary>The result of an order, as JSON.</summary>
    /// <exception cref="ApiException">The worker has refused, or the queue is full.</exception>
    public async Task<string> AskAsync(ApiExecution execution, WorkOrder order, CancellationToken cancellation)
    {
        var slots = execution switch
        {
            ApiExecution.Read => _reads,
            ApiExecution.Plan => _plans,
            ApiExecution.Write => _writes,
            _ => throw new ArgumentOutOfRangeException(nameof(execution)),
        };
        using var lease = await slots.AcquireAsync(permitCount: 1, cancellation);
        if (!lease.IsAcquired)
        {
            throw new ApiException(ApiCodes.TooMany, Message.Of(
                "api-overloaded",
                "too many requests of this kind wait on this node: try again later, or ask another node"));
        }

        // A write that has begun is completed even if its caller disconnects.
        return execution == ApiExecution.Write
            ? await RunAsync(order, s_writeTimeout, CancellationToken.None)
            : await RunAsync(order, s_timeout, cancellation);
    }

    /// <summary>Whether ACLs restrict a user now. Returns true if the check fails.</summary>
    public async Task<bool> IsUnderAclsAsync(string user)
    {
        var order =
            new WorkOrder(WorkOrder.IsUnderAcls, new Dictionary<string, string>(StringComparer.Ordinal), user, []);
        try
        {
            using var lease = await _accessChecks.AcquireAsync();
            return await RunAsync(order, s_timeout, CancellationToken.None) != "false";
        }
        catch (Exception error) when (error is ApiException or HostException)
        {
            return true;
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _reads.Dispose();
        _plans.Dispose();
        _writes.Dispose();
        _accessChecks.Dispose();
    }

    private static ConcurrencyLimiter Slots(int running, int waiting) =>
        new(new ConcurrencyLimiterOptions { PermitLimit = running, QueueLimit = waiting });

    private static async Task<(string Word, string Json)> ReadAsync(
        Worker worker, TimeSpan timeout, CancellationToken cancellation)
    {
        try
        {
            return await worker.ReadAsync(cancellation).WaitAsync(timeout, cancellation) ?? throw Worker.Ended();
        }
        catch (TimeoutException)
        {
            throw new ApiException(ApiCodes.Unreachable, Message.Of(
                "api-worker-timeout",
                $"no answer in {timeout.TotalMinutes:minutes} minutes: 'mainstay doctor' may show why"));
        }
    }

    private async Task<string> RunAsync(WorkOrder order, TimeSpan timeout, CancellationToken cancellation)
    {
        using var worker = Start(order);
        ApiReport? aftermath = null;
        try
        {
            while (true)
            {
                var (word, json) = await ReadAsync(worker, timeout, cancellation);
                if (word != WorkOrder.Aftermath) return json;
                aftermath = ContractJson.Read<ApiReport>(json);
            }
        }
        catch (ApiException failure)
            when (aftermath is not null && failure.Problem.Reports.All(report => report.Code != aftermath.Code))
        {
            throw new ApiException([.. failure.Problem.Reports, aftermath]);
        }
    }
}
