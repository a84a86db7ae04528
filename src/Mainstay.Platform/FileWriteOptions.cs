namespace Mainstay.Platform;

/// <summary>How <see cref="DurableFile"/> replaces a file.</summary>
public sealed record FileWriteOptions
{
    /// <summary>The mode 0600.</summary>
    public const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>For a file that need not survive a power cut, and whose writer must not wait for a slow disk.</summary>
    public static FileWriteOptions Unflushed { get; } = new() { Flushes = false };

    /// <summary>For a secret that only the writer may read, whatever was at its path before.</summary>
    public static FileWriteOptions Secret { get; } = new() { Mode = OwnerOnly, IgnoresOldFile = true };

    /// <summary>The mode that the file must have. Without one, a file keeps its mode, and a new file follows the umask.</summary>
    public UnixFileMode? Mode { get; init; }

    /// <summary>Whether the file takes nothing from the old one. It then belongs to the writer, and replaces a link.</summary>
    public bool IgnoresOldFile { get; init; }

    /// <summary>Whether the content and the name are on disk when the call returns.</summary>
    public bool Flushes { get; init; } = true;

    /// <summary>Whether an existing file may be replaced.</summary>
    public bool Overwrites { get; init; } = true;

    /// <summary>Whether a user has chosen the path. A file NAME.tmp beside it is then the user's, and is never removed.</summary>
    public bool IsUserPath { get; init; }

    /// <summary>The file's time of modification, if that is not now.</summary>
    public DateTimeOffset? Modified { get; init; }

    /// <summary>
    /// Called with the path of the complete new file before the rename. If it throws, the old file stays.
    /// </summary>
    public Action<string>? Verify { get; init; }
}
