namespace Mainstay.Manager;

/// <summary>
/// Notifies systemd when the manager is ready, so that a command right after <c>systemctl start</c> works. Readiness
/// needs no quorum. A manager that waits for its ring or its disk reports readiness after a while anyway, because
/// systemd would otherwise kill it.
/// </summary>
internal sealed class ServiceReadiness(TimeProvider clock)
{
    public static readonly TimeSpan RingWait = TimeSpan.FromSeconds(10);
    public static readonly TimeSpan JoinWait = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan s_retryPause = TimeSpan.FromMilliseconds(100);

    private readonly TaskCompletionSource<Task> _joining = new();

    /// <summary>The manager has reached its ring daemon, and serves requests when <paramref name="joined"/> ends.</summary>
    public void Expect(Task joined) => _joining.SetResult(joined);

    public async Task AnnounceAsync(string address)
    {
        using var socket = new NotifySocket(address);
        try
        {
            var joined = await _joining.Task.WaitAsync(RingWait, clock).ConfigureAwait(false);
            await joined.WaitAsync(JoinWait, clock).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            // The log already says what the manager is waiting for.
        }

        while (!socket.TrySend("READY=1"u8)) await Task.Delay(s_retryPause, clock).ConfigureAwait(false);
    }
}
