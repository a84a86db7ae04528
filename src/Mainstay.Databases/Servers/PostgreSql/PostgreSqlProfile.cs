namespace Mainstay.Databases.Servers.PostgreSql;

/// <summary>What clients notice of a server apart from its data. A standby compares its own with the primary's.</summary>
/// <param name="Settings">The rows of pg_settings by their names.</param>
/// <param name="Rules">A digest of the administrator's access rules.</param>
/// <param name="Collations">The versions of the providers of collations, by their letters.</param>
internal sealed record PostgreSqlProfile(Dictionary<string, SqlRow> Settings, string Rules, Dictionary<string, string> Collations)
{
    /// <summary>What the replica's account needs to read a profile.</summary>
    public const string Grants = $"""
        GRANT pg_read_all_settings TO {DatabaseNames.ReplicaAccount};
        GRANT SELECT ON pg_hba_file_rules TO {DatabaseNames.ReplicaAccount};
        GRANT EXECUTE ON FUNCTION pg_hba_file_rules() TO {DatabaseNames.ReplicaAccount}
        """;

    public const string HasGrants = $"""
        pg_has_role('{DatabaseNames.ReplicaAccount}', 'pg_read_all_settings', 'USAGE')
        AND has_table_privilege('{DatabaseNames.ReplicaAccount}', 'pg_hba_file_rules', 'SELECT')
        AND has_function_privilege('{DatabaseNames.ReplicaAccount}', 'pg_hba_file_rules()', 'EXECUTE')
        """;

    /// <summary>These belong to the keeper, to the role of a server, or to the size and the name of its host.</summary>
    private const string OwnSettings =
        "^(primary_|recovery_|restore_command|synchronous_standby_names|synchronized_standby_slots|sync_replication_slots|hot_standby"
        + "|max_standby_|archive_cleanup|promote_|transaction_|cluster_name|shared_buffers|effective_cache_size|wal_buffers|huge_page"
        + "|max_wal_senders|max_connections|max_worker_processes|max_prepared_transactions|max_locks_per_transaction)"
        + "|_(file|directory|directories)$";

    /// <summary>Returns null if the primary has not given the grants, because it has a keeper of 0.4.0.</summary>
    public static PostgreSqlProfile? Read(SqlSession session)
    {
        if (!session.Row($"SELECT {HasGrants} AS granted").IsOn("granted")) return null;
        var settings = session.Rows($"""
            SELECT name, reset_val AS value, source = 'configuration file' AS configured,
                context <> 'postmaster' AND sourcefile LIKE '%/{PostgreSqlFiles.Altered}' AS mirrored
            FROM pg_settings
            WHERE source IN ('default', 'environment variable', 'configuration file', 'command line') AND name !~ '{OwnSettings}'
            """);
        var rules = session.Row($"""
            SELECT encode(sha256(convert_to(string_agg((type, database, user_name, address, netmask, auth_method, options)::text, ','),
                'UTF8')), 'hex') AS digest
            FROM pg_hba_file_rules WHERE NOT user_name <@ ARRAY['{DatabaseNames.KeeperAccount}', '{DatabaseNames.ReplicaAccount}']
            """);
        var collations = session.Rows("""
            SELECT collprovider::text AS provider, pg_collation_actual_version(min(oid)) AS version FROM pg_collation
            WHERE collversion IS NOT NULL AND collprovider IN ('c', 'i') GROUP BY collprovider
            """);
        return new PostgreSqlProfile(
            settings.ToDictionary(row => row["name"], StringComparer.Ordinal),
            rules["digest"],
            collations.ToDictionary(row => row["provider"], row => row["version"], StringComparer.Ordinal));
    }

    /// <summary>Compares a standby's profile with the primary's. The letters are those of the providers that the data uses.</summary>
    public IEnumerable<Message> DifferencesFrom(PostgreSqlProfile primary, IEnumerable<string> providers)
    {
        var names = Settings.Keys
            .Where(name => primary.Settings.TryGetValue(name, out var other) && Differ(Settings[name], other)).ToList();
        if (names.Count > 0) yield return PostgreSqlConcerns.OtherSettings(names);
        if (Rules != primary.Rules) yield return PostgreSqlConcerns.OtherRules;
        foreach (var provider in providers)
        {
            if (!Collations.TryGetValue(provider, out var own) || !primary.Collations.TryGetValue(provider, out var other)) continue;
            if (own != other) yield return PostgreSqlConcerns.OtherCollations(own, other);
        }
    }

    /// <summary>A value of ALTER SYSTEM is in force on the primary only after a reload, so those are compared as files.</summary>
    private static bool Differ(SqlRow one, SqlRow other) => one["value"] != other["value"]
        && (one.IsOn("configured") || other.IsOn("configured")) && !one.IsOn("mirrored") && !other.IsOn("mirrored");
}
