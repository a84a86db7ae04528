using Mainstay.Volumes.Core.Hosting;
using Mainstay.Volumes.Core.Storage;
using Mainstay.Volumes.Storage;

namespace Mainstay.Volumes.Upkeep;

/// <summary>Measures, grows and keeps the storage of a copy.</summary>
internal sealed class CopyStorage(string volume, VolumeBacking backing)
{
    /// <summary>The room that a file leaves on its disk for the rest of the host.</summary>
    private const long ReserveBytes = 256 << 20;

    private static readonly TimeSpan s_longLimit = TimeSpan.FromMinutes(30);

    public string Path { get; } = backing.PathOf(volume);

    /// <summary>The second file while it is being written.</summary>
    public string Partial => $"{Path}.partial";

    public BackingKind Kind => backing.Kind;

    /// <summary>The link of a device that has gone may still be there.</summary>
    public bool Exists => FileStatus.Find(Path) is not null;

    public long Bytes => Kind == BackingKind.File ? (long)FileStatus.Of(Path).Size : SizeOfDevice(Path);

    /// <summary>The volume for which Mainstay has made the logical volume or the file, or null.</summary>
    public string? MadeFor => Kind == BackingKind.VolumeGroup ? Group?.Present?.Id : StorageCalls.ReadId(Path);

    /// <summary>What a killed command has left counts as free.</summary>
    private long PartialBytes => (long)(FileStatus.Find(Partial)?.Size ?? 0);

    private VolumeGroupFacts? Group => VolumeGroups.Describe(volume).Find(group => group.Name == backing.Place);

    public static string Run(params IReadOnlyList<string> command) => KeeperTool.Run(KeeperTool.Prepare(command), limit: s_longLimit);

    public static string[] Lines(string output) =>
        output.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    public static long SizeOfDevice(string device) => long.Parse(Run("blockdev", "--getsize64", device));

    /// <summary>A failed disk must not keep a command from replacing it, so what cannot be read counts as missing.</summary>
    public CopyMeasures Measure() => Exists && Tolerant(() => (long?)Bytes) is { } bytes
        ? new(bytes) { FreeBytes = Tolerant(FreeBytes), FileSystemId = Tolerant(ReadFileSystemId), Kept = Tolerant(Kept) ?? [] }
        : new(Bytes: null);

    /// <summary>The UUID of the file system, or null.</summary>
    public string? ReadFileSystemId()
    {
        DropCache();
        return FileSystemHeader.IdOf(Path);
    }

    /// <summary>DRBD writes past the cache of its backing device, so what was read earlier may be stale.</summary>
    private void DropCache()
    {
        if (Kind != BackingKind.File) Run("blockdev", "--flushbufs", Path);
    }

    /// <summary>The loop devices on this storage. Those of an inspection are read-only.</summary>
    public List<string> Loops(bool areReadOnly) => Exists ? LoopsOn(Path, areReadOnly) : [];

    public static List<string> LoopsOn(string path, bool areReadOnly) =>
    [
        .. from line in Lines(Run("losetup", "--list", "--noheadings", "--raw", "--output", "NAME,RO", "--associated", path))
           let fields = line.Split(' ')
           where fields[1] == (areReadOnly ? "1" : "0")
           select fields[0],
    ];

    public void Grow(long bytes)
    {
        if (Kind == BackingKind.VolumeGroup && Bytes < bytes) Run("lvm", "lvextend", "--size", $"{bytes}b", Path);
        if (Kind != BackingKind.File) return;
        if (Bytes < bytes) GrowFile(bytes);
        if (LoopDevice.Find(Path) is { } loop) Run("losetup", "--set-capacity", loop);
    }

    public void Keep(string target)
    {
        if (Kept().Contains(target, StringComparer.Ordinal)) return;
        if (Kind == BackingKind.VolumeGroup)
        {
            var size = UpkeepPaths.RoomToKeep(backing, Bytes) & ~511L;
            Run("lvm", "lvcreate", "--snapshot", "--size", $"{size}b", "--name", System.IO.Path.GetFileName(target), Path);
            return;
        }

        // Only a complete copy gets the name. It shares no blocks, so that the rewrite of the original cannot run out of room.
        try
        {
            KeeperTool.Run(KeeperTool.Prepare("cp", "--reflink=never", "-p", "--", Path, Partial), limit: ProcessRunner.NoLimit);
            using (var file = File.OpenHandle(Partial, FileMode.Open, FileAccess.Write)) DurableFile.Flush(file, Partial);
            File.Move(Partial, target);
            DurableFile.FlushDirectory(backing.Place);
        }
        finally
        {
            File.Delete(Partial);
        }
    }

    public List<string> Kept() => Kind switch
    {
        BackingKind.VolumeGroup =>
        [
            .. from line in Lines(Run("lvm", "lvs", "--noheadings", "--separator", " ", "--options", "lv_name,origin", backing.Place))
               let fields = line.Split(' ')
               where fields is [_, var origin] && origin == VolumeNames.OnHost(volume)
               select $"/dev/{backing.Place}/{fields[0]}",
        ],
        BackingKind.File => [.. Directory.GetFiles(backing.Place, System.IO.Path.GetFileName(UpkeepPaths.Kept(volume, backing, "*")))],
        _ => [],
    };

    private static T? Tolerant<T>(Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception error) when (error is KeeperException or IOException)
        {
            return default;
        }
    }

    private long FreeBytes() => Kind switch
    {
        BackingKind.VolumeGroup => Group?.FreeBytes ?? 0,
        BackingKind.File => Math.Max(0, (FileSystemStatus.Find(backing.Place)?.FreeBytes ?? 0) + PartialBytes - ReserveBytes),
        _ => 0,
    };

    /// <summary>The size changes in one step, after all room is there. DRBD looks for its meta-data at the end of the file.</summary>
    private void GrowFile(long bytes)
    {
        File.Delete(Partial);
        Run("fallocate", "--keep-size", "--length", $"{bytes}", "--", Path);
        using var file = File.OpenHandle(Path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
        RandomAccess.SetLength(file, bytes);
        DurableFile.Flush(file, Path);
    }
}
