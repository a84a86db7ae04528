using System.Numerics;

namespace Mainstay.Manager.Core;

/// <summary>
/// The file format of a segment, which is <see cref="Magic"/> followed by blocks. A block has the compressed length,
/// the uncompressed length and the CRC-32C of the compressed bytes (4 bytes each, little-endian), then the Brotli data.
/// The first block is a <see cref="FlightStart"/> as JSON. The others hold steps, each with its time (relative to the
/// previous step), input, outputs and failure. Numbers are 7-bit encoded, and strings are length-prefixed.
/// </summary>
internal static class FlightFormat
{
    public const int HeaderSize = 12;

    /// <summary>The uncompressed size at which a block is flushed automatically.</summary>
    public const int BlockSize = 256 * 1024;

    /// <summary>The largest uncompressed size of a block. It must fit the state of the largest clusters.</summary>
    public const int BlockSizeMax = 512 * 1024 * 1024;

    public const int Quality = 1;

    public const int Window = 22;

    public const int DigestSize = sizeof(ulong);

    /// <summary>The format up to release 0.3.0. It has events only as text, and no <see cref="FlightOutputKind"/>.</summary>
    public const byte TextVersion = 1;

    /// <summary>The last byte is the version of the format.</summary>
    public static ReadOnlySpan<byte> Magic => "MSFLIGH\u0002"u8;

    public static uint Checksum(ReadOnlySpan<byte> bytes)
    {
        var crc = uint.MaxValue;
        while (bytes.Length >= sizeof(ulong))
        {
            crc = BitOperations.Crc32C(crc, System.Buffers.Binary.BinaryPrimitives.ReadUInt64LittleEndian(bytes));
            bytes = bytes[sizeof(ulong)..];
        }

        foreach (var value in bytes) crc = BitOperations.Crc32C(crc, value);
        return ~crc;
    }
}

/// <summary>How an output is written.</summary>
internal enum FlightOutputKind : byte
{
    /// <summary>A digest, then a short description.</summary>
    Plain = 0,

    /// <summary>A digest and a description, for an output that a replay always shows.</summary>
    Notable = 1,

    /// <summary>See <see cref="FlightEvents"/>.</summary>
    Event = 2,

    /// <summary>The node and the resource of a probe that has found nothing. Such events come by the thousand.</summary>
    EmptyProbe = 3,
}

/// <summary>How an input is written.</summary>
internal enum FlightInputKind : byte
{
    /// <summary>As JSON.</summary>
    Json = 0,

    /// <summary>Sender, then the bytes of the message.</summary>
    Message = 1,

    /// <summary>A <see cref="TimeoutInput"/>.</summary>
    Timeout = 2,

    /// <summary>A <see cref="SettleInput"/>.</summary>
    Settle = 3,
}
