namespace Mainstay.Databases.Storage;

/// <summary>
/// Moves the data of a server with all its parts. Each operation can be interrupted and repeated: the parts go before the links to them.
/// A tablespace has a spare folder on its own disk. All other parts pass through the spare folder of the database.
/// </summary>
internal sealed class DataFolders
{
    public const string Work = "work";
    public const string Previous = "previous";

    private const int ArgumentsMax = 500;

    private readonly LocalDatabase _database;
    private readonly DataLayout? _source;
    private readonly CancellationToken _cancellation;
    private readonly string _data;

    public DataFolders(LocalDatabase database, DataLayout? source, CancellationToken cancellation)
    {
        _database = database;
        _source = source;
        _cancellation = cancellation;
        _data = database.Server.DataFolder;
        var own = DataParts.Of(database);
        var claimed = new DataSeal(database).Folders;
        NewParts = DataParts.ForCopy(database, own, source);
        var unlinked = NewParts.FindAll(part => !own.Exists(known => known.Folder == part.Folder && known.Entries().Count > 0));
        var orphans = unlinked.FindAll(part => claimed.Contains(part.Folder, StringComparer.Ordinal) && !own.Exists(part.IsSameAs));
        OldParts = [.. own, .. orphans];
        Occupied = [.. unlinked.Except(orphans).Where(part => part.Entries().Count > 0)];
    }

    public List<DataPart> OldParts { get; }

    public List<DataPart> NewParts { get; }

    /// <summary>The new parts whose place has files that are not known to belong to this database.</summary>
    public List<DataPart> Occupied { get; }

    /// <summary>
    /// The new parts whose folder the server's user neither has nor can make. Root must not make it: that user chooses the path, by a link.
    /// </summary>
    public List<DataPart> Unusable => NewParts.FindAll(part => !_database.User.Controls(part.Folder));

    /// <summary>The folder that receives a copy.</summary>
    public string Fresh => Path.Join(_database.SpareFolder, Work, "data");

    /// <summary>Each tablespace, with the folder that receives it.</summary>
    public List<(string Folder, string Fresh)> FreshTablespaces =>
        [.. NewParts.Where(DataParts.IsTablespace).Select(part => (part.Folder, FreshOf(part)))];

    public static Message IsUnusable(DataPart part) => Message.Of(
        "database-folder-needed", $"a copy needs the folder {part.Folder:path}: create it, and give it to the server's user");

    public static Message IsOccupied(DataPart part) => Message.Of(
        "database-folder-occupied",
        $"a copy needs {part.Folder:path}, but {Path.GetFileName(part.Entries()[0]):name} there may belong to another server: move it");

    /// <summary>The options that tell pg_basebackup where to put a copy.</summary>
    public string[] BaseBackupPlaces()
    {
        return ["-D", Fresh, .. FreshTablespaces.Select(one => $"--tablespace-mapping={Escape(one.Folder)}={Escape(one.Fresh)}")];

        static string Escape(string path) => path.Replace("=", @"\=", StringComparison.Ordinal);
    }

    public string SpareOf(DataPart part)
    {
        if (!part.IsTablespace()) return _database.SpareFolder;
        var parent = Path.GetDirectoryName(part.Folder)!;
        var isBeside = FolderFacts.AreOnOneMount(part.Folder, parent)
            && !FolderFacts.IsBelow(parent, _data)
            && !OldParts.Concat(NewParts).Any(other => FolderFacts.IsBelow(parent, other.Folder));
        return isBeside
            ? $"{part.Folder}.mainstay-{_database.Name}"
            : Path.Join(_database.SpareFolder, $"tablespace{part.Folder.Replace('/', '-')}");
    }

    /// <summary>What lies in the data folder itself.</summary>
    public List<string> OwnEntries() => TopEntries(_data, OldParts);

    public void PrepareWork()
    {
        if (Occupied is [var occupied, ..]) throw new KeeperException(IsOccupied(occupied));
        if (Unusable is [var unusable, ..]) throw new KeeperException(IsUnusable(unusable));
        foreach (var part in NewParts) _database.User.CreateFolder(part.Folder);
        RemoveWork();
        foreach (var spare in Spares(NewParts))
        {
            _database.User.CreateFolder(spare);
            Shell("""mkdir -m 700 -- "$1" """, Path.Join(spare, Work));
        }
    }

    public void RemoveWork() => KeeperTool.Run(
        _database.User.Prepare(["rm", "-rf", "--", .. Spares(NewParts).Select(spare => Path.Join(spare, Work))]),
        limit: ProcessRunner.NoLimit);

    public void RemovePrevious()
    {
        var linked = DataParts.TablespacesOf(Path.Join(_database.SpareFolder, Previous))
            .Select(link => link.Folder)
            .Where(folder => Path.GetFileName(folder) == Previous);
        Remove([.. linked, .. Spares(OldParts).Select(spare => Path.Join(spare, Previous))]);
    }

    public void Delete()
    {
        foreach (var part in OldParts) Remove(part.Entries());
        Remove(OwnEntries());
    }

