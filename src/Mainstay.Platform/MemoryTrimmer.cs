namespace Mainstay.Platform;

/// <summary>
/// Returns memory to the host after a burst of work. The runtime would keep it for the next burst, but the host's services need it more.
/// A full collection stops all threads, so the ring daemon must not use this. The manager has a more careful one.
/// </summary>
public sealed class MemoryTrimmer : IDisposable
{
    private static readonly TimeSpan s_period = TimeSpan.FromSeconds(1);
    private readonly ITimer _timer;
    private long _bytesAfterTrim;

    /// <summary>Begins to watch the heap of this process.</summary>
    public MemoryTrimmer(TimeProvider clock) => _timer = clock.CreateTimer(_ => TrimIfGrown(), null, s_period, s_period);

    /// <summary>The least growth that causes a collection.</summary>
    public long GrowthMinBytes { get; init; } = 4 << 20;

    /// <inheritdoc/>
    public void Dispose() => _timer.Dispose();

    private void TrimIfGrown()
    {
        // A collection costs time in proportion to the heap, so a large heap must grow by a quarter first.
        var growth = GC.GetGCMemoryInfo().TotalCommittedBytes - _bytesAfterTrim;
        if (growth < Math.Max(GrowthMinBytes, _bytesAfterTrim / 4)) return;
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        _bytesAfterTrim = GC.GetGCMemoryInfo().TotalCommittedBytes;
    }
}
