using System.Buffers.Binary;
using System.Net;

namespace Mainstay.Agents.Addresses;

/// <summary>Reads the kernel's routes (<c>struct rtmsg</c> of rtnetlink(7)).</summary>
internal static class HostRoute
{
    private const int FixedSize = 12;
    private const byte MainTable = 254;
    private const byte Unicast = 1;
    private const ushort DestinationAttribute = 1;
    private const ushort LinkAttribute = 4;
    private const ushort GatewayAttribute = 5;
    private const ushort ViaAttribute = 18;

    /// <summary>The body of a question for all routes of an address's family.</summary>
    public static byte[] Question(IPAddress address)
    {
        var body = new byte[FixedSize];
        HostAddress.Question(address).CopyTo(body, 0);
        return body;
    }

    /// <summary>The network that a route reaches without a gateway. It is null for every other route.</summary>
    public static HostAddress? ReadNetwork(NetlinkMessage message)
    {
        if (message.Body.Span is not [_, var prefixLength, _, _, MainTable, _, _, Unicast, ..]) return null;
        if (!message.Find(GatewayAttribute, FixedSize).IsEmpty || !message.Find(ViaAttribute, FixedSize).IsEmpty) return null;
        var destination = message.Find(DestinationAttribute, FixedSize);
        var link = message.Find(LinkAttribute, FixedSize);
        if (destination.Length is not (4 or 16) || link.Length != sizeof(int)) return null;
        return new HostAddress(new IPAddress(destination), prefixLength, BinaryPrimitives.ReadInt32LittleEndian(link));
    }
}
