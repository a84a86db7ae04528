using System.Text.Json;
using Mainstay.Volumes.Core.Hosting;
using Mainstay.Volumes.Mounts;

namespace Mainstay.Volumes.Folders;

/// <summary>A folder of a volume, as this host sees it.</summary>
/// <param name="volume">The volume.</param>
/// <param name="path">The path at which the service expects its data.</param>
internal sealed class LocalFolder(LocalVolume volume, string path)
{
    private static readonly string[] s_vital =
        ["/bin", "/boot", "/etc/corosync", "/lib", "/sbin", "/usr/bin", "/usr/lib/mainstay", "/var/lib/mainstay", VolumeNames.StateFolder];

    public LocalVolume Volume => volume;

    /// <summary>The path by which the volume and the record know the folder.</summary>
    public string Name => path;

    /// <summary>That path on this host, where root may have put links in its way.</summary>
    public string RealPath { get; } = KernelMounts.RealPath(path);

    /// <summary>The root of its bind mount.</summary>
    public string InVolume => FolderStore.Root + path;

    /// <summary>Is held by whoever writes the copy.</summary>
    public string LockFile => InRun("lock");

    /// <summary>Exists while the resource counts as started although the move has failed.</summary>
    public string OnOriginalMark => InRun("on-original");

    public string StateFile => InRun("state");

    /// <summary>Whether a path is absolute and plain, so that it has only one spelling and stays inside the store.</summary>
    public static bool IsValid(string? path) => path is ['/', ..] && !path.Any(char.IsControl)
        && !path[1..].Split('/').Any(part => part is "" or "." or "..") && !KernelMounts.IsWithin(path, FolderStore.Notes);

    public static Message Invalid(string path) =>
        Message.Of("volume-folder-path", $"'{path:path}' cannot move into a volume: give an absolute path below /, without '.' and '..'");

    public static LocalFolder Of(string volume, string path) =>
        IsValid(path) ? new LocalFolder(new LocalVolume(volume), path) : throw new KeeperException(Invalid(path));

    /// <summary>The volume's own mount, or null. This never waits for the volume.</summary>
    public MountEntry? FindVolume()
    {
        var text = MountUsers.Read(volume.InRun("settings"));
        if (KeeperJson.TryRead(text, VolumeJson.Default.VolumeSettings) is not { } settings) return null;
        var mounts = KernelMounts.Read().FindAll(mount => mount.Root == "/" && mount.Source == LocalVolume.DeviceOf(settings));
        return mounts.Find(mount => MountPoint.MountedAt(mount.Path) == mount);
    }

    public MountEntry RequireVolume() => FindVolume() ?? throw new KeeperException(Message.Of(
        "volume-not-mounted-here", $"the volume {volume.Name:volume} is not mounted on this node: see 'mainstay volume status'"));

    /// <summary>The bind mount in the folder's place, even if its source was deleted or another mount hides it.</summary>
    public MountEntry? FindBind() =>
        KernelMounts.Read().FindLast(mount => mount.Path == RealPath && (mount.Root == InVolume || mount.Root == $"{InVolume}//deleted"));

    public FolderCopy ReadState() => KeeperJson.TryRead(MountUsers.Read(StateFile), VolumeJson.Default.FolderCopy) ?? new FolderCopy();

    /// <summary>Notes the progress. It is only news, so a full <c>/run</c> stops nothing.</summary>
    public void WriteState(FolderCopy state)
    {
        try
        {
            var json = JsonSerializer.SerializeToUtf8Bytes(state, VolumeJson.Default.FolderCopy);
            DurableFile.Write(StateFile, json, FileWriteOptions.Unflushed);
        }
        catch (IOException error)
        {
            Console.Error.WriteLine(error.Message);
        }
    }

    /// <summary>Opens the original for a copy. An empty mount point must never pass for it.</summary>
    public Inode OpenOriginal()
    {
        RefuseRetired();
        RefuseUnfit();
        try
        {
            return Inode.OpenFolder(RealPath);
        }
        catch (IOException error)
        {
            throw new KeeperException(Message.Of("volume-folder-unreadable", $"cannot read {path:path}: {error.Message:reason}"));
        }
    }

    /// <summary>Refuses a folder that must not be renamed or hidden. Commands refuse more, but a resource can be written by hand.</summary>
    public void RefuseUnfit()
    {
        FolderMessages.RefuseMounts(RealPath);
        var isInVolume = FindVolume() is { } mount && KernelMounts.IsWithin(RealPath, mount.Path);
        if (!isInVolume && !s_vital.Any(vital => KernelMounts.IsWithin(KernelMounts.RealPath(vital), RealPath))) return;
        throw new KeeperException(Message.Of(
            "volume-folder-vital", $"{path:path} belongs to the system, to Mainstay or to the volume: name only the service's own folder"));
    }

    public void RefuseRetired()
    {
        if (!MountPoint.IsVacant(RealPath)) return;
        throw new KeeperException(Message.Of(
            "volume-folder-retired",
            $"{path:path} is only a mount point here, and {volume.Name:volume} lacks its data: look for {path:path}.before-mainstay. "
            + $"To put data back, run 'chattr -i' on the folder first"));
    }

    /// <summary>Renames the folder unless it is empty, and leaves a mount point. Returns the new name, or null.</summary>
    public string? Retire()
    {
        string? retired = null;
        MountPoint.Change(RealPath, real =>
        {
            if (Directory.Exists(real)) retired = SetAside(real);
        });
        MountPoint.Prepare(RealPath);
        return retired;
    }

    private static string? SetAside(string real)
    {
        const uint NoReplace = 1;
        const int NameRoom = 230;
        var name = Inode.Name(Path.GetFileName(real));
        using var parent = Inode.OpenFolder(Path.GetDirectoryName(real) ?? "/");
        using var original = parent.OpenFolder(name);
        if (original.List(most: 1).Count == 0) return null;
        for (var number = 1; ; number++)
        {
            var suffix = Inode.Name(number == 1 ? ".before-mainstay" : $".before-mainstay.{number}");
            byte[] free = [.. name.AsSpan(0, Math.Min(name.Length - 1, NameRoom)), .. suffix];
            var result = InodeCalls.Rename(parent.Descriptor, name, parent.Descriptor, free, NoReplace);
            if (result != 0 && InodeCalls.Error == InodeCalls.Exists) continue;
            InodeCalls.Check(result);
            InodeCalls.Check(InodeCalls.MakeFolder(parent.Descriptor, name, Inode.PrivateFolder));
            using var empty = parent.OpenFolder(name);
            var status = original.Status;
            InodeCalls.Check(InodeCalls.SetOwner(empty.Descriptor, "\0"u8, status.User, status.Group, InodeCalls.AtEmptyPath));
            InodeCalls.Check(InodeCalls.SetMode(empty.Handle, status.Permissions));
            parent.Flush();
            return Path.Join(Path.GetDirectoryName(real), Inode.Text(free));
        }
    }

    private string InRun(string kind) => volume.InRun($"folder-{MountPoint.KeyOf(path)}.{kind}");
}
