using System.Diagnostics;
using Npgsql;

namespace Mainstay.Databases.Servers.PostgreSql;

/// <summary>
/// Finds what the data needs of its host, although a standby replays it without: libraries, locales and collations. That takes a login
/// to each database, so a survey looks at a few of them in turn, and only if the data has changed.
/// </summary>
internal sealed class CatalogNeeds(LocalDatabase database)
{
    private const int LoginsMax = 8;

    private static readonly TimeSpan s_firstLook = TimeSpan.FromSeconds(2);

    private readonly Dictionary<string, Needs> _needs = new(StringComparer.Ordinal);
    private long _turn;

    /// <summary>The letters of the providers of the collations that are in use.</summary>
    public IEnumerable<string> Providers =>
        _needs.Values.SelectMany(needs => needs.Providers).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal);

    public List<string> DatabasesWithoutLocale => [.. _needs.Where(pair => pair.Value.LacksLocale).Select(pair => pair.Key)];

    public void Update(SqlSession session)
    {
        var replayed = session.Row("SELECT pg_last_wal_replay_lsn()::text AS replayed")["replayed"];
        var names = session.Rows("SELECT datname::text FROM pg_database WHERE datallowconn AND datconnlimit <> -2 ORDER BY 1")
            .ConvertAll(row => row["datname"]);
        foreach (var gone in _needs.Keys.Except(names, StringComparer.Ordinal).ToList()) _needs.Remove(gone);
        var due = names.Where(name => _needs.GetValueOrDefault(name) is not { LacksLocale: false } needs || needs.Replayed != replayed)
            .OrderBy(name => _needs.GetValueOrDefault(name)?.Turn).ToList();
        var begun = Stopwatch.GetTimestamp();
        _turn++;
        foreach (var (index, name) in due.Index())
        {
            if (index >= LoginsMax && (_needs.ContainsKey(name) || Stopwatch.GetElapsedTime(begun) > s_firstLook)) return;
            _needs[name] = Examine(name, replayed) with { Turn = _turn };
        }
    }

    /// <summary>The extensions in use whose control file or library this host lacks.</summary>
    public List<string> MissingExtensions(SqlSession session)
    {
        var available = Available(session);
        var row = session.Row(
            "SELECT setting, current_setting('dynamic_library_path') AS path FROM pg_config WHERE name = 'PKGLIBDIR'");
        var folders = $"{row["path"]}:$libdir".Replace("$libdir", row["setting"], StringComparison.Ordinal).Split(':');
        var used = _needs.Values.SelectMany(needs => needs.Extensions);
        return [.. used.Where(use => !available.Contains(use.Name) || !Exists(use.Library)).Select(use => use.Name)];

        bool Exists(string library) => library.Length == 0 || folders
            .Select(folder => Path.Combine(folder, library.Replace("$libdir/", "", StringComparison.Ordinal)))
            .Any(file => File.Exists($"{file}.so") || File.Exists(file));
    }

    public static HashSet<string> Available(SqlSession session) =>
        session.Rows("SELECT name::text FROM pg_available_extensions()").Select(row => row["name"]).ToHashSet(StringComparer.Ordinal);

    private Needs Examine(string name, string replayed)
    {
        try
        {
            using var session = PostgreSqlSessions.Local(database, name);
            var extensions = session.Rows("""
                SELECT DISTINCT extname::text, probin FROM pg_extension
                LEFT JOIN pg_depend ON refclassid = 'pg_extension'::regclass AND refobjid = pg_extension.oid AND deptype = 'e'
                    AND classid = 'pg_proc'::regclass
                LEFT JOIN pg_proc ON pg_proc.oid = objid
                """);
            var providers = session.Rows("""
                SELECT coalesce(to_jsonb(own) ->> 'datlocprovider', 'c') AS provider FROM pg_database AS own
                WHERE datname = current_database() AND (to_jsonb(own) ->> 'datlocprovider' = 'i' OR datcollate !~ '^(C|POSIX)([.]|$)')
                UNION SELECT collprovider::text FROM pg_collation WHERE collversion IS NOT NULL
                    AND EXISTS (SELECT FROM pg_depend WHERE refclassid = 'pg_collation'::regclass AND refobjid = pg_collation.oid)
                """);
            return new Needs(
                replayed, extensions.ConvertAll(row => (row["extname"], row["probin"])), providers.ConvertAll(row => row["provider"]));
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            // The database may have been dropped, or the replay may have cancelled the query. The next turn tries again.
            var earlier = _needs.GetValueOrDefault(name) ?? new Needs(Replayed: "", [], []);
            return earlier with { LacksLocale = error is PostgresException { SqlState: PostgresErrorCodes.InvalidParameterValue } };
        }
    }

    private sealed record Needs(string Replayed, List<(string Name, string Library)> Extensions, List<string> Providers)
    {
        public long Turn { get; init; }

        public bool LacksLocale { get; init; }
    }
}
