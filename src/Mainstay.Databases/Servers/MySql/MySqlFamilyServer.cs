using System.Diagnostics;
using MySqlConnector;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>What MariaDB and MySQL have in common: semi-synchronous replication with global transaction ids.</summary>
internal abstract class MySqlFamilyServer : DatabaseServer
{
    protected const int SlowSeconds = 10;

    private readonly SemiSyncRule _rule;
    private readonly PeerSessions _sessions;
    private readonly ReplicaPoller _poller;
    private readonly BinaryLogLimit _logLimit;
    private readonly BinaryLogWatch _log;
    private readonly FilterWatch _filters;
    private readonly MySqlChores _chores;
    private long? _lastRetry;
    private bool _hasFollowed;
    private volatile bool _needsTls;

    protected MySqlFamilyServer(LocalDatabase database, PeerDirectory peers)
        : base(database, peers, new MySqlDialect(database).ConnectLocally())
    {
        Dialect = new MySqlDialect(database);
        _rule = new SemiSyncRule(Session, Dialect, peers);
        _sessions = new PeerSessions(peers, address => Dialect.ConnectTo(address, _needsTls));
        _poller = new ReplicaPoller(Dialect, peers, _sessions);
        _logLimit = new BinaryLogLimit(database, Dialect);
        _log = new BinaryLogWatch(database.Server.DataFolder, database.NewestLog);
        _filters = new FilterWatch(Hold);
        _chores = new MySqlChores(database, Dialect, Session, peers);
    }

    public override EventSchedule? Events => _chores.Events.Schedule;

    protected MySqlDialect Dialect { get; }

    protected PeerSessions Sessions => _sessions;

    /// <summary>The strongest variable that refuses writes.</summary>
    protected abstract string ReadOnlyVariable { get; }

    /// <summary>Whether <see cref="ApplyBacklog"/> is still at work in the background.</summary>
    protected virtual bool IsRetrying => false;

    /// <summary>The base name of the binary log, which may be relative to the data folder.</summary>
    protected string BinaryLog => Database.Server.BinaryLog ?? "mainstay-bin";

    private (string Name, string Value)[] StandbySettings =>
        [(ReadOnlyVariable, "1"), ("sync_relay_log", "1"), ("event_scheduler", "OFF"), .. KeptSettings.Required(Dialect)];

    /// <summary>The first words of a command line, which select the administrator's settings.</summary>
    public static string[] UsualArguments(ServerInstallation server) =>
        [.. server.Configuration is { } file ? [$"--defaults-file={file}"] : Array.Empty<string>(), .. server.Options ?? []];

    public override void NoteRecordedLogReset() => _log.NoteRecorded();

    public override void Detach(bool hurries)
    {
        if (Dialect.StatusOf(Session) is not { } status) return;
        if (status.HasReceiver)
        {
            if (status.IsDelayed) RemoveDelay();
            Session.Run("STOP REPLICA IO_THREAD", SlowSeconds);
            return;
        }

        var hasJustFailed = status.ApplierError != 0 && _lastRetry is { } last && Stopwatch.GetElapsedTime(last).TotalSeconds < SlowSeconds;
        if (hasJustFailed) return;
        _lastRetry = Stopwatch.GetTimestamp();
        _filters.NoteRetry();
        ApplyBacklog(status);

        // A dump or a long query may hold a lock that the applier needs.
        if (hurries && Session.Rows("SHOW PROCESSLIST").Exists(IsBlockedApplier)) EndClients();
    }

