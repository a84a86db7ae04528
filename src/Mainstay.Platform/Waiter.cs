namespace Mainstay.Platform;

/// <summary>Blocks a thread while it waits for something that sends no event, such as another process's socket or lock.</summary>
/// <param name="clock">Measures the limits and the pauses.</param>
/// <param name="cancellation">Ends every wait at once.</param>
public sealed class Waiter(TimeProvider clock, CancellationToken cancellation)
{
    private const int PauseMinMs = 10;
    private const int PauseMaxMs = 200;

    /// <summary>Waits in real time, for a step that has to finish even if its caller gives up.</summary>
    public static Waiter Uninterrupted { get; } = new(TimeProvider.System, CancellationToken.None);

    /// <summary>Ends every wait at once.</summary>
    public CancellationToken Cancellation => cancellation;

    /// <summary>Checks a condition until it holds. It is checked at least once.</summary>
    /// <param name="limit">How long to wait.</param>
    /// <param name="condition">The condition.</param>
    /// <param name="interval">The pause between two checks. By default it grows from 10 to 200 milliseconds.</param>
    /// <returns>Whether the condition holds. It is false after the limit and after a cancellation.</returns>
    public bool Until(TimeSpan limit, Func<bool> condition, TimeSpan? interval = null)
    {
        var began = clock.GetTimestamp();
        while (!condition())
        {
            var elapsed = clock.GetElapsedTime(began);
            if (elapsed >= limit) return false;
            var growing = TimeSpan.FromMilliseconds(Math.Clamp(elapsed.TotalMilliseconds / 10, PauseMinMs, PauseMaxMs));
            if (!Pause(interval ?? growing)) return false;
        }

        return true;
    }

    /// <summary>Lets time pass.</summary>
    /// <returns>False if the caller has given up.</returns>
    public bool Pause(TimeSpan time)
    {
        // A timer needs the thread pool, which may be exhausted, or unable to start on a host that lacks threads.
        if (clock == TimeProvider.System) return !cancellation.WaitHandle.WaitOne(time);
        Task.WaitAny([Task.Delay(time, clock, cancellation)], CancellationToken.None);
        return !cancellation.IsCancellationRequested;
    }
}
