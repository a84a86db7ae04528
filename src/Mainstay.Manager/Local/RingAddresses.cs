using System.Net;
using System.Net.Sockets;
using Mainstay.Ring.Client;

namespace Mainstay.Manager.Local;

/// <summary>Finds the addresses of the nodes, which corosync.conf may give as host names.</summary>
internal static class RingAddresses
{
    /// <summary>A name server that does not answer must not keep the manager from starting.</summary>
    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(1);

    /// <summary>The addresses of all nodes on all links. A name that cannot be resolved in time is left out.</summary>
    public static async Task<IReadOnlyList<IPAddress>> ResolveAsync(RingIdentity ring)
    {
        var answers = await Task.WhenAll(ring.Nodes.SelectMany(node => node.Addresses).Select(ResolveAsync)).ConfigureAwait(false);
        return [.. answers.SelectMany(addresses => addresses)];
    }

    private static async Task<IPAddress[]> ResolveAsync(string name)
    {
        if (name.Length == 0) return [];
        try
        {
            return await Dns.GetHostAddressesAsync(name).WaitAsync(s_limit).ConfigureAwait(false);
        }
        catch (Exception error) when (error is SocketException or TimeoutException or ArgumentException)
        {
            return [];
        }
    }
}
