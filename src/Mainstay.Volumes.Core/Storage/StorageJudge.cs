namespace Mainstay.Volumes.Core.Storage;

/// <summary>The storage that one node should provide.</summary>
/// <param name="Volume">The volume's name.</param>
/// <param name="Id">The volume's identity. Storage that is marked with it may be used again.</param>
/// <param name="Node">The node.</param>
/// <param name="Backing">The administrator's choice; null for the one volume group with room, or else a file.</param>
/// <param name="UsableBytes">The size of the volume; null only for a device, which is always used in full.</param>
public sealed record StorageWish(string Volume, string Id, string Node, VolumeBacking? Backing, long? UsableBytes)
{
    /// <summary>Whether a device may have content, as long as it has no signature.</summary>
    public bool Overwrites { get; init; }

    /// <summary>The volume groups that the cluster activates, and the folders on which it mounts something.</summary>
    public IReadOnlyList<VolumeBacking> OfCluster { get; init; } = [];
}

/// <summary>The storage that a node will provide.</summary>
/// <param name="Node">The node.</param>
/// <param name="Backing">The storage, by its stable name.</param>
/// <param name="Bytes">Its size, with the meta-data.</param>
/// <param name="Disks">The disks that it lies on.</param>
public sealed record StorageChoice(string Node, VolumeBacking Backing, long Bytes, UnderlyingDisks Disks)
{
    /// <summary>The sentence of a plan.</summary>
    public Message Describe(string volume)
    {
        var path = Backing.PathOf(volume);
        var size = VolumeSize.Format(Bytes);
        return Backing.Kind switch
        {
            BackingKind.Device => Message.Of("volume-plan-device", $"{Node:node}: The copy overwrites all {size:size} of {path:path}."),
            BackingKind.VolumeGroup => Message.Of(
                "volume-plan-group", $"{Node:node}: The copy gets the new logical volume {path:path} with {size:size}."),
            _ => Message.Of("volume-plan-file", $"{Node:node}: The copy gets the new file {path:path} with {size:size}."),
        };
    }
}

/// <summary>Chooses the storage of one node from the facts of its host. Each message follows the name of the node.</summary>
public sealed class StorageJudge(StorageWish wish, VolumeHostFacts host)
{
    /// <summary>What a file leaves free, because the host and the cluster write to the same file system.</summary>
    private const long SpareBytes = 128 << 20;

    private static readonly string[] s_reservedByLvm =
    [
        "_cdata", "_cmeta", "_corig", "_cpool", "_cvol", "_iorig", "_imeta", "_mimage", "_mlog", "_pmspare", "_rimage", "_rmeta",
        "_tdata", "_tmeta", "_vdata", "_vorigin", "_wcorig",
    ];

    /// <summary>What speaks against the wish.</summary>
    public List<Message> Obstacles { get; } = [];

    /// <summary>What the administrator should know.</summary>
    public List<Message> Warnings { get; } = [];

    private long NeededBytes => VolumeSize.StorageFor(wish.UsableBytes ?? 0);

    /// <summary>Why a device must not be written to, or null. The first reason is the one that the administrator has to remove.</summary>
    public static Message? UseOf(string path, BlockDeviceFacts? device) => device switch
    {
        null => Message.Of("volume-device-missing", $"{path:device} is no block device: 'lsblk' lists them"),
        { MountedOn: { } mount } => Message.Of("volume-device-mounted", $"{path:device} is mounted on {mount:path}: choose another device"),
        { IsSwap: true } => Message.Of("volume-device-swap", $"{path:device} is in use as swap space: choose another device"),
        { Holders: [_, ..] holders } => Message.Of(
            "volume-device-held", $"{path:device} is held by {Message.Join(ListStyle.And, holders):holders}: choose another device"),
        { Partitions: [_, ..] parts } => Message.Of(
            "volume-device-partitioned",
            $"{path:device} is partitioned into {Message.Join(ListStyle.And, parts):partitions}: name an empty partition or disk"),
        { ListedIn: { } file } => Message.Of(
            "volume-device-listed", $"{file:file} names {path:device}: remove that line, or choose another device"),
        { IsBusy: true } => Busy(path),
        { IsReadOnly: true } => Message.Of("volume-device-read-only", $"{path:device} is read-only: choose another device"),
        { Signatures: [_, ..] types } => Message.Of(
            "volume-device-signature",
            $"{path:device} has a signature of {Message.Join(ListStyle.And, types):types}, and may hold data: if you are sure that "
            + $"nobody needs it, erase the signature with 'wipefs --all'"),
        _ => null,
    };

