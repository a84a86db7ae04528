using Mainstay.Api;

namespace Mainstay.Node.Api;

/// <summary>
/// The workers that wait for another order, because the start of a process costs more than most answers. A worker
/// serves only one caller with one set of scopes.
/// </summary>
internal sealed class IdleWorkers(TimeProvider clock) : IDisposable
{
    private const int CountMax = 4;
    private const long PrivateBytesMax = 48 << 20;

    private readonly List<Entry> _entries = [];
    private readonly Lock _gate = new();
    private bool _isClosed;

    /// <summary>How long a worker waits. It outlasts the minute between two scrapes of a Prometheus with defaults.</summary>
    public static TimeSpan Lifetime { get; } = TimeSpan.FromSeconds(75);

    /// <summary>Passes an order to a waiting worker of its caller. Returns null if none has accepted it.</summary>
    public async Task<Worker?> TryResumeAsync(WorkOrder order)
    {
        if (Take(entry => entry.Owner == OwnerOf(order)) is not { } worker) return null;
        if (!worker.IsOutdated && await worker.TryResumeAsync(order, clock)) return worker;
        worker.Dispose();
        return null;
    }

    /// <summary>Takes over a worker that has answered an order. The one that has waited longest makes room.</summary>
    public void Keep(Worker worker, WorkOrder order)
    {
        var isTooLarge = worker.PrivateBytes > PrivateBytesMax;
        lock (_gate)
        {
            if (_isClosed || isTooLarge)
            {
                worker.Dispose();
                return;
            }

            if (_entries.Count == CountMax) End(_entries[0].Worker);
            var expiry = clock.CreateTimer(_ => End(worker), state: null, Lifetime, Timeout.InfiniteTimeSpan);
            _entries.Add(new Entry(OwnerOf(order), worker, expiry));
        }
    }

    /// <summary>Ends all waiting workers.</summary>
    public void Dispose()
    {
        lock (_gate)
        {
            _isClosed = true;
            while (_entries.Count > 0) End(_entries[0].Worker);
        }
    }

    private static Owner OwnerOf(WorkOrder order) => new(order.User, order.Caller, string.Join(' ', order.Scopes));

    private void End(Worker worker) => Take(entry => entry.Worker == worker)?.Dispose();

    // The newest worker is used again, so that the others of a burst expire.
    private Worker? Take(Predicate<Entry> matches)
    {
        lock (_gate)
        {
            if (_entries.FindLast(matches) is not { } entry) return null;
            _entries.Remove(entry);
            entry.Expiry.Dispose();
            return entry.Worker;
        }
    }

    private sealed record Owner(string User, string? Caller, string Scopes);

    private sealed record Entry(Owner Owner, Worker Worker, ITimer Expiry);
}
