using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;

namespace Mainstay.Agents.Addresses;

/// <summary>A packet that tells the neighbours on an Ethernet which interface has an address now.</summary>
/// <param name="EtherType">The protocol of the frame.</param>
/// <param name="Destination">The MAC address that the frame goes to.</param>
/// <param name="Payload">The frame without its Ethernet header.</param>
internal sealed record Announcement(ushort EtherType, byte[] Destination, byte[] Payload)
{
    public const ushort Arp = 0x0806;
    public const byte Advertisement = 136;

    private const ushort Version6 = 0x86DD;
    private const byte Icmp6 = 58;

    /// <summary>The packets for an address on the interface with this MAC address.</summary>
    public static Announcement[] For(IPAddress address, byte[] mac)
    {
        var ip = address.GetAddressBytes();
        if (address.AddressFamily == AddressFamily.InterNetworkV6) return [NeighbourAdvertisement(ip, mac)];

        // RFC 5227 asks for a request, but some devices learn only from replies.
        return [GratuitousArp(ip, mac, operation: 1, target: new byte[6]), GratuitousArp(ip, mac, operation: 2, target: mac)];
    }

    /// <summary>Asks who has an IPv4 address. It names no sender's address, so it changes no neighbour's cache (RFC 5227).</summary>
    public static Announcement Probe(IPAddress address, byte[] mac) =>
        new(Arp, [0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF], [0, 1, 8, 0, 6, 4, 0, 1, .. mac, .. new byte[10], .. address.GetAddressBytes()]);

    /// <summary>Asks who has an IPv6 address, as the detection of duplicates does. The answer goes to all nodes (RFC 4862).</summary>
    public static Announcement Solicitation(IPAddress address)
    {
        const byte NeighbourSolicitation = 135;

        var ip = address.GetAddressBytes();
        byte[] solicitedNodes = [.. IPAddress.Parse("ff02::1:ff00:0").GetAddressBytes()[..13], .. ip[13..]];
        return Multicast(source: new byte[16], solicitedNodes, [NeighbourSolicitation, 0, 0, 0, 0, 0, 0, 0, .. ip]);
    }

    /// <summary>Sends the packet from a packet socket.</summary>
    public void Send(SafeSocketHandle socket, int linkIndex)
    {
        // This is the struct sockaddr_ll of packet(7).
        Span<byte> target = stackalloc byte[20];
        BinaryPrimitives.WriteUInt16LittleEndian(target, SocketCalls.PacketFamily);
        BinaryPrimitives.WriteUInt16BigEndian(target[2..], EtherType);
        BinaryPrimitives.WriteInt32LittleEndian(target[4..], linkIndex);
        target[11] = (byte)Destination.Length;
        Destination.CopyTo(target[12..]);
        SocketCalls.SendTo(socket, Payload, target);
    }

    private static Announcement GratuitousArp(byte[] ip, byte[] mac, byte operation, byte[] target)
    {
        ReadOnlySpan<byte> ethernetAndIp = [0, 1, 8, 0, 6, 4];
        byte[] everyone = [0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF];
        return new Announcement(Arp, everyone, [.. ethernetAndIp, 0, operation, .. mac, .. ip, .. target, .. ip]);
    }

    /// <summary>An unsolicited advertisement to all nodes (RFC 4861, sections 4.4 and 7.2.6).</summary>
    private static Announcement NeighbourAdvertisement(byte[] ip, byte[] mac)
    {
        const byte Override = 0x20;
        const byte TargetLinkAddress = 2;

        var allNodes = IPAddress.Parse("ff02::1").GetAddressBytes();
        return Multicast(ip, allNodes, [Advertisement, 0, 0, 0, Override, 0, 0, 0, .. ip, TargetLinkAddress, 1, .. mac]);
    }

    /// <summary>Fills in the checksum of an ICMPv6 message, and addresses it to a group.</summary>
    private static Announcement Multicast(byte[] source, byte[] group, byte[] message)
    {
        const byte HopLimit = 255;

        var length = (byte)message.Length;
        byte[] pseudoHeader = [.. source, .. group, 0, 0, 0, length, 0, 0, 0, Icmp6];
        BinaryPrimitives.WriteUInt16BigEndian(message.AsSpan(2), Checksum([.. pseudoHeader, .. message]));

        byte[] header = [0x60, 0, 0, 0, 0, length, Icmp6, HopLimit, .. source, .. group];
        return new Announcement(Version6, [0x33, 0x33, .. group[12..]], [.. header, .. message]);
    }

    /// <summary>The Internet checksum (RFC 1071) of an even number of bytes.</summary>
    private static ushort Checksum(ReadOnlySpan<byte> bytes)
    {
        var sum = 0;
        for (var i = 0; i < bytes.Length; i += 2) sum += BinaryPrimitives.ReadUInt16BigEndian(bytes[i..]);
        while (sum > ushort.MaxValue) sum = (sum & ushort.MaxValue) + (sum >> 16);
        return (ushort)~sum;
    }
}
