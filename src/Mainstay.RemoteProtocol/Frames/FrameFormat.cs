using System.Buffers.Binary;

namespace Mainstay.RemoteProtocol;

/// <summary>The header in front of each document (spec/remote.md section 3).</summary>
public static class FrameFormat
{
    /// <summary>The size of a header in bytes.</summary>
    public const int HeaderSize = 40;

    /// <summary>The maximum size of a frame in bytes. Pacemaker has the same limit.</summary>
    public const int SizeMax = 20 << 20;

    private const uint Magic = 0xBADADBBD;
    private const uint Version = 1;
    private const int VersionOffset = 4;
    private const int CounterOffset = 8;
    private const int TotalOffset = 24;
    private const int PayloadOffset = 28;
    private const int PackedOffset = 32;
    private const int UnpackedOffset = 36;

    /// <summary>Makes the header for a document of a size, which includes its closing zero byte.</summary>
    public static byte[] Header(ulong counter, int payloadSize)
    {
        var header = new byte[HeaderSize];
        BinaryPrimitives.WriteUInt32LittleEndian(header, Magic);
        BinaryPrimitives.WriteUInt32LittleEndian(header.AsSpan(VersionOffset), Version);
        BinaryPrimitives.WriteUInt64LittleEndian(header.AsSpan(CounterOffset), counter);
        BinaryPrimitives.WriteInt32LittleEndian(header.AsSpan(TotalOffset), HeaderSize + payloadSize);
        BinaryPrimitives.WriteInt32LittleEndian(header.AsSpan(PayloadOffset), HeaderSize);
        BinaryPrimitives.WriteInt32LittleEndian(header.AsSpan(UnpackedOffset), payloadSize);
        return header;
    }

    /// <summary>Reads a header of either byte order.</summary>
    /// <returns>The size of the frame, and where its document begins.</returns>
    /// <exception cref="InvalidDataException">The header is invalid.</exception>
    internal static (int Total, int Offset) ReadHeader(ReadOnlySpan<byte> header)
    {
        var isBigEndian = BinaryPrimitives.ReadUInt32BigEndian(header) == Magic;
        if (Number(header, 0, isBigEndian) != Magic) throw new InvalidDataException("the peer does not speak Pacemaker's remote protocol");
        var total = Number(header, TotalOffset, isBigEndian);
        var offset = Number(header, PayloadOffset, isBigEndian);
        if (total > SizeMax) throw new InvalidDataException($"a frame has {total} bytes, and the limit is {SizeMax}");
        if (Number(header, PackedOffset, isBigEndian) != 0) throw new InvalidDataException("a frame is compressed");
        var isConsistent = offset >= HeaderSize && offset < total && total - offset == Number(header, UnpackedOffset, isBigEndian);
        return isConsistent ? ((int)total, (int)offset) : throw new InvalidDataException("the sizes in a frame's header do not agree");
    }

    private static uint Number(ReadOnlySpan<byte> header, int offset, bool isBigEndian) => isBigEndian
        ? BinaryPrimitives.ReadUInt32BigEndian(header[offset..])
        : BinaryPrimitives.ReadUInt32LittleEndian(header[offset..]);
}
