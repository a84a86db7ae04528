using System.Net;
using System.Net.NetworkInformation;

namespace Mainstay.Configuration.Checks;

/// <summary>The networks on this host's interfaces, without the loopback network.</summary>
internal static class HostNetworks
{
    /// <summary>Whether one of them has an address; false if the interfaces cannot be read.</summary>
    public static bool Contain(IPAddress address)
    {
        try
        {
            return NetworkInterface.GetAllNetworkInterfaces()
                .SelectMany(link => link.GetIPProperties().UnicastAddresses)
                .Where(own => !IPAddress.IsLoopback(own.Address))
                .Any(own => new IPNetwork(own.Address, own.PrefixLength).Contains(address));
        }
        catch (NetworkInformationException)
        {
            return false;
        }
    }
}
