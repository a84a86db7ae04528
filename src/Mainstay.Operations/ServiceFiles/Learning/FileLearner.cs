using Mainstay.Operations.ServiceFiles.Host;

namespace Mainstay.Operations.ServiceFiles.Learning;

/// <summary>
/// Follows clues from file to file, and sorts the paths into those that must be equal on all nodes and those that hold data. In doubt,
/// a folder outside /etc holds data: that withholds a "yes", whereas a copy could overwrite what clients have stored.
/// </summary>
/// <param name="excluded">The shared storage, and the files that differ on each node.</param>
/// <param name="users">The users as whom the service runs.</param>
/// <param name="ownPackages">The packages of the service.</param>
/// <param name="packages">Knows the packages of other files.</param>
/// <param name="cache">Reads the files.</param>
internal sealed class FileLearner(
    HashSet<string> excluded, IReadOnlyList<ProcessUser> users, IReadOnlyList<string> ownPackages, PackageIndex packages, FileCache cache)
{
    private const int CluesMax = 100_000;
    private const int DepthMax = 10;

    private static readonly string[] s_dataEndings = [".db", ".sqlite", ".sqlite3", ".db-wal", ".db-shm", ".mdb"];
    private static readonly string[] s_dataNames = ["data", "db", "state", "storage", "uploads", "var", "logs", "log", "cache", "tmp"];
    private static readonly string[] s_codeEndings = [".py", ".js", ".mjs", ".rb", ".pl", ".php", ".sh", ".jar", ".war", ".dll"];
    private static readonly string[] s_codeFolders = ["bin", "conf", "etc", "lib", "venv", ".venv"];
    private static readonly string[] s_tableEndings = [".db", ".lmdb", ".cdb"];

    private readonly LinkResolver _resolver = new(excluded);
    private readonly Dictionary<string, RootSource> _roots = new(StringComparer.Ordinal);
    private readonly Dictionary<string, DataEvidence> _data = new(StringComparer.Ordinal);
    private readonly HashSet<(string Path, ClueKind Kind)> _seen = [];
    private readonly HashSet<string> _read = new(StringComparer.Ordinal);
    private readonly HashSet<string> _bases = new(StringComparer.Ordinal);
    private readonly HashSet<string> _words = new(StringComparer.Ordinal);
    private readonly HashSet<string> _configured = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, string> _packaged = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _ofHost = new(StringComparer.Ordinal);
    private readonly HashSet<string> _topNames =
        Directory.EnumerateFileSystemEntries("/").Select(path => path[1..]).ToHashSet(StringComparer.Ordinal);

    private List<PathClue> _next = [];

    private bool RunsAsRoot => users.Count == 0 || users.Any(user => user.Id == 0);

    public FileList Learn(IEnumerable<PathClue> clues)
    {
        _next = [.. clues];
        for (var depth = 0; depth < DepthMax && _next.Count > 0; depth++)
        {
            _ofHost.UnionWith(_next.Select(NeededOfHost).OfType<string>());
            var wave = Resolve(_next);
            _next = [];
            _configured.UnionWith(wave.Where(entry => entry.Clue.Source != RootSource.Opened).Select(entry => entry.Found.Path));
            packages.Prepare(wave.Where(entry => NeedsOwner(entry.Clue, entry.Found.Path)).Select(entry => entry.Found.Path));
            foreach (var (clue, found) in wave.Where(entry => Take(entry.Clue, entry.Found.Path))) KeepLinks(found, clue.Source);
            var relative = _bases.SelectMany(_ => _words, Path.Join).Take(CluesMax);
            _next.AddRange(relative.Select(path => new PathClue(path, RootSource.Named, ClueKind.Mention)).Where(IsNewFile));
        }

        MergeOwnFolders();
        var roots = _roots.Where(root => !IsCompared(Path.GetDirectoryName(root.Key)!) || ServicePaths.IsByproduct(root.Key));
        var data = _data.Where(place => _roots.GetValueOrDefault(place.Key, RootSource.Named) != RootSource.Added);
        return new FileList(
            [.. roots.Select(root => new FileRoot(root.Key, root.Value)).OrderBy(root => root.Path, StringComparer.Ordinal)],
            [.. data.Select(place => new DataPlace(place.Key, place.Value)).OrderBy(place => place.Path, StringComparer.Ordinal)],
            [.. excluded.Order(StringComparer.Ordinal)])
        {
            OfHost = [.. _ofHost],
            Packaged = [.. _packaged.Select(file => new PackagedFile(file.Key, file.Value))],
        };
    }

    private static bool IsInEtc(string path) => ServicePaths.IsWithinAny(path, "/etc", "/usr/local/etc");

    private static IEnumerable<FileStatus> FilesIn(string folder) =>
        from found in FileInventory.Walk(folder, path => !ServicePaths.IsByproduct(path), _ => true).Take(FileList.CountMax)
        where found.Status.IsRegular
        select found.Status;

    /// <summary>The key of the host that a clue names, or the folder of its log. Few servers make that folder themselves.</summary>
    private static string? NeededOfHost(PathClue clue)
    {
        var path = clue.Path;
        if (!ServicePaths.IsNormal(path) || !ServicePaths.IsOfHost(path)) return null;
        if (IsInEtc(path)) return ServicePaths.HasCredentialsName(path) && File.Exists(path) ? path : null;
        if (clue.Source != RootSource.Named || path.Split('/') is not ["", "var", "log", var name, ..]) return null;
        return Directory.Exists($"/var/log/{name}") ? $"/var/log/{name}" : null;
    }

    private static bool HoldsCode(string folder) => Directory.EnumerateFileSystemEntries(folder).Take(FileList.CountMax).Any(path =>
        s_codeFolders.Contains(Path.GetFileName(path), StringComparer.Ordinal)
        || s_codeEndings.Contains(Path.GetExtension(path), StringComparer.Ordinal)
        || ServicePaths.HasCredentialsName(path)
        || Path.GetExtension(path) is ".conf" or ".cfg" or ".yaml" or ".yml" or ".toml");

    private static bool IsOfOtherUser(string folder) =>
        FileStatus.FindLink(folder) is { } status && (status.Owner != 0 || status.Mode.HasFlag(UnixFileMode.OtherWrite));

    // A folder that only a process names within its data is its own work, and can have another name after each start.
    private void MergeOwnFolders()
    {
        foreach (var path in _data.Keys.Where(path => !_configured.Contains(path)).OrderByDescending(path => path.Length).ToList())
        {
            var folder = Path.GetDirectoryName(path)!;
            if (!IsInData(folder)) continue;
            _data.Remove(path, out var evidence);
            AddData(ServicePaths.SelfAndParents(folder).First(_data.ContainsKey), evidence);
        }
    }

    private bool IsNewFile(PathClue clue) =>
        !_seen.Contains((clue.Path, clue.Kind)) && _resolver.Resolve(clue.Path) is { } found && File.Exists(found.Path);

    // The stronger clues come first, because the first decision about a path stands.
    private List<(PathClue Clue, ResolvedPath Found)> Resolve(List<PathClue> clues) =>
    [
        .. from clue in clues
           where clue.Path.StartsWith('/') && _seen.Count < CluesMax && _seen.Add((clue.Path, clue.Kind))
           let found = _resolver.Resolve(clue.Path)
           where found is not null && ServicePaths.IsNormal(found.Path) && !ServicePaths.IsOfHost(found.Path)
           orderby clue.Source != RootSource.Added, clue.Kind != ClueKind.Setting, clue.Kind != ClueKind.Content, found.Path.Length
           select (clue, found),
    ];

    private bool IsCompared(string path) =>
        ServicePaths.SelfAndParents(path).FirstOrDefault(part => _roots.ContainsKey(part) || _data.ContainsKey(part)) is { } nearest
        && _roots.ContainsKey(nearest);

    private bool IsInData(string path) => !IsCompared(path) && ServicePaths.SelfAndParents(path).Any(_data.ContainsKey);

    private bool NeedsOwner(PathClue clue, string path) => clue.Kind is not (ClueKind.Setting or ClueKind.Data or ClueKind.PackagedData)
        && (ServicePaths.IsOfDistribution(path) || (clue.Source != RootSource.Unit && IsInEtc(path)))
        && !IsCompared(path) && !ServicePaths.IsSharedFolder(path) && Path.Exists(path);

    // Red Hat's nginx keeps the administrator's pages in a packaged folder.
    private bool IsOfOtherPackage(PathClue clue, string path) => NeedsOwner(clue, path)
        && packages.OwnersOf(path) is [_, ..] owners
        && (ServicePaths.IsOfDistribution(path) || !owners.Any(ownPackages.Contains))
        && !(clue.Kind == ClueKind.Content && Path.GetFileName(path) == "html");

    private bool MayWrite(FileStatus status) => users.Any(user => user.Id != 0 && user.MayWrite(status));

    private void KeepLinks(ResolvedPath found, RootSource source)
    {
        var own = found.Links.Where(link => !ServicePaths.IsOfHost(link) && !ServicePaths.IsOfDistribution(link));
        foreach (var link in own.Where(link => !ServicePaths.IsSharedFolder(link) && !IsInData(link))) _roots.TryAdd(link, source);
    }

    /// <summary>Returns whether the path belongs to the service.</summary>
    private bool Take(PathClue clue, string path)
    {
        if (ServicePaths.IsSharedFolder(path) && clue.Source != RootSource.Added)
        {
            if (IsInEtc(path) && path != "/etc") _bases.Add(path);
            return false;
        }

        var found = FileStatus.FindLink(path);
        if (found is { IsRegular: false, IsFolder: false }) return false;
        if (clue.Kind == ClueKind.Setting) return AddRoot(path, clue.Source, found);
        if (ServicePaths.IsByproduct(path)) return false;
        if (found is not { } status) return TakeMissing(clue, path);
        if (clue.Kind == ClueKind.Data) return TakeWritten(path, status);
        if (IsOfOtherPackage(clue, path))
        {
            // A file with a version in its name has another name on a node that is a step ahead with its updates.
            var isLasting = !ServicePaths.HasVersion(path) && packages.OwnersOf(path).Count == 1;
            if (isLasting) _packaged[path] = packages.OwnersOf(path)[0];
            return false;
        }

        if (IsCompared(path) || IsInEtc(path) || ServicePaths.IsOfDistribution(path)) return TakeSetting(clue, path, status);
        return status.IsFolder ? TakeFolder(clue, path, status) : TakeFile(clue, path, status);
    }

    private bool TakeSetting(PathClue clue, string path, FileStatus status)
    {
        // Servers such as Postfix name a table by its source, and read the compiled file beside it.
        var tables = s_tableEndings.Select(ending => path + ending).Where(File.Exists);
        if (IsInEtc(path)) _next.AddRange(tables.Select(table => new PathClue(table, clue.Source, ClueKind.Setting)));
        return AddRoot(path, clue.Source, status);
    }

    // The service may not have made its first file yet.
    private bool TakeMissing(PathClue clue, string path)
    {
        var folder = Path.GetDirectoryName(path)!;
        if (clue.Kind == ClueKind.Data && clue.Source == RootSource.Unit) return AddData(path, DataEvidence.Certain);
        var isDataFolder = ServicePaths.IsWithinAny(path, "/var/lib", "/var/spool", "/srv") && Directory.Exists(folder);
        if (isDataFolder && clue.Kind == ClueKind.Mention) _next.Add(clue with { Path = folder });
        return false;
    }

    private bool TakeWritten(string path, FileStatus status)
    {
        var folder = Path.GetDirectoryName(path)!;
        var isLog = Path.GetFileName(folder) is "log" or "logs" || Path.GetFileName(path).Split('.', '_', '-').Contains("log");
        if (!status.IsFolder && (isLog || ServicePaths.IsWithin(path, "/var/cache"))) return false;
        var standsAlone = status.IsFolder || ServicePaths.IsSharedFolder(folder) || IsCompared(folder) || IsInEtc(folder);
        var outermost = ServicePaths.SelfAndParents(path).LastOrDefault(_data.ContainsKey);
        return AddData(standsAlone ? path : outermost ?? folder, DataEvidence.Certain);
    }

    private bool TakeFolder(PathClue clue, string path, FileStatus status)
    {
        if (clue.Kind == ClueKind.Scratch) return AddData(path, DataEvidence.None);
        if (clue.Kind is ClueKind.PackagedData or ClueKind.Home)
        {
            var isPublicHome = clue.Kind == ClueKind.Home && !ServicePaths.IsWithin(path, "/var/lib");
            var takesUploads = isPublicHome && Directory.EnumerateDirectories(path).Any(IsOfOtherUser);

            // A package's tools keep empty files as marks, as a2enmod does.
            var holdsData = FilesIn(path).Any(file => file.Size > 0);
            return (takesUploads || holdsData) && AddData(path, DataEvidence.Likely);
        }

        var isOnlyRead = !MayWrite(status) && (clue.Kind == ClueKind.Content || IsOfAdministrator(path, status));
        if (isOnlyRead && !IsInData(path) && TryAddTree(path, clue.Source)) return true;

        // A queue or a share is often empty.
        var isForClients = ServicePaths.IsWithinAny(path, "/var/spool", "/srv");
        var awaitsData = isForClients || IsOfOtherUser(path) || MayWrite(status);

        // BIND keeps zones in /var/cache, so a folder there counts once it has a file.
        var isInUse = (awaitsData && !ServicePaths.IsWithin(path, "/var/cache")) || FilesIn(path).Any();
        return AddData(path, isInUse ? DataEvidence.Likely : DataEvidence.None);
    }

    // That the service cannot write a folder is not enough: a backup job only reads the data of others.
    private bool IsOfAdministrator(string folder, FileStatus status)
    {
        var isForData = ServicePaths.IsWithinAny(folder, "/var/lib", "/var/spool", "/var/backups");
        if (isForData || s_dataNames.Contains(Path.GetFileName(folder), StringComparer.Ordinal)) return false;
        if (RunsAsRoot) return ServicePaths.IsWithinAny(folder, "/opt", "/usr/local") && HoldsCode(folder);
        return HoldsCode(folder) || (status.Owner == 0 && !ServicePaths.IsWithinAny(folder, "/srv", "/home", "/root"));
    }

    private bool TakeFile(PathClue clue, string path, FileStatus status)
    {
        var isCode = clue.Kind == ClueKind.Program
            || status.Mode.HasFlag(UnixFileMode.UserExecute)
            || s_codeEndings.Contains(Path.GetExtension(path), StringComparer.Ordinal);
        var home = ServicePaths.SelfAndParents(path).Skip(1).LastOrDefault(folder => !ServicePaths.IsSharedFolder(folder));
        var hasHome = home is not null && ServicePaths.IsWithinAny(home, "/opt", "/srv", "/usr/local", "/home") && !IsInData(path);
        if (isCode && hasHome) TryAddTree(home!, clue.Source);
        var isSetting = ServicePaths.HasCredentialsName(path) || (ServicePaths.HasSettingsName(path) && Path.GetExtension(path) != ".json");
        var isOnlyRead = !MayWrite(status) && (isSetting || !RunsAsRoot || clue.Kind == ClueKind.Content);
        if (isCode || isOnlyRead || (isSetting && !ServicePaths.IsWithin(path, "/var"))) return AddRoot(path, clue.Source, status);

        // A server in a chroot has a file on which systemd mounts /dev/log.
        if (clue.Kind == ClueKind.Scratch || Path.GetFileName(path) == "log") return false;
        var folder = Path.GetDirectoryName(path)!;
        return AddData(ServicePaths.IsSharedFolder(folder) || IsCompared(folder) ? path : folder, DataEvidence.Likely);
    }

    /// <summary>Takes a folder of code or documents without the data in it, unless it is too large to be copied.</summary>
    private bool TryAddTree(string top, RootSource source)
    {
        var isWritable = MayWrite(FileStatus.OfLink(top));
        var data = new List<string>();
        var files = FileInventory.Walk(top, IsWanted, _ => true).Take(FileList.CountMax / 2).ToList();
        if (files.Count == FileList.CountMax / 2 || files.Sum(file => (long)file.Status.Size) > FileList.BytesMax / 2) return false;
        foreach (var path in data)
        {
            var isScratch = Path.GetFileName(path) is "logs" or "log" or "cache" or "tmp";
            AddData(path, isScratch ? DataEvidence.None : DataEvidence.Likely);
        }

        // Another node can have such a folder from the time when it ran the service.
        var absent = s_dataNames.Select(name => Path.Join(top, name)).Where(path => !Path.Exists(path));
        foreach (var path in absent) AddData(path, DataEvidence.None);
        _data.Remove(top);
        return AddRoot(top, source, FileStatus.OfLink(top));

        bool IsWanted(string path)
        {
            if (path == top) return true;
            if (excluded.Contains(path) || ServicePaths.IsByproduct(path) || _data.ContainsKey(path)) return false;
            var isNamedData = (isWritable || RunsAsRoot) && Path.GetDirectoryName(path) == top
                && (s_dataNames.Contains(Path.GetFileName(path)) || s_dataEndings.Contains(Path.GetExtension(path)));
            var isData = isNamedData || (!isWritable && FileStatus.FindLink(path) is { IsLink: false } status && MayWrite(status));
            if (isData) data.Add(path);
            return !isData;
        }
    }

    private bool AddData(string path, DataEvidence evidence)
    {
        if (_roots.ContainsKey(path) && evidence != DataEvidence.Certain) return true;
        if (_roots.GetValueOrDefault(path, RootSource.Named) != RootSource.Added) _roots.Remove(path);
        if (!_data.TryGetValue(path, out var known) || known < evidence) _data[path] = evidence;
        return true;
    }

    private bool AddRoot(string path, RootSource source, FileStatus? found)
    {
        _roots.TryAdd(path, source);
        if (found is not { } status || !_read.Add(path)) return true;
        if (status.IsRegular)
        {
            Read(path, status, isAlone: !IsCompared(Path.GetDirectoryName(path)!));
            return true;
        }

        // Only the links in a folder such as sites-enabled show which of the available files are in use.
        var files = FileInventory.Walk(path, IsInUse, folder => !folder.EndsWith("-available", StringComparison.Ordinal));
        foreach (var (file, state) in files.Take(FileList.CountMax))
        {
            if (state.IsLink && MayFollow(file, state)) _next.Add(new PathClue(file, RootSource.Named, ClueKind.Mention));
            if (state.IsRegular && IsReadWithFolder(file, state) && _read.Add(file)) Read(file, state, isAlone: false);
        }

        return true;

        bool IsInUse(string file) =>
            !excluded.Contains(file) && !ServicePaths.IsOfHost(file) && !ServicePaths.IsLeftover(file) && IsCompared(file);

        // The scripts in a package's folder name many files of the system. Outside /etc, most files are code or documents.
        bool IsReadWithFolder(string file, FileStatus state) => IsInEtc(file)
            ? !cache.Describe(file, state).IsScript
            : Path.GetDirectoryName(file) == path && ServicePaths.HasSettingsName(file);
    }

    // Otherwise a user who can write into the service's folder could have a sync overwrite any file on the other nodes.
    private bool MayFollow(string link, FileStatus status) => status.Owner == 0
        || (_resolver.Resolve(link) is { } target && FileStatus.FindLink(target.Path)?.Owner == status.Owner);

    // A table of redirections has thousands of words that look like paths. They must not crowd out the real clues.
    private bool MayExist(string path)
    {
        var rest = path.AsSpan().TrimStart('/');
        var top = rest.IndexOf('/') is >= 0 and var end ? rest[..end] : rest;
        return _topNames.GetAlternateLookup<ReadOnlySpan<char>>().Contains(top);
    }

    private void Read(string file, FileStatus status, bool isAlone)
    {
        foreach (var name in cache.Describe(file, status).Names)
        {
            if (!name.Path.StartsWith('/')) _words.Add(name.Path);
            else if (MayExist(name.Path)) _next.Add(PathClue.Of(name, RootSource.Named));
        }

        var folder = Path.GetDirectoryName(file)!;
        if (isAlone && !ServicePaths.IsSharedFolder(folder)) _bases.Add(folder);
    }
}
