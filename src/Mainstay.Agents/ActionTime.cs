namespace Mainstay.Agents;

/// <summary>Tracks the timeout of an action that waits inside this process. The time starts at construction.</summary>
internal sealed class ActionTime(TimeProvider time, TimeSpan timeout, CancellationToken cancellationToken)
{
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan ReserveMax = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan LastResortMax = TimeSpan.FromSeconds(10);

    private readonly long _start = time.GetTimestamp();

    public TimeSpan Elapsed => time.GetElapsedTime(_start);

    /// <summary>The part of the timeout that has passed, from 0 to 1.</summary>
    public double Used => Elapsed / timeout;

    /// <summary>Whether the action has to answer now. After its timeout, its own result and reason would not count.</summary>
    public bool IsNearlyOver => Elapsed >= timeout * 3 / 4 && Elapsed >= timeout - ReserveMax;

    /// <summary>Whether only the time for a last resort is left. It begins before <see cref="IsNearlyOver"/> with every timeout.</summary>
    public bool IsLate => Elapsed >= timeout * 3 / 5 && Elapsed >= timeout - LastResortMax;

    /// <summary>Waits for one polling interval.</summary>
    public Task PauseAsync() => Task.Delay(Poll, time, cancellationToken);
}
