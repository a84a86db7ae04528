namespace Mainstay.Databases.Servers.MySql;

/// <summary>Surveys MariaDB or MySQL.</summary>
internal sealed class MySqlSurveyor(LocalDatabase database, PeerDirectory peers) : ServerSurveyor(database)
{
    private readonly SqlSession _session = new MySqlDialect(database).ConnectLocally();

    public override void Reload() => _session.Run("FLUSH LOCAL PRIVILEGES");

    public override void Dispose() => _session.Dispose();

    protected override ServerSurvey Query(SurveyOrder order)
    {
        var status = _session.Rows("SHOW REPLICA STATUS");
        return new ServerSurvey([]) { Backlogs = status.ConvertAll(row => new StandbyBacklog(peers.Own, (long)row.Number("Relay_Log_Space"))) };
    }
}
