using Mainstay.Databases.Servers.MySql;
using Mainstay.Databases.Servers.PostgreSql;

namespace Mainstay.Databases.Servers;

/// <summary>The situation in which a server is surveyed.</summary>
/// <param name="Policy">The settings of the resource.</param>
internal sealed record SurveyOrder(DatabasePolicy Policy)
{
    /// <summary>The serving primary, if this node is a standby that follows it.</summary>
    public string? Source { get; init; }

    /// <summary>Whether the surveyor may put things right. It may not in a maintenance.</summary>
    public bool MayRepair { get; init; }
}

/// <summary>
/// Looks at all that an administrator can change after the adoption. It runs beside the keeper's thread with sessions of its own, so a
/// slow query delays no failover.
/// </summary>
internal abstract class ServerSurveyor(LocalDatabase database) : IDisposable
{
    private readonly KeptData _kept = new(database);
    private readonly StrayTablespaces _strays = new(database);

    protected LocalDatabase Database => database;

    private OwnCertificate Certificate => field ??= new OwnCertificate(ConnectAsOtherNode);

    public static ServerSurveyor Of(LocalDatabase database, PeerDirectory peers) => database.Server.Engine == DatabaseEngine.PostgreSQL
        ? new PostgreSqlSurveyor(database, peers)
        : new MySqlSurveyor(database, peers);

    /// <summary>Surveys a running server. A failure becomes a concern.</summary>
    public ServerSurvey Take(SurveyOrder order)
    {
        try
        {
            var survey = Query(order);
            var strays = _strays.Find().Select(text => new ServerConcern(ConcernKind.Layout, text));
            List<ServerConcern> concerns = [.. survey.Concerns, .. strays, .. _kept.Concerns()];
            if (database.Server.TlsAuthority is not null && Certificate.Concern() is { } unfit) concerns.Add(unfit);
            return survey with { Concerns = concerns, RunsOldProgram = RunsOldProgram() };
        }
        catch (Exception error)
        {
            // Not even a defect of the survey may end the keeper.
            return ServerSurvey.Failed(KeeperException.ReasonOf(error, database.Password));
        }
    }

    /// <summary>Reloads the server. Returns the reason of a failure, or null.</summary>
    public Message? TryReload()
    {
        try
        {
            Reload();
            Certificate.Forget();
            return null;
        }
        catch (Exception error)
        {
            return KeeperException.ReasonOf(error, database.Password);
        }
    }

    /// <summary>Lets the server read its settings and access rules again, as far as it can without a restart.</summary>
    /// <exception cref="KeeperException">The server refuses its files.</exception>
    public abstract void Reload();

    public abstract void Dispose();

    protected abstract ServerSurvey Query(SurveyOrder order);

    /// <summary>A session with this node's server at the address that the others use.</summary>
    protected abstract SqlSession ConnectAsOtherNode();

    private bool RunsOldProgram() => database.Process.Main is { } main
        && FileStatus.Find($"/proc/{main.Pid}/exe") is { } running
        && FileStatus.Find(database.Server.Program) is { } installed
        && running.Identity != installed.Identity;
}
