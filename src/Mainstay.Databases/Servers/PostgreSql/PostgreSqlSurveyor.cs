namespace Mainstay.Databases.Servers.PostgreSql;

/// <summary>Surveys PostgreSQL.</summary>
internal sealed class PostgreSqlSurveyor(LocalDatabase database, PeerDirectory peers) : ServerSurveyor(database)
{
    private readonly SqlSession _session = PostgreSqlSettings.Connect(database);

    public override void Reload() => _session.Run("SELECT pg_reload_conf()");

    public override void Dispose() => _session.Dispose();

    protected override ServerSurvey Query(SurveyOrder order)
    {
        var pending = _session.Rows("SELECT name FROM pg_settings WHERE pending_restart ORDER BY name");
        var senders = _session.Rows("""
            SELECT application_name, (pg_current_wal_flush_lsn() - replay_lsn)::text AS bytes FROM pg_stat_replication
            WHERE NOT pg_is_in_recovery() ORDER BY application_name
            """);
        return new ServerSurvey([])
        {
            PendingSettings = pending.Count == 0 ? null : pending.ConvertAll(row => row["name"]),
            Backlogs = senders.ConvertAll(row => new StandbyBacklog(peers.NodeOfStandby(row["application_name"]), (long)row.Number("bytes"))),
        };
    }
}
