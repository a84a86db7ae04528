using System.Security.Cryptography;

namespace Mainstay.Platform;

/// <summary>Retries a step after a transient failure.</summary>
/// <param name="AttemptsMax">How often the step runs at most.</param>
/// <param name="PauseMax">The longest pause between two attempts.</param>
public sealed record RetryPolicy(int AttemptsMax, TimeSpan PauseMax)
{
    private const int PauseGrowthMs = 10;

    /// <summary>Runs a step until it succeeds. The failure of the last attempt is passed on.</summary>
    /// <param name="waiter">Makes the pauses.</param>
    /// <param name="step">The step. It gets the number of the attempt, from 1.</param>
    /// <param name="isTransient">Whether another attempt can help. It is asked before the step's <c>finally</c> blocks run.</param>
    /// <exception cref="OperationCanceledException">The caller gave up between two attempts.</exception>
    public T Run<T>(Waiter waiter, Func<int, T> step, Func<Exception, bool> isTransient)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return step(attempt);
            }
            catch (Exception error) when (attempt < AttemptsMax && isTransient(error))
            {
                if (!waiter.Pause(PauseAfter(attempt))) throw new OperationCanceledException(waiter.Cancellation);
            }
        }
    }

    /// <summary>
    /// The pause is random, because competing callers that retry at the same time would collide again.
    /// </summary>
    private TimeSpan PauseAfter(int attempt)
    {
        var longestMs = Math.Min(attempt * PauseGrowthMs, (int)PauseMax.TotalMilliseconds);
        return TimeSpan.FromMilliseconds(RandomNumberGenerator.GetInt32(longestMs + 1));
    }
}
