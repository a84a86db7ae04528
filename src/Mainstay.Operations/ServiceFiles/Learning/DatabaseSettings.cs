using System.Text.RegularExpressions;

namespace Mainstay.Operations.ServiceFiles.Learning;

/// <summary>
/// Finds the configuration files of a database server, by the includes of PostgreSQL, MariaDB and MySQL. It follows no other path: the
/// keepers copy the data, and each node may have a certificate of its own.
/// </summary>
/// <param name="excluded">The shared storage, and the files that differ on each node.</param>
/// <param name="dataFolders">The folders with the database's data.</param>
internal sealed partial class DatabaseSettings(HashSet<string> excluded, IReadOnlyList<string> dataFolders)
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

    [GeneratedRegex(
        @"/(?:PG_VERSION|PG_\d+_\d+|[0-9A-F]{24}|ibdata\d+|ib_logfile\d+|#ib_redo\d+|undo_?\d+|[^/]+\.(?:ibd|\d{6}))$",
        RegexOptions.NonBacktracking)]
    private static partial Regex DataFile { get; }

    /// <param name="settings">The files that the server reads first. Some need not exist.</param>
    /// <param name="added">The paths that an administrator has added.</param>
    /// <exception cref="HostException">One of those holds data.</exception>
    public FileList Learn(IEnumerable<string> settings, IEnumerable<string> added)
    {
        foreach (var path in added) Take(path, RootSource.Added);
        foreach (var path in settings) Take(path, RootSource.Package);
        var outermost = _roots.Where(root => !ServicePaths.SelfAndParents(root.Key).Skip(1).Any(_roots.ContainsKey));
        var roots = outermost.Select(root => new FileRoot(root.Key, root.Value));
        return new FileList([.. roots], Data: [], [.. excluded.Order(StringComparer.Ordinal)]) { IgnoresRights = true };
    }

    private void Take(string path, RootSource source)
    {
        if (_roots.Count >= FilesMax || _resolver.Resolve(path) is not { Path: var real } found || !ServicePaths.IsNormal(real)) return;
        if (ServicePaths.IsOfHost(real) || ServicePaths.IsSharedFolder(real) || ServicePaths.IsOfDistribution(real)) return;
        if (FileStatus.FindLink(real) is not { } status || !found.Links.All(link => MayLead(FileStatus.OfLink(link), status))) return;
        if (HoldsData(real, status, source))
        {
            if (source != RootSource.Added) return;
            throw new HostException(Message.Of(
                "files-database-data", $"{path:path} has data of the database, which only replication may copy: name only its settings"));
        }

        if (!_roots.TryAdd(real, source)) return;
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

    private void TakeNamed(string path, FileStatus namer)
    {
        if (FileStatus.Find(path) is { } target && MayLead(namer, target)) Take(path, RootSource.Named);
    }

    // Otherwise the server's user could have a sync overwrite any file on the other nodes, by an include or a link of its own.
    private static bool MayLead(FileStatus from, FileStatus to) => from.Owner == 0 || from.Owner == to.Owner;

    /// <summary>Settings can lie in the data folder. A folder of tablespaces or logs is known only by its content.</summary>
    private bool HoldsData(string path, FileStatus status, RootSource source)
    {
        var folders = dataFolders.Select(folder => _resolver.Resolve(folder)?.Path ?? folder).ToList();
        if (folders.Exists(folder => ServicePaths.IsWithin(folder, path))) return true;
        var files = status.IsFolder ? Host.FileInventory.Walk(path, _ => true, _ => true).Select(entry => entry.Path) : [path];
        if (files.Take(FileList.CountMax).Any(file => DataFile.IsMatch(file))) return true;
        var isSetting = ServicePaths.HasSettingsName(path) || ServicePaths.HasCredentialsName(path);
        return source == RootSource.Added && !isSetting && ServicePaths.IsWithinAny(path, folders);
    }
}
