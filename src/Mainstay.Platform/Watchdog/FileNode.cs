namespace Mainstay.Platform.Watchdog;

/// <summary>The type of a file and its device number, which the framework does not report.</summary>
/// <param name="IsPipe">The file is a named pipe.</param>
/// <param name="CharacterDevice">The number of a character device as sysfs writes it ("10:130"), or null.</param>
public sealed record FileNode(bool IsPipe, string? CharacterDevice)
{
    /// <summary>Follows symbolic links and opens nothing. The result is null if the file does not exist.</summary>
    public static FileNode? Read(string path) =>
        FileStatus.Find(path) is { } status ? new FileNode(status.IsPipe, status.CharacterDevice) : null;
}
