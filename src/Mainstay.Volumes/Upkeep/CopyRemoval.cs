using Mainstay.Volumes.Core.Hosting;
using Mainstay.Volumes.Mounts;

namespace Mainstay.Volumes.Upkeep;

/// <summary>Takes a stopped volume off this host. It wipes only storage that proves to be this volume's.</summary>
internal sealed class CopyRemoval(RemoveCopy request, CopyStorage storage)
{
    private readonly VolumeSettings _settings = request.Settings;
    private readonly LocalVolume _local = new(request.Volume);

    /// <summary>Returns the warnings.</summary>
    public List<Message> Run()
    {
        if (File.Exists(_local.Keeper.Started))
        {
            throw new KeeperException(Message.Of(
                "volume-still-started", $"{request.Volume:resource} has not stopped here: see 'mainstay status', and try again"));
        }

        new CopyInspection(request.Volume, _settings, storage).End();
        List<Message> warnings = [];
        if (request.Fate == StorageFate.Plain) MakePlain();
        if (request.Fate == StorageFate.Deleted && FindReadError() is { } reason)
        {
            warnings.Add(Message.Of(
                "volume-storage-unreadable",
                $"{storage.Path:path} cannot be read, and may still have the data: wipe or delete it yourself ({reason:reason})"));
        }
        else if (request.Fate == StorageFate.Deleted && !TryDelete())
        {
            warnings.Add(Message.Of(
                "volume-storage-left", $"{storage.Path:path} is left as it is, because it is missing or not known to be this volume's"));
        }

        foreach (var point in request.Folders.Append(_settings.Mount).Where(MountPoint.IsPrepared)) MountPoint.Release(point);
        if (request.Fate == StorageFate.Deleted) RemoveUsualMountPoint();
        if (File.Exists(_local.CountFile)) File.Delete(_local.CountFile);
        return warnings;
    }

    private void MakePlain()
    {
        if (!storage.Exists || storage.ReadFileSystemId() != _settings.Id) throw new KeeperException(UpkeepPaths.Foreign(storage.Path));
        if (Signatures().Contains("drbd", StringComparer.Ordinal)) Wipe("drbd");
    }

    /// <summary>A failed disk can neither prove whose it is nor be wiped, and must not keep the volume in the cluster.</summary>
    private Message? FindReadError()
    {
        try
        {
            if (!storage.Exists) return null;
            storage.ReadFileSystemId();
            if (storage.Kind == BackingKind.Device) Signatures();
            return null;
        }
        catch (Exception error) when (error is KeeperException or IOException)
        {
            return KeeperException.ReasonOf(error, password: null);
        }
    }

    private bool TryDelete()
    {
        var id = storage.Exists ? storage.ReadFileSystemId() : null;
        if (storage.Kind == BackingKind.Device)
        {
            if (id != _settings.Id) return storage.Exists && Signatures().Length == 0;

            // The file system is the proof for a repeated command, so it goes last.
            Wipe("drbd");
            Wipe(_settings.FileSystem);
            return true;
        }

        // A copy has no file system until its first sync begins, and a logical volume may be inactive.
        var owner = id ?? storage.MadeFor;
        if (owner != _settings.Id) return owner is null && !storage.Exists;
        if (storage.Kind == BackingKind.File)
        {
            RefuseLoops();
            storage.DeletePartials();
            DurableFile.Delete(storage.Path);
        }
        else if (storage.Kept() is [_, ..] snapshots)
        {
            throw new KeeperException(UpkeepPaths.HasSnapshots(storage.Path, snapshots));
        }
        else
        {
            CopyStorage.Run("lvm", "lvremove", "--yes", storage.Path);
        }

        return true;
    }

    private string[] Signatures() => CopyStorage.Lines(CopyStorage.Run("wipefs", "--noheadings", "--output", "TYPE", "--", storage.Path));

    /// <summary>Without <c>--force</c>, the program refuses a device that is mounted or that DRBD holds.</summary>
    private void Wipe(string type)
    {
        RefuseLoops();
        CopyStorage.Run("wipefs", "--all", "--types", type, "--", storage.Path);
    }

    private void RefuseLoops()
    {
        if (storage.Loops(areReadOnly: false) is not [var loop, ..]) return;
        throw new KeeperException(Message.Of(
            "volume-storage-looped", $"{storage.Path:path} is in use through {loop:device}: unmount and detach that first"));
    }

    private void RemoveUsualMountPoint()
    {
        var point = VolumeNames.UsualMount(request.Volume);
        if (point != _settings.Mount || !Directory.Exists(point) || MountPoint.MountedAt(point) is not null) return;
        if (!Directory.EnumerateFileSystemEntries(point).Any()) Directory.Delete(point);
    }
}
