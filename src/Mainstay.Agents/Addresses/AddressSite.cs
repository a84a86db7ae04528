using System.Net;
using System.Net.Sockets;
using Mainstay.Agents.BuiltIn;

namespace Mainstay.Agents.Addresses;

/// <summary>An address as it is to be added, and its interface.</summary>
internal sealed record AddressPlace(HostAddress Address, HostLink Link);

/// <summary>Finds out where on this host the address of a resource is, or belongs. Each call asks the kernel again.</summary>
internal sealed class AddressSite(BuiltInCall call, AddressSettings settings, HostNetwork network)
{
    private const int LoopbackIndex = 1;

    /// <summary>The copies of the address that belong to the resource.</summary>
    public List<HostAddress> FindCopies()
    {
        var copies = network.AddressesLike(settings.Address).FindAll(address => address.Address.Equals(settings.Address));
        if (copies.Count == 0) return copies;
        var addedTo = new AddressNote(call).ReadLinkOf(settings.Address);

        // One mistyped digit would otherwise make a stop cut the node off.
        var isOfHost = call.Runtime.RingAddresses.Own.Contains(settings.Address);
        return copies.FindAll(copy => copy.LinkIndex == addedTo || (!isOfHost && IsOnAllowedLink(copy)));
    }

    /// <summary>Where a start would put the address. It is null if no interface fits.</summary>
    public AddressPlace? FindPlace()
    {
        var neighbour = FindCopies().FirstOrDefault() ?? Closest(network.AddressesLike(settings.Address));
        var isGiven = settings is { Interface: not null, PrefixLength: not null };
        var route = neighbour is null && !isGiven ? Closest(network.NetworksLike(settings.Address)) : null;
        var model = neighbour ?? route;
        var link = model is null ? FindNamedLink() : network.FindLink(model.LinkIndex);
        if (link is null || (settings.PrefixLength ?? model?.PrefixLength) is not { } prefixLength) return null;

        // A second route to the same network would make the address the source of the host's own connections.
        return new AddressPlace(Describe(link, prefixLength, hasRoute: route?.PrefixLength == prefixLength), link);
    }

    /// <summary>Whether a start would find a working interface.</summary>
    public bool IsReady() => FindPlace() is { } place && FaultOf(place.Link) is null;

    /// <summary>Why <see cref="FindPlace"/> finds nothing.</summary>
    public string WhyNoPlace() => settings.Interface is not null && FindNamedLink() is null
        ? $"this host has no interface {settings.Interface}: correct nic"
        : $"no address of this host is in the network of {settings.Address}: "
            + "choose a free address in one of its networks, or set the resource's nic and cidr_netmask";

    /// <summary>What keeps an interface from carrying the address, or null.</summary>
    public string? FaultOf(HostLink link)
    {
        if (!settings.ChecksCarrier || link.HasCarrier) return null;
        return link.IsUp ? $"interface {link.Name} has no carrier" : $"interface {link.Name} is down";
    }

    /// <summary>The address with all its settings, for an interface.</summary>
    public HostAddress Describe(HostLink link, int prefixLength, bool hasRoute)
    {
        var address = new HostAddress(settings.Address, prefixLength, link.Index)
        {
            OmitsRoute = settings.OmitsRoute || hasRoute,
            PreferredSeconds = settings.PreferredSeconds,
        };
        if (settings.Address.AddressFamily == AddressFamily.InterNetworkV6) return address;

        // Networks of one or two addresses have no broadcast address (RFC 3021).
        var hasBroadcast = prefixLength < 31;
        return address with
        {
            Broadcast = settings.Broadcast ?? (hasBroadcast ? address.LastOfNetwork() : null),
            Label = settings.Label is null ? null : $"{link.Name}:{settings.Label}",
        };
    }

    private HostLink? FindNamedLink() => settings.Interface is null ? null : network.FindLink(settings.Interface);

    private HostAddress? Closest(List<HostAddress> networks) => networks
        .Where(other => other.IsNetworkOf(settings.Address))
        .OrderByDescending(other => other.PrefixLength)
        .FirstOrDefault(IsOnAllowedLink);

    /// <summary>Servers behind a load balancer keep the service's address on <c>lo</c>. That copy must be left alone.</summary>
    private bool IsOnAllowedLink(HostAddress address) => settings.Interface is null
        ? address.LinkIndex != LoopbackIndex || IPAddress.IsLoopback(settings.Address)
        : address.LinkIndex == FindNamedLink()?.Index;
}
