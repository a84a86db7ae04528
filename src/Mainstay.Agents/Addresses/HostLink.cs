using System.Buffers.Binary;
using System.Text;

namespace Mainstay.Agents.Addresses;

/// <summary>A network interface of this host.</summary>
/// <param name="Index">The kernel's number for it.</param>
/// <param name="Name">Its name.</param>
/// <param name="Flags">The <c>IFF_*</c> flags of netdevice(7).</param>
/// <param name="EthernetAddress">Its MAC address; null unless it is an Ethernet interface that uses ARP.</param>
internal sealed record HostLink(int Index, string Name, uint Flags, byte[]? EthernetAddress)
{
    private const int FixedSize = 16;
    private const ushort AddressAttribute = 1;
    private const ushort NameAttribute = 3;
    private const ushort FamiliesAttribute = 26;
    private const ushort Version4Attribute = 2;
    private const ushort SettingsAttribute = 1;
    private const ushort PromoteSecondariesSetting = 20;
    private const ushort Ethernet = 1;
    private const uint Up = 0x1;
    private const uint NoArp = 0x80;
    private const uint LowerUp = 0x10000;

    public bool IsUp => (Flags & Up) != 0;

    public bool HasCarrier => (Flags & LowerUp) != 0;

    public static HostLink Read(NetlinkMessage message)
    {
        var body = message.Body.Span;
        var flags = BinaryPrimitives.ReadUInt32LittleEndian(body[8..]);
        var usesArp = BinaryPrimitives.ReadUInt16LittleEndian(body[2..]) == Ethernet && (flags & NoArp) == 0;
        var hardware = message.Find(AddressAttribute, FixedSize);
        return new HostLink(
            BinaryPrimitives.ReadInt32LittleEndian(body[4..]),
            Encoding.UTF8.GetString(message.Find(NameAttribute, FixedSize).TrimEnd((byte)0)),
            flags,
            usesArp && hardware.Length == 6 ? hardware.ToArray() : null);
    }

    /// <summary>
    /// The body of a request that sets <c>promote_secondaries</c>. It also works if /proc/sys is read-only.
    /// </summary>
    public static byte[] PromotionOfSecondaries(int index)
    {
        var setting = NetlinkMessage.Attribute(PromoteSecondariesSetting, BitConverter.GetBytes(1));
        var family = NetlinkMessage.Attribute(Version4Attribute, NetlinkMessage.Attribute(SettingsAttribute, setting));
        return [.. Question(index), .. NetlinkMessage.Attribute(FamiliesAttribute, family)];
    }

    /// <summary>The body of a question for the interface with this number.</summary>
    public static byte[] Question(int index)
    {
        var body = new byte[FixedSize];
        BinaryPrimitives.WriteInt32LittleEndian(body.AsSpan(4), index);
        return body;
    }

    /// <summary>The body of a question for the interface with this name.</summary>
    public static byte[] Question(string name) =>
        [.. Question(index: 0), .. NetlinkMessage.Attribute(NameAttribute, Encoding.UTF8.GetBytes(name + '\0'))];
}
