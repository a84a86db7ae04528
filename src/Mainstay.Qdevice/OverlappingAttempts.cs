namespace Mainstay.Qdevice;

/// <summary>Repeats an attempt to connect without ending the earlier ones, so that a slow network still has time to answer.</summary>
internal static class OverlappingAttempts
{
    /// <summary>Begins an attempt in each period. The first one that ends gives the result or the exception.</summary>
    public static async Task<T> FirstAsync<T>(Func<CancellationToken, Task<T>> connect, TimeSpan period, CancellationToken stopping)
        where T : IDisposable
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        List<Task<T>> attempts = [];
        try
        {
            while (true)
            {
                stopping.ThrowIfCancellationRequested();
                attempts.Add(connect(ending.Token));
                var first = Task.WhenAny(attempts);
                if (await Task.WhenAny(first, Task.Delay(period, ending.Token)) != first) continue;
                var ended = await first;
                attempts.Remove(ended);
                return await ended;
            }
        }
        finally
        {
            await ending.CancelAsync();
            foreach (var attempt in attempts) _ = DiscardAsync(attempt);
        }
    }

    private static async Task DiscardAsync<T>(Task<T> attempt)
        where T : IDisposable
    {
        await ((Task)attempt).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (attempt.IsCompletedSuccessfully) (await attempt).Dispose();
    }
}