    /// <summary>The obstacle of a device that has an exclusive user.</summary>
    public static Message Busy(string path) =>
        Message.Of("volume-device-busy", $"a program or the kernel uses {path:device}: choose another device");

    /// <summary>The obstacle of a logical volume or a file that was not made for this volume.</summary>
    public static Message Foreign(string path) =>
        Message.Of("volume-storage-exists", $"{path:path} exists, and may hold data: choose another name, or remove it yourself");

    /// <summary>Why two copies cannot mirror each other, or null.</summary>
    public static Message? PairProblem(StorageChoice first, StorageChoice second)
    {
        // Two partitions of a shared disk are no mirror either.
        if (first.Disks.WorldWideIds.Intersect(second.Disks.WorldWideIds, StringComparer.Ordinal).FirstOrDefault() is { } shared)
        {
            return Message.Of(
                "volume-disk-shared",
                $"{first.Node:node} and {second.Node:peer} see the same disk ({shared:id}), so both copies would lie on it: give each "
                + $"node a disk of its own");
        }

        return first.Disks.SectorBytes == second.Disks.SectorBytes ? null : Message.Of(
            "volume-sectors-differ",
            $"the storage has sectors of {first.Disks.SectorBytes:bytes} bytes on {first.Node:node} and of "
            + $"{second.Disks.SectorBytes:other} on {second.Node:peer}, so a file system of one may not mount on the other: choose "
            + $"disks with equal sectors");
    }

    /// <summary>Returns the storage, or null after it has added an obstacle.</summary>
    public StorageChoice? Choose()
    {
        var choice = wish.Backing switch
        {
            { Kind: BackingKind.Device } backing => TakeDevice(backing.Place),
            { Kind: BackingKind.VolumeGroup } backing => TakeNamedGroup(backing.Place),
            { Kind: BackingKind.File } => TakeFolder(host.Folder!),
            _ => TakeAny(),
        };
        if (choice is not { Disks.IsThin: true }) return choice;
        Warnings.Add(Message.Of(
            "volume-thin",
            $"{choice.Backing.Place:place} lies in a thin pool. The copy fails or hangs when the pool fills, and the pools of both "
            + $"nodes fill together"));
        return choice;
    }

    private StorageChoice? Refuse(Message reason)
    {
        Obstacles.Add(reason);
        return null;
    }

    private StorageChoice? TakeDevice(string path)
    {
        if (UseOf(path, host.Device) is { } use) return Refuse(use);
        var device = host.Device!;
        if (device.Disks.IsRemote) return Refuse(NotLocal(path));
        if (device.Bytes < NeededBytes) return Refuse(TooSmall(path, device.Bytes, NeededBytes));
        if (device.HasContent && !wish.Overwrites)
        {
            return Refuse(Message.Of(
                "volume-device-not-blank",
                $"{path:device} has no signature, but is not blank, and may hold data: to destroy that, add "
                + $"--overwrite {$"{wish.Node}:{path}":value}"));
        }

        if (device.StablePath is null)
        {
            Warnings.Add(Message.Of(
                "volume-device-unstable",
                $"{path:device} has no name that is sure to survive a boot. Give the disk a serial number, or use a GPT partition"));
        }

        return new StorageChoice(wish.Node, new VolumeBacking(BackingKind.Device, device.StablePath ?? path), device.Bytes, device.Disks);
    }

    private StorageChoice? TakeAny()
    {
        // Storage of this name is either that of an interrupted run, or a reason to stop.
        if (host.Groups.FirstOrDefault(group => group.Present is not null) is { } begun) return TakeGroup(begun);
        if (host.Folder!.Present is not null) return TakeFolder(host.Folder);
        var roomy = host.Groups.Where(group => IsOwn(group) && group.FreeBytes >= BytesIn(group)).ToList();
        if (roomy is []) return TakeFolder(host.Folder);
        if (roomy is [var only]) return TakeGroup(only);
        var names = Message.Join(ListStyle.And, roomy.Select(group => group.Name));
        return Refuse(Message.Of("volume-groups-several", $"the volume groups {names:groups} have room: choose one with --vg"));
    }

