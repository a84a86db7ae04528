using System.Buffers.Binary;

namespace Mainstay.Agents.Addresses;

/// <summary>The types of the routing messages that are used here (rtnetlink(7)).</summary>
internal enum NetlinkType : ushort
{
    /// <summary>An acknowledgement, or a refusal with its error number.</summary>
    Error = 2,

    /// <summary>The end of a list.</summary>
    Done = 3,

    NewLink = 16,
    DeleteLink = 17,
    GetLink = 18,
    SetLink = 19,
    NewAddress = 20,
    DeleteAddress = 21,
    GetAddress = 22,
    NewRoute = 24,
    GetRoute = 26,
}

/// <summary>One message of the kernel's routing socket (netlink(7)). Both supported architectures are little-endian.</summary>
/// <param name="Type">What it is about.</param>
/// <param name="Flags">The <c>NLM_F_*</c> flags.</param>
/// <param name="Body">A fixed structure, followed by attributes.</param>
internal readonly record struct NetlinkMessage(NetlinkType Type, ushort Flags, ReadOnlyMemory<byte> Body)
{
    private const int HeaderSize = 16;
    private const int AttributeHeaderSize = 4;

    /// <summary>The messages of a datagram. A message that is cut off ends the list.</summary>
    public static IEnumerable<NetlinkMessage> ReadAll(ReadOnlyMemory<byte> datagram)
    {
        while (datagram.Length >= HeaderSize)
        {
            var length = BinaryPrimitives.ReadInt32LittleEndian(datagram.Span);
            if (length < HeaderSize || length > datagram.Length) yield break;
            var type = (NetlinkType)BinaryPrimitives.ReadUInt16LittleEndian(datagram.Span[4..]);
            var flags = BinaryPrimitives.ReadUInt16LittleEndian(datagram.Span[6..]);
            yield return new NetlinkMessage(type, flags, datagram[HeaderSize..length]);
            datagram = datagram[Math.Min(Aligned(length), datagram.Length)..];
        }
    }

    /// <summary>An attribute as it stands in a body.</summary>
    public static byte[] Attribute(ushort type, ReadOnlySpan<byte> value)
    {
        var length = AttributeHeaderSize + value.Length;
        var bytes = new byte[Aligned(length)];
        BinaryPrimitives.WriteUInt16LittleEndian(bytes, (ushort)length);
        BinaryPrimitives.WriteUInt16LittleEndian(bytes.AsSpan(2), type);
        value.CopyTo(bytes.AsSpan(AttributeHeaderSize));
        return bytes;
    }

    /// <summary>The value of an attribute. It is empty if the message has none of this type.</summary>
    /// <param name="type">The attribute's type.</param>
    /// <param name="fixedSize">The size of the structure before the attributes.</param>
    public ReadOnlySpan<byte> Find(ushort type, int fixedSize)
    {
        var rest = Body.Span[fixedSize..];
        while (rest.Length >= AttributeHeaderSize)
        {
            int length = BinaryPrimitives.ReadUInt16LittleEndian(rest);
            if (length < AttributeHeaderSize || length > rest.Length) break;
            if (BinaryPrimitives.ReadUInt16LittleEndian(rest[2..]) == type) return rest[AttributeHeaderSize..length];
            rest = rest[Math.Min(Aligned(length), rest.Length)..];
        }

        return [];
    }

    public byte[] ToBytes()
    {
        var bytes = new byte[HeaderSize + Body.Length];
        BinaryPrimitives.WriteInt32LittleEndian(bytes, bytes.Length);
        BinaryPrimitives.WriteUInt16LittleEndian(bytes.AsSpan(4), (ushort)Type);
        BinaryPrimitives.WriteUInt16LittleEndian(bytes.AsSpan(6), Flags);
        Body.Span.CopyTo(bytes.AsSpan(HeaderSize));
        return bytes;
    }

    private static int Aligned(int length) => (length + 3) & ~3;
}
