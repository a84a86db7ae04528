using System.Globalization;

namespace Mainstay.Hosts.Backups;

/// <summary>Lists files and folders with their modes and owners. A symbolic link counts as what it leads to.</summary>
internal sealed class FileListing
{
    private const UnixFileMode PermissionBits = (UnixFileMode)0b111_111_111;

    private readonly SystemUserDirectory _directory = new();
    private readonly Dictionary<(uint User, uint Group), (string User, string Group)> _owners = [];
    private readonly HashSet<(ulong Device, ulong Inode)> _openFolders = [];
    private readonly List<SavedFile> _files = [];

    /// <summary>The roots that exist, and everything below them. The entries have no content yet.</summary>
    public static List<SavedFile> Of(IEnumerable<string> roots)
    {
        var listing = new FileListing();
        foreach (var root in roots.Where(Path.Exists)) listing.Add(Path.GetFullPath(root));
        return listing._files;
    }

    private void Add(string path)
    {
        try
        {
            var isDanglingLink = FileStatus.Find(path) is null && new FileInfo(path).LinkTarget is not null;
            if (!isDanglingLink) Add(path, FileStatus.Of(path));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new HostException(Message.Of(
                "host-image-file-unreadable", $"cannot list {path:file} ({error.Message:reason}): check its name and permissions"));
        }
    }

    private void Add(string path, FileStatus status)
    {
        // A pipe or a device would block the reader.
        if (!status.IsRegular && !status.IsFolder) return;
        var (user, group) = OwnerOf(status);
        var modified = new DateTimeOffset(File.GetLastWriteTimeUtc(path)).ToUnixTimeSeconds();
        _files.Add(new SavedFile(path, status.Mode & PermissionBits, user, group, modified, status.IsFolder, []));
        if (!status.IsFolder) return;
        if (!_openFolders.Add(status.Identity))
        {
            throw new HostException(Message.Of(
                "host-image-link-loop", $"{path:file} leads back to a folder that contains it: remove the symbolic link"));
        }

        foreach (var entry in Directory.GetFileSystemEntries(path)) Add(entry);
        _openFolders.Remove(status.Identity);
    }

    // A directory service can be slow, so it is asked once for each owner.
    private (string User, string Group) OwnerOf(FileStatus status)
    {
        if (_owners.TryGetValue((status.Owner, status.Group), out var known)) return known;
        var user = _directory.FindUser(status.Owner)?.Name ?? status.Owner.ToString(CultureInfo.InvariantCulture);
        var group = _directory.FindGroupName(status.Group) ?? status.Group.ToString(CultureInfo.InvariantCulture);
        _owners.Add((status.Owner, status.Group), (user, group));
        return (user, group);
    }
}