    public override void Follow(ReplicationSource source)
    {
        ForgetSource();
        _rule.SwitchOff();

        // A former primary may have to get its own transactions back. MariaDB applies them only as a semi-synchronous replica.
        // Otherwise it skips them, and still counts them in its position.
        var isSemiSync = source.Acknowledges || Dialect.IsMariaDb;
        Session.Run($"SET GLOBAL rpl_semi_sync_{Dialect.Replica}_enabled = {(isSemiSync ? 1 : 0)}");
        KeptSettings.Enforce(Session, StandbySettings);
        var user = source.Acknowledges ? DatabaseNames.Standby(Peers.Own) : DatabaseNames.ReplicaAccount;
        var hasTls = Session.Row("SELECT @@ssl_cert AS certificate")["certificate"].Length > 0 || _needsTls || Dialect.WasAskedForTls;
        string[] tls = Database.Server.TlsAuthority is { } authority
            ? ["SSL = 1", "SSL_VERIFY_SERVER_CERT = 1", $"SSL_CA = {MySqlDialect.Quote(authority)}"]
            : [$"SSL = {(hasTls ? 1 : 0)}", "SSL_VERIFY_SERVER_CERT = 0"];
        string[] options =
        [
            $"HOST = {MySqlDialect.Quote(Peers.AddressOf(source.Node))}", $"PORT = {Database.Server.Port}", $"USER = '{user}'",
            $"PASSWORD = {MySqlDialect.Quote(Database.Password)}", "CONNECT_RETRY = 1", "HEARTBEAT_PERIOD = 1",
            "DELAY = 0", .. tls,
        ];
        ChangeSource(string.Join(", ", options.Select(option => $"{Dialect.Source}_{option}")));
        FilterWatch.RemoveFilters(Session, Dialect);
        _filters.NoteRetry();
        Session.Run("START REPLICA", SlowSeconds);
        _hasFollowed = true;
    }

    public override void Promote(CommitRule rule)
    {
        ForgetSource();
        if (!Dialect.IsMariaDb) Session.Run("SET GLOBAL super_read_only = 0");
        _rule.Set(rule);
        _chores.NotePromotion();
        Session.Run("SET GLOBAL read_only = 0");
        if (_chores.Events.ShouldRun) Session.Run("SET GLOBAL event_scheduler = ON");
    }

    public override void SetRule(CommitRule rule) => _rule.Set(rule);

    /// <summary>The server becomes read-only only when no commit waits. Most ways to end that wait would let the commit succeed.</summary>
    public override void Demote(bool awaitsStandbys)
    {
        try
        {
            KeptSettings.Enforce(Session, [("event_scheduler", "OFF")]);
            StopOtherSources();

            // A candidate may still fetch from a standby. If that is promoted next, this server must not acknowledge its commits.
            if (Dialect.StatusOf(Session) is { HasReceiver: true }) Session.Run("STOP REPLICA IO_THREAD", SlowSeconds);

            // Old sessions may hold locks. A session in its commit is left alone, because it may be waiting for a replica.
            var blockers = MySqlDialect.Clients(Session).Where(client => client.Number("Time") > 0 && !MayBeCommitting(client));
            foreach (var client in blockers) MySqlDialect.Kill(Session, client);
            Session.Run($"SET GLOBAL {ReadOnlyVariable} = 1");
            EndClients();
            if (awaitsStandbys) AwaitStandbys();
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            new DatabaseJournal(Database).Write($"The server is killed, because it has not become read-only: {error.Message}");
            Database.Process.Kill();
        }
    }

    public override CopyRelation Compare(string source, LogPosition own) => _sessions.Ask(source, session =>
    {
        // A server that has lost its role may have dropped commits, so its position says nothing about this copy.
        var position = Dialect.Applied(session, isPrimary: true);
        if (session.Row("SELECT @@read_only AS standby")["standby"] is not ("0" or "OFF"))
        {
            throw new KeeperException(Message.Of("database-source-demoted", $"{source:node} is no longer the primary"));
        }

        return position.Contains(own) ? CopyRelation.Contained : CopyRelation.HasSurplus;
    });

    public override KeeperStep.Rebuild StopFor(KeeperStep.Rebuild order, TimeSpan patience) =>
        LocalWriteProof.Stop(Database, Dialect, order, patience);

    /// <summary>All that is in the relay log; null while that is unknown.</summary>
    protected abstract LogPosition? Retrieved(ReplicaStatus status);

    /// <summary>Lets a server without a receiver apply its relay log.</summary>
    protected abstract void ApplyBacklog(ReplicaStatus status);

    protected abstract void ChangeSource(string options);

    /// <summary>Ends the delay that somebody has given a server whose receiver still runs. It would hold up an election.</summary>
    protected virtual void RemoveDelay()
    {
        // MariaDB can do that only when it has stopped receiving.
    }

    protected virtual bool HasCommittedSinceStart() => false;

    protected void RestartBinaryLog(LogPosition position)
    {
        _chores.Statements.Reset();
        BinaryLogRestart.Run(Session, Dialect, position);
    }

