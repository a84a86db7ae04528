using Mainstay.Totem;

namespace Mainstay.Ring;

/// <summary>
/// A pool of buffers for the unsent output of all clients. Chunks are reused, so a slow reader does not make the loop
/// allocate and clear large arrays. Chunks that stay unused for a while are released.
/// </summary>
internal sealed class ChunkPool
{
    public const int ChunkSize = 64 * 1024;

    // This many free chunks are never released.
    private const int KeptMax = 256;

    // Releasing a large backlog at once would delay the token.
    private const int ReleasedPerTurnMax = 256;

    /// <summary>The period is long, so that repeated bursts still find free chunks.</summary>
    public static readonly TimeSpan TrimPeriod = TimeSpan.FromSeconds(10);

    private readonly Stack<MappedBuffer> _free = new();
    private Instant _nextTrim;
    private int _unused;

    /// <summary>Chunks that nobody uses.</summary>
    public int Free => _free.Count;

    public MappedBuffer Rent()
    {
        if (!_free.TryPop(out var chunk)) return new MappedBuffer(ChunkSize);
        _unused = Math.Min(_unused, _free.Count);
        return chunk;
    }

    public void Return(MappedBuffer chunk) => _free.Push(chunk);

    /// <summary>Gives the host the chunks that were unused for a whole period. The loop calls this in every turn.</summary>
    public void Trim(Instant now)
    {
        if (now < _nextTrim) return;
        var surplus = Math.Min(_unused, _free.Count - KeptMax);
        for (var count = Math.Min(surplus, ReleasedPerTurnMax); count > 0; count--)
        {
            _free.Pop().Dispose();
            _unused--;
        }

        if (surplus > ReleasedPerTurnMax) return;
        _unused = _free.Count;
        _nextTrim = now + TrimPeriod;
    }
}

/// <summary>The bytes that wait to be sent to one client, in order.</summary>
internal sealed class UnsentBytes(ChunkPool pool)
{
    private readonly Queue<MappedBuffer> _chunks = new();
    private MappedBuffer? _last;
    private int _start;
    private int _end;

    /// <summary>The number of unsent bytes.</summary>
    public int Count { get; private set; }

    /// <summary>The oldest contiguous unsent bytes. The span is empty if there are none.</summary>
    public ReadOnlySpan<byte> First => _chunks.TryPeek(out var chunk)
        ? chunk.Span.Slice(_start, (_chunks.Count == 1 ? _end : ChunkPool.ChunkSize) - _start)
        : default;

    public void Append(ReadOnlySpan<byte> bytes)
    {
        Count += bytes.Length;
        while (!bytes.IsEmpty)
        {
            if (_chunks.Count == 0 || _end == ChunkPool.ChunkSize)
            {
                _last = pool.Rent();
                _chunks.Enqueue(_last);
                _end = 0;
            }

            var part = bytes[..Math.Min(bytes.Length, ChunkPool.ChunkSize - _end)];
            part.CopyTo(_last!.Span[_end..]);
            _end += part.Length;
            bytes = bytes[part.Length..];
        }
    }

    /// <summary>The first <paramref name="count"/> bytes of <see cref="First"/> were sent.</summary>
    public void Consume(int count)
    {
        Count -= count;
        _start += count;
        if (Count > 0 && _start < ChunkPool.ChunkSize) return;
        pool.Return(_chunks.Dequeue());
        _start = 0;
    }

    /// <summary>Discards all unsent bytes.</summary>
    public void Clear()
    {
        while (_chunks.TryDequeue(out var chunk)) pool.Return(chunk);
        Count = 0;
        _start = 0;
    }
}
