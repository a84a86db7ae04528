using System.Net;
using System.Net.Sockets;
using System.Xml.Linq;
using EffectiveResource = Mainstay.Cib.EffectiveResource;

namespace Mainstay.Configuration.Checks;

/// <summary>
/// Refuses an address with which <c>ocf:mainstay:Address</c> cannot start. The cluster would find that out only after it has
/// stopped the old address and the service behind it.
/// </summary>
internal static class NewAddressChecks
{
    public static IEnumerable<Report> Check(XElement? before, XElement? resources, HostFacts host)
    {
        var earlier = Addresses(before).ToLookup(primitive => primitive.Id, primitive => primitive.Parameter("ip"), StringComparer.Ordinal);
        foreach (var primitive in Addresses(resources))
        {
            if (earlier[primitive.Id].FirstOrDefault() is not { } oldText) continue;
            if (primitive.Parameter("ip") is not { } text || text == oldText || Parse(oldText) is not { } old) continue;
            if (Parse(text) is not { } address)
            {
                yield return Report.Error(
                    "address-malformed",
                    $"{primitive.Id:id}: '{text:value}' is not an IP address, so the service would stop: "
                    + $"give one like 192.0.2.10, and the prefix length in cidr_netmask");
            }
            else if (primitive.Parameter("nic") is null && host.HasNetworkOf(old) && !host.HasNetworkOf(address))
            {
                yield return Report.Error(
                    "address-off-network",
                    $"{primitive.Id:id}: this host has no network with {text:address}, so the service would stop: "
                    + $"correct the address, or name its interface in nic");
            }
        }
    }

    private static IEnumerable<EffectiveResource> Addresses(XElement? resources) =>
        EffectiveResource.Primitives(resources).Where(primitive => primitive is { Provider: "mainstay", Type: "Address" });

    /// <summary>The framework also reads short forms such as 10.1, which the agent refuses.</summary>
    private static IPAddress? Parse(string text)
    {
        if (!IPAddress.TryParse(text, out var address)) return null;
        return address.AddressFamily == AddressFamily.InterNetwork && address.ToString() != text ? null : address;
    }
}
