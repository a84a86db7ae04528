namespace Mainstay.Operations.ServiceFiles.Learning;

/// <summary>A path without links, and the links that have led to it.</summary>
internal sealed record ResolvedPath(string Path, IReadOnlyList<string> Links);

/// <summary>Follows links, but never into an excluded folder: an open file there would delay an unmount, or hang with its server.</summary>
internal sealed class LinkResolver(HashSet<string> excluded)
{
    private const int LinksMax = 40;

    private static readonly string[] s_sharedFileSystems =
        ["nfs", "nfs4", "cifs", "smb3", "ceph", "fuse.ceph", "fuse.glusterfs", "gfs2", "ocfs2", "lustre", "autofs"];

    /// <summary>The mount points of the file systems that several hosts share.</summary>
    public static IEnumerable<string> SharedMounts() =>
        from fields in File.ReadLines("/proc/self/mounts").Select(line => line.Split(' '))
        where s_sharedFileSystems.Contains(fields[2], StringComparer.Ordinal) && fields[1] != "/" && !ServicePaths.IsOfHost(fields[1])
        select fields[1].Replace(@"\040", " ", StringComparison.Ordinal);

    /// <summary>Returns null if the path leads into an excluded folder, or in a circle.</summary>
    public ResolvedPath? Resolve(string path)
    {
        var rest = new Stack<string>(PartsOf(path));
        var links = new List<string>();
        var current = "/";
        while (rest.TryPop(out var part))
        {
            var next = Path.GetFullPath(Path.Join(current, part));
            if (excluded.Contains(next) || links.Count > LinksMax) return null;
            if (FileStatus.FindLink(next) is not { IsLink: true } || new FileInfo(next).LinkTarget is not { } target)
            {
                current = next;
                continue;
            }

            links.Add(next);
            foreach (var linked in PartsOf(target)) rest.Push(linked);
            if (target.StartsWith('/')) current = "/";
        }

        return new ResolvedPath(current, links);
    }

    /// <summary>Follows the links above a path, and does not look at the path itself.</summary>
    public string ResolveFolderOf(string path) =>
        Resolve(Path.GetDirectoryName(path) ?? "/") is { } folder ? Path.Join(folder.Path, Path.GetFileName(path)) : path;

    // The last part comes first, so that a stack gives them back in their order.
    private static IEnumerable<string> PartsOf(string path) => Enumerable.Reverse(path.Split('/', StringSplitOptions.RemoveEmptyEntries));
}