    private StorageChoice? TakeNamedGroup(string name) => host.Groups.FirstOrDefault(group => group.Name == name) is { } found
        ? TakeGroup(found)
        : Refuse(Message.Of("volume-group-missing", $"there is no volume group {name:group}: 'vgs' lists them"));

    private bool IsOwn(VolumeGroupFacts group) =>
        !group.IsRestricted && !group.Disks.IsRemote && !wish.OfCluster.Contains(new VolumeBacking(BackingKind.VolumeGroup, group.Name));

    private long BytesIn(VolumeGroupFacts group) => VolumeSize.RoundUp(NeededBytes, group.ExtentBytes);

    private StorageChoice? TakeGroup(VolumeGroupFacts group)
    {
        if (!IsOwn(group))
        {
            return Refuse(Message.Of(
                "volume-group-unfit",
                $"the volume group {group.Name:group} is shared, managed by the cluster, read-only or incomplete: choose another one"));
        }

        if (s_reservedByLvm.FirstOrDefault(part => wish.Volume.Contains(part, StringComparison.Ordinal)) is { } reserved)
        {
            return Refuse(Message.Of("volume-name-reserved", $"LVM refuses names that contain {reserved:part}: choose another name"));
        }

        var choice = new StorageChoice(wish.Node, new VolumeBacking(BackingKind.VolumeGroup, group.Name), BytesIn(group), group.Disks);
        return TakeRoom(choice, group.FreeBytes, group.Present);
    }

    private StorageChoice? TakeFolder(BackingFolderFacts folder)
    {
        if (folder.IsMissing && (wish.Backing?.Place ?? VolumeNames.StateFolder) != VolumeNames.StateFolder)
        {
            return Refuse(Message.Of("volume-folder-absent", $"there is no folder {folder.Path:path}: create it, or correct --file-in"));
        }

        if (folder.FileSystem is not ("ext4" or "xfs") || folder.IsReadOnly)
        {
            return Refuse(Message.Of(
                "volume-folder-file-system",
                $"the file of a volume needs a writable, local ext4 or XFS, but {folder.Path:path} lies on {folder.FileSystem:type}: "
                + $"choose a place with --file-in, --vg or --device"));
        }

        var mounts = wish.OfCluster.Where(place => place.Kind == BackingKind.File);
        if (folder.Disks.IsRemote || mounts.Any(mount => VolumeHostJudge.IsWithin(folder.Path, mount.Place)))
        {
            return Refuse(NotLocal(folder.Path));
        }

        if (folder.IsOpenToOthers)
        {
            return Refuse(Message.Of(
                "volume-folder-open", $"other users could replace a file in {folder.Path:path}: choose a folder that only root can write"));
        }

        var choice = new StorageChoice(wish.Node, new VolumeBacking(BackingKind.File, folder.Path), NeededBytes, folder.Disks);
        return TakeRoom(choice, Math.Max(0, folder.FreeBytes - SpareBytes), folder.Present);
    }

    private StorageChoice? TakeRoom(StorageChoice choice, long freeBytes, PresentStorage? present)
    {
        if (present is not null && present.Id != wish.Id) return Refuse(Foreign(choice.Backing.PathOf(wish.Volume)));
        var room = freeBytes + (present?.Bytes ?? 0);
        if (room < choice.Bytes) return Refuse(TooSmall(choice.Backing.Place, room, choice.Bytes));
        return choice with { Bytes = Math.Max(choice.Bytes, present?.Bytes ?? 0) };
    }

    private static Message NotLocal(string place) => Message.Of(
        "volume-storage-not-local", $"{place:place} lies on replicated, remote or cluster-managed storage: choose a local disk");

    private static Message TooSmall(string place, long room, long needed) => Message.Of(
        "volume-no-room",
        $"{place:place} has room for {VolumeSize.Format(room):room}, but the copy needs {VolumeSize.Format(needed):size} with "
        + $"its meta-data: make room, or choose a smaller size or other storage");
}
