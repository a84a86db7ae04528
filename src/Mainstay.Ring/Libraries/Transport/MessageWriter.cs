using System.Runtime.InteropServices;
using Mainstay.Platform.Libqb;

namespace Mainstay.Ring.Libraries.Transport;

/// <summary>Collects responses or events, and moves them into a client's ring as far as that has room.</summary>
internal sealed class MessageWriter(SharedRing ring, ChunkPool pool)
{
    private readonly UnsentBytes _waiting = new(pool);
    private readonly Queue<int> _sizes = new();

    // The client only ever makes more room, so the header is read again only when this is used up.
    private int _knownFree;

    /// <summary>The bytes that are not in the ring yet.</summary>
    public int Backlog => _waiting.Count;

    /// <summary>Adds one message that consists of two pieces.</summary>
    public void Add(ReadOnlySpan<byte> head, ReadOnlySpan<byte> tail)
    {
        var length = head.Length + tail.Length;
        var room = SharedRing.RoomFor(length);
        ReadOnlySpan<uint> prefix = [(uint)length, SharedRing.Mark];
        ReadOnlySpan<byte> padding = [0, 0, 0];
        _waiting.Append(MemoryMarshal.AsBytes(prefix));
        _waiting.Append(head);
        _waiting.Append(tail);
        _waiting.Append(padding[..(room - SharedRing.PrefixSize - length)]);
        _sizes.Enqueue(room);
    }

    /// <summary>Returns how many messages the ring has taken, or -1 if its files cannot be used.</summary>
    public int Flush()
    {
        if (_knownFree < Backlog && !ring.TryCountFree(ref _knownFree)) return -1;
        var count = 0;
        var bytes = 0;
        for (; _sizes.TryPeek(out var size) && bytes + size <= _knownFree; count++) bytes += _sizes.Dequeue();
        if (count == 0) return 0;

        _knownFree -= bytes;
        while (bytes > 0)
        {
            var piece = _waiting.First[..Math.Min(bytes, _waiting.First.Length)];
            if (!ring.TryAppend(piece)) return -1;
            bytes -= piece.Length;
            _waiting.Consume(piece.Length);
        }

        return ring.TryPublish(count) ? count : -1;
    }

    public void Clear()
    {
        _waiting.Clear();
        _sizes.Clear();
    }
}
