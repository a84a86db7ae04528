using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Mainstay.Agents.Addresses;

/// <summary>An IP address on an interface of this host.</summary>
/// <param name="Address">The address.</param>
/// <param name="PrefixLength">The number of bits that name its network.</param>
/// <param name="LinkIndex">The interface.</param>
internal sealed record HostAddress(IPAddress Address, int PrefixLength, int LinkIndex)
{
    private const int FixedSize = 8;
    private const byte Version4 = 2;
    private const byte Version6 = 10;
    private const byte HostScope = 254;
    private const ushort PeerAttribute = 1;
    private const ushort LocalAttribute = 2;
    private const ushort LabelAttribute = 3;
    private const ushort BroadcastAttribute = 4;
    private const ushort LifetimesAttribute = 6;
    private const ushort FlagsAttribute = 8;
    private const byte Secondary = 0x1;
    private const uint NoDuplicateDetection = 0x2;
    private const uint NoPrefixRoute = 0x200;

    /// <summary>The broadcast address of an IPv4 network.</summary>
    public IPAddress? Broadcast { get; init; }

    /// <summary>The label of an IPv4 address, such as <c>eth0:web</c>.</summary>
    public string? Label { get; init; }

    /// <summary>Whether the kernel adds no route for the network.</summary>
    public bool OmitsRoute { get; init; }

    /// <summary>The seconds for which new connections may leave from the address. Null stands for ever.</summary>
    public uint? PreferredSeconds { get; init; }

    /// <summary>Whether it is the first IPv4 address of its network. By default, the kernel deletes the others with it.</summary>
    public bool IsPrimary { get; init; }

    /// <summary>Reads an address. The result is null for another family than IP.</summary>
    public static HostAddress? Read(NetlinkMessage message)
    {
        var body = message.Body.Span;
        // IPv6 gives a local address only if the address has a peer.
        var local = message.Find(LocalAttribute, FixedSize);
        if (local.IsEmpty) local = message.Find(PeerAttribute, FixedSize);
        if (body[0] is not (Version4 or Version6) || local.Length is not (4 or 16)) return null;
        var flags = message.Find(FlagsAttribute, FixedSize);
        return new HostAddress(new IPAddress(local), body[1], BinaryPrimitives.ReadInt32LittleEndian(body[4..]))
        {
            IsPrimary = body[0] == Version4 && (body[2] & Secondary) == 0,
            OmitsRoute = flags.Length == sizeof(uint) && (BinaryPrimitives.ReadUInt32LittleEndian(flags) & NoPrefixRoute) != 0,
        };
    }

    /// <summary>The body of a question for all addresses of the same family as this one.</summary>
    public static byte[] Question(IPAddress address) => new HostAddress(address, PrefixLength: 0, LinkIndex: 0).FixedPart();

    /// <summary>Whether another address lies in the network of this one.</summary>
    public bool IsNetworkOf(IPAddress other) =>
        other.AddressFamily == Address.AddressFamily && WithHostBits(other, 0).Equals(WithHostBits(Address, 0));

    /// <summary>Whether another address shares the interface and the network with this one.</summary>
    public bool IsNeighbourOf(HostAddress other) =>
        other.LinkIndex == LinkIndex && !other.Address.Equals(Address) && IsNetworkOf(other.Address);

    /// <summary>The highest address of the network.</summary>
    public IPAddress LastOfNetwork() => WithHostBits(Address, 0xFF);

    public IPAddress FirstOfNetwork() => WithHostBits(Address, 0);

    /// <summary>The body of a request that deletes the address.</summary>
    public byte[] ToDeletion() => [.. FixedPart(), .. NetlinkMessage.Attribute(LocalAttribute, Address.GetAddressBytes())];

    /// <summary>The body of a request that adds the address.</summary>
    public byte[] ToAddition()
    {
        List<byte> body = [.. ToDeletion()];
        if (IPAddress.IsLoopback(Address)) body[3] = HostScope;
        if (Broadcast is not null) body.AddRange(NetlinkMessage.Attribute(BroadcastAttribute, Broadcast.GetAddressBytes()));
        if (Label is not null) body.AddRange(NetlinkMessage.Attribute(LabelAttribute, Encoding.UTF8.GetBytes(Label + '\0')));

        // The cluster has made sure that no other node has the address. Asking the network would take a second or two.
        var flags = Address.AddressFamily == AddressFamily.InterNetworkV6 ? NoDuplicateDetection : 0;
        if (OmitsRoute) flags |= NoPrefixRoute;
        body.AddRange(NetlinkMessage.Attribute(FlagsAttribute, BitConverter.GetBytes(flags)));

        if (PreferredSeconds is { } preferred)
        {
            byte[] lifetimes = [.. BitConverter.GetBytes(preferred), .. BitConverter.GetBytes(uint.MaxValue), .. new byte[8]];
            body.AddRange(NetlinkMessage.Attribute(LifetimesAttribute, lifetimes));
        }

        return [.. body];
    }

    private byte[] FixedPart()
    {
        var part = new byte[FixedSize];
        part[0] = Address.AddressFamily == AddressFamily.InterNetwork ? Version4 : Version6;
        part[1] = (byte)PrefixLength;
        BinaryPrimitives.WriteInt32LittleEndian(part.AsSpan(4), LinkIndex);
        return part;
    }

    private IPAddress WithHostBits(IPAddress address, byte fill)
    {
        var bytes = address.GetAddressBytes();
        for (var i = 0; i < bytes.Length; i++)
        {
            var hostMask = 0xFF >> Math.Clamp(PrefixLength - (8 * i), 0, 8);
            bytes[i] = (byte)((bytes[i] & ~hostMask) | (fill & hostMask));
        }

        return new IPAddress(bytes);
    }
}