    /// <summary>Drops the relay log, which the server has applied.</summary>
    protected virtual void ForgetSource()
    {
        StopOtherSources();
        if (Dialect.StatusOf(Session) is { HasApplier: true }) Session.Run("STOP REPLICA", SlowSeconds);
        _chores.ForgetRelayLog();
        Session.Run("RESET REPLICA ALL", SlowSeconds);
    }

    protected override List<string> PrepareStart(bool dropsWaitingCommits)
    {
        HoldIfRelayLogIsLost();
        var server = Database.Server;
        var lines = ServerOptions.Lines(server);
        List<ServerOption> options = [.. ServerOptions.In(lines, server), .. (server.Options ?? []).Select(ServerOption.Parse)];
        OptionChanges.NoteStart(Database, lines);
        _filters.Reset();
        _chores.Statements.Reset();

        // Without a binary log, applications could create triggers and functions. That is safe with a log of rows too.
        var trusts = server.BinaryLog is null && !options.Exists(option => option.Name == "log_bin_trust_function_creators");
        string[] settings =
        [
            $"datadir={server.DataFolder}", $"port={server.Port}", $"socket={server.Socket}", "bind-address=*", "skip-networking=0",
            $"server-id={DatabaseNames.ServerId(Peers.Own)}", $"log-bin={BinaryLog}", $"log-{Dialect.Replica}-updates",
            .. KeptSettings.Required(Dialect).Select(setting => $"{setting.Name.Replace('_', '-')}={setting.Value}"),
            $"{Dialect.Replica}-skip-errors=OFF", .. trusts ? ["log-bin-trust-function-creators=1"] : Array.Empty<string>(),
            "sync-relay-log=1", "relay-log-recovery=0", "max-relay-log-size=64M", $"{Dialect.Replica}-net-timeout=10",
            $"{ReadOnlyVariable}=1", $"skip-{Dialect.Replica}-start", "event-scheduler=OFF", $"rpl-semi-sync-{Dialect.Source}-enabled=0",
            .. server.LogMegabytes is { } megabytes ? [$"max-binlog-size={Math.Clamp(megabytes / 8, 1, 1024)}M"] : Array.Empty<string>(),
        ];
        return
        [
            .. UnfilteredOptions.Arguments(Database, options), .. settings.Select(setting => $"--{setting}"),
            .. ReservePort.Arguments(server, options), .. new RelayLogPlace(Database).Arguments(options),
        ];
    }

    protected override ServerFacts Query()
    {
        var row = Session.Row("""
            SELECT @@read_only AS standby, @@global.server_id AS id, @@require_secure_transport AS tls, @@event_scheduler AS events,
                @@log_bin_index AS logs
            """);
        var state = row["standby"] is "0" or "OFF" ? ServerState.Writable : ServerState.ReadOnly;
        if (row.Number("id") != DatabaseNames.ServerId(Peers.Own)) return new ServerFacts(state) { IsForeign = true };
        _needsTls = row.IsOn("tls");
        _logLimit.Enforce();
        _chores.OfAnyServer();
        if (state == ServerState.ReadOnly) return QueryStandby();
        _filters.Reset();
        var resets = _log.Count(row["logs"]);
        _chores.OfPrimary(row.IsOn("events"), _rule.Connected, resets);
        return QueryPrimary() with { IsLogReset = _log.HasUnrecordedReset };
    }

    protected override ServerState StateAfter(Exception error) =>
        error is MySqlException { Number: > 0, ErrorCode: not MySqlErrorCode.UnableToConnectToHost }
            ? ServerState.Refusing
            : ServerState.Silent;

    private static bool IsBlockedApplier(SqlRow process) =>
        process["User"] == "system user" && process["State"].Contains("lock", StringComparison.OrdinalIgnoreCase);

    private static bool MayBeCommitting(SqlRow process) =>
        process["State"].Contains("commit", StringComparison.OrdinalIgnoreCase)
        || process["State"].Contains("semi-sync", StringComparison.Ordinal);

    /// <summary>The look fails, because the keeper has already read the note for this round, and could still vote.</summary>
    private void Hold(Message cause)
    {
        if (Database.Note.Read() is not { Stage: CopyStage.Complete } note) return;
        Database.Note.Write(note with { Stage = CopyStage.Diverged, Cause = cause });
        throw new KeeperException(cause);
    }

