using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace Mainstay.Platform;

/// <summary>Replaces a file so that after a power cut either the old or the new content is there, whole.</summary>
public static partial class DurableFile
{
    private const int OpenReadOnly = 0;
    private const int OpenCloseOnExec = 0x80000;
    private const int OpenDirectoryOnX64 = 0x10000;
    private const int OpenDirectoryOnArm64 = 0x4000;
    private const int Interrupted = 4;
    private const int CannotBeFlushed = 22;
    private const int NotSupported = 95;

    // The umask can only take permissions away from this, so a lax one never lets others replace the files.
    private const UnixFileMode OnlyOwnerWrites = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute
        | UnixFileMode.GroupRead | UnixFileMode.GroupExecute | UnixFileMode.OtherRead | UnixFileMode.OtherExecute;

    /// <summary>Replaces the content. The file is for its owner alone unless a mode is given.</summary>
    /// <exception cref="IOException">The content may not be on disk; the old file is untouched.</exception>
    public static void Write(string path, byte[] content, UnixFileMode mode = FileWriteOptions.OwnerOnly) =>
        Write(path, content, new FileWriteOptions { Mode = mode });

    /// <summary>Replaces the content. The file keeps its owner and group, and a link stays a link.</summary>
    /// <exception cref="IOException">The content may not be on disk.</exception>
    public static void Write(string path, byte[] content, FileWriteOptions options) => FileReplacement.Run(path, content, options);

    /// <summary>Replaces the text of a file that a user has named. It keeps its mode too.</summary>
    /// <exception cref="IOException">The text may not be on disk.</exception>
    public static void WriteUserFile(string path, string text) =>
        Write(path, Encoding.UTF8.GetBytes(text), new FileWriteOptions { IsUserPath = true });

    /// <summary>Flushes a file to disk. The flush methods of .NET do not report a failure.</summary>
    /// <exception cref="IOException">
    /// The content may be lost and must be written again. A second flush can succeed without storing it.
    /// </exception>
    public static void Flush(FileStream file)
    {
        file.Flush();
        Flush(file.SafeFileHandle, file.Name);
    }

    /// <inheritdoc cref="Flush(FileStream)"/>
    public static void Flush(SafeFileHandle file, string path)
    {
        while (Fsync(file) != 0)
        {
            var error = Marshal.GetLastPInvokeError();

            // Some network file systems have no such operation.
            if (error is CannotBeFlushed or NotSupported) return;
            if (error != Interrupted) throw new IOException($"cannot flush {path} to disk: {Marshal.GetPInvokeErrorMessage(error)}", error);
        }
    }

    /// <summary>Removes a file, if it exists, so that it does not come back after a power cut.</summary>
    /// <exception cref="IOException">The file may still be on disk.</exception>
    public static void Delete(string path)
    {
        if (!File.Exists(path)) return;
        File.Delete(path);
        FlushDirectory(Path.GetDirectoryName(path) ?? "/");
    }

    /// <summary>
    /// Durably creates a directory and its parents. A flushed file can still be lost if its new directory is not on
    /// disk.
    /// </summary>
    /// <exception cref="IOException">It may not be on disk.</exception>
    public static void CreateDirectory(string directory, UnixFileMode? mode = null)
    {
        directory = Path.TrimEndingDirectorySeparator(Path.GetFullPath(directory));
        if (Directory.Exists(directory) || Path.GetDirectoryName(directory) is not { } parent) return;
        CreateDirectory(parent);
        Directory.CreateDirectory(directory, mode ?? OnlyOwnerWrites);
        FlushDirectory(parent);
    }

    /// <summary>Flushes a directory's entries to disk after a file was added, renamed or removed.</summary>
    /// <exception cref="IOException">The entries may not be on disk.</exception>
    public static void FlushDirectory(string directory)
    {
        // The runtime cannot open a directory as a file, so open(2) is called directly.
        var isArm64 = RuntimeInformation.ProcessArchitecture == Architecture.Arm64;
        var asDirectory = isArm64 ? OpenDirectoryOnArm64 : OpenDirectoryOnX64;
        var descriptor = Open(directory, OpenReadOnly | OpenCloseOnExec | asDirectory);
        if (descriptor < 0) throw new IOException($"cannot open the directory {directory} (errno {Marshal.GetLastPInvokeError()})");
        using var handle = new SafeFileHandle(descriptor, ownsHandle: true);
        Flush(handle, directory);
    }

    [LibraryImport("libc", EntryPoint = "open", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Open(string path, int flags);

    [LibraryImport("libc", EntryPoint = "fsync", SetLastError = true)]
    private static partial int Fsync(SafeFileHandle file);
}
