using Mainstay.Volumes.Core.Hosting;
using Mainstay.Volumes.Core.Storage;
using Mainstay.Volumes.Mounts;

namespace Mainstay.Volumes.Storage;

/// <summary>Looks at a folder, and makes the file of a copy in it.</summary>
internal static class BackingFiles
{
    private const UnixFileMode WritableByOthers = UnixFileMode.GroupWrite | UnixFileMode.OtherWrite;

    public static BackingFolderFacts Describe(string given, string volume)
    {
        var path = StorageCalls.Resolve(given);
        var existing = path;
        while (!Directory.Exists(existing)) existing = Path.GetDirectoryName(existing)!;
        var mount = KernelMounts.Holding(KernelMounts.Read(), existing);
        var disks = KernelDisk.Describe(KernelDisk.OfNumber(mount?.Device) is { } disk ? [disk] : []);
        var room = FileSystemStatus.Find(existing);
        var status = FileStatus.Of(existing);
        return new BackingFolderFacts(path, mount?.Type ?? "?", room?.FreeBytes ?? 0, disks)
        {
            IsMissing = existing != path,
            IsOpenToOthers = status.Owner != 0 || (status.Mode & WritableByOthers) != 0,
            IsReadOnly = room?.IsReadOnly ?? false,
            Present = Find(new VolumeBacking(BackingKind.File, path).PathOf(volume)),
        };
    }

    /// <summary>The file gets its name only with its mark, and its blocks only after that. So a repetition recognises it.</summary>
    public static void Allocate(AllocateStorage request)
    {
        var path = request.Backing.PathOf(request.Volume);
        var present = Find(path);
        if (present is not null && present.Id != request.Id) throw new KeeperException(StorageJudge.Foreign(path));
        DurableFile.CreateDirectory(request.Backing.Place, LocalVolume.PrivateFolder);
        if (present is null)
        {
            var options = FileWriteOptions.Secret with { Overwrites = false, Verify = draft => StorageCalls.WriteId(draft, request.Id) };
            DurableFile.Write(path, [], options);
        }

        using var file = File.OpenHandle(path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
        if (request.Blanks) RandomAccess.SetLength(file, 0);
        var before = RandomAccess.GetLength(file);
        try
        {
            StorageCalls.Allocate(file, path, request.Bytes);
        }
        catch (IOException)
        {
            // A part of the file would leave the host's file system full.
            RandomAccess.SetLength(file, before);
            throw;
        }

        DurableFile.Flush(file, path);
    }

    private static PresentStorage? Find(string path) =>
        FileStatus.FindLink(path) is { } file ? new PresentStorage(StorageCalls.ReadId(path), (long)file.Size) : null;
}
