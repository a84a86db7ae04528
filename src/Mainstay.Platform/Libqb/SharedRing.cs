using System.Runtime.InteropServices;
using System.Text;

namespace Mainstay.Platform.Libqb;

/// <summary>
/// One ring buffer of libqb: a header file and a data file (spec/client-libraries.md section 2.5). The client can
/// rewrite or truncate both. This side therefore keeps its own position, and reaches the files only through system
/// calls.
/// </summary>
public sealed class SharedRing : IDisposable
{
    /// <summary>Each message has its length and a mark before it.</summary>
    public const int PrefixSize = 8;

    /// <summary>The mark of a message that is complete.</summary>
    public const uint Mark = 0xA1A1A1A1;

    private const int HeaderSize = 8252;
    private const int WritePositionOffset = 0;
    private const int ReadPositionOffset = 4;
    private const int WordCountOffset = 8;
    private const int HeaderPathOffset = 12;
    private const int DataPathOffset = 4108;
    private const int UsersOffset = 8204;
    private const int SemaphoreOffset = 8208;

    // glibc's semaphore has its value in the first word, and the kind of its futex in the third.
    private const int SemaphoreKindOffset = SemaphoreOffset + 8;
    private const int SharedFutex = 128;
    private const int ReadAttemptsMax = 4;

    private readonly string _path;
    private int _header = -1;
    private int _data = -1;
    private nint _mappedHeader;
    private int _shownPosition;

    /// <summary>Names the ring. <see cref="TryCreate"/> makes its files.</summary>
    /// <param name="path">The path that is sent to the client.</param>
    /// <param name="messageSizeMax">The size of the largest message.</param>
    public SharedRing(string path, int messageSizeMax)
    {
        _path = path;

        // The client computes this size by itself, so it must be exactly libqb's.
        var page = Environment.SystemPageSize;
        Size = (messageSizeMax + 13 + page - 1) / page * page;
    }

    /// <summary>The path that is sent to the client.</summary>
    public string Path => _path;

    /// <summary>The size of the data file.</summary>
    public int Size { get; }

    /// <summary>Where this side reads or writes next, in bytes.</summary>
    public int Position { get; private set; }

    private string HeaderPath => _path + "-header";

    private string DataPath => _path + "-data";

    /// <summary>The room that a message takes, with its prefix and its padding.</summary>
    public static int RoomFor(int length) => PrefixSize + ((length + 3) & ~3);

    /// <summary>Makes both files, and gives them to the client's user. After a failure, errno has the reason.</summary>
    public bool TryCreate(uint user, uint group)
    {
        Span<byte> header = stackalloc byte[HeaderSize];
        header.Clear();
        MemoryMarshal.Write(header[WordCountOffset..], Size / sizeof(uint));
        Encoding.UTF8.GetBytes(HeaderPath, header[HeaderPathOffset..]);
        Encoding.UTF8.GetBytes(DataPath, header[DataPathOffset..]);
        MemoryMarshal.Write(header[UsersOffset..], 1);
        MemoryMarshal.Write(header[SemaphoreKindOffset..], SharedFutex);

        _header = SystemCalls.Create(HeaderPath);
        if (_header < 0 || !SystemCalls.TryWrite(_header, header, 0)) return false;
        _data = SystemCalls.Create(DataPath);
        if (_data < 0 || SystemCalls.Truncate(_data, Size) != 0) return false;
        _mappedHeader = SystemCalls.Map(_header, HeaderSize);
        return _mappedHeader != 0
            && SystemCalls.ChangeOwner(_header, user, group) == 0
            && SystemCalls.ChangeOwner(_data, user, group) == 0;
    }

    /// <summary>
    /// Finds out how many bytes this side may write. It leaves <paramref name="free"/> as it is if the client moves on
    /// too fast for a certain answer, and returns false if the header is damaged.
    /// </summary>
    public bool TryCountFree(ref int free)
    {
        for (var attempt = 0; attempt < ReadAttemptsMax; attempt++)
        {
            if (!SystemCalls.TryReadWord(_header, ReadPositionOffset, out var words)) return false;
            if (!WordAt(ReadPositionOffset).Holds(words)) continue;
            if (words >= Size / sizeof(uint)) return false;

            // One word stays free, because equal positions mean that the ring is empty.
            free = ((((int)words - 1) * sizeof(uint)) - Position + Size) % Size;
            break;
        }

        return true;
    }

    /// <summary>Copies the bytes from the position on, and leaves them in the ring.</summary>
    public bool TryPeek(Span<byte> target)
    {
        var first = Math.Min(target.Length, Size - Position);
        return SystemCalls.TryRead(_data, target[..first], Position)
            && (first == target.Length || SystemCalls.TryRead(_data, target[first..], 0));
    }

    /// <summary>Gives the room of whole messages back to the client.</summary>
    public bool TryRelease(int bytes, int messages)
    {
        Position = (Position + bytes) % Size;

        // The client treats an empty ring as full while the semaphore is above 0, so the semaphore is updated first.
        return WordAt(SemaphoreOffset).TryAdd(-messages) && TryShowPosition(ReadPositionOffset);
    }

    /// <summary>Writes bytes that the client sees only after <see cref="TryPublish"/>.</summary>
    public bool TryAppend(ReadOnlySpan<byte> bytes)
    {
        var first = Math.Min(bytes.Length, Size - Position);
        var isWritten = SystemCalls.TryWrite(_data, bytes[..first], Position)
            && (first == bytes.Length || SystemCalls.TryWrite(_data, bytes[first..], 0));
        Position = (Position + bytes.Length) % Size;
        return isWritten;
    }

    /// <summary>Lets the client read the messages that were appended.</summary>
    public bool TryPublish(int messages) =>
        TryShowPosition(WritePositionOffset) && WordAt(SemaphoreOffset).TryAdd(messages);

    /// <summary>Makes the client's calls fail from now on, and removes the names of the files.</summary>
    public void Withdraw()
    {
        if (_header >= 0) SystemCalls.TryWriteWord(_header, UsersOffset, 0);
        _ = SystemCalls.Unlink(HeaderPath);
        _ = SystemCalls.Unlink(DataPath);
    }

    /// <summary>Frees the memory, which takes long if the client has inflated a file.</summary>
    public void Dispose()
    {
        if (_mappedHeader != 0) _ = SystemCalls.Unmap(_mappedHeader, HeaderSize);
        if (_header >= 0) _ = SystemCalls.Close(_header);
        if (_data >= 0) _ = SystemCalls.Close(_data);
        _mappedHeader = 0;
        _header = _data = -1;
    }

    private SharedWord WordAt(int offset) => new(_mappedHeader + offset);

    // The word only moves forward round the ring, so each value that the client sees on the way is a safe one.
    private bool TryShowPosition(int offset)
    {
        if (Position < _shownPosition)
        {
            if (!WordAt(offset).TryClear()) return false;
            _shownPosition = 0;
        }

        var words = (Position - _shownPosition) / sizeof(uint);
        _shownPosition = Position;
        return WordAt(offset).TryAdd(words);
    }
}
