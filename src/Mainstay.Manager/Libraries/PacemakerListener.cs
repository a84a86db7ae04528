using System.Net.Sockets;
using Mainstay.Platform.Libqb;
using Microsoft.Extensions.Logging;

namespace Mainstay.Manager.Libraries;

/// <summary>Accepts the clients of one <see cref="IPacemakerService"/>. Only root may connect.</summary>
internal sealed class PacemakerListener(IPacemakerService service, ILogger logger)
{
    /// <summary>The folder in which the connections get their files.</summary>
    public const string SharedMemory = "/dev/shm";

    // libqb pads the name with zeros, and an address of another length would be another address.
    private const int AddressLength = 108;
    private const int MessageSizeMin = 128 << 10;
    private const int MessageSizeMax = 64 << 20;
    private const int ConnectionRefused = 111;

    private static readonly TimeSpan s_retryPause = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_handshakeLimit = TimeSpan.FromSeconds(10);

    /// <summary>Listens until the manager stops. Nothing that a client does ends this task.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        string? reported = null;
        while (true)
        {
            try
            {
                await ListenAsync(stopping).ConfigureAwait(false);
            }
            catch (SocketException error)
            {
                if (error.Message != reported) logger.LibrarySocketFails(service.Name, error.Message);
                reported = error.Message;
            }

            await Task.Delay(s_retryPause, stopping).ConfigureAwait(false);
        }
    }

    private async Task ListenAsync(CancellationToken stopping)
    {
        using var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        listener.Bind(new UnixDomainSocketEndPoint(('\0' + service.Name).PadRight(AddressLength, '\0')));
        listener.Listen();
        while (true)
        {
            var socket = await listener.AcceptAsync(stopping).ConfigureAwait(false);

            // Any user can connect to an abstract socket, but only root may tie up resources of the manager.
            if (Peer.Of((int)socket.Handle) is { UserId: 0 } peer) _ = Task.Run(() => ServeAsync(socket, peer, stopping), stopping);
            else socket.Dispose();
        }
    }

    private async Task ServeAsync(Socket socket, Peer peer, CancellationToken stopping)
    {
        SharedFolder? folder = null;
        try
        {
            var size = await ReadHandshakeAsync(socket, stopping).ConfigureAwait(false);
            var answer = new byte[HandshakeFormat.AnswerSize];
            var error = ConnectionRefused;
            if (service.Admits(peer)) folder = SharedFolder.TryCreate(SharedMemory, peer, size, out error);
            if (folder is null) HandshakeFormat.WriteRefusal(answer, error);
            else HandshakeFormat.WriteAcceptance(answer, folder, size);
            await socket.SendAsync(answer, stopping).ConfigureAwait(false);
            if (folder is null) return;

            socket.Blocking = false;
            await service.ServeAsync(new PacemakerConnection(socket, folder), stopping).ConfigureAwait(false);
        }
        catch (Exception error) when (error is SocketException or OperationCanceledException or EndOfStreamException)
        {
            // The client has gone, or the manager stops.
        }
        catch (IOException error)
        {
            logger.LibraryClientDropped(peer.ProcessId, service.Name, error.Message);
        }
        finally
        {
            folder?.Withdraw();
            folder?.Dispose();
            socket.Dispose();
        }
    }

    /// <summary>Returns the size of the largest message of this connection.</summary>
    private static async Task<int> ReadHandshakeAsync(Socket socket, CancellationToken stopping)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        limit.CancelAfter(s_handshakeLimit);
        var request = new byte[HandshakeFormat.RequestSize];
        await using var stream = new NetworkStream(socket, ownsSocket: false);
        await stream.ReadExactlyAsync(request, limit.Token).ConfigureAwait(false);
        if (!HandshakeFormat.IsRequest(request)) throw new IOException("it does not speak the protocol of libqb");
        return Math.Clamp(HandshakeFormat.WantedMessageSize(request), MessageSizeMin, MessageSizeMax);
    }
}
