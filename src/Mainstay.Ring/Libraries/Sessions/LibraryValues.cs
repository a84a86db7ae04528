using System.Runtime.InteropServices;
using Mainstay.Ring.Core.Configuration;
using Mainstay.Ring.Core.Map;

namespace Mainstay.Ring.Libraries.Sessions;

/// <summary>Converts between the values of the map and libcmap's bytes. Both architectures are little-endian.</summary>
internal static class LibraryValues
{
    private const int SizeMax = 16 * 1024;

    /// <summary>The size of a value for libcmap, which counts the zero after a text.</summary>
    public static int SizeOf(MapValue value) => value.Type switch
    {
        CmapValueType.Text => value.Bytes.Length + 1,
        CmapValueType.Binary => value.Bytes.Length,
        var type => WidthOf(type),
    };

    public static PacketBuilder Value(this PacketBuilder packet, int offset, MapValue value)
    {
        if (value.Type is CmapValueType.Text or CmapValueType.Binary) return packet.Block(offset, value.Bytes.Span);
        var number = value.Number;
        return packet.Block(offset, MemoryMarshal.AsBytes(new ReadOnlySpan<ulong>(in number))[..WidthOf(value.Type)]);
    }

    /// <summary>Whether the bytes are a value of the type.</summary>
    public static bool TryRead(CmapValueType type, ReadOnlySpan<byte> bytes, out MapValue value)
    {
        value = default;
        if (bytes.Length > SizeMax) return false;
        if (type == CmapValueType.Binary) return MapValue.TryCreate(type, bytes, out value);
        if (type == CmapValueType.Text)
        {
            // Some callers count the closing zero, and some do not.
            var text = bytes is [.., 0] ? bytes[..^1] : bytes;
            return !text.Contains((byte)0) && MapValue.TryCreate(type, text, out value);
        }

        if (bytes.IsEmpty || bytes.Length != WidthOf(type)) return false;
        ulong number = 0;
        bytes.CopyTo(MemoryMarshal.AsBytes(new Span<ulong>(ref number)));
        return MapValue.TryCreate(type, Wrap(type, number), out value);
    }

    /// <summary>Adds to an integer, which wraps round. Returns false for the other types.</summary>
    public static bool TryAdd(MapValue value, int step, out MapValue sum)
    {
        sum = default;
        var isInteger = value.Type is >= CmapValueType.Int8 and <= CmapValueType.UInt64;
        return isInteger && MapValue.TryCreate(value.Type, Wrap(value.Type, unchecked(value.Number + (ulong)step)), out sum);
    }

    // Cuts a number to the width of its type, and extends the sign of the signed types.
    private static ulong Wrap(CmapValueType type, ulong number)
    {
        var unusedBits = 64 - (8 * WidthOf(type));
        var isSigned = type is CmapValueType.Int8 or CmapValueType.Int16 or CmapValueType.Int32;
        return isSigned
            ? unchecked((ulong)((long)(number << unusedBits) >> unusedBits))
            : number << unusedBits >> unusedBits;
    }

    private static int WidthOf(CmapValueType type) => type switch
    {
        CmapValueType.Int8 or CmapValueType.UInt8 => 1,
        CmapValueType.Int16 or CmapValueType.UInt16 => 2,
        CmapValueType.Int32 or CmapValueType.UInt32 or CmapValueType.Single => 4,
        CmapValueType.Int64 or CmapValueType.UInt64 or CmapValueType.Real => 8,
        _ => 0,
    };
}
