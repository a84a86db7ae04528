using System.Buffers.Binary;
using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace Mainstay.Hosts.Setup;

/// <summary>Finds out whether an address is in use.</summary>
internal static class AddressSurvey
{
    private const int PingMs = 500;

    public static AddressUse Of(string text)
    {
        if (!IPAddress.TryParse(text, out var address)) return AddressUse.Free;
        var links = NetworkInterface.GetAllNetworkInterfaces()
            .SelectMany(card => card.GetIPProperties().UnicastAddresses)
            .Where(own => new IPNetwork(own.Address, own.PrefixLength).Contains(address))
            .ToList();
        if (links.Count > 0 && links.TrueForAll(own => IsReserved(address, own.PrefixLength))) return AddressUse.Reserved;
        var neighbours = links.ConvertAll(own => own.Address);
        if (!neighbours.Contains(address)) return neighbours.Count > 0 && AnswersPing(address) ? AddressUse.Elsewhere : AddressUse.Free;

        // Linux lists the oldest IPv4 address first, and the oldest IPv6 address last.
        var oldest = address.AddressFamily == AddressFamily.InterNetwork ? neighbours[0] : neighbours[^1];
        return oldest.Equals(address) ? AddressUse.Own : AddressUse.Additional;
    }

    /// <summary>The command that removes an address from this host, or null if the host lacks it.</summary>
    public static string? RemovalOf(string text)
    {
        if (!IPAddress.TryParse(text, out var address)) return null;
        var commands = from card in NetworkInterface.GetAllNetworkInterfaces()
                       from own in card.GetIPProperties().UnicastAddresses
                       where own.Address.Equals(address)
                       select $"ip address delete {address}/{own.PrefixLength} dev {card.Name.Split(':')[0]}";
        return commands.FirstOrDefault();
    }

    private static bool IsReserved(IPAddress address, int prefixLength)
    {
        if (address.AddressFamily != AddressFamily.InterNetwork || prefixLength > 30) return false;
        var hostBits = uint.MaxValue >> prefixLength;
        var host = BinaryPrimitives.ReadUInt32BigEndian(address.GetAddressBytes()) & hostBits;
        return host == 0 || host == hostBits;
    }

    private static bool AnswersPing(IPAddress address)
    {
        try
        {
            using var ping = new Ping();
            return ping.Send(address, PingMs).Status == IPStatus.Success;
        }
        catch (Exception error) when (error is PingException or PlatformNotSupportedException)
        {
            // The ping only guards against a typing mistake, and a firewall may forbid it.
            return false;
        }
    }
}
