using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Mainstay.Platform;

/// <summary>Writes a temporary file beside the target, and renames it when it is complete.</summary>
internal static partial class FileReplacement
{
    private const int NoSuchFile = 2;
    private const int Locked = 11;
    private const int FileExists = 17;
    private const uint SameOwner = uint.MaxValue;
    private const UnixFileMode GroupRights = UnixFileMode.GroupRead | UnixFileMode.GroupWrite | UnixFileMode.GroupExecute;

    private static readonly TimeSpan s_abandonedAfter = TimeSpan.FromMinutes(10);

    public static void Run(string path, byte[] content, FileWriteOptions options)
    {
        var old = options.IgnoresOldFile ? null : FileStatus.Find(path);
        if (old?.CharacterDevice is not null)
        {
            // A rename would remove a device such as /dev/null.
            File.WriteAllBytes(path, content);
            return;
        }

        var target = Path.GetFullPath(path);
        if (!options.IgnoresOldFile) target = FollowLinks(target);
        var folder = Path.GetDirectoryName(target) ?? "/";

        // In a folder such as /tmp, anybody could have made the old file in order to become the owner of a secret.
        if (old is not null && options.Mode is not null && File.GetUnixFileMode(folder).HasFlag(UnixFileMode.OtherWrite)) old = null;

        var file = CreateTemporary(target, isPrivate: old is not null || options.Mode is not null, options.IsUserPath);
        var temporary = file.Name;
        try
        {
            using (file)
            {
                file.Write(content);
                SetAccess(file.SafeFileHandle, old, options.Mode);
                if (options.Modified is { } time) File.SetLastWriteTimeUtc(file.SafeFileHandle, time.UtcDateTime);
                if (options.Flushes) DurableFile.Flush(file);
            }

            options.Verify?.Invoke(temporary);
            File.Move(temporary, target, options.Overwrites);
        }
        catch
        {
            // A partial copy must not use up the last free blocks. A failure to remove it must not hide the first
            // error.
            _ = Unlink(temporary);
            throw;
        }

        if (options.Flushes) DurableFile.FlushDirectory(folder);
    }

    private static string FollowLinks(string path)
    {
        if (new FileInfo(path).LinkTarget is null) return path;

        // The kernel may refuse to follow another user's link in /tmp. Reading the link here must not get around that.
        if (FileStatus.Find(path) is null && Marshal.GetLastPInvokeError() is not NoSuchFile and var error)
        {
            throw new IOException($"cannot follow the link {path}: {Marshal.GetPInvokeErrorMessage(error)}", error);
        }

        // Only the framework resolves a link whose target is missing, but it misreads ".." below a linked folder.
        return RealPath(path, 0) ?? File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName ?? path;
    }

    /// <summary>
    /// Always creates a new file, because an existing file may be a link or be open in another process.
    /// </summary>
    private static FileStream CreateTemporary(string target, bool isPrivate, bool isUserPath)
    {
        var creation = new FileStreamOptions
        {
            Mode = FileMode.CreateNew,
            Access = FileAccess.Write,
            BufferSize = 0,
            UnixCreateMode = isPrivate ? FileWriteOptions.OwnerOnly : null,
        };

        // A fixed name lets a later write remove what a crash has left.
        var usual = new FileInfo(target + ".tmp");
        if (!isUserPath && IsAbandoned(usual)) _ = Unlink(usual.FullName);
        try
        {
            if (!isUserPath) return new FileStream(usual.FullName, creation);
        }
        catch (IOException error) when (error.HResult is FileExists or Locked && !Directory.Exists(usual.FullName))
        {
            // Another writer may be using that file.
        }

        return new FileStream($"{target}.{Path.GetRandomFileName()}.tmp", creation);
    }

    /// <summary>
    /// Whether a temporary file is unlocked and old. A writer unlocks its file just before the rename, and the age
    /// check covers that gap.
    /// </summary>
    private static bool IsAbandoned(FileInfo temporary)
    {
        if (!temporary.Exists || temporary.LinkTarget is not null) return false;
        try
        {
            using var exclusive = File.OpenHandle(temporary.FullName, FileMode.Open, FileAccess.Write, FileShare.None);
            return DateTime.UtcNow - File.GetLastWriteTimeUtc(exclusive) > s_abandonedAfter;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    /// <summary>Sets the owner before the mode, so that the mode never applies to the wrong group.</summary>
    private static void SetAccess(SafeFileHandle file, FileStatus? old, UnixFileMode? mode)
    {
        if (old is { } status)
        {
            // Only root may give a file away. Other users may still choose among their own groups.
            if (ChangeOwner(file, status.Owner, status.Group) != 0) _ = ChangeOwner(file, SameOwner, status.Group);
            mode ??= FileStatus.Of(file).Group == status.Group ? status.Mode : ForAnotherGroup(status.Mode);
        }

        if (mode is { } wanted) File.SetUnixFileMode(file, wanted);
    }

    /// <summary>
    /// The mode for a file whose group has changed. The new group gets only the permissions that all users had.
    /// </summary>
    private static UnixFileMode ForAnotherGroup(UnixFileMode mode) =>
        (mode & ~GroupRights) | ((UnixFileMode)((int)mode << 3) & GroupRights);

    [LibraryImport("libc", EntryPoint = "fchown")]
    private static partial int ChangeOwner(SafeFileHandle file, uint user, uint group);

    [LibraryImport("libc", EntryPoint = "unlink", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Unlink(string path);

    // Without a buffer, the result is allocated, and the generated code frees it.
    [LibraryImport("libc", EntryPoint = "realpath", StringMarshalling = StringMarshalling.Utf8)]
    private static partial string? RealPath(string path, nint buffer);
}