    private void HoldIfRelayLogIsLost()
    {
        var place = new RelayLogPlace(Database);
        if (!place.IsLost()) return;
        try
        {
            Hold(Message.Of("mysql-relay-log-lost", "its relay log is gone, so it may lack commits that it has acknowledged"));
        }
        finally
        {
            // The hold lasts until an administrator decides, and must not return after that.
            if (Database.Note.Read() is not { Stage: CopyStage.Complete }) place.Forget();
        }
    }

    /// <summary>Whether the server replicates as <see cref="Follow"/> would set it up now. If not, the keeper repeats that step.</summary>
    private bool IsSound(ReplicaStatus status)
    {
        // An earlier keeper may have had another password.
        if (status.Filter is not null || status.IsDelayed || (status.IsLoginRefused && !_hasFollowed)) return false;
        var settings = KeptSettings.Condition([($"rpl_semi_sync_{Dialect.Replica}_enabled", "1"), .. StandbySettings]);
        return status.User == DatabaseNames.Standby(Peers.Own) && Session.Row($"SELECT {settings} AS sound").IsOn("sound");
    }

    /// <summary>A channel from outside the cluster would write on a standby, and keeps MariaDB from following.</summary>
    private void StopOtherSources()
    {
        var running = ServerChecks.Sources(Session, Dialect)
            .Where(row => row[$"{Dialect.Replica}_IO_Running"] != "No" || row.IsOn($"{Dialect.Replica}_SQL_Running"));
        foreach (var name in running.Select(row => row["Connection_name"] + row["Channel_Name"]).Where(name => name.Length > 0))
        {
            Session.Run($"STOP REPLICA {(Dialect.IsMariaDb ? "" : "FOR CHANNEL ")}{MySqlDialect.Quote(name)}", SlowSeconds);
        }
    }

    private void EndClients()
    {
        foreach (var client in MySqlDialect.Clients(Session)) MySqlDialect.Kill(Session, client);
    }

    private void AwaitStandbys()
    {
        var end = Dialect.Applied(Session, isPrimary: true);
        Waiter.Uninterrupted.Until(
            TimeSpan.FromSeconds(SlowSeconds * 2), () => _poller.Links(Peers.Others).TrueForAll(link => link.Stored.Contains(end)));
    }

    private ServerFacts QueryPrimary()
    {
        var (rule, hasForeigner) = _rule.Read();
        return new ServerFacts(ServerState.Writable)
        {
            Rule = rule,
            IsSettled = true,
            HasForeignAcknowledger = hasForeigner,
            Applied = Dialect.Applied(Session, isPrimary: true),
            Links = _poller.Links(rule.Standbys ?? []),
        };
    }

    private ServerFacts QueryStandby()
    {
        _log.Forget();
        var isRetrying = IsRetrying;
        var status = Dialect.StatusOf(Session);
        var applied = Dialect.Applied(Session, isPrimary: false);
        _filters.Observe(status, applied);
        if (isRetrying || HarmlessStatements.MayExplain(status)) _filters.NoteRetry();
        if (_chores.OfStandby(status, applied))
        {
            status = Dialect.StatusOf(Session);
            applied = Dialect.Applied(Session, isPrimary: false);
        }

        var facts = new ServerFacts(ServerState.ReadOnly) { Applied = applied, Received = applied };
        facts = facts with { CanHideWrites = true, CanReuseNumbers = Dialect.IsMariaDb };
        if (status is null)
        {
            var isUnwritten = LocalWriteProof.Holds(Session, Dialect);
            return facts with { HasCommittedSinceStart = HasCommittedSinceStart(), IsUnwrittenSinceStart = isUnwritten };
        }

        facts = facts with
        {
            Received = Retrieved(status)?.Union(applied),
            Source = status.HasReceiver ? new ReplicationSource(Peers.NodeAt(status.Host), IsSound(status)) : null,
            IsReceiving = status.IsConnected,
            Fault = status.LacksLog ? ReplicationFault.LogGone : ReplicationFault.None,

            // MySQL counts its attempts in the text, which would change the report every second.
            Error = KeeperException.Mask(status.ReceiverError.Split(" Message: ")[^1], Database.Password),
        };
        var cannotApply = status is { HasApplier: false, ApplierError: > 0 } && !facts.IsDrained && !_chores.Statements.Explains(status);
        return cannotApply
            ? facts with { Fault = ReplicationFault.CannotApply, Error = $"error {status.ApplierError} in SHOW REPLICA STATUS" }
            : facts;
    }
}
