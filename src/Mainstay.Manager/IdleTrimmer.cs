namespace Mainstay.Manager;

/// <summary>
/// Returns memory to the host after a burst of work, such as the probes of a large cluster. The runtime would keep it for ever.
/// A full collection stops all threads for about as long as a plan takes, so it waits for a quiet moment.
/// </summary>
internal sealed class IdleTrimmer
{
    private const long GrowthMinBytes = 8 << 20;
    private const long QuietBytesMax = 2 << 20;
    private const int QuietTicks = 2;

    private long _committedAfterTrim;
    private long _allocated;

    public async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            for (var tick = 0; tick < QuietTicks; tick++) await PollTick.NextAsync(stopping).ConfigureAwait(false);
            TrimIfQuiet();
        }
    }

    private void TrimIfQuiet()
    {
        var allocatedBefore = _allocated;
        _allocated = GC.GetTotalAllocatedBytes();
        if (_allocated - allocatedBefore > QuietBytesMax) return;

        // A collection costs time in proportion to the heap, so a large heap must grow by half first.
        var growth = GC.GetGCMemoryInfo().TotalCommittedBytes - _committedAfterTrim;
        if (growth < Math.Max(GrowthMinBytes, _committedAfterTrim / 2)) return;

        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        _committedAfterTrim = GC.GetGCMemoryInfo().TotalCommittedBytes;
    }
}
