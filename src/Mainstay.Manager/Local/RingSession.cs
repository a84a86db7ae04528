using System.Threading.Channels;
using Mainstay.Ring.Client;
using Microsoft.Extensions.Logging;

namespace Mainstay.Manager.Local;

/// <summary>Receives the events of a process group. It must not block.</summary>
internal interface IRingListener
{
    /// <summary>The next event of the agreed order.</summary>
    void Deliver(RingEvent item);

    /// <summary>Reports that the connection was lost. The session then reconnects.</summary>
    void Disconnected(string reason);
}

/// <summary>
/// Maintains a connection to the ring and the membership of a group, and reconnects after a loss. It passes events to
/// the listener and multicasts to the ring, both in order.
/// </summary>
internal sealed class RingSession(
    Func<CancellationToken, Task<IRing>> connect, string place, string group, IRingListener listener, ILogger logger)
{
    /// <summary>Messages that wait are handed to the ring together, until they have this size.</summary>
    private const int BatchBytes = 32 * 1024;

    private Channel<ReadOnlyMemory<byte>> _outgoing = Channel.CreateUnbounded<ReadOnlyMemory<byte>>();
    private volatile IRing? _ring;
    private volatile bool _isLeaving;

    /// <summary>Queues a multicast; dropped while there is no connection (the core knows).</summary>
    public void Multicast(ReadOnlyMemory<byte> payload) => _outgoing.Writer.TryWrite(payload);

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
            ring ??= await ConnectAsync(stopping).ConfigureAwait(false);
            await using (ring.ConfigureAwait(false))
            {
                var reason = await ServeAsync(ring, stopping).ConfigureAwait(false);
                _ring = null;
                listener.Disconnected(reason);
            }

            ring = null;
        }
    }

    /// <summary>Connects, trying again until it works.</summary>
    public Task<IRing> ConnectAsync(CancellationToken stopping) => RingStart.InsistAsync(connect, logger, stopping);

    private async Task<string> ServeAsync(IRing ring, CancellationToken stopping)
    {
        _outgoing = Channel.CreateUnbounded<ReadOnlyMemory<byte>>();
        _ring = ring;
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        var sending = SendAsync(ring, _outgoing.Reader, ending.Token);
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

    private static List<ReadOnlyMemory<byte>> TakeBatch(ChannelReader<ReadOnlyMemory<byte>> outgoing)
    {
        var batch = new List<ReadOnlyMemory<byte>>();
        var size = 0;
        while (size < BatchBytes && outgoing.TryRead(out var payload))
        {
            batch.Add(payload);
            size += payload.Length;
        }

        return batch;
    }

    /// <summary>Sends until the session ends. Returns the error that ended the session, or null.</summary>
    private async Task<string?> SendAsync(IRing ring, ChannelReader<ReadOnlyMemory<byte>> outgoing, CancellationToken ending)
    {
        try
        {
            while (await outgoing.WaitToReadAsync(ending).ConfigureAwait(false))
            {
                await ring.MulticastAllAsync(TakeBatch(outgoing), ending).ConfigureAwait(false);
            }

            return null;
        }
        catch (Exception exception) when (
            exception is OperationCanceledException or RingException or IOException or ObjectDisposedException or ArgumentException)
        {
            // Unsent messages no longer matter after this node has left the group.
            if (ending.IsCancellationRequested || _isLeaving) return null;

            // Close the connection, because the listener would wait forever for a message that was skipped.
            logger.RingUnreachable(exception.Message);
            await ring.DisposeAsync().ConfigureAwait(false);
            return exception.Message;
        }
    }
}
