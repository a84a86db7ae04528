using System.Runtime.InteropServices;

namespace Mainstay.Platform.Libqb;

/// <summary>
/// Copies a client's requests out of its ring, many at a time, so that it cannot change them afterwards.
/// </summary>
public sealed class RequestReader(SharedRing ring)
{
    private const int BatchSizeMin = 1024;
    private const int BatchSizeMax = 128 * 1024;

    private byte[] _batch = new byte[BatchSizeMin];
    private int _start;
    private int _end;
    private int _lastRoom;
    private long _announced;

    /// <summary>Whether the ring holds something that is not a request.</summary>
    public bool IsDamaged { get; private set; }

    /// <summary>Whether <see cref="TryPeek"/> has something to give.</summary>
    public bool HasRequests => !IsDamaged && (_start < _end || _announced > 0);

    /// <summary>The client sends one byte on its socket after each request.</summary>
    public void Announce(int count) => _announced += count;

    /// <summary>The oldest request. It stays valid until <see cref="Consume"/>.</summary>
    public bool TryPeek(out ReadOnlySpan<byte> request)
    {
        request = default;
        if (!HasRequests) return false;
        if (_start == _end) IsDamaged = !TryFill();
        if (IsDamaged) return false;
        request = _batch.AsSpan(_start + SharedRing.PrefixSize, LengthAt(_start));
        return true;
    }

    /// <summary>Drops the oldest request.</summary>
    public void Consume() => _start += SharedRing.RoomFor(LengthAt(_start));

    private int LengthAt(int offset) => MemoryMarshal.Read<int>(_batch.AsSpan(offset));

    private bool TryFill()
    {
        _start = _end = 0;

        // Requests that were announced are complete. The next ones probably have the size of the last.
        var copied = (int)Math.Clamp(_announced * _lastRoom, BatchSizeMin, BatchSizeMax);
        if (!TryCopy(copied) || !IsMessageAt(0, ring.Size - sizeof(uint))) return false;
        if (SharedRing.RoomFor(LengthAt(0)) is var first && first > copied)
        {
            copied = first;
            if (!TryCopy(copied)) return false;
        }

        var count = 0;
        for (; count < _announced && IsMessageAt(_end, copied); count++)
        {
            _lastRoom = SharedRing.RoomFor(LengthAt(_end));
            _end += _lastRoom;
        }

        _announced -= count;
        return count > 0 && ring.TryRelease(_end, count);
    }

    private bool TryCopy(int size)
    {
        if (_batch.Length < size) _batch = new byte[Math.Min(Math.Max(size, 2 * _batch.Length), ring.Size)];
        return ring.TryPeek(_batch.AsSpan(0, size));
    }

    private bool IsMessageAt(int offset, int limit) =>
        limit - offset >= SharedRing.PrefixSize
        && MemoryMarshal.Read<uint>(_batch.AsSpan(offset + sizeof(int))) == SharedRing.Mark
        && (uint)LengthAt(offset) <= (uint)(limit - offset - SharedRing.PrefixSize);
}
