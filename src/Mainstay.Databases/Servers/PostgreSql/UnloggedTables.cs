namespace Mainstay.Databases.Servers.PostgreSql;

/// <summary>Finds the unlogged tables of all databases. Each has a file that ends in _init, so most databases need no login.</summary>
internal sealed class UnloggedTables(LocalDatabase database)
{
    private const int LoginsMax = 5;
    private const int NamesMax = 6;

    /// <summary>A folder can change again within the resolution of its time.</summary>
    private static readonly TimeSpan s_settling = TimeSpan.FromSeconds(2);

    private Dictionary<string, (DateTime Modified, bool HasAny)> _folders = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (long Turn, List<string> Tables)> _found = new(StringComparer.Ordinal);
    private long _turn;

    public List<string> Find(SqlSession session)
    {
        var ids = ScanFolders();
        var names = ids.Count == 0 ? [] : session
            .Rows("SELECT oid::text, datname::text FROM pg_database WHERE datallowconn AND datconnlimit <> -2 ORDER BY datname")
            .Where(row => ids.Contains(row["oid"])).Select(row => row["datname"]).ToList();
        foreach (var gone in _found.Keys.Except(names, StringComparer.Ordinal).ToList()) _found.Remove(gone);
        _turn++;
        foreach (var name in names.OrderBy(name => _found.GetValueOrDefault(name).Turn).Take(LoginsMax).ToList())
        {
            _found[name] = (_turn, TablesOf(name));
        }

        return [.. _found.Values.SelectMany(entry => entry.Tables)];
    }

    /// <summary>Returns the ids of the databases with such a file. Only a folder that has changed is read.</summary>
    private HashSet<string> ScanFolders()
    {
        var spaces = Directory.EnumerateDirectories(database.InData("pg_tblspc")).SelectMany(Directory.EnumerateDirectories);
        var folders = new Dictionary<string, (DateTime Modified, bool HasAny)>(StringComparer.Ordinal);
        foreach (var folder in spaces.Append(database.InData("base")).SelectMany(Directory.EnumerateDirectories))
        {
            var modified = Directory.GetLastWriteTimeUtc(folder);
            var isSettled = DateTime.UtcNow - modified > s_settling;
            folders[folder] = _folders.TryGetValue(folder, out var known) && known.Modified == modified
                ? known
                : (isSettled ? modified : default, Directory.EnumerateFiles(folder, "*_init").Any());
        }

        _folders = folders;
        return folders.Where(pair => pair.Value.HasAny).Select(pair => Path.GetFileName(pair.Key)).ToHashSet(StringComparer.Ordinal);
    }

    private List<string> TablesOf(string name)
    {
        try
        {
            using var session = PostgreSqlSessions.Local(database, name);
            return session.Rows($"""
                SELECT oid::regclass::text AS name FROM pg_class WHERE relpersistence = 'u' AND relkind = 'r' ORDER BY 1 LIMIT {NamesMax}
                """).ConvertAll(row => $"{name}.{row["name"]}");
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            // The file is evidence enough.
            return [$"{name}.*"];
        }
    }
}
