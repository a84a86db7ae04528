namespace Mainstay.Volumes.Drbd;

/// <summary>The storage below DRBD. Names of devices can change at a boot, so it is checked before each use.</summary>
internal sealed class BackingDisk(LocalVolume volume, VolumeBacking backing, string id)
{
    private readonly string _path = backing.PathOf(volume.Name);

    /// <summary>Gives up the loop device that the link of a volume names, if there is one.</summary>
    public static void Release(LocalVolume volume)
    {
        var file = new FileInfo(volume.FileLink).LinkTarget;
        if (file is not null) LoopDevice.Remove(file);
        File.Delete(volume.FileLink);
    }

    /// <summary>Points the link in DRBD's file at the storage.</summary>
    /// <exception cref="KeeperException">The storage is missing, or has another file system.</exception>
    public void Provide()
    {
        if (backing.Kind == BackingKind.VolumeGroup && !Path.Exists(_path))
        {
            KeeperTool.Run(KeeperTool.Prepare("lvm", "lvchange", "--activate", "y", $"{backing.Place}/{volume.Resource}"));
        }

        if (FileStatus.Find(_path) is null)
        {
            throw new KeeperException(Message.Of("volume-storage-missing", $"its storage {_path:path} does not exist"));
        }

        if (ReadId() is { } found && found != id) throw Foreign();
        if (backing.Kind == BackingKind.File) Link(volume.FileLink, _path);
        Link(volume.DiskLink, backing.Kind == BackingKind.File ? LoopDevice.Provide(_path) : _path);
    }

    /// <summary>Rule 8: only blank storage, or an earlier copy of this volume, gets new meta-data.</summary>
    public void RequireUnused()
    {
        if (ReadId() == id) return;
        var types = KeeperTool.Run(KeeperTool.Prepare("wipefs", "--no-act", "--noheadings", "--output", "TYPE", "--", _path));
        if (types.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).Any(type => type != "drbd"))
        {
            throw Foreign();
        }
    }

    private static void Link(string link, string target)
    {
        File.Delete(link);
        File.CreateSymbolicLink(link, target);
    }

    private string? ReadId()
    {
        try
        {
            return FileSystemHeader.IdOf(_path);
        }
        catch (IOException)
        {
            throw new KeeperException(Message.Of("volume-disk-unreadable", $"its disk {_path:path} cannot be read"));
        }
    }

    private KeeperException Foreign() =>
        new(Message.Of("volume-storage-foreign", $"{_path:path} has data that is not this volume's, so it stays untouched"));
}
