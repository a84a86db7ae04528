using Mainstay.Volumes.Mounts;

namespace Mainstay.Volumes.Upkeep;

/// <summary>Finds what an unmounting would take a file system away from.</summary>
internal static class VolumeUse
{
    /// <summary>Names some processes with open files below a mount point, or else its further mounts; null if it is unused.</summary>
    public static Message? Of(string point)
    {
        if (MountPoint.MountedAt(point) is not { } mount) return null;
        if (MountUsers.OfFolder(mount.Path) is [_, ..] processes) return MountUsers.Describe(processes);
        var others = KernelMounts.Read()
            .Where(other => other.Id != mount.Id && (other.Device == mount.Device || other.Parent == mount.Id))
            .Select(other => other.Path)
            .ToList();
        return others.Count > 0 ? Message.Join(ListStyle.And, others) : null;
    }
}
