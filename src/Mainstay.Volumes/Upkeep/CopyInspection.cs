using Mainstay.Volumes.Core.Hosting;
using Mainstay.Volumes.Mounts;

namespace Mainstay.Volumes.Upkeep;

/// <summary>
/// Shows the files of a copy that is not in use. Even a read-only mount replays the journal, so the storage lies behind a read-only loop
/// device, and a snapshot sends the replay to a scratch file.
/// </summary>
internal sealed class CopyInspection(string volume, VolumeSettings settings, CopyStorage storage)
{
    private const long PageBytes = 4096;

    /// <summary>The scratch file is sparse. It has to hold the blocks of the largest journal.</summary>
    private const long ScratchBytes = 8L << 30;

    private readonly string _mount = UpkeepPaths.Inspection(volume);
    private readonly string _snapshot = $"mainstay_inspect_{volume}";
    private readonly string _scratch = Path.Join(VolumeNames.StateFolder, $"{volume}.scratch");

    public bool IsOpen => MountPoint.MountedAt(_mount) is not null;

    /// <summary>Returns the warnings.</summary>
    public List<Message> Open()
    {
        if (IsOpen) return [];
        if (!storage.Exists || storage.ReadFileSystemId() != settings.Id) throw new KeeperException(UpkeepPaths.Foreign(storage.Path));
        End();
        DurableFile.CreateDirectory(Path.GetDirectoryName(_mount)!, LocalVolume.PrivateFolder);
        Directory.CreateDirectory(_mount);
        try
        {
            return Mount();
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            End();
            throw;
        }
    }

    /// <summary>The folder of the mount is made first and goes last, so it shows that something may be left.</summary>
    public void End()
    {
        if (IsOpen) Unmount();
        RemoveSnapshot();
        if (!Directory.Exists(_mount)) return;
        foreach (var loop in storage.Loops(areReadOnly: true)) CopyStorage.Run("losetup", "--detach", loop);
        Directory.Delete(_mount);
    }

    private List<Message> Mount()
    {
        // The limit hides DRBD's signature in the last page.
        var bytes = (storage.Bytes / PageBytes * PageBytes) - PageBytes;
        var loop = CopyStorage.Run("losetup", "--find", "--show", "--read-only", "--sizelimit", $"{bytes}", "--", storage.Path).Trim();
        try
        {
            Mount(MakeSnapshot(loop, bytes), replays: true);
            return [];
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            RemoveSnapshot();
            Mount(loop, replays: false);
            var reason = KeeperException.ReasonOf(error, password: null);
            return
            [
                Message.Of(
                    "volume-inspect-no-replay",
                    $"the files that were written last may be missing or damaged, because the journal can only be replayed in a "
                    + $"snapshot of device-mapper, which has failed: {reason:reason}"),
            ];
        }
    }

    private void Mount(string device, bool replays)
    {
        List<string> options = ["ro", "nosuid", "nodev", "noexec"];
        if (settings.FileSystem == "xfs") options.Add("nouuid");
        if (!replays) options.Add(settings.FileSystem == "xfs" ? "norecovery" : "noload");
        CopyStorage.Run("mount", "-t", settings.FileSystem, "-o", string.Join(',', options), "--", device, _mount);
    }

    private string MakeSnapshot(string origin, long bytes)
    {
        DurableFile.CreateDirectory(VolumeNames.StateFolder, LocalVolume.PrivateFolder);
        DurableFile.Write(_scratch, []);
        using (var file = File.OpenHandle(_scratch, FileMode.Open, FileAccess.Write)) RandomAccess.SetLength(file, ScratchBytes);
        var changes = CopyStorage.Run("losetup", "--find", "--show", "--", _scratch).Trim();
        CopyStorage.Run("dmsetup", "create", _snapshot, "--table", $"0 {bytes / 512} snapshot {origin} {changes} N 8");
        return $"/dev/mapper/{_snapshot}";
    }

    private void RemoveSnapshot()
    {
        if (Path.Exists($"/dev/mapper/{_snapshot}")) CopyStorage.Run("dmsetup", "remove", "--retry", _snapshot);
        if (!File.Exists(_scratch)) return;
        foreach (var loop in CopyStorage.LoopsOn(_scratch, areReadOnly: false)) CopyStorage.Run("losetup", "--detach", loop);
        File.Delete(_scratch);
    }

    private void Unmount()
    {
        if (VolumeUse.Of(_mount) is { } users)
        {
            throw new KeeperException(Message.Of("volume-inspection-busy", $"{_mount:path} is used by {users:users}: end that first"));
        }

        CopyStorage.Run("umount", "--", _mount);
    }
}
