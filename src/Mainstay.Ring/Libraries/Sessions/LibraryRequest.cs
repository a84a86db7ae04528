using System.Runtime.InteropServices;
using System.Text;
using Mainstay.Ring.Core;
using Mainstay.Totem;

namespace Mainstay.Ring.Libraries.Sessions;

/// <summary>
/// Reads the fields of a request. Its session has checked that it is long enough for those of a fixed size.
/// </summary>
internal readonly ref struct LibraryRequest(ReadOnlySpan<byte> bytes)
{
    public const int HeaderSize = 16;

    private const int TextSizeMax = 255;

    private readonly ReadOnlySpan<byte> _bytes = bytes;

    public int Id => MemoryMarshal.Read<int>(_bytes);

    public byte Byte(int offset) => _bytes[offset];

    public uint UInt32(int offset) => MemoryMarshal.Read<uint>(_bytes[offset..]);

    public ulong UInt64(int offset) => MemoryMarshal.Read<ulong>(_bytes[offset..]);

    public RingId Ring(int offset) => new(new NodeId(UInt32(offset)), UInt64(offset + 8));

    /// <summary>The bytes at the end of the request; false if it has fewer than it claims.</summary>
    public bool TryTail(int offset, ulong length, out ReadOnlySpan<byte> tail)
    {
        var fits = length <= (ulong)(_bytes.Length - offset);
        tail = fits ? _bytes.Slice(offset, (int)length) : default;
        return fits;
    }

    /// <summary>The name of a group; empty if its length is impossible.</summary>
    public ReadOnlySpan<byte> Group(int offset) =>
        UInt32(offset) is var length and <= RingCore.GroupNameSizeMax ? _bytes.Slice(offset + 8, (int)length) : default;

    public string Key(int offset) =>
        Text(offset + 8, Math.Min((int)MemoryMarshal.Read<ushort>(_bytes[offset..]), TextSizeMax + 1));

    /// <summary>A text that ends with a zero or with its field.</summary>
    public string Text(int offset, int fieldSize = TextSizeMax)
    {
        var field = _bytes.Slice(offset, fieldSize);
        var end = field.IndexOf((byte)0);
        return Encoding.Latin1.GetString(end < 0 ? field : field[..end]);
    }
}
