using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Mainstay.Platform;

/// <summary>
/// An absolute path whose folder is held open, and was reached without following a link. Root can thus work below a folder of another
/// user, who could otherwise swap a part of the path for a link at any moment.
/// </summary>
public sealed partial class LinkFreePath : IDisposable
{
    private const int NonBlocking = 0x800;
    private const int CloseOnExec = 0x80000;
    private const int SetFlags = 4;
    private const int NotAFolder = 20;
    private const int TooManyLinks = 40;

    private static readonly bool s_isArm64 = RuntimeInformation.ProcessArchitecture == Architecture.Arm64;
    private static readonly int s_onlyFolder = s_isArm64 ? 0x4000 : 0x10000;
    private static readonly int s_noFollow = s_isArm64 ? 0x8000 : 0x20000;

    private readonly SafeFileHandle _folder;
    private readonly string _path;

    /// <summary>Opens the folder of a path.</summary>
    /// <exception cref="IOException">A part of the folder's path is missing, or is a link.</exception>
    public LinkFreePath(string path)
    {
        _path = path;
        _folder = OpenIn("/", "/", s_onlyFolder);
        var reached = "/";
        foreach (var part in path.Split('/', StringSplitOptions.RemoveEmptyEntries).SkipLast(1))
        {
            using var parent = _folder;
            reached = Path.Join(reached, part);
            _folder = OpenIn(Beside(part), reached, s_onlyFolder);
        }
    }

    /// <summary>A name for the file that leads through the open folder. Use it only in calls that do not follow a link.</summary>
    public string Name => Beside(Path.GetFileName(_path));

    /// <summary>Such a name for another file of the same folder.</summary>
    public string Beside(string name) => FormattableString.Invariant($"/proc/self/fd/{_folder.DangerousGetHandle()}/{name}");

    /// <summary>Opens the file or folder for reading.</summary>
    /// <exception cref="IOException">It is missing, or is a link.</exception>
    public SafeFileHandle Open()
    {
        // The flag keeps a pipe from blocking the call. While a handle has it, .NET ignores the offset of each read.
        var file = OpenIn(Name, _path, NonBlocking);
        if (!FileStatus.Of(file).IsRegular || ControlFile(file, SetFlags, 0) == 0) return file;
        var reason = Marshal.GetLastPInvokeErrorMessage();
        file.Dispose();
        throw new IOException($"cannot open {_path}: {reason}");
    }

    /// <summary>Puts the names in the folder on disk.</summary>
    public void FlushFolder() => DurableFile.Flush(_folder, _path);

    /// <summary>Renames another file of the folder to this one, whatever kind either has.</summary>
    public void ReplaceBy(string name)
    {
        if (Rename(Beside(name), Name) != 0) throw new IOException($"cannot replace {_path}: {Marshal.GetLastPInvokeErrorMessage()}");
    }

    /// <summary>Gives another file of the folder an owner, and does not follow a link.</summary>
    public void SetOwnerOf(string name, uint user, uint group)
    {
        if (ChangeOwner(Beside(name), user, group) == 0) return;
        throw new IOException($"cannot set the owner of {_path}: {Marshal.GetLastPInvokeErrorMessage()}");
    }

    /// <inheritdoc/>
    public void Dispose() => _folder.Dispose();

    private static SafeFileHandle OpenIn(string name, string shownName, int flags)
    {
        var descriptor = OpenFile(name, flags | s_noFollow | CloseOnExec);
        if (descriptor >= 0) return new SafeFileHandle(descriptor, ownsHandle: true);
        var error = Marshal.GetLastPInvokeError();
        var isLink = error is NotAFolder or TooManyLinks && FileStatus.FindLink(name) is { IsLink: true };
        var reason = isLink ? "it is a symbolic link" : Marshal.GetPInvokeErrorMessage(error);
        throw new IOException($"cannot open {shownName}: {reason}", error);
    }

    [LibraryImport("libc", EntryPoint = "open", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int OpenFile(string path, int flags);

    [LibraryImport("libc", EntryPoint = "fcntl", SetLastError = true)]
    private static partial int ControlFile(SafeFileHandle file, int command, nint argument);

    [LibraryImport("libc", EntryPoint = "rename", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Rename(string from, string to);

    [LibraryImport("libc", EntryPoint = "lchown", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int ChangeOwner(string path, uint user, uint group);
}
