namespace Mainstay.Volumes.Core.Hosting;

/// <summary>Work on the storage of one copy of an existing volume.</summary>
/// <param name="Volume">The volume.</param>
/// <param name="Settings">Its parameters. The resource may be gone.</param>
/// <param name="Backing">The storage on the host that is asked.</param>
public abstract record UpkeepRequest(string Volume, VolumeSettings Settings, VolumeBacking Backing) : VolumeHostRequest(Volume);

/// <summary>Asks for <see cref="VolumeHostAnswer.Measures"/>. It changes nothing.</summary>
public sealed record MeasureCopy(string Volume, VolumeSettings Settings, VolumeBacking Backing) : UpkeepRequest(Volume, Settings, Backing);

/// <summary>Makes a logical volume or a file at least <paramref name="Bytes"/> large.</summary>
public sealed record GrowCopy(string Volume, VolumeSettings Settings, VolumeBacking Backing, long Bytes)
    : UpkeepRequest(Volume, Settings, Backing);

/// <summary>Lets DRBD and then the file system use the grown storage. The primary fails below <paramref name="Bytes"/>.</summary>
public sealed record GrowFileSystem(string Volume, VolumeSettings Settings, VolumeBacking Backing, long Bytes)
    : UpkeepRequest(Volume, Settings, Backing);

/// <summary>Has DRBD note where its meta-data lies after a growth.</summary>
public sealed record NoteCopySize(string Volume, VolumeSettings Settings, VolumeBacking Backing) : UpkeepRequest(Volume, Settings, Backing);

/// <summary>
/// Keeps the content in a snapshot or a second file at <paramref name="Path"/>, unless that exists. A large file takes several requests.
/// </summary>
public sealed record KeepCopy(string Volume, VolumeSettings Settings, VolumeBacking Backing, string Path)
    : UpkeepRequest(Volume, Settings, Backing);

/// <summary>Mounts a copy read-only on <see cref="UpkeepPaths.Inspection"/>, without a write to its storage.</summary>
public sealed record OpenInspection(string Volume, VolumeSettings Settings, VolumeBacking Backing)
    : UpkeepRequest(Volume, Settings, Backing);

/// <summary>Undoes <see cref="OpenInspection"/>, also one that was cut off.</summary>
public sealed record EndInspection(string Volume, VolumeSettings Settings, VolumeBacking Backing)
    : UpkeepRequest(Volume, Settings, Backing);

/// <summary>Removes what a stopped volume has left on a host.</summary>
public sealed record RemoveCopy(string Volume, VolumeSettings Settings, VolumeBacking Backing, StorageFate Fate)
    : UpkeepRequest(Volume, Settings, Backing)
{
    /// <summary>The folders on which parts of the volume were mounted.</summary>
    public IReadOnlyList<string> Folders { get; set; } = [];
}

/// <summary>What becomes of the storage of a volume that leaves the cluster.</summary>
public enum StorageFate
{
    /// <summary>It stays as it is.</summary>
    Untouched,

    /// <summary>It loses DRBD's meta-data, and keeps the file system.</summary>
    Plain,

    /// <summary>It is deleted if Mainstay has made it. A device loses the volume's signatures.</summary>
    Deleted,
}

/// <summary>The storage of a copy, as its host sees it.</summary>
/// <param name="Bytes">Its size; null if it is missing.</param>
public sealed record CopyMeasures(long? Bytes)
{
    /// <summary>The room that is left in its volume group or folder; 0 for a device.</summary>
    public long FreeBytes { get; init; }

    /// <summary>The UUID of the ext4 or XFS file system on it, or null.</summary>
    public string? FileSystemId { get; init; }

    /// <summary>The paths of its LVM snapshots, or of the files that a rebuild has kept.</summary>
    public IReadOnlyList<string> Kept { get; set; } = [];

    /// <summary>Whether a copy of the volume is mounted for an inspection.</summary>
    public bool IsInspected { get; init; }

    /// <summary>Some of the processes and further mounts that use the mounted volume, or null.</summary>
    public Message? Users { get; init; }
}

/// <summary>The places that the commands name, and the hosts use.</summary>
public static class UpkeepPaths
{
    /// <summary>Where an inspected copy is mounted. Only root may enter the folder above it.</summary>
    public static string Inspection(string volume) => $"/run/mainstay-inspect/{volume}";

    /// <summary>Where a rebuild keeps the old content of a logical volume or a file.</summary>
    public static string Kept(string volume, VolumeBacking backing, string label) => $"{backing.PathOf(volume)}.kept-{label}";

    /// <summary>The room for that. A snapshot must survive a rewrite of every block, and has an index of 16 bytes for each 4 KiB.</summary>
    public static long RoomToKeep(VolumeBacking backing, long bytes) =>
        backing.Kind == BackingKind.VolumeGroup ? bytes + (bytes / 250) + (4 << 20) : bytes;

    /// <summary>Why some storage is neither mounted nor wiped.</summary>
    public static Message Foreign(string path) =>
        Message.Of("volume-storage-not-own", $"{path:path} is missing, or does not have the file system of this volume");

    /// <summary>LVM cannot grow a logical volume with snapshots while it is in use, and would delete them with it.</summary>
    public static Message HasSnapshots(string path, IEnumerable<string> snapshots) => Message.Of(
        "volume-has-snapshots",
        $"{path:path} has snapshots: save what you need, and run 'lvremove {string.Join(' ', snapshots):snapshots}' first");
}
