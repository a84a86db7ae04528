namespace Mainstay.Databases.Storage;

/// <summary>Finds the files that a server keeps outside its data folder. That works while the server is stopped.</summary>
internal static class DataParts
{
    public const string Wal = "pg_wal";
    public const string Tablespaces = "pg_tblspc";

    /// <summary>A copy brings only the log that was written meanwhile.</summary>
    private const long NewWalBytes = 32 << 20;

    /// <summary>The parts of this host's data, without their sizes.</summary>
    public static List<DataPart> Of(LocalDatabase database) => database.Server.Engine == DatabaseEngine.PostgreSQL
        ? OfPostgreSql(database.Server.DataFolder)
        : [.. new MySqlFiles(database).Parts(), .. LinkedTablesOf(database.Server.DataFolder)];

    /// <summary>The layout of a server that is to be copied.</summary>
    public static DataLayout Measure(LocalDatabase database)
    {
        // The layout travels in a report, which has no room for the name of each table.
        var parts = Of(database).Select(part => part with
        {
            Names = part.IsLinkedTables() ? ["*.ibd"] : part.Names,
            Bytes = part.IsWal() ? NewWalBytes : part.Size(FolderFacts.DataBytes),
        });
        return new DataLayout((int)File.GetUnixFileMode(database.Server.DataFolder), [.. parts]);
    }

    /// <summary>The parts that a copy gets on this host. Its own place for PostgreSQL's log comes before the source's.</summary>
    public static List<DataPart> ForCopy(LocalDatabase database, IReadOnlyList<DataPart> own, DataLayout? source)
    {
        var offered = source?.Parts ?? [];
        if (database.Server.Engine != DatabaseEngine.PostgreSQL)
        {
            var named = own.Where(part => !part.IsLinkedTables())
                .Select(part => part with { Bytes = offered.FirstOrDefault(part.IsSameAs)?.Bytes ?? 0 });
            return [.. named, .. offered.Where(IsLinkedTables)];
        }

        var wal = own.FirstOrDefault(IsWal) ?? offered.FirstOrDefault(part => part.IsWal() && part.Folder != database.InData(Wal));
        var tablespaces = offered.Where(IsTablespace);
        return wal is null ? [.. tablespaces] : [wal with { Bytes = NewWalBytes }, .. tablespaces];
    }

    /// <summary>The tablespaces that a data folder links to, each with the name of its link.</summary>
    public static IEnumerable<(string Inner, string Folder)> TablespacesOf(string data) =>
        from entry in EntriesOf(Path.Join(data, Tablespaces))
        let target = new FileInfo(entry).LinkTarget
        where target is not null
        select ($"{Tablespaces}/{Path.GetFileName(entry)}", Path.GetFullPath(target, Path.GetDirectoryName(entry)!).TrimEnd('/'));

    /// <summary>MariaDB's tables with a DATA DIRECTORY. The folder of their schema has a text file with the path of each.</summary>
    public static List<DataPart> LinkedTablesOf(string data) =>
    [
        .. from schema in EntriesOf(data)
           where Directory.Exists(schema) && Path.GetFileName(schema) != "lost+found"
           from link in Directory.EnumerateFiles(schema, "*.isl").Order(StringComparer.Ordinal)
           let file = Path.GetFullPath(File.ReadAllText(link).Trim(), data)
           where file.EndsWith(".ibd", StringComparison.Ordinal)
           group Path.GetFileName(file) by (Folder: Path.GetDirectoryName(file)!, Schema: Path.GetFileName(schema)) into tables
           select new DataPart(tables.Key.Folder, [.. tables], tables.Key.Schema),
    ];

    public static bool IsLinkedTables(this DataPart part) =>
        part.Inner.Length > 0 && part.Names[0].EndsWith(".ibd", StringComparison.Ordinal);

    public static bool IsWal(this DataPart part) => part.Inner == Wal && !part.IsLinkedTables();

    public static bool IsTablespace(this DataPart part) => part.Inner.StartsWith($"{Tablespaces}/", StringComparison.Ordinal);

    public static bool IsSameAs(this DataPart part, DataPart other) =>
        part.Folder == other.Folder && part.Names.SequenceEqual(other.Names, StringComparer.Ordinal);

    /// <summary>The files and folders of a part, in its own folder or in another.</summary>
    public static List<string> Entries(this DataPart part, string? folder = null) =>
    [
        .. from entry in EntriesOf(folder ?? part.Folder)
           let name = Path.GetFileName(entry)
           where name != "lost+found" && part.Names.Any(pattern => Matches(pattern, name))
           select entry,
    ];

    public static long Size(this DataPart part, Func<string, long> measure) => part.Entries().Sum(measure);

    /// <summary>A pattern can begin or end with <c>*</c> for any text, or end with <c>%</c> for a number.</summary>
    private static bool Matches(string pattern, string name) => pattern switch
    {
        [.. var start, '*'] => name.StartsWith(start, StringComparison.Ordinal),
        ['*', .. var end] => name.EndsWith(end, StringComparison.Ordinal),
        [.. var start, '%'] => name.StartsWith(start, StringComparison.Ordinal) && IsNumber(name[start.Length..]),
        _ => name == pattern,
    };

    /// <summary>MariaDB 11.4 keeps an index beside each file of its binary log.</summary>
    private static bool IsNumber(string text) =>
        text.Replace(".idx", "", StringComparison.Ordinal) is { Length: > 0 } digits && digits.All(char.IsAsciiDigit);

    private static IEnumerable<string> EntriesOf(string folder) =>
        Directory.Exists(folder) ? Directory.EnumerateFileSystemEntries(folder).Order(StringComparer.Ordinal) : [];

    private static List<DataPart> OfPostgreSql(string data)
    {
        var version = Path.Join(data, "PG_VERSION");

        // Servers of other major versions may share the folder of a tablespace.
        string[] names = [$"PG_{(File.Exists(version) ? File.ReadAllText(version).Trim() : "none")}_*"];
        List<DataPart> parts = [.. TablespacesOf(data).Select(link => new DataPart(link.Folder, names, link.Inner))];
        var wal = Path.Join(data, Wal);
        if (new FileInfo(wal).LinkTarget is { } target) parts.Add(new DataPart(Path.GetFullPath(target, data).TrimEnd('/'), ["*"], Wal));
        else if (Directory.Exists(wal) && !FolderFacts.AreOnOneMount(data, wal)) parts.Add(new DataPart(wal, ["*"], Wal));
        return parts;
    }
}
