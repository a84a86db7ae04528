using System.Text.RegularExpressions;

namespace Mainstay.Databases.Local;

/// <summary>The size, the room and the real path of folders.</summary>
internal static partial class FolderFacts
{
    /// <summary>The room that a copy leaves on its disk, for the log and for the rest of the host.</summary>
    public const long ReserveBytes = 64 << 20;

    private const long FullBytes = 1 << 20;

    private static readonly EnumerationOptions s_withoutLinks =
        new() { RecurseSubdirectories = true, AttributesToSkip = FileAttributes.ReparsePoint };

    [GeneratedRegex(@"/pg_wal/|\.\d{6,}$")]
    private static partial Regex LogFile { get; }

    public static IEnumerable<string> Files(string folder) =>
        Directory.Exists(folder) ? Directory.EnumerateFiles(folder, "*", s_withoutLinks) : [];

    /// <summary>The size of a folder or a file.</summary>
    public static long Bytes(string path) => FilesAt(path).Sum(SizeOf);

    /// <summary>The size of a data folder without the old logs, which a copy leaves out.</summary>
    public static long DataBytes(string path) => FilesAt(path).Where(file => !LogFile.IsMatch(file)).Sum(SizeOf);

    /// <summary>The free bytes of the file system on which a folder is or would be.</summary>
    public static long FreeBytes(string path) => FileSystemStatus.Find(Existing(path))?.FreeBytes ?? long.MaxValue;

    public static bool IsFull(string path) => FreeBytes(path) < FullBytes;

    /// <summary>Whether a move between two folders needs no room.</summary>
    public static bool AreOnOneMount(string first, string second) => MountOf(first) == MountOf(second);

    /// <summary>The mount point of the file system on which a folder is or would be.</summary>
    public static string MountOf(string path)
    {
        const int MountPointField = 4;
        var real = RealPath(Existing(path));
        return File.ReadLines("/proc/self/mountinfo")
            .Select(line => line.Split(' ')[MountPointField].Replace(@"\040", " ", StringComparison.Ordinal))
            .Where(mount => IsBelow(real, mount))
            .MaxBy(mount => mount.Length) ?? "/";
    }

    public static bool IsBelow(string path, string folder) => $"{path}/".StartsWith($"{folder}/", StringComparison.Ordinal);

    public static string RealPath(string path)
    {
        if (Path.GetDirectoryName(path) is not { Length: > 0 } parent) return path;
        var file = new FileInfo(Path.Join(RealPath(parent), Path.GetFileName(path)));
        return file.LinkTarget is null ? file.FullName : RealPath(file.ResolveLinkTarget(returnFinalTarget: true)!.FullName.TrimEnd('/'));
    }

    public static Message NoRoom(string folder, long needed) => Message.Of(
        "database-no-room",
        $"{folder:path} needs {needed >> 20:needed} MiB, but has only {FreeBytes(folder) >> 20:free} MiB free: make room there");

    private static IEnumerable<string> FilesAt(string path) => File.Exists(path) ? [path] : Files(path);

    private static long SizeOf(string file) => (long)(FileStatus.Find(file)?.Size ?? 0);

    private static string Existing(string path) => Path.Exists(path) ? path : Existing(Path.GetDirectoryName(path)!);
}
