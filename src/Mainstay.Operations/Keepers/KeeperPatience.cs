namespace Mainstay.Operations.Keepers;

/// <summary>Decides for how long a command follows the work of keepers.</summary>
internal sealed class KeeperPatience(OperationContext context, TimeSpan faultLimit)
{
    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan s_stallLimit = TimeSpan.FromMinutes(3);

    private long _lastWork = context.Clock.GetTimestamp();
    private long _lastSound = context.Clock.GetTimestamp();

    /// <summary>Pauses before the next look. Returns false if a fault lasts, or nothing has happened for a long time.</summary>
    /// <param name="isBusy">Whether a copy is doing work of unknown length, which its keeper watches.</param>
    /// <param name="isFaulty">Whether an awaited copy has a fault.</param>
    /// <exception cref="CommandFailure">The command was interrupted.</exception>
    public bool Pause(bool isBusy, bool isFaulty)
    {
        var clock = context.Clock;
        if (isBusy) _lastWork = clock.GetTimestamp();
        if (!isFaulty) _lastSound = clock.GetTimestamp();
        if (clock.GetElapsedTime(_lastSound) > faultLimit || clock.GetElapsedTime(_lastWork) > s_stallLimit) return false;
        if (!context.Waiter.Pause(s_poll)) throw CommandFailure.Of("command-interrupted", "interrupted", exitCode: 130);
        return true;
    }
}
