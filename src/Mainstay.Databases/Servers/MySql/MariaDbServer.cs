using System.Diagnostics;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>
/// MariaDB. Once its receiver and its applier are both stopped, it drops its relay log at their next start, with the commits that it
/// has acknowledged. The keeper therefore finds the first of those, and starts the applier at that place in the file.
/// </summary>
internal sealed class MariaDbServer(LocalDatabase database, PeerDirectory peers) : MySqlFamilyServer(database, peers)
{
    private const string NoFilters = "IGNORE_SERVER_IDS = (), DO_DOMAIN_IDS = (), IGNORE_DOMAIN_IDS = ()";

    private static readonly string[] s_positionFiles = ["mariadb_backup_binlog_info", "xtrabackup_binlog_info"];

    private Task<LogPosition>? _recovery;
    private long _recoveryBegan;
    private bool _hadNoCommit;
    private LogPosition _copied = LogPosition.Empty;

    protected override string ReadOnlyVariable => "read_only";

    protected override bool IsRetrying => _recovery is { IsCompleted: false };

    public override IDisposable OfferCopy() => new BackupSender(Database, Dialect);

    public override void Fetch(string source, DataFolders folders, CancellationToken cancellation)
    {
        var folder = folders.Fresh;
        var before = BackupReceiver.ReceiveAsync(Database, Peers.AddressOf(source), folder, cancellation).GetAwaiter().GetResult();

        // The backup's own file names the size of its pages and the keys of its encryption.
        var prepare = Database.User.Prepare(
            Database.Tool("mariadb-backup"), $"--defaults-file={folder}/backup-my.cnf", "--prepare", $"--target-dir={folder}");
        KeeperTool.Run(prepare, cancellation: cancellation);

        // The backup names only the newest transaction of each domain. Those of earlier primaries belong to the position too.
        var file = s_positionFiles.Select(name => Path.Join(folder, name))
            .FirstOrDefault(File.Exists, Path.Join(folder, s_positionFiles[0]));
        _copied = before.Union(GtidText.ParseMariaDb(Database.User.ReadFile(file).Split('\t').ElementAtOrDefault(2) ?? ""));
    }

    public override void FinishRebuild(string source, CancellationToken cancellation)
    {
        Start(dropsWaitingCommits: false);
        AwaitStart(cancellation);
        RestartBinaryLog(_copied);
    }

    protected override List<string> PrepareStart(bool dropsWaitingCommits)
    {
        _recovery = null;

        // Older versions truncate their binary log because of the first setting, and newer ones because of the second.
        string[] recovery = dropsWaitingCommits
            ? ["--rpl-semi-sync-slave-enabled=1", "--init-rpl-role=SLAVE"]
            : ["--rpl-semi-sync-slave-enabled=0", "--init-rpl-role=MASTER"];

        // From version 11.4 on, a server without replicas would never purge its binary log.
        string[] replication = ["--rpl-semi-sync-slave-kill-conn-timeout=1", "--loose-slave-connections-needed-for-purge=0"];
        return [.. base.PrepareStart(dropsWaitingCommits), .. recovery, .. replication];
    }

    protected override LogPosition? Retrieved(ReplicaStatus status)
    {
        if (status.HasReceiver) _recovery = null;
        if (_recovery is not null) return _recovery.IsCompletedSuccessfully ? _recovery.Result : null;
        return (status.HasReceiver || status.HasApplier) && !status.UsesFilePosition ? status.Retrieved : null;
    }

    protected override void ApplyBacklog(ReplicaStatus status)
    {
        if (_recovery is { IsCompleted: false } || (status is { HasApplier: true, IsDelayed: false } && Retrieved(status) is not null))
        {
            return;
        }

        // The reason of a failed attempt stays in the keeper's report until the next attempt.
        var isRecent = Stopwatch.GetElapsedTime(_recoveryBegan).TotalSeconds < SlowSeconds;
        if (_recovery is { IsFaulted: true } && isRecent) _recovery.GetAwaiter().GetResult();
        _recoveryBegan = Stopwatch.GetTimestamp();
        _recovery = OwnThread.Run(Recover);
    }

    protected override bool HasCommittedSinceStart()
    {
        _hadNoCommit = Session.Row("SHOW GLOBAL STATUS LIKE 'Binlog_commits'").Number("Value") == 0;
        return !_hadNoCommit;
    }

    protected override void ForgetSource()
    {
        base.ForgetSource();
        _recovery = null;
    }

    protected override void ChangeSource(string options)
    {
        // Before its adoption, the server may have replicated without logging that. Only its binary log remembers the last
        // transaction of each origin, so those changes would drop out of its position.
        var applied = Dialect.Applied(Session, isPrimary: false);

        // A write since the keeper's last look may have the number of a real commit. A later one stops the applier.
        if (_hadNoCommit && HasCommittedSinceStart())
        {
            throw new KeeperException(Message.Of("database-written-meanwhile", "a client has just written on this standby"));
        }

        _hadNoCommit = false;
        var logged = GtidText.ParseMariaDb(Session.Row("SELECT @@gtid_binlog_state AS ids")["ids"]);
        if (!logged.Contains(applied))
        {
            BinaryLogRestart.Save(Database, Session, $"kept-log-{DateTime.UtcNow:yyyyMMdd-HHmmss}");
            RestartBinaryLog(applied);
        }

        Session.Run($"SET GLOBAL gtid_slave_pos = '{GtidText.MariaDbPosition(applied)}'", SlowSeconds);
        Session.Run($"CHANGE MASTER TO {options}, {NoFilters}, MASTER_USE_GTID = slave_pos", SlowSeconds);
    }

    private LogPosition Recover()
    {
        using var session = Dialect.ConnectLocally();
        session.Run("STOP REPLICA", SqlSession.NoLimit);
        var current = session.Row("SHOW REPLICA STATUS")["Relay_Log_File"];
        var named = session.Row("SELECT @@relay_log_index AS file")["file"];
        var index = Path.Combine(Database.Server.DataFolder, named.Length > 0 ? named : Path.ChangeExtension(current, "index"));
        var files = Database.User.ReadFile(index).Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(path => Path.GetFileName(path));
        var backlog = RelayBacklog.Read(session, Dialect.Applied(session, isPrimary: false), files);
        if (backlog.Start is var (file, offset))
        {
            var place = $"RELAY_LOG_FILE = {MySqlDialect.Quote(file)}, RELAY_LOG_POS = {offset}";
            session.Run($"CHANGE MASTER TO MASTER_USE_GTID = no, MASTER_DELAY = 0, {NoFilters}, {place}", SlowSeconds);
            FilterWatch.RemoveFilters(session, Dialect);
            session.Run("START REPLICA SQL_THREAD", SlowSeconds);
        }

        return backlog.Retrieved;
    }
}
