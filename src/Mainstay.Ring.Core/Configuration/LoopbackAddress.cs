using System.Net;

namespace Mainstay.Ring.Core.Configuration;

/// <summary>A node at a loopback address beside nodes on other hosts: it forms a ring of one.</summary>
public static class LoopbackAddress
{
    /// <summary>What is wrong and which address to use; <see langword="null"/> where all is well.</summary>
    /// <param name="name">The node's address as it is written.</param>
    /// <param name="address">What that resolves to.</param>
    /// <param name="nodes">The addresses of all nodes on that link.</param>
    /// <param name="own">The addresses of this host's interfaces.</param>
    public static string? Problem(string name, IPAddress address, IEnumerable<IPAddress> nodes, IEnumerable<IPAddress> own)
    {
        if (!IPAddress.IsLoopback(address) || nodes.FirstOrDefault(node => !IPAddress.IsLoopback(node)) is not { } peer) return null;
        var wanted = peer.GetAddressBytes();
        var nearest = own.Where(one => !IPAddress.IsLoopback(one) && !one.IsIPv6LinkLocal && one.GetAddressBytes().Length == wanted.Length)
            .MaxBy(one => one.GetAddressBytes().AsSpan().CommonPrefixLength(wanted));
        return $"{name} is the loopback address {address} on this host, which the other nodes cannot reach: "
            + $"use {nearest?.ToString() ?? "an address of their network"} as the node's address, or correct /etc/hosts";
    }
}
