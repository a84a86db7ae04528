using System.Diagnostics;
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

    /// <summary>The node agent ends a call after ten minutes, and the work of a killed command should end soon.</summary>
    private static readonly TimeSpan s_keepSlice = TimeSpan.FromSeconds(20);

    public string Path { get; } = backing.PathOf(volume);

    public BackingKind Kind => backing.Kind;

    /// <summary>The link of a device that has gone may still be there.</summary>
    public bool Exists => FileStatus.Find(Path) is not null;

    public long Bytes => Kind == BackingKind.File ? (long)FileStatus.Of(Path).Size : SizeOfDevice(Path);

    /// <summary>The volume for which Mainstay has made the logical volume or the file, or null.</summary>
    public string? MadeFor => Kind == BackingKind.VolumeGroup ? Group?.Present?.Id : StorageCalls.ReadId(Path);

    /// <summary>What a killed command has left counts as free.</summary>
    private long PartialBytes => Partials.Sum(partial => (long)(FileStatus.Find(partial)?.Size ?? 0));

    /// <summary>The second files that are not complete. Each has the label of its content in its name.</summary>
    private string[] Partials => Directory.GetFiles(backing.Place, $"{System.IO.Path.GetFileName(Path)}.partial*");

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

    /// <summary>Returns false if another call has to go on.</summary>
    public bool Keep(string target)
    {
        if (Kept().Contains(target, StringComparer.Ordinal)) return true;
        if (Kind == BackingKind.VolumeGroup)
        {
            var size = UpkeepPaths.RoomToKeep(backing, Bytes) & ~511L;
            Run("lvm", "lvcreate", "--snapshot", "--size", $"{size}b", "--name", System.IO.Path.GetFileName(target), Path);
            return true;
        }

        var partial = $"{Path}.partial-{target[UpkeepPaths.Kept(volume, backing, "").Length..]}";
        DeletePartials(except: partial);
        var begun = Stopwatch.GetTimestamp();
        return new KeptFile(Path, partial, target).Continue(() => Stopwatch.GetElapsedTime(begun) < s_keepSlice);
    }

    public void DeletePartials(string? except = null)
    {
        var name = System.IO.Path.GetFileName(except);
        foreach (var partial in Partials.Where(partial => System.IO.Path.GetFileName(partial) != name)) File.Delete(partial);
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
        DeletePartials();
        Run("fallocate", "--keep-size", "--length", $"{bytes}", "--", Path);
        using var file = File.OpenHandle(Path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
        RandomAccess.SetLength(file, bytes);
        DurableFile.Flush(file, Path);
    }
}
