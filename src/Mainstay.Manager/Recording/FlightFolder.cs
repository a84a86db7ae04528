using System.Globalization;

namespace Mainstay.Manager.Recording;

/// <summary>
/// Manages the numbered segment files in <c>STATE/flight</c>. The oldest files are deleted when the total size exceeds
/// the limit.
/// </summary>
internal sealed class FlightFolder(string path, long sizeMax)
{
    private const string Suffix = ".flight";

    private readonly Queue<(string Path, long Size)> _complete = new();
    private long _completeSize;
    private long _lastNumber;
    private string? _present;

    /// <summary>The folder of the segments.</summary>
    public string Path => path;

    /// <summary>
    /// Creates the next file. Only the manager's user can read it, because configurations contain device passwords.
    /// </summary>
    /// <exception cref="IOException">
    /// The file cannot be created. <see cref="UnauthorizedAccessException"/> is possible too.
    /// </exception>
    public FileStream Create()
    {
        if (!Directory.Exists(path))
        {
            Directory.CreateDirectory(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        }

        if (_lastNumber == 0) Find();
        _present = System.IO.Path.Combine(path, string.Create(CultureInfo.InvariantCulture, $"{_lastNumber + 1:00000000}{Suffix}"));
        var file = new FileStream(_present, new FileStreamOptions
        {
            Mode = FileMode.CreateNew,
            Access = FileAccess.Write,
            Share = FileShare.Read,
            BufferSize = 0, // whole blocks come
            UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
        });
        _lastNumber++;
        return file;
    }

    /// <summary>Marks the current file as complete.</summary>
    public void Complete(long size)
    {
        if (_present is not { } present) return;
        _complete.Enqueue((present, size));
        _completeSize += size;
        _present = null;
    }

    /// <summary>Deletes the current file, which holds no steps.</summary>
    public void Discard()
    {
        if (_present is { } present) File.Delete(present);
        _present = null;
    }

    /// <summary>Deletes the oldest files until the rest and the current file fit within the size limit.</summary>
    public void Prune(long presentSize)
    {
        while (_completeSize + presentSize > sizeMax && _complete.TryDequeue(out var oldest))
        {
            File.Delete(oldest.Path);
            _completeSize -= oldest.Size;
        }
    }

    private void Find()
    {
        foreach (var file in new DirectoryInfo(path).EnumerateFiles("*" + Suffix).OrderBy(file => file.Name, StringComparer.Ordinal))
        {
            var name = System.IO.Path.GetFileNameWithoutExtension(file.Name);
            if (!long.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out var number)) continue;
            _lastNumber = Math.Max(_lastNumber, number);
            _complete.Enqueue((file.FullName, file.Length));
            _completeSize += file.Length;
        }
    }
}
