using System.Net;
using System.Net.NetworkInformation;

namespace Mainstay.Hosts;

/// <summary>Addresses as the ring daemon of this host will see them.</summary>
public static class HostAddresses
{
    /// <summary>The addresses of a name, or the address itself; none where it is not known.</summary>
    public static IReadOnlyList<IPAddress> Resolve(string name) =>
        IPAddress.TryParse(name, out var address) ? [address] : NameResolution.Resolve(name);

    /// <summary>The addresses of this host's interfaces.</summary>
    public static IEnumerable<IPAddress> Own() =>
        NetworkInterface.GetAllNetworkInterfaces().SelectMany(one => one.GetIPProperties().UnicastAddresses).Select(one => one.Address);
}
