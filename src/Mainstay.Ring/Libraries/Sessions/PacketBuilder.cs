using System.Runtime.InteropServices;
using System.Text;
using Mainstay.Totem;

namespace Mainstay.Ring.Libraries.Sessions;

/// <summary>
/// Puts a response or an event together. The offsets are those of spec/client-libraries.md, and numbers have the host's
/// byte order.
/// </summary>
internal sealed class PacketBuilder
{
    /// <summary>The size of a response that has only its header.</summary>
    public const int HeaderSize = 24;

    private byte[] _bytes = new byte[1024];
    private int _size;

    public ReadOnlySpan<byte> Bytes => _bytes.AsSpan(0, _size);

    /// <summary>Begins a packet whose fields are all zero.</summary>
    /// <param name="id">Its kind.</param>
    /// <param name="size">Its size without the tail.</param>
    /// <param name="error">The result.</param>
    /// <param name="tailSize">The size of a payload that follows the packet and is not copied into it.</param>
    public PacketBuilder Begin(int id, int size = HeaderSize, LibraryError error = LibraryError.Ok, int tailSize = 0)
    {
        if (_bytes.Length < size) _bytes = new byte[2 * size];
        _size = size;
        Array.Clear(_bytes, 0, size);
        return UInt32(0, (uint)id).UInt32(8, (uint)(size + tailSize)).UInt32(16, (uint)error);
    }

    public PacketBuilder Byte(int offset, byte value) => Put(offset, value);

    public PacketBuilder Flag(int offset, bool value) => Put(offset, value ? (byte)1 : (byte)0);

    public PacketBuilder UInt32(int offset, uint value) => Put(offset, value);

    public PacketBuilder UInt64(int offset, ulong value) => Put(offset, value);

    public PacketBuilder Count(int offset, int value) => Put(offset, value);

    public PacketBuilder Block(int offset, ReadOnlySpan<byte> value)
    {
        value.CopyTo(_bytes.AsSpan(offset, _size - offset));
        return this;
    }

    /// <summary>Writes a text into a field of this size, and cuts it so that a zero follows.</summary>
    public PacketBuilder Text(int offset, int fieldSize, string value)
    {
        Encoding.Latin1.GetBytes(
            value.AsSpan(0, Math.Min(value.Length, fieldSize - 1)), _bytes.AsSpan(offset, fieldSize));
        return this;
    }

    public PacketBuilder Group(int offset, ReadOnlySpan<byte> name) =>
        Count(offset, name.Length).Block(offset + 8, name);

    public PacketBuilder Key(int offset, string key) => Put(offset, (ushort)key.Length).Text(offset + 8, 256, key);

    public PacketBuilder Ring(int offset, RingId ring) =>
        UInt32(offset, ring.Representative.Value).UInt64(offset + 8, ring.Sequence);

    public PacketBuilder Nodes(int offset, IReadOnlyList<uint> nodes)
    {
        for (var i = 0; i < nodes.Count; i++) UInt32(offset + (i * sizeof(uint)), nodes[i]);
        return this;
    }

    private PacketBuilder Put<T>(int offset, T value)
        where T : struct
    {
        MemoryMarshal.Write(_bytes.AsSpan(offset, _size - offset), in value);
        return this;
    }
}
