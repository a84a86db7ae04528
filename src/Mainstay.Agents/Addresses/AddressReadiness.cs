using System.Net.Sockets;
using Mainstay.Agents.BuiltIn;

namespace Mainstay.Agents.Addresses;

/// <summary>What a start of an address would find on this host.</summary>
/// <param name="Obstacle">Why the start would fail, in the words of the agent; null if nothing is in its way.</param>
/// <param name="IsPresent">Whether the host has the address already.</param>
public sealed record AddressReadiness(string? Obstacle, bool IsPresent)
{
    /// <summary>Whether an administrator has set the interface down.</summary>
    public bool IsInterfaceDown { get; init; }

    /// <summary>Asks the kernel. It changes nothing.</summary>
    /// <exception cref="System.ComponentModel.Win32Exception">The kernel does not answer.</exception>
    /// <exception cref="FormatException"><c>ocf:mainstay:Address</c> would refuse a parameter.</exception>
    public static AddressReadiness Of(
        AgentRuntime runtime, string resource, IReadOnlyDictionary<string, string> parameters)
    {
        var call = new BuiltInCall(runtime, resource, "start", parameters);
        var settings = AddressSettings.Read(call);
        using var network = new HostNetwork();
        var site = new AddressSite(call, settings, network);
        var place = site.FindPlace();
        var obstacle = place is not null ? site.FaultOf(place.Link) ?? LackOfIpv6(place) : site.WhyNoPlace();
        return new AddressReadiness(obstacle, IsPresent: site.FindCopies().Count > 0) { IsInterfaceDown = place?.Link.IsUp == false };
    }

    private static string? LackOfIpv6(AddressPlace place)
    {
        if (place.Address.Address.AddressFamily != AddressFamily.InterNetworkV6) return null;
        var setting = $"/proc/sys/net/ipv6/conf/{place.Link.Name}/disable_ipv6";
        var isEnabled = File.Exists(setting) && File.ReadAllText(setting).Trim() == "0";
        return isEnabled ? null : $"IPv6 is disabled on interface {place.Link.Name}";
    }
}
