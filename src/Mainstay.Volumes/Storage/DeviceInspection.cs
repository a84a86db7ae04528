using Mainstay.Volumes.Core.Hosting;
using Mainstay.Volumes.Core.Storage;
using Mainstay.Volumes.Mounts;
using Microsoft.Win32.SafeHandles;

namespace Mainstay.Volumes.Storage;

/// <summary>Looks at a block device that is offered for a copy.</summary>
internal static class DeviceInspection
{
    private const int EndBytes = 1 << 20;
    private const int SampleBytes = 64 << 10;
    private const int Samples = 256;
    private const int MarkOffset = EndBytes / 2;
    private const int MarkBytes = 32;

    private static ReadOnlySpan<byte> MarkPrefix => "mainstay-volume?"u8;

    /// <summary>Returns null if the path is no block device.</summary>
    public static BlockDeviceFacts? Describe(string path)
    {
        if (KernelDisk.At(path) is not { } disk) return null;
        var number = disk.Number;
        var facts = new BlockDeviceFacts(StablePathOf(path, disk), disk.Bytes, KernelDisk.Describe([disk]))
        {
            MountedOn = KernelMounts.Read().Find(mount => mount.Device == number || IsDevice(mount.Source))?.Path,
            Holders = [.. disk.Holders.Select(holder => holder.ShownName)],
            Partitions = [.. disk.Partitions.Select(part => part.Name).Order(StringComparer.Ordinal)],
            ListedIn = Names("/etc/fstab", column: 0) ? "/etc/fstab" : Names("/etc/crypttab", column: 1) ? "/etc/crypttab" : null,
            IsSwap = Names("/proc/swaps", column: 0),
            IsReadOnly = disk.Read("ro") == "1",
        };
        if (facts.Bytes == 0) return facts;
        using (var device = StorageCalls.OpenExclusively(path, writes: false))
        {
            if (device is null) return facts with { IsBusy = true };
            facts = facts with { HasContent = HasContent(device, facts.Bytes) };
        }

        var types = KeeperTool.Run(KeeperTool.Prepare("wipefs", "--no-act", "--noheadings", "--output", "TYPE", "--", path));
        var signatures = types.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        return facts with { Signatures = [.. signatures.Distinct(StringComparer.Ordinal)] };

        bool IsDevice(string name) => VolumeHostJudge.IsWithin(name, "/dev") && FileStatus.Find(name)?.BlockDevice == number;

        bool Names(string table, int column) =>
            SystemTables.Rows(table).Exists(row => row.Length > column && IsDevice(SystemTables.DeviceOf(row[column])));
    }

    /// <summary>Reads both ends, and samples between them. The mark of an interrupted test is no content.</summary>
    public static bool HasContent(SafeFileHandle device, long bytes)
    {
        var buffer = new byte[EndBytes];
        var start = buffer.AsSpan(0, RandomAccess.Read(device, buffer, 0));
        if (start.Length == EndBytes && start[MarkOffset..].StartsWith(MarkPrefix)) start.Slice(MarkOffset, MarkBytes).Clear();
        if (start.ContainsAnyExcept((byte)0) || IsWritten(Math.Max(0, bytes - EndBytes), EndBytes)) return true;
        var offsets = Enumerable.Range(1, Samples - 1).Select(index => bytes / Samples * index / 4096 * 4096);
        return offsets.Any(offset => offset >= EndBytes && IsWritten(offset, SampleBytes));

        bool IsWritten(long offset, int length) =>
            buffer.AsSpan(0, RandomAccess.Read(device, buffer.AsSpan(0, length), offset)).ContainsAnyExcept((byte)0);
    }

    /// <summary>Takes a step of the test for a shared disk. The kernel forgets its cache of a device when nobody has it open.</summary>
    public static VolumeHostAnswer Mark(MarkDisk request)
    {
        if (request.Step == DiskMarkStep.Write) RequireUnused(request.Device);
        using var device = StorageCalls.OpenExclusively(request.Device, writes: request.Step != DiskMarkStep.Refuse)
            ?? throw new KeeperException(StorageJudge.Busy(request.Device));
        byte[] mark = [.. MarkPrefix, .. request.Mark.ToByteArray()];
        var found = new byte[MarkBytes];
        RandomAccess.Read(device, found, MarkOffset);
        var isMarked = found.AsSpan().SequenceEqual(mark);
        if (request.Step == DiskMarkStep.Refuse && isMarked)
        {
            throw new KeeperException(Message.Of(
                "volume-disk-marked",
                $"both nodes see the same disk as {request.Device:device}, so both copies would lie on it: give each node its own"));
        }

        if (request.Step == DiskMarkStep.Write || isMarked)
        {
            RandomAccess.Write(device, request.Step == DiskMarkStep.Write ? mark : new byte[MarkBytes], MarkOffset);
            DurableFile.Flush(device, request.Device);
        }

        return new VolumeHostAnswer([], []);
    }

    /// <summary>Looks again just before a change, because the question after a plan can wait for hours.</summary>
    public static void RequireUnused(string path)
    {
        if (StorageJudge.UseOf(path, Describe(path)) is { } use) throw new KeeperException(use);
    }

    private static string? StablePathOf(string given, KernelDisk disk)
    {
        if (disk.Read("dm/name") is { Length: > 0 } mapped)
        {
            // LVM doubles the hyphens within the names of the group and the volume.
            var parts = mapped.Replace("--", "/", StringComparison.Ordinal).Split('-').Select(part => part.Replace('/', '-'));
            string[] names = [$"/dev/{string.Join('/', parts)}", $"/dev/mapper/{mapped}"];
            return names.Skip(disk.Read("dm/uuid").StartsWith("LVM-", StringComparison.Ordinal) ? 0 : 1).FirstOrDefault(IsDisk);
        }

        string[] folders = ["/dev/disk/by-id", "/dev/disk/by-partuuid", "/dev/disk/by-path"];
        var links = folders.Where(Directory.Exists).SelectMany(folder => Directory.GetFiles(folder).Order(StringComparer.Ordinal));

        // LVM's link depends on the content of the disk.
        var stable = links.Where(link => !link.Contains("/lvm-pv-uuid-", StringComparison.Ordinal) && IsDisk(link)).ToList();
        return stable.Contains(given, StringComparer.Ordinal) ? given : stable.FirstOrDefault();

        bool IsDisk(string path) => FileStatus.Find(path)?.BlockDevice == disk.Number;
    }
}
