using System.Buffers.Binary;
using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace Mainstay.Agents.Addresses;

/// <summary>Finds other hosts on the Ethernet that answer for IPv4 addresses of this host.</summary>
public static class AddressRivals
{
    private const int ArpLength = 28;
    private const int PacketsMax = 10_000;
    private const byte Reply = 2;

    private static readonly TimeSpan s_answerTime = TimeSpan.FromMilliseconds(200);

    /// <summary>The MAC addresses of the other hosts, by IP address. Addresses that this host does not have are left out.</summary>
    /// <exception cref="System.ComponentModel.Win32Exception">This user may not send such packets.</exception>
    public static ILookup<IPAddress, string> Find(IReadOnlyCollection<IPAddress> addresses, CancellationToken cancellationToken)
    {
        using var network = new HostNetwork();
        var places = (
            from held in network.AddressesLike(IPAddress.Any)
            where addresses.Contains(held.Address)
            let link = network.FindLink(held.LinkIndex)
            where link is { EthernetAddress: not null, HasCarrier: true }
            select new AddressPlace(held, link)).ToList();
        var answers = places.Count > 0 ? Ask(places, cancellationToken) : [];
        var own = NetworkInterface.GetAllNetworkInterfaces().Select(device => Print(device.GetPhysicalAddress().GetAddressBytes()));
        return Judge(places.ConvertAll(place => place.Address), answers, [.. own]);
    }

    /// <summary>Leaves out this host's other interfaces, and a proxy, which also answers for the address of the network.</summary>
    internal static ILookup<IPAddress, string> Judge(List<HostAddress> held, List<byte[]> packets, HashSet<string> ownMacs)
    {
        var answers = packets.Where(packet => packet is [0, 1, 8, 0, 6, 4, 0, Reply, ..] and { Length: >= ArpLength })
            .ToLookup(packet => new IPAddress(packet.AsSpan(14, 4)), packet => Print(packet[8..14]));
        var rivals =
            from address in held
            let proxies = ControlOf(address) is { } control ? answers[control] : []
            from mac in answers[address.Address].Except(proxies.Concat(ownMacs), StringComparer.Ordinal)
            select (address.Address, Mac: mac);
        return rivals.ToLookup(rival => rival.Address, rival => rival.Mac);
    }

    private static IPAddress? ControlOf(HostAddress held) => held.PrefixLength < 31 ? held.FirstOfNetwork() : null;

    private static string Print(byte[] mac) => string.Join(':', Convert.ToHexStringLower(mac).Chunk(2).Select(pair => new string(pair)));

    private static List<byte[]> Ask(List<AddressPlace> places, CancellationToken cancellationToken)
    {
        using var socket = Listen();
        var questions =
            from place in places
            from address in new[] { ControlOf(place.Address), place.Address.Address }.OfType<IPAddress>()
            select (place.Link, Address: address);
        foreach (var (link, address) in questions.DistinctBy(question => (question.Link.Index, question.Address)))
        {
            Announcement.Probe(address, link.EthernetAddress!).Send(socket, link.Index);
        }

        new Waiter(TimeProvider.System, cancellationToken).Pause(s_answerTime);
        var packets = new List<byte[]>();
        var buffer = new byte[ArpLength];
        while (packets.Count < PacketsMax && SocketCalls.TryReceive(socket, buffer) is >= 0 and var length) packets.Add(buffer[..length]);
        return packets;
    }

    private static SafeSocketHandle Listen()
    {
        // This is the struct sockaddr_ll of packet(7), for all interfaces.
        Span<byte> source = stackalloc byte[20];
        BinaryPrimitives.WriteUInt16LittleEndian(source, SocketCalls.PacketFamily);
        BinaryPrimitives.WriteUInt16BigEndian(source[2..], Announcement.Arp);
        var socket = SocketCalls.Open(SocketCalls.PacketFamily);
        try
        {
            SocketCalls.Bind(socket, source);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
