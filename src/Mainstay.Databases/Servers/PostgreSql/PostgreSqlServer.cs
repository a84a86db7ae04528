using System.Diagnostics;
using Mainstay.Agents.Processes;
using Npgsql;

namespace Mainstay.Databases.Servers.PostgreSql;

/// <summary>PostgreSQL with streaming replication. It starts as a standby, and a demotion stops it.</summary>
internal sealed class PostgreSqlServer(LocalDatabase database, PeerDirectory peers)
    : DatabaseServer(database, peers, PostgreSqlSessions.Local(database)), IRewindingServer
{
    private const int ReloadSignal = 1;

    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(5);
    private static readonly TimeSpan s_shortWait = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_longWait = TimeSpan.FromSeconds(25);

    /// <summary>The server looks for more log twice in this time.</summary>
    private static readonly TimeSpan s_replayRest = TimeSpan.FromMilliseconds(1200);

    private readonly PostgreSqlSettings _settings = new(database, peers);
    private readonly PeerSessions _sources = PostgreSqlSessions.Remote(database, peers);
    private readonly PostgreSqlFiles _files = new(database);
    private readonly PostgreSqlStart _start = new(database);
    private readonly SenderCheck _senders = new(database);
    private bool _hasPassword;
    private long? _lastRepair;

    /// <summary>What the last comparison has found out about the slot for this node.</summary>
    private volatile SlotOffer? _slot;
    private TimelineHistory? _history;
    private (ulong Replayed, ulong Received, long Since, bool IsFinal)? _rest;

    /// <summary>
    /// The checkpointer is the process that makes commits wait, and it reads a new setting late while it is busy. A finished
    /// checkpoint proves that it has. Null if that proof is still needed.
    /// </summary>
    private Task? _checkpoint;

    public override void Detach(bool hurries)
    {
        _settings.WriteSlots("");
        Configure(connection: "", PostgreSqlSettings.WaitForNobody, hurries);
        Session.Run("SELECT pg_wal_replay_resume()::text");

        // ALTER SYSTEM overrides the keeper's file, and can let a reader hold up the replay for good.
        if (hurries) Session.Run("""
            SELECT pg_terminate_backend(pid) FROM pg_stat_activity
            WHERE backend_type = 'client backend' AND xact_start IS NOT NULL AND pid <> pg_backend_pid()
                AND current_setting('max_standby_streaming_delay') || current_setting('max_standby_archive_delay') <> '00'
                AND EXISTS (SELECT FROM pg_stat_activity WHERE backend_type = 'startup'
                    AND (wait_event LIKE 'RecoveryConflict%' OR wait_event_type IN ('Lock', 'BufferPin')))
            """);

        // The server itself would end its receiver only after the backlog. A promotion would wait for the worker's lost primary.
        foreach (var row in Session.Rows("SELECT pid FROM pg_stat_wal_receiver UNION SELECT pid FROM pg_stat_activity "
            + "WHERE backend_type = 'slotsync worker'"))
        {
            var pid = (int)row.Number("pid");
            if (ServerProcess.IsServer(pid) && ProcessTable.Identify(pid) is { } receiver)
            {
                ProcessTable.Signal(receiver, NativeMethods.SIGTERM);
            }
        }
    }

    public override void Follow(ReplicationSource source)
    {
        _settings.WriteSlots(SlotSettingsFor(source) ?? "");
        Configure(_settings.ConnectionTo(source), PostgreSqlSettings.WaitForNobody);
    }

    public override void Promote(CommitRule rule)
    {
        Configure(connection: "", rule);
        Session.Run("SELECT pg_promote(false)");
        Waiter.Uninterrupted.Until(s_longWait, () => !Session.Row("SELECT pg_is_in_recovery() AS standby").IsOn("standby"), s_poll);
        _checkpoint = Task.CompletedTask;
    }

    /// <summary>A standby cannot have lower limits than the last primary, so those need a start as the primary.</summary>
    public override void PromoteAsPlanned(CommitRule rule)
    {
        var row = Session.Row($"""
            SELECT current_setting('{PostgreSqlStart.HeldMark}', true) = 'on'
                AND current_setting('{PostgreSqlStart.RevertedMark}', true) IS NULL AS held,
                (SELECT count(*) FROM pg_prepared_xacts) AS prepared
            """);
        var configured = row.IsOn("held") && new SettingsCheck(Database).AwaitsOnlyLimits(Session)
            ? _start.ReadConfigured()
            : [with(StringComparer.Ordinal)];
        var limits = PostgreSqlStart.WantedLimits(configured);
        if (!limits.TryGetValue("max_prepared_transactions", out var room) || (ulong)room < row.Number("prepared"))
        {
            Promote(rule);
            return;
        }

        Database.Process.Stop(s_longWait);
        PrepareFiles("recovery.signal", rule);
        Launch(_start.AsPrimary(configured));
        _checkpoint = Task.CompletedTask;
        Waiter.Uninterrupted.Until(s_longWait, () => Observe().State != ServerState.Starting, s_poll);
    }

    public override void SetRule(CommitRule rule)
    {
        if (Session.Row("SHOW synchronous_standby_names")["synchronous_standby_names"].Length == 0) _checkpoint = null;
        Configure(connection: "", rule);
    }

    /// <summary>The next start needs the settings, and reading them then would take the processor while clients wait.</summary>
    public override void PrepareDemotion() => _checkpoint = Task.WhenAll(BeginCheckpoint(), OwnThread.Run(_start.ReadAhead));

    /// <summary>A shutdown sends the rest of the log. A frozen standby or an archiver could hold it up for good.</summary>
    public override void Demote(bool awaitsStandbys)
    {
        _start.EndAttempt();
        Database.Process.Stop(awaitsStandbys ? s_longWait : s_shortWait);
    }

    public override CopyRelation Compare(string source, LogPosition own) => _sources.Ask(source, session =>
    {
        var (exists, isNeeded) = _files.Version >= FailoverSlots.FirstVersion ? FailoverSlots.OfferTo(Peers.Own, session) : default;
        _slot = new SlotOffer(source, exists, isNeeded);
        return PostgreSqlSource.Read(session).RelationOf(own);
    });

    /// <summary>Before version 16, a rewind sees a promotion only after the next checkpoint.</summary>
    public override IDisposable? OfferCopy()
    {
        _ = BeginCheckpoint();

        // The node that asks may have joined since the last survey.
        if (TryEnforceRules(Session.Row("SHOW hba_file")["hba_file"])) Session.Run("SELECT pg_reload_conf()");
        return null;
    }

    public override void Fetch(string source, DataFolders folders, CancellationToken cancellation) => RunTool(
        "pg_basebackup",
        [.. folders.BaseBackupPlaces(), "-d", ForCopy(source), "-X", "stream", "-c", "fast", "--no-manifest", "--no-password"],
        cancellation);

    /// <summary>Only a promotion lets a client write, and that removes the signal file.</summary>
    public override KeeperStep.Rebuild StopFor(KeeperStep.Rebuild order, TimeSpan patience)
    {
        RescueLog(order.Source);
        Database.Process.Stop(patience);
        return File.Exists(Database.InData("standby.signal")) ? order : order.AfterStop(final: null);
    }

    public void PrepareRewind(string source, string logFolder, CancellationToken cancellation)
    {
        var primary = _sources.Ask(source, PostgreSqlSource.Read);
        while (!primary.HasCheckpoint && new Waiter(TimeProvider.System, cancellation).Pause(TimeSpan.FromMilliseconds(200)))
        {
            primary = _sources.Ask(source, PostgreSqlSource.Read);
        }

        RunTool("pg_rewind", [.. RewindArguments(source), "--dry-run"], cancellation);
        var fork = primary.History.EndOf(Segments().Max(TimelineHistory.TimelineOfSegment));
        var end = _rest?.Replayed ?? ulong.MaxValue;
        var discarded =
            from segment in Segments()
            let start = TimelineHistory.StartOfSegment(segment, primary.SegmentBytes)
            where start + primary.SegmentBytes > fork && start < end
            select Database.InData($"pg_wal/{segment}");
        const string Script = """to=$1; shift; rm -rf "$to"; mkdir -m 700 "$to"; [ $# = 0 ] || cp -t "$to" "$@"; sync -f "$to" """;
        KeeperTool.Run(Database.User.Script(Script, [logFolder, .. discarded]), cancellation: cancellation);
    }

    public void Rewind(string source, CancellationToken cancellation) => RunTool("pg_rewind", RewindArguments(source), cancellation);

    /// <summary>Rewound data becomes consistent only with log from the source.</summary>
    public override void FinishRebuild(string source, CancellationToken cancellation)
    {
        _start.EndAttempt();
        try
        {
            StartFrom(source, cancellation);
        }
        catch (KeeperException)
        {
            // The log may have raised a limit, or the primary's ALTER SYSTEM may not suit this host. The next start allows for both.
            StartFrom(source, cancellation);
        }
    }

    protected override List<string> PrepareStart(bool dropsWaitingCommits)
    {
        PrepareFiles("standby.signal", PostgreSqlSettings.WaitForNobody);
        _files.AbandonExclusiveBackup();
        var configured = _start.ReadConfigured();
        if (configured.TryGetValue("hba_file", out var rules)) TryEnforceRules(rules);
        return _start.AsStandby(configured);
    }

    protected override ServerFacts Query()
    {
        // A new keeper may have a new password, and the server needs it for its next connection.
        if (!_hasPassword) _settings.WritePassword();
        _hasPassword = true;
        var row = Session.Row("""
            SELECT pg_is_in_recovery() AS standby, current_setting('config_file') AS file,
                current_setting('synchronous_standby_names') AS names, current_setting('primary_conninfo') AS source,
                current_setting('synchronized_standby_slots', true) IS NOT NULL AS has_slots,
                CASE WHEN pg_is_in_recovery() THEN pg_is_wal_replay_paused() END AS paused,
                (SELECT status FROM pg_stat_wal_receiver) AS receiver
            """);
        _start.EndAttempt();
        var facts = row.IsOn("standby") ? QueryStandby(row) : QueryPrimary(_settings.RuleOf(row["names"]));
        if (row["file"] != PostgreSqlSettings.FileOf(Database)) return facts with { IsForeign = true };
        if (row.IsOn("has_slots")) TendSlots(facts);
        return facts;
    }

    /// <summary>The server would log each early login as a fatal error.</summary>
    protected override bool SaysItStarts() => File.ReadLines(Database.InData("postmaster.pid")).ElementAtOrDefault(7) is null or "starting";

    protected override ServerState StateAfter(Exception error)
    {
        if (error is PostgresException { SqlState: ['2', '8', ..] }) RegainAccess();
        return error switch
        {
            PostgresException { SqlState: ['5', '7', 'P', ..] } => ServerState.Starting,
            PostgresException => ServerState.Refusing,
            _ => ServerState.Silent,
        };
    }

    private void RescueLog(string source)
    {
        try
        {
            if (Database.Process.Main is null || new ArchiveQueue(Database).Waiting() is []) return;
            ArchiveHandover.Rescue(Database, Session, _sources.Ask(source, PostgreSqlSource.Read));
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            // The primary reports a hole in the archive, and the database needs its standby.
        }
    }

    private void StartFrom(string source, CancellationToken cancellation)
    {
        var arguments = PrepareStart(dropsWaitingCommits: false);
        _settings.Write(ForCopy(source), PostgreSqlSettings.NamesOf(PostgreSqlSettings.WaitForNobody));
        Launch(arguments);
        AwaitStart(cancellation);
    }

    private void PrepareFiles(string signal, CommitRule rule)
    {
        const string Script = $"""
            cd "$1"
            : >"$2"
            for file in standby.signal recovery.signal postmaster.pid promote; do [ $file = "$2" ] || rm -f $file; done
            ours='^ *{PostgreSqlSettings.KeepersNames}\b'
            if grep -qsiE "$ours" postgresql.auto.conf; then sed -i -E "/$ours/Id" postgresql.auto.conf; sync postgresql.auto.conf; fi
            """;
        Database.Process.Kill();
        KeeperTool.Run(Database.User.Script(Script, Database.Server.DataFolder, signal));
        _settings.WriteSlots("");
        _settings.Write(connection: "", PostgreSqlSettings.NamesOf(rule));
        _history = null;
        _rest = null;
    }

    /// <summary>Returns whether the file has changed. The survey reports a failure.</summary>
    private bool TryEnforceRules(string path)
    {
        try
        {
            return AccessRules.Enforce(Database, path, Peers.Origins.All());
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            return false;
        }
    }

    /// <summary>Somebody may have replaced pg_hba.conf. Without a session, only a signal makes the server read it again.</summary>
    private void RegainAccess()
    {
        _start.EndAttempt();
        if (_lastRepair is { } time && Stopwatch.GetElapsedTime(time) < s_shortWait) return;
        _lastRepair = Stopwatch.GetTimestamp();
        try
        {
            var hasChanged = _files.Configured("hba_file").TryGetValue("hba_file", out var path) && TryEnforceRules(path);
            if (hasChanged && Database.Process.Main is { } main) ProcessTable.Signal(main, ReloadSignal);
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            // The report has the refusal.
        }
    }

    /// <summary>Returns null before a comparison with the source. A standby that names a missing slot receives nothing.</summary>
    private string? SlotSettingsFor(ReplicationSource source)
    {
        if (_slot is not { } slot || slot.Source != source.Node) return null;
        var isUsed = slot.Exists && source.Acknowledges && (slot.IsNeeded || FailoverSlots.HasCopies(Session));
        return isUsed ? FailoverSlots.StandbySettings(Peers.Own) : "";
    }

    private void TendSlots(ServerFacts facts)
    {
        var wanted = facts switch
        {
            { State: ServerState.Writable } => FailoverSlots.PrimarySettings(Session),
            { Source: { } source } => SlotSettingsFor(source),
            _ => null,
        };
        if (wanted is not null && _settings.WriteSlots(wanted)) Session.Run("SELECT pg_reload_conf()");
    }

    /// <summary>The server pauses when the primary has raised a limit above its own, and it would end if it was told to resume.</summary>
    private bool LacksRoom()
    {
        var stored = _files.StoredLimits();
        return Session.Rows("SELECT name, setting FROM pg_settings WHERE starts_with(name, 'max_')")
            .Exists(row => stored.TryGetValue(row["name"], out var needed) && (ulong)needed > row.Number("setting"));
    }

    private ServerFacts QueryPrimary(CommitRule rule)
    {
        if (rule.Waits && _checkpoint is null or { IsFaulted: true }) _checkpoint = BeginCheckpoint();
        var hasCheckpoint = _checkpoint is null or { IsCompleted: true };
        var senders = Sender.ReadAll(Session, Peers);
        var hasStranger = _senders.Look(Session, senders);
        var row = Session.Row("SELECT pg_current_wal_flush_lsn()::text AS flushed, pg_walfile_name(pg_current_wal_flush_lsn()) AS segment");
        var history = HistoryOf(TimelineHistory.TimelineOfSegment(row["segment"]));
        var links =
            from sender in senders
            let stored = TimelineHistory.ParseLocation(sender.Row["flush_lsn"])
            where stored > 0 && !sender.IsStranger && Peers.Others.Contains(sender.Node, StringComparer.Ordinal)
            select new StandbyLink(
                sender.Node, history.At(stored), history.At(TimelineHistory.ParseLocation(sender.Row["replay_lsn"])), stored);
        var acknowledgers = senders.Where(sender => sender.Row.Number("sync_priority") > 0).Select(sender => sender.Node);
        return new ServerFacts(ServerState.Writable)
        {
            Applied = history.At(TimelineHistory.ParseLocation(row["flushed"])),
            Rule = rule,
            HasForeignAcknowledger = hasStranger && rule.Waits,
            IsSettled = hasCheckpoint && !acknowledgers.Except(rule.Standbys ?? [], StringComparer.Ordinal).Any(),

            // A standby that has rebooted is listed twice until its old connection times out.
            Links = [.. links.Reverse().DistinctBy(link => link.Node, StringComparer.Ordinal)],
        };
    }

    private ServerFacts QueryStandby(SqlRow settings)
    {
        var isAttached = settings["source"].Length > 0 || settings["receiver"].Length > 0;
        var lacksLog = !isAttached && Session.Rows(
            "SELECT pid FROM pg_stat_activity WHERE backend_type = 'startup' AND wait_event = 'RecoveryRetrieveRetryInterval'").Count > 0;
        var row = Session.Row("SELECT pg_last_wal_replay_lsn()::text AS replayed, pg_last_wal_receive_lsn()::text AS received");
        var replayed = TimelineHistory.ParseLocation(row["replayed"]);
        var end = EndOfLog(replayed, TimelineHistory.ParseLocation(row["received"]), lacksLog);

        // A history file alone does not show the timeline, because a server also fetches those that it cannot follow.
        var history = HistoryOf(Segments().Select(TimelineHistory.TimelineOfSegment).DefaultIfEmpty(1U).Max());
        return new ServerFacts(ServerState.ReadOnly)
        {
            Applied = history.At(replayed),
            Received = end is { } location ? history.At(location) : null,
            Source = isAttached ? _settings.SourceOf(settings["source"]) : null,
            IsReceiving = settings["receiver"] == "streaming",
            AwaitsRestart = settings.IsOn("paused") && LacksRoom(),
        };
    }

    /// <summary>
    /// After a restart, the server knows the end of its log only once it has replayed all of it. The received log may also end
    /// inside a record, which can never be replayed.
    /// </summary>
    private ulong? EndOfLog(ulong replayed, ulong received, bool lacksLog)
    {
        if (_rest?.Replayed != replayed || _rest?.Received != received) _rest = null;
        if (lacksLog)
        {
            var since = _rest?.Since ?? Stopwatch.GetTimestamp();
            _rest = (replayed, received, since, received <= replayed || Stopwatch.GetElapsedTime(since) > s_replayRest);
        }

        if (_rest is { IsFinal: true }) return replayed;
        return received == 0 ? null : Math.Max(replayed, received);
    }

    private IEnumerable<string> Segments() =>
        Directory.EnumerateFiles(Database.InData("pg_wal")).Select(file => Path.GetFileName(file)).Where(TimelineHistory.IsSegment);

    private TimelineHistory HistoryOf(uint timeline)
    {
        if (_history?.Timeline == timeline) return _history;
        var file = Database.InData(TimelineHistory.FileName(timeline));
        var system = Session.Row("SELECT system_identifier::text FROM pg_control_system()")["system_identifier"];
        _history = new TimelineHistory(system, timeline, timeline > 1 ? File.ReadAllText(file) : "");
        return _history;
    }

    private Task BeginCheckpoint() => OwnThread.Run(() =>
    {
        using var session = PostgreSqlSessions.Local(Database);
        session.Run("CHECKPOINT", SqlSession.NoLimit);
    });

    private string[] RewindArguments(string source) =>
        ["-D", Database.Server.DataFolder, "--source-server", ForCopy(source), "--no-ensure-shutdown"];

    private string ForCopy(string source) => _settings.ConnectionTo(new ReplicationSource(source, Acknowledges: false));

    private void RunTool(string tool, string[] arguments, CancellationToken cancellation) =>
        KeeperTool.Run(Database.User.Prepare([Database.Tool(tool), .. arguments]), cancellation: cancellation);

    private void Configure(string connection, CommitRule rule, bool hurries = false)
    {
        var names = PostgreSqlSettings.NamesOf(rule);
        var hasChanged = _settings.Write(connection, names, hurries);
        if (!hasChanged && IsInForce()) return;
        var overridden = Session.Rows($"""
            SELECT DISTINCT name FROM pg_file_settings
            WHERE name ~ '^{PostgreSqlSettings.KeepersNames}$' AND sourcefile LIKE '%/postgresql.auto.conf'
            """);
        foreach (var setting in overridden) Session.Run($"ALTER SYSTEM RESET {setting["name"]}");
        Session.Run("SELECT pg_reload_conf()");
        if (Waiter.Uninterrupted.Until(s_shortWait, IsInForce, s_poll)) return;
        throw new KeeperException(Message.Of(
            "database-reload-failed", $"the server does not take new settings: correct the error in {Database.Server.Configuration:path}"));

        bool IsInForce()
        {
            var row = Session.Row(
                "SELECT current_setting('synchronous_standby_names') AS names, current_setting('primary_conninfo') AS source");
            return row["names"] == names && row["source"] == connection;
        }
    }

    private sealed record SlotOffer(string Source, bool Exists, bool IsNeeded);
}
