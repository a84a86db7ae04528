namespace Mainstay.Platform;

/// <summary>
/// Starts the runtime's threads in advance, so that a daemon keeps working when the host cannot create more threads.
/// </summary>
public static class ThreadReserve
{
    /// <summary>Starts the timer's thread and the pool's minimum of workers. <c>Daemon.targets</c> makes the pool keep them.</summary>
    public static void Fill()
    {
        ThreadPool.GetMinThreads(out var count, out _);

        // Each worker waits for all others, so the pool needs a thread for each.
        using var meeting = new Barrier(count);
        var workers = Enumerable.Range(0, count).Select(_ => Task.Run(() => meeting.SignalAndWait()));
        Task.WhenAll(workers.Append(Task.Delay(1))).GetAwaiter().GetResult();
    }
}
