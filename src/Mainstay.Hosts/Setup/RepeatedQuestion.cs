namespace Mainstay.Hosts.Setup;

/// <summary>Repeats the question of a check until the server answers, or the time is over.</summary>
internal static class RepeatedQuestion
{
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(250);

    public static async Task<UrlVerdict> AskAsync(Func<CancellationToken, Task<UrlVerdict>> ask, int seconds, TimeProvider clock)
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(seconds), clock);

        // One stuck worker of the server must not decide, and a slow server must get the whole time. So a second client joins later.
        Task<UrlVerdict>[] clients = [KeepAskingAsync(TimeSpan.Zero), KeepAskingAsync(TimeSpan.FromSeconds(seconds) / 4)];
        var first = await Task.WhenAny(clients);
        await limit.CancelAsync();
        await Task.WhenAll(clients);
        return await first;

        async Task<UrlVerdict> KeepAskingAsync(TimeSpan delay)
        {
            var verdict = new UrlVerdict($"no answer within {seconds} s");
            try
            {
                await Task.Delay(delay, clock, limit.Token);
                while (true)
                {
                    verdict = await ask(limit.Token);
                    if (verdict.Problem is null || verdict.IsUnknown) return verdict;
                    await Task.Delay(s_pause, clock, limit.Token);
                }
            }
            catch (OperationCanceledException)
            {
                return verdict;
            }
        }
    }
}
