using System.Net;
using System.Net.Sockets;

namespace Mainstay.Platform;

/// <summary>Connects to a host at the addresses that <see cref="NameResolution"/> gives it.</summary>
public static class TcpDialer
{
    private const int NameLengthMax = 255;
    private const int KeepAliveSeconds = 3;
    private const int SilenceMsMax = 15_000;

    // .NET has no name for the option TCP_USER_TIMEOUT.
    private const int UserTimeoutOption = 18;

    private static readonly TimeSpan s_resolverPatience = TimeSpan.FromSeconds(2);

    /// <summary>Tries the addresses in the resolver's order, and returns the first connection.</summary>
    /// <exception cref="SocketException">The name is unknown, or no address has accepted.</exception>
    /// <exception cref="ArgumentException">The text cannot be a host name.</exception>
    public static async Task<Socket> ConnectAsync(string host, int port, AddressFamily family, CancellationToken cancellationToken)
    {
        var addresses = await LookUpAsync(host, cancellationToken).ConfigureAwait(false);
        return await ConnectToFirstAsync(addresses, port, family, cancellationToken).ConfigureAwait(false);
    }

    private static Task<IReadOnlyList<IPAddress>> LookUpAsync(string host, CancellationToken cancellationToken)
    {
        if (host.Length is 0 or > NameLengthMax) throw new ArgumentException($"'{host}' is no host name or address", nameof(host));
        var lookUp = NameResolution.ResolveAsync(host, cancellationToken);
        return AwaitOrFallBackAsync(lookUp, () => HostsFile.Find(host), s_resolverPatience);
    }

    /// <summary>Takes the listed addresses if the resolver stays silent. Without any, it goes on waiting.</summary>
    internal static async Task<IReadOnlyList<IPAddress>> AwaitOrFallBackAsync(
        Task<IReadOnlyList<IPAddress>> lookUp, Func<IReadOnlyList<IPAddress>> readListed, TimeSpan patience)
    {
        try
        {
            return await lookUp.WaitAsync(patience).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            var listed = readListed();
            return listed.Count > 0 ? listed : await lookUp.ConfigureAwait(false);
        }
    }

    private static async Task<Socket> ConnectToFirstAsync(
        IReadOnlyList<IPAddress> addresses, int port, AddressFamily family, CancellationToken cancellationToken)
    {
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
    /// <exception cref="TimeoutException">The time is over. The message says what has not answered.</exception>
    public static Task<Socket> ConnectAsync(string host, int port, TimeSpan limit, CancellationToken cancellationToken) =>
        ConnectWithinAsync(attempt => LookUpAsync(host, attempt), port, limit, cancellationToken);

    internal static async Task<Socket> ConnectWithinAsync(
        Func<CancellationToken, Task<IReadOnlyList<IPAddress>>> lookUp, int port, TimeSpan limit, CancellationToken cancellationToken)
    {
        using var attempt = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        attempt.CancelAfter(limit);
        var problem = "the name server does not answer; put the name into /etc/hosts, or use an address";
        try
        {
            var addresses = await lookUp(attempt.Token).ConfigureAwait(false);
            problem = $"port {port} does not answer";
            return await ConnectToFirstAsync(addresses, port, AddressFamily.Unspecified, attempt.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException error) when (!cancellationToken.IsCancellationRequested)
        {
            throw new TimeoutException(problem, error);
        }
    }

    /// <summary>Connects for requests whose answers may take minutes. A host that is lost meanwhile is noticed in 15 s.</summary>
    /// <exception cref="TimeoutException">The host has not accepted the connection within the limit.</exception>
    public static async ValueTask<Stream> OpenWatchedAsync(DnsEndPoint peer, TimeSpan limit, CancellationToken cancellationToken)
    {
        var socket = await ConnectAsync(peer.Host, peer.Port, limit, cancellationToken).ConfigureAwait(false);
        try
        {
            socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, optionValue: true);
            socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, KeepAliveSeconds);
            socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval, KeepAliveSeconds);
            socket.SetRawSocketOption((int)ProtocolType.Tcp, UserTimeoutOption, BitConverter.GetBytes(SilenceMsMax));
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
