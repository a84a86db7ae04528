namespace Mainstay.Ring;

/// <summary>Reads the files of a configuration, and can tell later whether they have changed.</summary>
internal sealed class ReadFiles
{
    private readonly List<FileRead> _reads = [];

    /// <inheritdoc cref="RegularFile.Read"/>
    public byte[] Read(string path, int sizeMax) => Note(path, sizeMax, RegularFile.Read(path, sizeMax));

    /// <inheritdoc cref="RegularFile.ReadStart"/>
    public byte[] ReadStart(string path, int count) => Note(path, count, RegularFile.ReadStart(path, count));

    /// <summary>Returns a file that has another content by now, or null.</summary>
    public string? FindChanged() => _reads.Find(HasChanged)?.Path;

    private static bool HasChanged(FileRead read)
    {
        try
        {
            return !RegularFile.ReadStart(read.Path, read.Limit).AsSpan().SequenceEqual(read.Content);
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            return true;
        }
    }

    private byte[] Note(string path, int limit, byte[] content)
    {
        _reads.Add(new FileRead(path, limit, content));
        return content;
    }

    private sealed record FileRead(string Path, int Limit, byte[] Content);
}
