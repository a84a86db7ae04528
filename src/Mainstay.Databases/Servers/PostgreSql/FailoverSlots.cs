namespace Mainstay.Databases.Servers.PostgreSql;

/// <summary>
/// From version 17 on, standbys can keep copies of the logical slots that have the option <c>failover</c>. Each standby then needs a
/// physical slot on the primary. Those exist only while there is such a logical slot, and an absent standby loses its own.
/// </summary>
internal static class FailoverSlots
{
    public const int FirstVersion = 17;

    public const string IsOwn = $"starts_with(slot_name::text, '{DatabaseNames.StandbyPrefix}')";
    private const string AreNeeded = "EXISTS (SELECT FROM pg_replication_slots WHERE failover)";

    /// <summary>Whether a primary has a physical slot for a node, and whether one of its logical slots needs that.</summary>
    public static (bool Exists, bool IsNeeded) OfferTo(string node, SqlSession primary)
    {
        var row = primary.Row($"""
            SELECT count(*) > 0 AS present, {AreNeeded} AS needed FROM pg_replication_slots
            WHERE slot_name = '{DatabaseNames.Standby(node)}' AND wal_status IS DISTINCT FROM 'lost'
            """);
        return (row.IsOn("present"), row.IsOn("needed"));
    }

    /// <summary>A copy holds the standby's log for good, until the server itself finds that the primary lacks its slot.</summary>
    public static bool HasCopies(SqlSession standby) => Names(standby, "synced").Count > 0;

    public static string StandbySettings(string node) =>
        $"primary_slot_name = '{DatabaseNames.Standby(node)}'\nsync_replication_slots = on\nhot_standby_feedback = on\n";

    /// <summary>A consumer must get no change that a standby lacks, because it would skip other changes after a failover.</summary>
    public static string PrimarySettings(SqlSession session) => Names(session, $"{IsOwn} AND active") is [_, ..] slots
        ? $"synchronized_standby_slots = '{string.Join(',', slots)}'\n"
        : "";

    /// <summary>Creates and drops the physical slots of a primary. A slot holds no log before its standby uses it.</summary>
    public static void Tend(SqlSession session, IEnumerable<string> connected, IEnumerable<string> withCopies)
    {
        var slotsForCopies = ArrayOf(withCopies);
        session.Run($"""
            SELECT pg_drop_replication_slot(slot_name)::text FROM pg_replication_slots
            WHERE {IsOwn} AND NOT active AND (NOT ({AreNeeded} OR slot_name::text = ANY ({slotsForCopies}))
                OR wal_status = 'lost' OR (restart_lsn IS NOT NULL AND inactive_since < now() - interval '1 minute'));
            SELECT pg_create_physical_replication_slot(name::name)::text FROM unnest({ArrayOf(connected)}) AS name
            WHERE ({AreNeeded} OR name = ANY ({slotsForCopies})) AND name NOT IN (SELECT slot_name::text FROM pg_replication_slots)
                AND (SELECT count(*) FROM pg_replication_slots) < current_setting('max_replication_slots')::int
            """);
    }

    /// <summary>The logical slots that the standbys should have.</summary>
    public static List<string> Followed(SqlSession primary) => Names(primary, "failover AND invalidation_reason IS NULL");

    /// <summary>The slots of a standby that a promotion would keep.</summary>
    public static List<string> Ready(SqlSession standby) => Names(standby, "synced AND NOT temporary AND invalidation_reason IS NULL");

    /// <summary>The administrator's slots on a primary that no standby can take over.</summary>
    public static List<string> Stranded(SqlSession primary, int version) =>
        Names(primary, $"NOT temporary AND NOT {IsOwn} {(version < FirstVersion ? "" : "AND NOT failover")}");

    /// <summary>
    /// Drops the unused slots that a standby has from its time as a primary, and returns their names. A slot that the administrator
    /// could still use there stays until it holds more log than the server keeps anyway.
    /// </summary>
    public static List<string> DropLeftovers(SqlSession standby, int version, IReadOnlyList<string> followed)
    {
        var isUseless = version switch
        {
            < 16 => "slot_type = 'logical'",
            < FirstVersion => "false",
            _ => $"slot_name::text = ANY (string_to_array('{string.Join(',', followed)}', ','))",
        };
        var slots = Names(standby, $"""
            pg_is_in_recovery() AND NOT active {(version < FirstVersion ? "" : "AND NOT synced")} AND ({IsOwn} OR {isUseless}
                OR pg_last_wal_replay_lsn() - restart_lsn > pg_size_bytes(current_setting('wal_keep_size')))
            """);
        foreach (var slot in slots) standby.Run($"SELECT pg_drop_replication_slot('{slot}')::text WHERE pg_is_in_recovery()");
        return slots;
    }

    private static string ArrayOf(IEnumerable<string> nodes) =>
        $"string_to_array('{string.Join(',', nodes.Select(DatabaseNames.Standby))}', ',')";

    /// <summary>The name of a slot has only small letters, digits and underscores.</summary>
    private static List<string> Names(SqlSession session, string condition) =>
        session.Rows($"SELECT slot_name::text FROM pg_replication_slots WHERE {condition} ORDER BY 1").ConvertAll(row => row["slot_name"]);
}
