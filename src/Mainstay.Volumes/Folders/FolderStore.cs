using System.Text;
using Mainstay.Volumes.Mounts;

namespace Mainstay.Volumes.Folders;

/// <summary>
/// The part of a mounted volume that has the folders: <c>folders/PATH</c> for each. A mark in <c>folders/.mainstay</c> says that one has
/// moved in. It lies on the volume, so it reaches the other node with the data, and a start needs no manager. These names are stored.
/// </summary>
internal sealed class FolderStore : IDisposable
{
    public const string Root = "/folders";
    public const string Notes = "/.mainstay";

    /// <summary>A mark is a link, which gets its name and its text in one step. The prefix keeps it from leading anywhere.</summary>
    private const string MarkPrefix = "moved-in:";

    private const string MarkSuffix = ".moved";

    private readonly Inode _folders;
    private readonly Inode _notes;

    /// <summary>Opens the store of the volume at a path, and creates an empty one if necessary.</summary>
    public FolderStore(string mount)
    {
        using var top = Inode.OpenFolder(mount);
        _folders = top.Descend(Root, _ => Inode.PrivateFolder);

        // The top of a volume may belong to a user, who could put another folder here.
        const uint OthersWrite = 0b000_010_010;
        if (_folders.Status is { User: 0 } status && (status.Permissions & OthersWrite) == 0)
        {
            _notes = _folders.Descend(Notes, _ => Inode.PrivateFolder);
            return;
        }

        _folders.Dispose();
        throw new KeeperException(Message.Of(
            "volume-folders-not-private", $"others than root can write to {mount + Root:path}: give it to root, with the mode 0700"));
    }

    public bool HasMovedIn(string folder) => _notes.Find(MarkOf(folder)) is not null;

    /// <summary>Opens the data of a folder that has moved in.</summary>
    public Inode OpenMoved(string folder)
    {
        try
        {
            return _folders.Descend(folder);
        }
        catch (IOException error) when (error.HResult is InodeCalls.NoEntry or InodeCalls.NotAFolder or InodeCalls.IsALink)
        {
            throw new KeeperException(Message.Of(
                "volume-folder-missing",
                $"{folder:path} has moved into the volume, but its folder {Root[1..] + folder:place} is gone: restore it from a backup"));
        }
    }

    /// <summary>Opens or creates the place for a copy. It refuses one that is, holds or lies in a folder that has moved in.</summary>
    public Inode OpenForCopy(string folder)
    {
        var marks = _notes.List().Where(name => Inode.Text(name).EndsWith(MarkSuffix, StringComparison.Ordinal));
        var moved = marks.Select(mark => Encoding.UTF8.GetString(_notes.ReadLink(mark).AsSpan(MarkPrefix.Length..^1)));
        if (moved.FirstOrDefault(other => KernelMounts.IsWithin(folder, other) || KernelMounts.IsWithin(other, folder)) is not { } taken)
        {
            return _folders.Descend(folder, _ => Inode.PrivateFolder);
        }

        throw new KeeperException(Message.Of(
            "volume-folder-moved-in", $"{taken:other} has moved into the volume already, and a copy of {folder:path} would overwrite it"));
    }

    public string ManifestOf(string folder) => $"{_notes.Path}/{MountPoint.KeyOf(folder)}.manifest";

    /// <summary>From here on, the copy counts. It must have been flushed.</summary>
    public void Commit(string folder)
    {
        File.Delete(ManifestOf(folder));
        File.Delete(ManifestOf(folder) + ".next");
        InodeCalls.Check(InodeCalls.MakeLink(Inode.Name(MarkPrefix + folder), _notes.Descriptor, MarkOf(folder)));
        Flush();
    }

    /// <summary>Stores the marks. A start that was killed may have left one that is not on the disks yet.</summary>
    public void Flush() => _notes.Flush();

    public void Dispose()
    {
        _notes.Dispose();
        _folders.Dispose();
    }

    private static byte[] MarkOf(string folder) => Inode.Name(MountPoint.KeyOf(folder) + MarkSuffix);
}
