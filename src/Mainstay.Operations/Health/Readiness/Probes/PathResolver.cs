namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>
/// Follows symbolic links, and stops where a resource of the cluster provides the rest of a path. No check may enter
/// such a file system, because an open file would delay its unmount in a failover.
/// </summary>
internal sealed class PathResolver
{
    private const int LinksMax = 40;

    private readonly Dictionary<string, string> _providers = new(StringComparer.Ordinal);

    private readonly HashSet<string> _mounts = File.ReadLines("/proc/self/mounts")
        .Select(line => line.Split(' ')[1].Replace(@"\040", " ", StringComparison.Ordinal))
        .ToHashSet(StringComparer.Ordinal);

    public PathResolver(IEnumerable<Provision> provisions)
    {
        var paths = provisions.Where(provision => provision is { Kind: ProvisionKind.Path, Name: ['/', _, ..] });
        foreach (var provision in paths.OrderBy(provision => provision.Name.Length))
        {
            _providers.TryAdd(ResolveFolderOf(provision.Name), provision.Resource);
        }
    }

    /// <summary>Whether a path is one of the folders, or lies below one.</summary>
    public static bool IsWithin(string path, params IEnumerable<string> folders) =>
        folders.Any(folder => $"{path}/".StartsWith(folder.TrimEnd('/') + "/", StringComparison.Ordinal));

    /// <summary>The path without links, and the resource that provides it, if any.</summary>
    public (string Path, string? Provider) Resolve(string path)
    {
        var rest = new Stack<string>(PartsOf(path));
        var current = "/";
        var links = 0;
        while (rest.TryPop(out var part))
        {
            var next = Path.GetFullPath(Path.Join(current, part));
            if (_providers.TryGetValue(next, out var provider)) return (Path.Join([next, .. rest]), provider);
            if (links < LinksMax && new FileInfo(next).LinkTarget is { } target)
            {
                links++;
                foreach (var linked in PartsOf(target)) rest.Push(linked);
                if (target.StartsWith('/')) current = "/";
                continue;
            }

            current = next;
        }

        return (current, null);
    }

    /// <summary>Follows the links above a mount point, and does not look at the mount point itself.</summary>
    public string ResolveFolderOf(string mountPoint)
    {
        var path = mountPoint.TrimEnd('/');
        return Path.Join(Resolve(Path.GetDirectoryName(path) ?? "/").Path, Path.GetFileName(path));
    }

    /// <summary>The mount point under which a resolved path lies.</summary>
    public string MountOf(string path)
    {
        while (!_mounts.Contains(path) && Path.GetDirectoryName(path) is { } parent) path = parent;
        return path;
    }

    // The last part comes first, so that a stack gives them back in their order.
    private static IEnumerable<string> PartsOf(string path) =>
        Enumerable.Reverse(path.Split('/', StringSplitOptions.RemoveEmptyEntries));
}
