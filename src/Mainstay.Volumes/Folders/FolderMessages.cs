using Mainstay.Volumes.Mounts;

namespace Mainstay.Volumes.Folders;

/// <summary>The refusals that the copier, the agent and the requests share.</summary>
internal static class FolderMessages
{
    public static Message HasMount(string path) =>
        Message.Of("volume-folder-has-mount", $"{path:path} is a mount point: unmount it, or name the folders around it");

    /// <summary>Refuses a folder at or below which something is mounted.</summary>
    public static void RefuseMounts(string real)
    {
        if (FolderSurveyor.MountPointsIn(real) is [var first, ..]) throw new KeeperException(HasMount(first));
    }

    /// <summary>Refuses a folder that an export or a bind mount leads to. Those would go on to write to the renamed original.</summary>
    public static void RefuseOtherWays(string real)
    {
        if (NfsExports.Concern(real))
        {
            throw new KeeperException(Message.Of(
                "volume-folder-exported", $"the NFS server still exports {real:path}: let the cluster stop that server with the service"));
        }

        var table = KernelMounts.Read();
        if (KernelMounts.Holding(table, real) is not { } holder) return;
        if (table.Find(mount => mount.Shows(holder.Device, holder.InFileSystem(real)!)) is not { } bind) return;
        throw new KeeperException(Message.Of(
            "volume-folder-bound", $"{bind.Path:other} is a bind mount of files in {real:path}: unmount it, and try again"));
    }

    /// <summary>Refuses a folder that a process uses.</summary>
    public static void RefuseUsers(string real)
    {
        if (MountUsers.OfFolder(real) is not [_, ..] users) return;
        throw new KeeperException(Message.Of(
            "volume-folder-in-use", $"{real:path} is still used by {MountUsers.Describe(users):processes}: end that, and try again"));
    }
}
