using Mainstay.Operations.ServiceFiles.Learning;

namespace Mainstay.Operations.ServiceFiles.Host;

/// <summary>Finds the files of a list on this host. It follows no link.</summary>
internal static class FileInventory
{
    /// <exception cref="HostException">The files pass a limit, or lie on shared storage.</exception>
    public static FileSnapshot Take(FileList list, FileCache cache)
    {
        var scope = new FileScope(list);
        RefuseSharedStorage(list, scope, LinkResolver.SharedMounts());
        var found = new SortedDictionary<string, FileStatus>(StringComparer.Ordinal);
        var bytes = 0L;
        var starts = list.Roots.Select(root => root.Path).Concat(list.Data.Select(place => place.Path));
        foreach (var start in starts.Where(path => scope.Covers(path) && !LiesBehindLink(path)))
        {
            foreach (var (path, status) in Walk(start, scope.Covers, folder => scope.RoleOf(folder) == PathRole.Compared))
            {
                var isData = !status.IsFolder && scope.RoleOf(path) == PathRole.DataPlace;
                if (isData || !found.TryAdd(path, status)) continue;
                bytes += status.IsRegular ? (long)status.Size : 0;
                if (found.Count > FileList.CountMax || bytes > FileList.BytesMax) throw TooLarge(start);
            }
        }

        var parents = found.Keys.SelectMany(ServicePaths.SelfAndParents).Distinct(StringComparer.Ordinal)
            .Where(path => !found.ContainsKey(path))
            .Select(path => cache.Describe(path, FileStatus.OfLink(path)).Entry);
        return new FileSnapshot(list, [.. found.Select(pair => cache.Describe(pair.Key, pair.Value).Entry)], [.. parents]);
    }

    /// <summary>The node that has learnt the list may lack a mount. A sync would then empty the file system through this node.</summary>
    public static void RefuseSharedStorage(FileList list, FileScope scope, IEnumerable<string> mounts)
    {
        var starts = list.Roots.Select(root => root.Path).Concat(list.Data.Select(place => place.Path)).Where(scope.Covers).ToList();
        var used = mounts.FirstOrDefault(mount => scope.Covers(mount) || starts.Exists(start => ServicePaths.IsWithin(start, mount)));
        if (used is null) return;
        throw new HostException(Message.Of(
            "files-mount-differs", $"{used:path} is shared storage here, but not on the service's node: mount it on all nodes"));
    }

    /// <summary>A path and all that lies below it, without sockets, pipes and devices.</summary>
    /// <param name="start">The path.</param>
    /// <param name="includes">Whether a path is wanted. It is asked before the path is touched.</param>
    /// <param name="enters">Whether the content of a folder is wanted.</param>
    public static IEnumerable<(string Path, FileStatus Status)> Walk(string start, Func<string, bool> includes, Func<string, bool> enters)
    {
        var waiting = new Stack<string>([start]);
        while (waiting.TryPop(out var path))
        {
            if (!includes(path)) continue;
            var found = FileStatus.FindLink(path);
            if (found is null && path.Contains('\uFFFD', StringComparison.Ordinal))
            {
                throw new HostException(Message.Of("files-name-not-utf8", $"the name of {path:path} is not UTF-8: rename that file"));
            }

            if (found is not { } status || !(status.IsRegular || status.IsFolder || status.IsLink)) continue;
            yield return (path, status);
            if (!status.IsFolder || !enters(path)) continue;
            foreach (var child in Directory.EnumerateFileSystemEntries(path).Take(2 * FileList.CountMax)) waiting.Push(child);
        }
    }

    /// <summary>Whether one of the folders above a path is a link on this host.</summary>
    public static bool LiesBehindLink(string path) =>
        ServicePaths.SelfAndParents(path).Skip(1).Reverse().Any(folder => FileStatus.FindLink(folder) is { IsLink: true });

    private static HostException TooLarge(string path) => new(Message.Of(
        "files-too-many",
        $"with {path:path}, the service has more than {FileList.CountMax:count} files or {FileList.BytesMax >> 20:limit} MiB: "
        + $"leave a folder out with --node-file, or put it on a shared disk"));
}
