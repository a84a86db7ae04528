using System.Text.RegularExpressions;

namespace Mainstay.Operations.ServiceFiles.Learning;

/// <summary>
/// Finds the configuration files of a database server, by the includes of PostgreSQL, MariaDB and MySQL. It follows no other path: the
/// keepers copy the data, and each node may have a certificate of its own.
/// </summary>
/// <param name="excluded">The shared storage, and the files that differ on each node.</param>
internal sealed partial class DatabaseSettings(HashSet<string> excluded)
{
    private const int FilesMax = 1000;
    private const ulong BytesMax = 1 << 20;

    private readonly LinkResolver _resolver = new(excluded);
    private readonly SortedDictionary<string, RootSource> _roots = new(StringComparer.Ordinal);

    [GeneratedRegex(
        @"^\s*(?:!include(?:dir)?\s+(?<path>.*\S)|(?:include(?:_if_exists|_dir)?|hba_file|ident_file)[\s=]+"
        + """(?:'(?<path>[^']+)'|"(?<path>[^"]+)"|(?<path>[^\s#'"]+)))""",
        RegexOptions.NonBacktracking | RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture)]
    private static partial Regex Include { get; }

    /// <param name="settings">The files that the server reads first. Some need not exist.</param>
    /// <param name="added">The paths that an administrator has added.</param>
    public FileList Learn(IEnumerable<string> settings, IEnumerable<string> added)
    {
        foreach (var path in added) Take(path, RootSource.Added);
        foreach (var path in settings) Take(path, RootSource.Package);
        var outermost = _roots.Where(root => !ServicePaths.SelfAndParents(root.Key).Skip(1).Any(_roots.ContainsKey));
        return new FileList([.. outermost.Select(root => new FileRoot(root.Key, root.Value))], [], [.. excluded.Order(StringComparer.Ordinal)]);
    }

    private void Take(string path, RootSource source)
    {
        if (_roots.Count >= FilesMax || _resolver.Resolve(path)?.Path is not { } real || !ServicePaths.IsNormal(real)) return;
        if (ServicePaths.IsOfHost(real) || ServicePaths.IsSharedFolder(real) || ServicePaths.IsOfDistribution(real)) return;
        if (FileStatus.FindLink(real) is not { } status || IsDataFolder(real) || !_roots.TryAdd(real, source)) return;
        if (source == RootSource.Added) return;
        if (status.IsFolder)
        {
            var files = Directory.EnumerateFiles(real).Where(file => Path.GetExtension(file) is ".conf" or ".cnf");
            foreach (var file in files.Order(StringComparer.Ordinal)) Take(file, RootSource.Named);
        }
        else if (status is { IsRegular: true, Size: <= BytesMax })
        {
            var named = File.ReadLines(real).Select(line => Include.Match(line).Groups["path"].Value).Where(name => name.Length > 0);
            foreach (var name in named.ToList()) TakeNamed(Path.GetFullPath(name, Path.GetDirectoryName(path)!), status);
        }
    }

    // Otherwise the server's user could have a sync overwrite any file on the other nodes, by naming it in a file of its own.
    private void TakeNamed(string path, FileStatus namer)
    {
        if (namer.Owner == 0 || FileStatus.Find(path)?.Owner == namer.Owner) Take(path, RootSource.Named);
    }

    private static bool IsDataFolder(string path) => File.Exists($"{path}/PG_VERSION") || File.Exists($"{path}/mysql/user.frm")
        || File.Exists($"{path}/mysql.ibd");
}
