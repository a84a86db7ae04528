using Mainstay.Databases.Adoption;
using MySqlConnector;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>MySQL 8. It keeps its relay log through a crash, and copies a primary with its clone plug-in.</summary>
internal sealed class OracleMySqlServer(LocalDatabase database, PeerDirectory peers) : MySqlFamilyServer(database, peers)
{
    private readonly PersistedFallback _persisted = new(database);

    /// <summary>The libraries that each server has to load.</summary>
    public static IReadOnlyList<string> Plugins { get; } = ["semisync_source.so", "semisync_replica.so", "mysql_clone.so"];

    protected override string ReadOnlyVariable => "super_read_only";

    /// <summary>Only a running server can receive a clone. An empty one does that, so that the old data stays untouched.</summary>
    public override void Fetch(string source, DataFolders folders, CancellationToken cancellation)
    {
        if (MySqlHostNeeds.AppArmorRule(Database) is { } rule) throw new KeeperException(rule);
        var folder = folders.Fresh;
        var work = Path.GetDirectoryName(folder)!;
        var socket = Path.Join(work, "socket");
        var (settings, plugins) = Sessions.Ask(source, donor => CloneRecipient.OptionsFor(donor, Dialect, Database, work));
        string[] helper =
        [
            Database.Server.Program, .. settings, $"--datadir={work}/helper", $"--socket={socket}",
            $"--pid-file={work}/pid", "--skip-log-bin", "--skip-networking", "--loose-mysqlx=OFF", "--secure-file-priv=NULL",
            "--innodb-buffer-pool-size=32M", "--loose-innodb-redo-log-capacity=8M",
        ];
        KeeperTool.Run(Database.User.Prepare([.. helper, "--initialize-insecure"]), cancellation: cancellation);
        var running = OwnThread.Run(() => KeeperTool.Run(Database.User.Prepare([.. helper, .. plugins]), cancellation: cancellation));
        using var session = Dialect.ConnectToSocket(socket, "root", password: "");
        new Waiter(TimeProvider.System, cancellation).Until(TimeSpan.FromMinutes(5), () => running.IsCompleted || Answers(session));
        if (running.IsCompleted) running.GetAwaiter().GetResult();
        var host = Peers.AddressOf(source);
        var port = Database.Server.Port;
        session.Run($"SET GLOBAL clone_valid_donor_list = {MySqlDialect.Quote($"{host}:{port}")}");
        var authority = Database.Server.TlsAuthority;
        if (authority is not null) session.Run($"SET GLOBAL clone_ssl_ca = {MySqlDialect.Quote(authority)}");
        session.Run(
            $"CLONE INSTANCE FROM '{DatabaseNames.ReplicaAccount}'@{MySqlDialect.Quote(host)}:{port} "
            + $"IDENTIFIED BY {MySqlDialect.Quote(Database.Password)} DATA DIRECTORY = {MySqlDialect.Quote(folder)}"
            + (authority is null ? "" : " REQUIRE SSL"),
            SqlSession.NoLimit);
        HostProcesses.KillAll(Database.User.Jobs);
    }

    public override void FinishRebuild(string source, CancellationToken cancellation)
    {
        Start(dropsWaitingCommits: false);
        AwaitStart(cancellation);
        new UncopiedTables(Database).Note(UnsafeTableScan.Ask(Session));
    }

    protected override List<string> PrepareStart(bool dropsWaitingCommits)
    {
        _persisted.PrepareStart();
        return
        [
            .. base.PrepareStart(dropsWaitingCommits), .. Plugins.Select(library => $"--plugin-load-add={library}"),
            "--gtid-mode=ON", "--enforce-gtid-consistency=ON",

            // A former primary whose data was turned back has to get its own transactions again.
            "--replicate-same-server-id",
        ];
    }

    protected override ServerFacts Query()
    {
        var facts = base.Query();
        _persisted.EndAttempt();
        return facts;
    }

    protected override LogPosition Retrieved(ReplicaStatus status) => status.Retrieved;

    protected override void ApplyBacklog(ReplicaStatus status)
    {
        if (status.HasApplier) return;
        FilterWatch.RemoveFilters(Session, Dialect);
        Session.Run("START REPLICA SQL_THREAD", SlowSeconds);
    }

    /// <summary>Without a receiver, this change would drop the relay log.</summary>
    protected override void RemoveDelay() =>
        Session.Run("STOP REPLICA SQL_THREAD; CHANGE REPLICATION SOURCE TO SOURCE_DELAY = 0", SlowSeconds);

    protected override void ChangeSource(string options) => Session.Run(
        $"CHANGE REPLICATION SOURCE TO {options}, SOURCE_AUTO_POSITION = 1, SOURCE_RETRY_COUNT = 0, GET_SOURCE_PUBLIC_KEY = 1",
        SlowSeconds);

    private static bool Answers(SqlSession session)
    {
        try
        {
            session.Run("SELECT 1");
            return true;
        }
        catch (MySqlException)
        {
            return false;
        }
    }
}
