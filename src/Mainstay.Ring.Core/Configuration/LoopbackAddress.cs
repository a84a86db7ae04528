using System.Net;

namespace Mainstay.Ring.Core.Configuration;

/// <summary>
/// Detects a node that has a loopback address while its peers are on other hosts. Such a node forms a ring alone.
/// </summary>
public static class LoopbackAddress
{
    /// <summary>
    /// Describes the problem and suggests an address, or returns <see langword="null"/> if there is no problem.
    /// </summary>
    /// <param name="name">The node's address as it is written.</param>
    /// <param name="address">The resolved address.</param>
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
