using System.Net;
using System.Net.Sockets;

namespace Mainstay.Platform;

/// <summary>Connects to a host at the addresses that <see cref="NameResolution"/> gives it.</summary>
public static class TcpDialer
{
    private const int NameLengthMax = 255;

    /// <summary>Tries the addresses in the resolver's order, and returns the first connection.</summary>
    /// <exception cref="SocketException">The name is unknown, or no address has accepted.</exception>
    /// <exception cref="ArgumentException">The text cannot be a host name.</exception>
    public static async Task<Socket> ConnectAsync(string host, int port, AddressFamily family, CancellationToken cancellationToken)
    {
        if (host.Length is 0 or > NameLengthMax) throw new ArgumentException($"'{host}' is no host name or address", nameof(host));
        var addresses = await NameResolution.ResolveAsync(host, cancellationToken).ConfigureAwait(false);
        var failure = new SocketException((int)SocketError.HostNotFound);
        foreach (var address in addresses.Where(address => family == AddressFamily.Unspecified || address.AddressFamily == family))
        {
            if (address.AddressFamily == AddressFamily.InterNetworkV6 && !Socket.OSSupportsIPv6) continue;
            var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
            try
            {
                await SourceAddress.BindAsync(socket, new IPEndPoint(address, port)).ConfigureAwait(false);
                await socket.ConnectAsync(address, port, cancellationToken).ConfigureAwait(false);
                return socket;
            }
            catch (SocketException error)
            {
                socket.Dispose();
                failure = error;
            }
            catch
            {
                socket.Dispose();
                throw;
            }
        }

        throw failure;
    }

    /// <summary>Connects within a time, which includes the look-up of the name.</summary>
    /// <exception cref="TimeoutException">The time is over.</exception>
    public static async Task<Socket> ConnectAsync(string host, int port, TimeSpan limit, CancellationToken cancellationToken)
    {
        using var attempt = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        attempt.CancelAfter(limit);
        try
        {
            return await ConnectAsync(host, port, AddressFamily.Unspecified, attempt.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new TimeoutException();
        }
    }
}
