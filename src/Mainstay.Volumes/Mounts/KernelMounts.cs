using System.Globalization;
using Mainstay.Volumes.Folders;

namespace Mainstay.Volumes.Mounts;

/// <summary>One mount.</summary>
/// <param name="Id">Its number, which no other namespace uses.</param>
/// <param name="Parent">The number of the mount on which it lies.</param>
/// <param name="Device">The file system's <c>major:minor</c>.</param>
/// <param name="Root">The folder of that file system that it shows. It is <c>/</c> except for a bind mount.</param>
/// <param name="Path">The mount point.</param>
/// <param name="Type">The type of the file system.</param>
/// <param name="Source">The device's name as it was given.</param>
/// <param name="IsReadOnly">Whether it refuses writes, as it may after an error.</param>
internal sealed record MountEntry(int Id, int Parent, string Device, string Root, string Path, string Type, string Source, bool IsReadOnly)
{
    /// <summary>Whether it shows a folder of a file system, or something in that folder.</summary>
    public bool Shows(string device, string folder) => Device == device && KernelMounts.IsWithin(Root, folder);

    /// <summary>Where a path below the mount point lies within the file system; null for any other path.</summary>
    public string? InFileSystem(string path) =>
        KernelMounts.IsWithin(path, Path) ? Root.TrimEnd('/') + path[Path.TrimEnd('/').Length..] : null;
}

/// <summary>Reads the kernel's list of mounts. Nothing here waits for a file system, which may be frozen.</summary>
internal static class KernelMounts
{
    private const int LinksMax = 40;

    public static List<MountEntry> Read() => Parse(File.ReadAllText("/proc/thread-self/mountinfo"));

    public static List<MountEntry> Parse(string text) => [.. text.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(ParseLine)];

    /// <summary>Whether a path is a folder, or lies below it.</summary>
    public static bool IsWithin(string path, string folder) =>
        path == folder || path.StartsWith(folder.TrimEnd('/') + '/', StringComparison.Ordinal);

    /// <summary>The uppermost mount at a real path, or null.</summary>
    public static MountEntry? At(IReadOnlyList<MountEntry> table, string path) => Holding(table, path) is { } mount && mount.Path == path
        ? mount
        : null;

    /// <summary>The mount in which a real path lies. Mounts that others hide do not count.</summary>
    public static MountEntry? Holding(IReadOnlyList<MountEntry> table, string path)
    {
        var above = table.Where(mount => IsWithin(path, mount.Path)).OrderBy(mount => mount.Path.Length).ToList();
        var holder = above.FirstOrDefault();
        while (above.Find(mount => mount.Parent == holder?.Id && mount != holder) is { } next) holder = next;
        return holder;
    }

    /// <summary>Resolves the links in an absolute path, as far as it exists.</summary>
    /// <param name="path">The path.</param>
    /// <param name="followsUsers">Whether to follow the links of other users than root, who could thus direct root anywhere.</param>
    public static string RealPath(string path, bool followsUsers = false)
    {
        var real = "";
        var links = 0;
        var parts = new Stack<string>(Enumerable.Reverse(path.Split('/')));
        while (parts.TryPop(out var part))
        {
            if (part is "" or ".") continue;
            var next = part == ".." ? real[..Math.Max(0, real.LastIndexOf('/'))] : $"{real}/{part}";
            if (Inode.TargetOf(next) is not { } target || ++links > LinksMax || !(followsUsers || FileStatus.FindLink(next)?.Owner == 0))
            {
                real = next;
                continue;
            }

            if (target.StartsWith('/')) real = "";
            foreach (var step in Enumerable.Reverse(target.Split('/'))) parts.Push(step);
        }

        return real.Length == 0 ? "/" : real;
    }

    /// <summary>Undoes the octal escapes with which the kernel and the NFS server write paths.</summary>
    public static string Unescape(string field) => field
        .Replace(@"\040", " ", StringComparison.Ordinal)
        .Replace(@"\011", "\t", StringComparison.Ordinal)
        .Replace(@"\012", "\n", StringComparison.Ordinal)
        .Replace(@"\043", "#", StringComparison.Ordinal)
        .Replace(@"\134", @"\", StringComparison.Ordinal);

    private static MountEntry ParseLine(string line)
    {
        var fields = line.Split(' ');
        var rest = fields[(Array.IndexOf(fields, "-", 6) + 1)..];
        return new MountEntry(
            int.Parse(fields[0], CultureInfo.InvariantCulture),
            int.Parse(fields[1], CultureInfo.InvariantCulture),
            Device: fields[2],
            Root: Unescape(fields[3]),
            Path: Unescape(fields[4]),
            Type: rest[0],
            Source: Unescape(rest[1]),
            IsReadOnly: $"{fields[5]},{rest[2]}".Split(',').Any(option => option is "ro" or "emergency_ro"));
    }
}
