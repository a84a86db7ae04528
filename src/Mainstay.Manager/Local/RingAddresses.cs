using System.Net;
using Mainstay.Agents.Addresses;
using Mainstay.Ring.Client;

namespace Mainstay.Manager.Local;

/// <summary>Finds the addresses that the ring uses, which corosync.conf may give as host names.</summary>
internal static class RingAddresses
{
    /// <summary>A name server that does not answer must not keep the manager from starting.</summary>
    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(1);

    /// <summary>The addresses of all nodes on all links.</summary>
    public static async Task<NodeAddresses> ReadAsync(IRing ring, CancellationToken cancellationToken)
    {
        var identity = ring.Identity;
        var own = identity.Nodes.Where(node => node.NodeId == identity.LocalNodeId).SelectMany(node => node.Addresses);
        var all = identity.Nodes.SelectMany(node => node.Addresses);

        // A name may have further addresses, among them that of a service. Only the daemon knows which one it has chosen.
        var links = await ReadLinksAsync(ring, cancellationToken).ConfigureAwait(false);
        if (links.Count > 0)
        {
            own = own.Where(text => IPAddress.IsValid(text)).Concat(links.Select(link => link.LocalAddress));
            all = own.Concat(links.Select(link => link.RemoteAddress));
        }

        return new NodeAddresses(await ResolveAllAsync(own).ConfigureAwait(false), await ResolveAllAsync(all).ConfigureAwait(false));
    }

    /// <summary>The list is empty if the daemon is Corosync, or has just ended.</summary>
    private static async Task<IReadOnlyList<RingLink>> ReadLinksAsync(IRing ring, CancellationToken cancellationToken)
    {
        if (ring is not RingClient client) return [];
        try
        {
            var report = await client.Administration.GetLinksAsync(cancellationToken).ConfigureAwait(false);
            return report.Links;
        }
        catch (Exception error) when (error is RingException or IOException)
        {
            return [];
        }
    }

    private static async Task<IReadOnlyList<IPAddress>> ResolveAllAsync(IEnumerable<string> names)
    {
        var answers = await Task.WhenAll(names.Distinct(StringComparer.Ordinal).Select(ResolveAsync)).ConfigureAwait(false);

        // The parameter of the address agent never has the scope that a link-local address has here.
        return [.. answers.SelectMany(addresses => addresses).Select(address => new IPAddress(address.GetAddressBytes()))];
    }

    /// <summary>A ring uses the first address of one family. A name that cannot be resolved in time is left out.</summary>
    private static async Task<IPAddress[]> ResolveAsync(string name)
    {
        if (name.Length == 0) return [];
        if (IPAddress.TryParse(name, out var literal)) return [literal];
        try
        {
            var found = await NameResolution.ResolveAsync(name, CancellationToken.None).WaitAsync(s_limit).ConfigureAwait(false);
            return [.. found.DistinctBy(address => address.AddressFamily)];
        }
        catch (TimeoutException)
        {
            return [];
        }
    }
}
