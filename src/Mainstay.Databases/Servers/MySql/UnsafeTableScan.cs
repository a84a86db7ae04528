using Mainstay.Agents.Processes;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>
/// Finds the tables of other engines than InnoDB. The server would open each table's definition for that, so the folders of the
/// schemas first show which tables are worth the question, and whether they have changed.
/// </summary>
internal sealed class UnsafeTableScan(LocalDatabase database, MySqlDialect dialect)
{
    private const int SlowSeconds = 45;
    private const int NamedMax = 500;

    /// <summary>A folder can change again within one tick of the file system's clock.</summary>
    private static readonly TimeSpan s_settling = TimeSpan.FromSeconds(2);

    private Dictionary<string, Schema> _schemas = new(StringComparer.Ordinal);
    private (int Mark, List<UnsafeTable> Tables)? _last;
    private (ProcessIdentity? Process, List<UnsafeTable> Tables)? _inherited;

    public static List<UnsafeTable> Ask(SqlSession session, string condition = "") => session.Rows(
        $"""
        SELECT TABLE_SCHEMA, TABLE_NAME, ENGINE FROM information_schema.TABLES
        WHERE TABLE_SCHEMA NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema') {condition}
        AND ENGINE <> 'InnoDB' AND TABLE_TYPE <> 'TEMPORARY' ORDER BY 1, 2
        """,
        SlowSeconds).ConvertAll(row => new UnsafeTable(row["TABLE_SCHEMA"], row["TABLE_NAME"], row["ENGINE"]));

    public List<UnsafeTable> Find(SqlSession session) =>
        [.. FindByFiles(session).Union(FindInherited(session)).OrderBy(table => $"{table}", StringComparer.Ordinal)];

    private static string HasName(IEnumerable<string> names) =>
        $"AND TABLE_NAME IN ({string.Join(", ", names.Select(MySqlDialect.Quote))})";

    /// <summary>The tables that a clone of MySQL has inherited lack their file .sdi, so each run of that server is asked once.</summary>
    private List<UnsafeTable> FindInherited(SqlSession session)
    {
        if (dialect.IsMariaDb) return [];
        var process = database.Process.Main;
        if (_inherited is not var (asked, tables) || asked != process) tables = Ask(session);
        else if (tables.Count > 0) tables = Ask(session, tables.Count > NamedMax ? "" : HasName(tables.Select(table => table.Name)));
        _inherited = (process, tables);
        return tables;
    }

    private List<UnsafeTable> FindByFiles(SqlSession session)
    {
        _schemas = Directory.EnumerateDirectories(database.Server.DataFolder)
            .Where(folder => Path.GetFileName(folder) is not ("mysql" or "sys" or "performance_schema" or "lost+found" or ['#' or '.', ..]))
            .ToDictionary(folder => folder, Scan, StringComparer.Ordinal);
        var names = _schemas.Values.SelectMany(schema => schema.Names).Take(NamedMax + 1).ToList();
        if (names.Count == 0) return [];
        var mark = _schemas.Values.Aggregate(0, (sum, schema) => sum ^ schema.Mark);
        if (_last is var (known, tables) && known == mark) return tables;

        // MySQL shortens the names of its files, and MariaDB encodes most characters.
        var areNamed = dialect.IsMariaDb && names.Count <= NamedMax && names.TrueForAll(SettingValue.IsName);
        var found = Ask(session, areNamed ? HasName(names) : "");

        // A table's files appear before the server shows it.
        _last = _schemas.Values.All(schema => schema.IsSettled) ? (mark, found) : null;
        return found;
    }

    private Schema Scan(string folder)
    {
        var modified = Directory.GetLastWriteTimeUtc(folder);
        if (_schemas.GetValueOrDefault(folder) is { IsSettled: true } known && known.Modified == modified) return known;
        var names = new List<string>();
        var mark = 0;
        try
        {
            // Only other engines have a file .sdi in MySQL. In MariaDB, views and tables in a shared tablespace are suspects too.
            var files = Directory.EnumerateFiles(folder, dialect.IsMariaDb ? "*.frm" : "*.sdi");
            foreach (var file in files.Where(file => !File.Exists(Path.ChangeExtension(file, "ibd"))))
            {
                if (names.Count <= NamedMax) names.Add(Path.GetFileNameWithoutExtension(file));
                mark ^= HashCode.Combine(file, File.GetLastWriteTimeUtc(file));
            }
        }
        catch (DirectoryNotFoundException)
        {
            // The schema has just been dropped.
        }

        return new Schema(modified, DateTime.UtcNow - modified > s_settling, names, mark);
    }

    private sealed record Schema(DateTime Modified, bool IsSettled, List<string> Names, int Mark);
}

internal sealed record UnsafeTable(string Schema, string Name, string Engine)
{
    /// <summary>Whether MySQL's clone has this table without its rows.</summary>
    public bool IsLeftOutOfClone => Engine is "MyISAM" or "ARCHIVE" or "CSV";

    public override string ToString() => $"{Schema}.{Name} ({Engine})";
}
