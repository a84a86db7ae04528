namespace Mainstay.Databases.Servers.PostgreSql;

/// <summary>How the files of a running server differ from what it runs with.</summary>
/// <param name="Errors">The places that the server would refuse.</param>
/// <param name="Pending">The settings that need a restart.</param>
/// <param name="Reverted">The values of ALTER SYSTEM with which the server has failed to start.</param>
internal sealed record FileState(List<string> Errors, List<string> Pending, List<string> Reverted);

/// <summary>Compares a running server with its files, whether or not anybody has reloaded them.</summary>
internal sealed class SettingsCheck(LocalDatabase database)
{
    private const string NotApplied = "setting could not be applied";

    private (string Fingerprint, FileState State)? _last;

    /// <summary>The lines of pg_hba.conf with an error. A rule that merely cannot match has a type, and the server accepts it.</summary>
    public static List<string> RuleErrors(SqlSession session) => session.Rows("""
        SELECT coalesce(to_jsonb(rule) ->> 'file_name', current_setting('hba_file')) || ':' || line_number AS place
        FROM pg_hba_file_rules AS rule WHERE error IS NOT NULL AND type IS NULL
        """).ConvertAll(row => row["place"]);

    /// <summary>Runs programs, but only after a change.</summary>
    public FileState Read(SqlSession session)
    {
        var fingerprint = session.Row("""
            SELECT concat(pg_postmaster_start_time(),
                sha256(convert_to(string_agg((sourcefile, sourceline, name, setting, error)::text, ','), 'UTF8'))) AS fingerprint
            FROM pg_file_settings WHERE name IS NULL OR name !~ '^(primary_|synchronous_standby|max_standby)' OR error IS NOT NULL
            """)["fingerprint"];
        if (_last?.Fingerprint != fingerprint) _last = (fingerprint, Examine(session));
        return _last.Value.State;
    }

    /// <summary>Whether a restart would try nothing but other limits.</summary>
    public bool AwaitsOnlyLimits(SqlSession session) => Read(session) is { Errors: [], Pending: var pending }
        && pending.TrueForAll(PostgreSqlFiles.LimitNames.Contains)
        && RuleErrors(session).Count == 0;

    /// <summary>An invalid value has the same error as one that needs a restart. Only a dry start tells them apart.</summary>
    private FileState Examine(SqlSession session)
    {
        var entries = session.Rows("""
            SELECT entry.name, entry.sourcefile || ':' || entry.sourceline AS place, error, context, source
            FROM pg_file_settings AS entry LEFT JOIN pg_settings ON lower(pg_settings.name) = lower(entry.name) WHERE error IS NOT NULL
            """);
        var marks = session.Row($"""
            SELECT current_setting('{PostgreSqlStart.HeldMark}', true) AS held,
                current_setting('{PostgreSqlStart.RevertedMark}', true) AS reverted
            """);
        if (entries.Count == 0 && marks["held"].Length + marks["reverted"].Length == 0) return new FileState([], [], []);
        var wanted = PostgreSqlStart.WantedLimits(new PostgreSqlFiles(database).Configured(PostgreSqlFiles.LimitNames));
        var running = session.Rows("SELECT name, setting, pending_restart FROM pg_settings WHERE context = 'postmaster'");
        if (wanted.Count == 0)
        {
            var harmless = running.Where(row => row.IsOn("pending_restart")).Select(row => row["name"]).ToHashSet(StringComparer.Ordinal);
            var placed = entries.FindAll(entry => entry["place"].Length > 0);
            var wrong = placed.FindAll(entry => entry["error"] != NotApplied || !harmless.Contains(entry["name"]));
            var places = (wrong.Count > 0 ? wrong : placed).Select(entry => entry["place"]);
            return new FileState([.. places.DefaultIfEmpty(database.Server.Configuration!)], Pending: [], Reverted: []);
        }

        var changed = entries.FindAll(entry => entry["context"] == "postmaster");
        var reverted = marks["reverted"].Split(',')
            .Where(name => name.StartsWith("ssl", StringComparison.Ordinal) || changed.Exists(entry => entry["name"] == name));

        // The error about a setting that has left the files has its name only in the text.
        var removed = entries.Where(entry => entry["name"].Length == 0).Select(entry => entry["error"].Split('"').ElementAtOrDefault(1));
        var limits = running.Where(row => wanted.TryGetValue(row["name"], out var value) && row["setting"] != $"{value}");
        var pending = changed.Where(entry => entry["source"] is not ("command line" or "override")).Select(entry => entry["name"])
            .Concat(removed.OfType<string>())
            .Except(PostgreSqlFiles.LimitNames, StringComparer.OrdinalIgnoreCase)
            .Concat(limits.Select(row => row["name"]));
        return new FileState(Errors: [], [.. pending.Order(StringComparer.Ordinal)], [.. reverted]);
    }
}