    /// <summary>Gathers the old data in a folder, from which a server can start. It links to the tablespaces that go with it.</summary>
    public void MoveAside(string aside)
    {
        Shell("""mkdir -p -m 700 -- "$1" """, aside);
        foreach (var part in OldParts)
        {
            if (part.IsTablespace() && part.Entries().Count > 0) _database.User.CreateFolder(SpareOf(part));
            Move(part.Entries(), AsideOf(part, aside));
        }

        Move(OwnEntries(), aside);
        foreach (var (inner, folder) in DataParts.TablespacesOf(aside).ToList())
        {
            // A link that led to the usual place would let a start of the old data write into the new.
            var isDone = Path.GetFileName(folder) == Path.GetFileName(aside);
            if (!isDone) Link(AsideOf(new DataPart(folder, [], inner), aside), Path.Join(aside, inner));
        }

        const string Relink = """cd "$1"; to=$2; shift 2; for file; do printf %s "$to/$file" >"${file%.ibd}.isl"; done""";
        foreach (var part in DataParts.LinkedTablesOf(aside))
        {
            var schema = Path.Join(aside, part.Inner);
            foreach (var some in part.Names.Chunk(ArgumentsMax)) Shell(Relink, [schema, AsideOf(part, aside), .. some]);
        }

        Shell("""sync -f "$1"; rmdir --ignore-fail-on-non-empty "$1" """, aside);
    }

    /// <summary>Puts a copy into the empty places.</summary>
    public void Install()
    {
        List<DataPart> parts = [.. NewParts.Where(part => !part.IsLinkedTables()), .. DataParts.LinkedTablesOf(Fresh)];
        new DataSeal(_database).Claim(parts.Select(part => part.Folder));
        foreach (var part in parts)
        {
            Move(part.Entries(FreshOf(part)), part.Folder);
            if (part.IsTablespace()) Link(part.Folder, Path.Join(Fresh, part.Inner));
            else if (part.IsWal() && !Path.Exists(_database.InData(part.Inner))) Link(part.Folder, _database.InData(part.Inner));
        }

        Move(TopEntries(Fresh, NewParts), _data);
        Shell("""chmod "$2" "$1"; sync -f "$1" """, _data, _source is null ? "go-w,o-rx" : Convert.ToString(_source.Mode & 0x1FF, 8));
        Relabel([_data, .. parts.Select(part => part.Folder)]);
    }

    /// <summary>A moved file keeps the label of the spare folder, which SELinux would not let the distribution's unit use.</summary>
    private void Relabel(string[] folders)
    {
        const string Script = """command -v selinuxenabled >/dev/null && selinuxenabled || exit 0; restorecon -R "$@" """;
        try
        {
            KeeperTool.Run(KeeperTool.Prepare(["sh", "-c", Script, "sh", .. folders]), cancellation: _cancellation);
        }
        catch (KeeperException error) when (!_cancellation.IsCancellationRequested)
        {
            new DatabaseJournal(_database).Write($"Run 'restorecon -R {string.Join(' ', folders)}', which has failed: {error.Reason}");
        }
    }

    /// <summary>Debian's packages keep a flag in the data folder. A mount point and the link or folder of a part stay there too.</summary>
    private List<string> TopEntries(string folder, List<DataPart> parts) => new DataPart(folder, ["*"], "").Entries().FindAll(entry =>
    {
        var name = Path.GetFileName(entry);
        var isFlag = name.StartsWith("debian-", StringComparison.Ordinal) && name.EndsWith(".flag", StringComparison.Ordinal);
        var place = _database.InData(name);
        var isWal = name == DataParts.Wal && parts.Exists(DataParts.IsWal);
        var leadsToPart = isWal && (folder != _data || new FileInfo(entry).LinkTarget is not null);
        return !isFlag && !leadsToPart && !parts.Exists(part => !part.IsTablespace() && FolderFacts.IsBelow(part.Folder, place));
    });

    private IEnumerable<string> Spares(List<DataPart> parts) =>
        parts.Select(SpareOf).Prepend(_database.SpareFolder).Distinct(StringComparer.Ordinal);

    private string FreshOf(DataPart part) => part.IsTablespace() ? Path.Join(SpareOf(part), Work) : Path.Join(Fresh, part.Inner);

    private string AsideOf(DataPart part, string aside) => part.IsTablespace()
        ? Path.Join(SpareOf(part), Path.GetFileName(aside))
        : Path.Join(aside, part.IsLinkedTables() ? "#linked" : "", part.Inner);

    /// <summary>A move between file systems may have been interrupted. Numbered backups keep both parts of such a folder.</summary>
    private void Move(List<string> entries, string folder)
    {
        const string Script = """to=$1; shift; mkdir -p -m 700 -- "$to"; mv --backup=numbered -t "$to" -- "$@"; sync -f "$to" """;

        // Between file systems, mv removes its source before the copy is on the disk.
        const string Careful = """
            to=$1; shift; mkdir -p -m 700 -- "$to"; cp -a --backup=numbered -t "$to" -- "$@"; sync -f "$to"; rm -rf -- "$@"
            """;
        if (entries.Count == 0) return;
        var script = FolderFacts.AreOnOneMount(Path.GetDirectoryName(entries[0])!, folder) ? Script : Careful;
        foreach (var some in entries.Chunk(ArgumentsMax)) Shell(script, [folder, .. some]);
    }

    private void Remove(List<string> entries)
    {
        foreach (var some in entries.Chunk(ArgumentsMax)) Shell("""rm -rf -- "$@" """, some);
    }

    private void Link(string target, string link) => Shell("""ln -sfn -- "$1" "$2" """, target, link);

    private void Shell(string script, params string[] arguments) =>
        KeeperTool.Run(_database.User.Script(script, arguments), cancellation: _cancellation);
}
