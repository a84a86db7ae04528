using Mainstay.Ring.Client;
using Microsoft.Extensions.Logging;

namespace Mainstay.Manager.Local;

/// <summary>Receives the events of a process group. It must not block.</summary>
internal interface IRingListener
{
    /// <summary>The next event of the agreed order.</summary>
    void Deliver(RingEvent item);

    /// <summary>Reports that the connection was lost. The session then reconnects.</summary>
    /// <param name="reason">Why the connection ended.</param>
    /// <param name="acknowledge">
    /// The listener calls this after its last multicast for the lost connection, and before it handles the next event.
    /// </param>
    void Disconnected(string reason, Action acknowledge);
}

/// <summary>
/// Maintains a connection to the ring and the membership of a group, and reconnects after a loss. It passes events to
/// the listener and multicasts to the ring, both in order.
/// </summary>
internal sealed class RingSession(
    Func<CancellationToken, Task<IRing>> connect, string place, string group, IRingListener listener, ILogger logger)
{
    private volatile MulticastQueue _outgoing = new(isDirect: false);
    private volatile IRing? _ring;
    private volatile bool _isLeaving;
    private int _unacknowledgedLosses;

    /// <summary>Makes the session's own connection after a loss, if that differs from the ones of <see cref="ConnectAsync"/>.</summary>
    public Func<CancellationToken, Task<IRing>>? Reconnect { get; init; }

    /// <summary>Queues a multicast; dropped while there is no connection (the core knows).</summary>
    public void Multicast(ReadOnlyMemory<byte> payload)
    {
        Queue(payload);
        Flush();
    }

    /// <summary>Queues a multicast that may wait for <see cref="Flush"/>, so that several travel together.</summary>
    public void Queue(ReadOnlyMemory<byte> payload)
    {
        // A listener that lags still answers the events of a lost connection. On the next one, its messages could undo
        // newer changes. The queue is read first, because a loss may replace it at any time.
        var outgoing = _outgoing;
        if (Volatile.Read(ref _unacknowledgedLosses) == 0) outgoing.Add(payload);
    }

    /// <summary>Starts to send what is queued. It does not block.</summary>
    public void Flush() => _outgoing.Flush();

    /// <summary>Leaves the group, so that the others know at once and in order.</summary>
    public async Task LeaveAsync()
    {
        if (_ring is not { } ring) return;
        _isLeaving = true;
        try
        {
            using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(2));
            await ring.LeaveAsync(limit.Token).ConfigureAwait(false);
        }
        catch (
            Exception exception) when (exception is OperationCanceledException or RingException or IOException or ObjectDisposedException)
        {
            logger.RingUnreachable(ErrorText.Of(exception));
        }
    }

    /// <summary>Runs until stopped, on the first connection made by the caller.</summary>
    public async Task RunAsync(IRing first, CancellationToken stopping)
    {
        IRing? ring = first;
        while (!stopping.IsCancellationRequested)
        {
            ring ??= await RingStart.InsistAsync(Reconnect ?? connect, logger, stopping).ConfigureAwait(false);
            await using (ring.ConfigureAwait(false))
            {
                var reason = await ServeAsync(ring, stopping).ConfigureAwait(false);
                _ring = null;
                Interlocked.Increment(ref _unacknowledgedLosses);
                listener.Disconnected(reason, () => Interlocked.Decrement(ref _unacknowledgedLosses));
            }

            ring = null;
        }
    }

    /// <summary>Connects, trying again until it works.</summary>
    public Task<IRing> ConnectAsync(CancellationToken stopping) => RingStart.InsistAsync(connect, logger, stopping);

    private async Task<string> ServeAsync(IRing ring, CancellationToken stopping)
    {
        _outgoing = new MulticastQueue(ring is RingClient { IsDirect: true });
        _ring = ring;
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        var sending = SendAsync(ring, _outgoing, ending.Token);
        var joining = JoinAsync(ring, ending.Token);
        var reason = "the ring daemon closed the connection";
        try
        {
            await foreach (var item in ring.Events.ReadAllAsync(stopping).ConfigureAwait(false))
            {
                if (item is RingDisconnected gone) reason = gone.Reason;
                else listener.Deliver(item);
            }
        }
        finally
        {
            await ending.CancelAsync().ConfigureAwait(false);
            await Task.WhenAll(sending, joining).ConfigureAwait(false);
        }

        return await sending.ConfigureAwait(false) ?? reason;
    }

    private async Task JoinAsync(IRing ring, CancellationToken ending)
    {
        try
        {
            await RingStart.InsistAsync(
                async token =>
                {
                    await ring.JoinAsync(group, token).ConfigureAwait(false);
                    return true;
                },
                logger,
                ending).ConfigureAwait(false);
            logger.RingJoined(place, group);
        }
        catch (
            Exception exception) when (exception is OperationCanceledException or IOException or ObjectDisposedException)
        {
            if (!ending.IsCancellationRequested) logger.RingUnreachable(ErrorText.Of(exception));
        }
    }

    /// <summary>Sends until the session ends. Returns the error that ended the session, or null.</summary>
    private async Task<string?> SendAsync(IRing ring, MulticastQueue outgoing, CancellationToken ending)
    {
        try
        {
            while (true)
            {
                var batch = await outgoing.TakeAsync(ending).ConfigureAwait(false);
                await ring.MulticastAllAsync(batch, ending).ConfigureAwait(false);
            }
        }
        catch (Exception exception) when (
            exception is OperationCanceledException or RingException or IOException or ObjectDisposedException or ArgumentException)
        {
            // A direct connection sends in the core's thread, which must not do the work of closing and reconnecting.
            await Task.Yield();

            // Unsent messages no longer matter after this node has left the group.
            if (ending.IsCancellationRequested || _isLeaving) return null;

            // Close the connection, because the listener would wait forever for a message that was skipped.
            logger.RingUnreachable(exception.Message);
            await ring.DisposeAsync().ConfigureAwait(false);
            return exception.Message;
        }
    }
}
