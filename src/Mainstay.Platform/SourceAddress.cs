using System.Net;
using System.Net.Sockets;

namespace Mainstay.Platform;

/// <summary>
/// Keeps IPv6 connections away from service addresses. The kernel may take the newest address of a network as the source, and
/// the connection then breaks when the cluster moves that address. The address of the host's own name stays.
/// </summary>
internal static class SourceAddress
{
    private const int PrefixBytes = 8;

    private static readonly TimeSpan s_lookupLimit = TimeSpan.FromSeconds(1);

    // The name is looked up once, so that a resolver that hangs delays only the first connection.
    private static readonly Lazy<Task<IPAddress[]>> s_own = new(LookUpOwnAsync);

    /// <summary>Binds a socket to the host's own address. In any doubt, the choice stays with the kernel.</summary>
    public static async Task BindAsync(Socket socket, IPEndPoint target)
    {
        if (target.AddressFamily != AddressFamily.InterNetworkV6 || IPAddress.IsLoopback(target.Address)) return;
        if (target.Address.IsIPv6LinkLocal || target.Address.IsIPv4MappedToIPv6) return;
        var own = await s_own.Value.ConfigureAwait(false);
        try
        {
            // Connecting a datagram socket sends nothing, but shows the kernel's choice.
            using var probe = new Socket(AddressFamily.InterNetworkV6, SocketType.Dgram, ProtocolType.Udp);
            await probe.ConnectAsync(target).ConfigureAwait(false);
            var proposed = ((IPEndPoint)probe.LocalEndPoint!).Address;
            if (FindReplacement(proposed, own) is { } source) socket.Bind(new IPEndPoint(source, 0));
        }
        catch (SocketException)
        {
            // The address may no longer be on this host. The connection itself reports a missing route.
        }
    }

    /// <summary>An own address in the network of the proposed one, or null if the proposal is to stay.</summary>
    public static IPAddress? FindReplacement(IPAddress proposed, IPAddress[] own)
    {
        if (own.Contains(proposed)) return null;
        var prefix = proposed.GetAddressBytes()[..PrefixBytes];
        return Array.Find(own, address => address.GetAddressBytes().AsSpan().StartsWith(prefix));
    }

    private static async Task<IPAddress[]> LookUpOwnAsync()
    {
        using var limit = new CancellationTokenSource(s_lookupLimit);
        try
        {
            return [.. await NameResolution.ResolveAsync(NameResolution.OwnName(), limit.Token).ConfigureAwait(false)];
        }
        catch (Exception error) when (error is SocketException or OperationCanceledException)
        {
            return [];
        }
    }
}
