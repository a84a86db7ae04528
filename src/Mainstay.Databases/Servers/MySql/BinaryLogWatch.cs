namespace Mainstay.Databases.Servers.MySql;

/// <summary>
/// Counts the resets of a primary's binary log by its files. The position alone can miss one, because a young database may pass its
/// old numbers again between two looks.
/// </summary>
internal sealed class BinaryLogWatch(string dataFolder)
{
    /// <summary>So many bytes tell a file from an earlier one of its name. They have its time of creation, or its key.</summary>
    private const int HeadLength = 100;

    /// <summary>The server changes this byte when it closes the file.</summary>
    private const int FlagOffset = 21;

    private LogFile? _newest;
    private int _resets;

    /// <summary>The server is no primary, so its keeper may begin a new log.</summary>
    public void Forget() => _newest = null;

    /// <summary>Looks at the files, and returns the resets that it has seen so far.</summary>
    public int Count(string index)
    {
        if (ReadNewest(Path.Combine(dataFolder, index)) is not { } file) return _resets;
        var isReplaced = file.Number == _newest?.Number && !file.Head.SequenceEqual(_newest.Head);
        if (isReplaced || file.Number < _newest?.Number) _resets++;
        _newest = file;
        return _resets;
    }

    private static bool IsRegular(string path) => FileStatus.FindLink(path) is { IsRegular: true };

    /// <summary>Returns null while the server is changing the files.</summary>
    private LogFile? ReadNewest(string index)
    {
        try
        {
            if (!IsRegular(index) || File.ReadAllText(index).Split('\n') is not [.., var name, ""]) return null;
            var path = Path.Combine(dataFolder, name);
            if (!IsRegular(path) || !long.TryParse(Path.GetExtension(path).TrimStart('.'), out var number)) return null;
            using var handle = File.OpenHandle(path, share: FileShare.ReadWrite | FileShare.Delete);
            var head = new byte[HeadLength];
            if (RandomAccess.Read(handle, head, fileOffset: 0) < HeadLength) return null;
            head[FlagOffset] = 0;
            return new LogFile(number, head);
        }
        catch (IOException)
        {
            return null;
        }
    }

    private sealed record LogFile(long Number, byte[] Head);
}
