using System.Buffers.Binary;
using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace Mainstay.Agents.Addresses;

/// <summary>Asks who has IPv4 addresses on Ethernet interfaces, and collects the answers from then on.</summary>
internal sealed class ArpQuestion : IDisposable
{
    private const int PacketsMax = 10_000;

    private readonly List<AddressPlace> _places;
    private readonly SafeSocketHandle _socket = SocketCalls.Open(SocketCalls.PacketFamily);

    /// <exception cref="System.ComponentModel.Win32Exception">The packets cannot be sent.</exception>
    public ArpQuestion(List<AddressPlace> places)
    {
        _places = places;
        try
        {
            Listen();
            Ask();
        }
        catch
        {
            _socket.Dispose();
            throw;
        }
    }

    /// <summary>The MAC addresses of the other hosts that have answered so far, by IP address.</summary>
    public ILookup<IPAddress, string> ReadRivals()
    {
        var packets = new List<byte[]>();
        var buffer = new byte[AddressRivals.ArpLength];
        while (packets.Count < PacketsMax && SocketCalls.TryReceive(_socket, buffer) is >= 0 and var length) packets.Add(buffer[..length]);
        var own = NetworkInterface.GetAllNetworkInterfaces()
            .Select(device => AddressRivals.Print(device.GetPhysicalAddress().GetAddressBytes()));
        return AddressRivals.Judge(_places.ConvertAll(place => place.Address), packets, [with(StringComparer.Ordinal), .. own]);
    }

    public void Dispose() => _socket.Dispose();

    private void Listen()
    {
        // This is the struct sockaddr_ll of packet(7), for all interfaces.
        Span<byte> source = stackalloc byte[20];
        BinaryPrimitives.WriteUInt16LittleEndian(source, SocketCalls.PacketFamily);
        BinaryPrimitives.WriteUInt16BigEndian(source[2..], Announcement.Arp);
        SocketCalls.Bind(_socket, source);
    }

    private void Ask()
    {
        var questions =
            from place in _places
            from address in new[] { AddressRivals.ControlOf(place.Address), place.Address.Address }.OfType<IPAddress>()
            select (place.Link, Address: address);
        foreach (var (link, address) in questions.DistinctBy(question => (question.Link.Index, question.Address)))
        {
            Announcement.Probe(address, link.EthernetAddress!).Send(_socket, link.Index);
        }
    }
}
