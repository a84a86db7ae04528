using System.Diagnostics;
using System.Threading.RateLimiting;
using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Reports;

namespace Mainstay.Node.Api;

/// <summary>
/// Limits the workers, because the node has services to run. Reads, plans and writes have separate slots and queues.
/// </summary>
internal sealed class WorkerPool(Func<ProcessStartInfo> prepare, TimeProvider clock) : IDisposable
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(5);

    // A write waits up to 30 minutes for the resources that it deletes to stop.
    private static readonly TimeSpan s_writeTimeout = TimeSpan.FromMinutes(35);

    // A worker gives a silent daemon up after 5 s at the earliest. That may leave a blocked thread or a socket behind.
    private static readonly TimeSpan s_soundAnswerTime = TimeSpan.FromSeconds(4);

    private readonly IdleWorkers _idle = new(clock);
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
        var order = OwnOrder(WorkOrder.IsUnderAcls, user);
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

    /// <summary>The text of the metrics. A scrape takes no slot, so that slow requests cannot make it fail.</summary>
    /// <exception cref="ApiException">The worker has failed.</exception>
    public async Task<string> ReadMetricsAsync()
    {
        // The worker ends the programs that hang on a dead disk, so it goes on after its caller has given up.
        var json = await RunAsync(OwnOrder(WorkOrder.Metrics, user: ""), s_timeout, CancellationToken.None);
        return ContractJson.Read<string>(json);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _idle.Dispose();
        _reads.Dispose();
        _plans.Dispose();
        _writes.Dispose();
        _accessChecks.Dispose();
    }

    private static WorkOrder OwnOrder(string operation, string user) =>
        new(operation, new Dictionary<string, string>(StringComparer.Ordinal), user, Scopes: []) { KeepsWorker = true };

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
        var resumed = order.KeepsWorker ? await _idle.TryResumeAsync(order) : null;
        var worker = resumed ?? Start(order);
        var begun = clock.GetTimestamp();
        var isReusable = false;
        try
        {
            var json = await ReadResultAsync(worker, timeout, cancellation);
            isReusable = order.KeepsWorker && clock.GetElapsedTime(begun) < s_soundAnswerTime;
            return json;
        }
        finally
        {
            if (isReusable) _idle.Keep(worker, order);
            else worker.Dispose();
        }
    }

    private static async Task<string> ReadResultAsync(Worker worker, TimeSpan timeout, CancellationToken cancellation)
    {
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
