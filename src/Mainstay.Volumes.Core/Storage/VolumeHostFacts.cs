namespace Mainstay.Volumes.Core.Storage;

/// <summary>What a host has for a new copy of a volume. The host only looks; the command judges.</summary>
/// <param name="System">Its kernel and its distribution.</param>
/// <param name="Taken">What DRBD and other programs use already.</param>
public sealed record VolumeHostFacts(DrbdPlatform System, TakenNumbers Taken)
{
    /// <summary>The version of DRBD's module; null if it cannot be loaded.</summary>
    public string? DrbdVersion { get; init; }

    /// <summary>What modprobe has said if it has failed.</summary>
    public string? ModuleError { get; init; }

    /// <summary>The programs that a volume needs, and that the host lacks.</summary>
    public IReadOnlyList<string> MissingPrograms { get; set; } = [];

    /// <summary>The device that was asked about; null if there is no such block device.</summary>
    public BlockDeviceFacts? Device { get; init; }

    /// <summary>The volume groups, unless a device or a folder was asked about.</summary>
    public IReadOnlyList<VolumeGroupFacts> Groups { get; set; } = [];

    /// <summary>The folder for a file, unless a device or a volume group was asked about.</summary>
    public BackingFolderFacts? Folder { get; init; }

    /// <summary>The mount point.</summary>
    public MountPointFacts? Mount { get; init; }
}

/// <summary>The system on which DRBD has to run.</summary>
/// <param name="Kernel">The release of the running kernel.</param>
/// <param name="Families">The words of <c>ID</c> and <c>ID_LIKE</c> in os-release(5).</param>
/// <param name="HasSecureBoot">Whether the firmware has started the kernel with Secure Boot.</param>
public sealed record DrbdPlatform(string Kernel, IReadOnlyList<string> Families, bool HasSecureBoot);

/// <summary>The minors, TCP ports and names of DRBD resources that are in use, or that a DRBD file names.</summary>
public sealed record TakenNumbers(IReadOnlyList<int> Minors, IReadOnlyList<int> Ports, IReadOnlyList<string> Resources);

/// <summary>The disks below some storage.</summary>
/// <param name="SectorBytes">The largest logical sector.</param>
/// <param name="WorldWideIds">The identifiers that no other disk has. Many virtual disks have none.</param>
public sealed record UnderlyingDisks(int SectorBytes, IReadOnlyList<string> WorldWideIds)
{
    /// <summary>Whether a thin pool provides the blocks.</summary>
    public bool IsThin { get; init; }

    /// <summary>Whether DRBD or a block device of the network provides them.</summary>
    public bool IsRemote { get; init; }
}

/// <summary>A block device.</summary>
/// <param name="StablePath">A name that survives a boot, or null.</param>
/// <param name="Bytes">Its size.</param>
/// <param name="Disks">The disks that it lies on.</param>
public sealed record BlockDeviceFacts(string? StablePath, long Bytes, UnderlyingDisks Disks)
{
    /// <summary>Where it is mounted, or null.</summary>
    public string? MountedOn { get; init; }

    /// <summary>The devices that are built on it.</summary>
    public IReadOnlyList<string> Holders { get; set; } = [];

    /// <summary>Its partitions.</summary>
    public IReadOnlyList<string> Partitions { get; set; } = [];

    /// <summary>The types of the signatures on it.</summary>
    public IReadOnlyList<string> Signatures { get; set; } = [];

    /// <summary>The file, such as /etc/fstab, that names it; or null.</summary>
    public string? ListedIn { get; init; }

    /// <summary>Whether the kernel swaps to it.</summary>
    public bool IsSwap { get; init; }

    /// <summary>Whether something has opened it exclusively.</summary>
    public bool IsBusy { get; init; }

    /// <summary>Whether it cannot be written.</summary>
    public bool IsReadOnly { get; init; }

    /// <summary>Whether a sample had other bytes than zeros.</summary>
    public bool HasContent { get; init; }
}

/// <summary>A logical volume or a file that has the name of the volume's storage.</summary>
/// <param name="Id">The volume for which Mainstay has made it, or null.</param>
/// <param name="Bytes">Its size.</param>
public sealed record PresentStorage(string? Id, long Bytes);

/// <summary>A volume group of LVM.</summary>
/// <param name="Name">Its name.</param>
/// <param name="FreeBytes">Its room.</param>
/// <param name="ExtentBytes">The unit in which it allocates.</param>
/// <param name="Disks">The disks of its physical volumes.</param>
public sealed record VolumeGroupFacts(string Name, long FreeBytes, long ExtentBytes, UnderlyingDisks Disks)
{
    /// <summary>Whether it is shared, exported or read-only, or lacks a disk.</summary>
    public bool IsRestricted { get; init; }

    /// <summary>The logical volume with the volume's name, or null.</summary>
    public PresentStorage? Present { get; init; }
}

/// <summary>The folder for a file that holds a copy.</summary>
/// <param name="Path">Its path without symbolic links.</param>
/// <param name="FileSystem">The type of its file system.</param>
/// <param name="FreeBytes">The room of that file system.</param>
/// <param name="Disks">The disks of that file system.</param>
public sealed record BackingFolderFacts(string Path, string FileSystem, long FreeBytes, UnderlyingDisks Disks)
{
    /// <summary>Whether there is no such folder. The other facts are then those of the nearest folder above it.</summary>
    public bool IsMissing { get; init; }

    /// <summary>Whether a user other than root could replace a file in it.</summary>
    public bool IsOpenToOthers { get; init; }

    /// <summary>Whether the file system is mounted read-only.</summary>
    public bool IsReadOnly { get; init; }

    /// <summary>The file with the volume's name, or null.</summary>
    public PresentStorage? Present { get; init; }
}

/// <summary>The place on which a volume will be mounted.</summary>
/// <param name="Path">Its path without symbolic links.</param>
/// <param name="IsOccupied">Whether it is a file, lies below one, or is a folder with entries.</param>
/// <param name="IsMountPoint">Whether something is mounted on it, now or by /etc/fstab.</param>
public sealed record MountPointFacts(string Path, bool IsOccupied, bool IsMountPoint);
