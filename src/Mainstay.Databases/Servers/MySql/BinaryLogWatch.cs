namespace Mainstay.Databases.Servers.MySql;

/// <summary>
/// Counts the resets of a primary's binary log by its files. The position alone can miss one, because a young database may pass its
/// old numbers again between two looks. A note has the last file from before any unrecorded reset, so a new keeper misses none.
/// </summary>
internal sealed class BinaryLogWatch(string dataFolder, string notePath)
{
    /// <summary>So many bytes tell a file from an earlier one of its name. They have its time of creation, or its key.</summary>
    private const int HeadLength = 100;

    /// <summary>The server changes this byte when it closes the file.</summary>
    private const int FlagOffset = 21;

    private const string EncryptedMark = "FD";

    private LogFile? _newest = ReadNote(notePath);
    private LogFile? _noted;
    private int _resets;

    public bool HasUnrecordedReset { get; private set; }

    /// <summary>The server is no primary, so its keeper may begin a new log.</summary>
    public void Forget()
    {
        if (_newest is not null && File.Exists(notePath)) File.Delete(notePath);
        _newest = null;
        _noted = null;
        HasUnrecordedReset = false;
    }

    public void NoteRecorded()
    {
        HasUnrecordedReset = false;
        WriteNote();
    }

    /// <summary>Looks at the files, and returns the resets that it has seen so far.</summary>
    public int Count(string index)
    {
        if (NewestPath(Path.Combine(dataFolder, index)) is not { } path || ReadLog(path) is not { } file) return _resets;
        if (ShowsReset(path, file))
        {
            _resets++;
            HasUnrecordedReset = true;
        }

        _newest = file;
        if (!HasUnrecordedReset) WriteNote();
        return _resets;
    }

    private static LogFile? ReadNote(string path) =>
        File.Exists(path) && File.ReadAllText(path).Split(' ', '\n') is [var text, var head, ""] && long.TryParse(text, out var number)
            ? new LogFile(number, head)
            : null;

    private static bool IsRegular(string path) => FileStatus.FindLink(path) is { IsRegular: true };

    /// <summary>Returns null while the server is changing the files.</summary>
    private static LogFile? ReadLog(string path)
    {
        try
        {
            if (!IsRegular(path) || !long.TryParse(Path.GetExtension(path).TrimStart('.'), out var number)) return null;
            using var handle = File.OpenHandle(path, share: FileShare.ReadWrite | FileShare.Delete);
            var head = new byte[HeadLength];
            if (RandomAccess.Read(handle, head, fileOffset: 0) < HeadLength) return null;
            head[FlagOffset] = 0;
            return new LogFile(number, Convert.ToHexString(head));
        }
        catch (IOException)
        {
            return null;
        }
    }

    private void WriteNote()
    {
        if (_newest is not { } file || file == _noted) return;
        try
        {
            File.WriteAllText(notePath, $"{file.Number} {file.Head}\n");
            _noted = file;
        }
        catch (IOException)
        {
            // Without room in /run, the next keeper has only the position to go by.
        }
    }

    private bool ShowsReset(string path, LogFile file)
    {
        if (_newest is not { } last || file == last) return false;
        if (file.Number <= last.Number) return true;

        // A new master key of MySQL changes the heads of all closed files.
        if (last.Head.StartsWith(EncryptedMark, StringComparison.Ordinal)) return false;

        // The new log may already have more files than the old one had.
        return ReadLog(Path.ChangeExtension(path, $"{last.Number:D6}")) is { } namesake && namesake != last;
    }

    private string? NewestPath(string index)
    {
        try
        {
            return IsRegular(index) && File.ReadAllText(index).Split('\n') is [.., var name, ""] ? Path.Combine(dataFolder, name) : null;
        }
        catch (IOException)
        {
            return null;
        }
    }

    private sealed record LogFile(long Number, string Head);
}
