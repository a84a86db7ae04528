namespace Mainstay.Databases.Servers.PostgreSql;

/// <summary>Surveys PostgreSQL. What the command line of <see cref="PostgreSqlStart"/> fixes needs no watching.</summary>
internal sealed class PostgreSqlSurveyor : ServerSurveyor
{
    /// <summary>A condition for the rows of pg_db_role_setting.</summary>
    public const string LowersCommits = "setconfig::text ~* 'synchronous_commit=(off|local|remote_write|false|no|0)'";

    private readonly PeerDirectory _peers;
    private readonly SqlSession _session;
    private readonly SettingsCheck _files;
    private readonly UnloggedTables _unlogged;
    private readonly ArchiveHandover _archive;
    private readonly StandbySurvey _standby;
    private string? _notedStart;

    public PostgreSqlSurveyor(LocalDatabase database, PeerDirectory peers)
        : base(database)
    {
        _peers = peers;
        _session = PostgreSqlSessions.Local(database);
        _files = new SettingsCheck(database);
        _unlogged = new UnloggedTables(database);
        _archive = new ArchiveHandover(database);
        _standby = new StandbySurvey(database, peers, _archive);
    }

    /// <summary>Keeps two digits, so that the report of a busy server changes less often.</summary>
    public static long Round(long bytes) => bytes < 100 ? bytes : Round(bytes / 10) * 10;

    public override void Reload()
    {
        _session.CloseIfEnded();
        if (FaultsOfFiles(_files.Read(_session)).FirstOrDefault() is { } fault) throw new KeeperException(fault);

        // A file that was copied from elsewhere may lack the lines without which the keepers cannot log in.
        AccessRules.Enforce(Database, _session.Row("SHOW hba_file")["hba_file"], origins: null);
        _session.Run("SELECT pg_reload_conf()");
    }

    public override void Dispose() => _session.Dispose();

    protected override ServerSurvey Query(SurveyOrder order)
    {
        try
        {
            return Survey(order);
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            // A restart or the replay may have ended the session, or a promotion has come between two queries.
            return Survey(order);
        }
    }

    protected override SqlSession ConnectAsOtherNode() =>
        PostgreSqlSessions.ToNode(Database, _peers.Own, _peers.AddressOf(_peers.Own), prefersTls: true);

    private ServerSurvey Survey(SurveyOrder order)
    {
        var server = _session.Row($"""
            SELECT pg_is_in_recovery() AS standby, pg_postmaster_start_time()::text AS started, current_setting('hba_file') AS rules,
                current_setting('server_version_num') AS version, current_setting('archive_mode') <> 'off' AS archives,
                current_setting('{PostgreSqlStart.SocketsMark}', true) AS sockets,
                CASE WHEN pg_is_in_recovery() THEN pg_is_wal_replay_paused() END AS paused,
                CASE WHEN NOT pg_is_in_recovery() THEN pg_walfile_name(pg_current_wal_flush_lsn()) END AS segment,
                greatest((SELECT received_tli FROM pg_stat_wal_receiver), (SELECT timeline_id FROM pg_control_checkpoint()),
                    (SELECT min_recovery_end_timeline FROM pg_control_recovery())) AS timeline
            """);
        var files = _files.Read(_session);
        var ofHost = OfHost(server, order).ToList();
        var obstacles = FaultsOfFiles(files).ToList();
        if (files.Reverted.Count > 0) obstacles.Add(PostgreSqlConcerns.Reverted(files.Reverted));
        List<ServerConcern> concerns = [.. obstacles.Concat(ofHost).Select(text => new ServerConcern(ConcernKind.ServesDifferently, text))];
        if (OtherPortInFiles() is { } port) concerns.Add(new ServerConcern(ConcernKind.Layout, port));
        var survey = new ServerSurvey(concerns)
        {
            PendingSettings = files.Pending is [] ? null : files.Pending,
            StartObstacle = obstacles.FirstOrDefault(),
        };
        if (server.IsOn("standby"))
        {
            if (order.Source is { } source) concerns.AddRange(_standby.Take(_session, source, order.MayRepair));
            var hasCopies = server.Number("version") / 10_000 >= FailoverSlots.FirstVersion && FailoverSlots.HasCopies(_session);
            return survey with { Timeline = (uint)server.Number("timeline"), HasSlotCopies = hasCopies };
        }

        var standbys = Sender.ReadAll(_session, _peers)
            .Where(sender => !sender.IsStranger && _peers.Others.Contains(sender.Node, StringComparer.Ordinal))
            .Reverse().DistinctBy(sender => sender.Node, StringComparer.Ordinal)
            .OrderBy(sender => sender.Node, StringComparer.Ordinal).ToList();
        concerns.AddRange(OfPrimary(server, standbys, order.MayRepair));
        return survey with { Timeline = TimelineHistory.TimelineOfSegment(server["segment"]), Backlogs = Backlogs(standbys) };
    }

    private Message? OtherPortInFiles()
    {
        var rows = _session.Rows("SELECT setting FROM pg_file_settings WHERE name = 'port' ORDER BY seqno DESC LIMIT 1");
        var isOther = rows is [var row] && row.Number("setting") != (ulong)Database.Server.Port;
        var isOverridden = Database.Server.Options?.Any(word => word.StartsWith("-p", StringComparison.Ordinal)
            || word.StartsWith("--port", StringComparison.Ordinal)) == true;
        return isOther && !isOverridden ? PostgreSqlConcerns.OtherPort(Database.Name, rows[0]["setting"], Database.Server.Port) : null;
    }

    private IEnumerable<Message> FaultsOfFiles(FileState files)
    {
        List<string> errors = [.. files.Errors, .. SettingsCheck.RuleErrors(_session)];
        if (errors.Count > 0) yield return PostgreSqlConcerns.FileErrors(errors);
        if (PreloadedLibraries.Missing(_session) is [_, ..] libraries) yield return PostgreSqlConcerns.MissingLibraries(libraries);
    }

    private IEnumerable<Message> OfHost(SqlRow server, SurveyOrder order)
    {
        if (order.MayRepair) NoteStart(server["started"]);
        if (order.MayRepair && EnforceRules(server["rules"]) is { } failure) yield return PostgreSqlConcerns.RulesNotWritten(failure);
        if (server["sockets"].Length > 0) yield return PostgreSqlConcerns.MissingSockets(server["sockets"].Split(','));
        if (server.IsOn("paused")) yield return PostgreSqlConcerns.Paused;
    }

    private IEnumerable<ServerConcern> OfPrimary(SqlRow server, List<Sender> standbys, bool mayRepair)
    {
        var version = (int)(server.Number("version") / 10_000);
        if (mayRepair && PostgreSqlAccounts.Enforce(_session)) new DatabaseJournal(Database).Write("Gave Mainstay's accounts their rights");
        if (mayRepair && version >= FailoverSlots.FirstVersion) TendSlots(standbys);
        if (WeakCommits() is [_, ..] places)
        {
            yield return new ServerConcern(ConcernKind.LosesCommits, PostgreSqlConcerns.WeakCommits(places));
        }

        if (_unlogged.Find(_session) is [_, ..] tables)
        {
            yield return new ServerConcern(ConcernKind.UnsafeTables, PostgreSqlConcerns.Unlogged(tables));
        }

        if (FailoverSlots.Stranded(_session, version) is [_, ..] slots)
        {
            yield return new ServerConcern(ConcernKind.Slot, PostgreSqlConcerns.StrandedSlots(slots));
        }

        if (!server.IsOn("archives")) yield break;
        foreach (var text in _archive.OnPrimary(_session, mayRepair)) yield return new ServerConcern(ConcernKind.Archive, text);
    }

    /// <summary>The server does not show what a session sets for itself.</summary>
    private List<string> WeakCommits() => _session.Rows($"""
        SELECT concat_ws('@', rolname, datname) AS place
        FROM pg_db_role_setting LEFT JOIN pg_roles ON pg_roles.oid = setrole LEFT JOIN pg_database ON pg_database.oid = setdatabase
        WHERE {LowersCommits}
        UNION SELECT '' FROM pg_settings WHERE name = 'synchronous_commit' AND reset_val NOT IN ('on', 'remote_apply')
            AND source = 'command line'
        """).ConvertAll(row => row["place"] is "" ? "*" : row["place"]);

    private List<StandbyBacklog> Backlogs(List<Sender> standbys)
    {
        var end = TimelineHistory.ParseLocation(_session.Row("SELECT pg_current_wal_flush_lsn()::text AS flushed")["flushed"]);
        return
        [
            .. from sender in standbys
               let replayed = TimelineHistory.ParseLocation(sender.Row["replay_lsn"])
               where replayed > 0
               select new StandbyBacklog(sender.Node, Round((long)(end - Math.Min(end, replayed)))),
        ];
    }

    private void TendSlots(List<Sender> standbys)
    {
        var withCopies = _peers.Reports.Where(peer => peer.Report?.Survey?.HasSlotCopies == true).Select(peer => peer.Node);
        FailoverSlots.Tend(_session, standbys.Select(sender => sender.Node), withCopies);
    }

    private Message? EnforceRules(string path)
    {
        var origins = _peers.Origins.All();
        var text = SettingsMirror.ReadFile(_session, "current_setting('hba_file')");
        if (AccessRules.AddTo(text, Database.Server, origins) == text) return null;
        try
        {
            if (AccessRules.Enforce(Database, path, origins)) _session.Run("SELECT pg_reload_conf()");
            return null;
        }
        catch (KeeperException error)
        {
            return error.Reason;
        }
    }

    /// <summary>Keeps the values that can spoil a start.</summary>
    private void NoteStart(string started)
    {
        if (_notedStart == started) return;
        _notedStart = started;
        var rows = _session.Rows(
            "SELECT name || '=' || setting AS line FROM pg_settings WHERE context = 'postmaster' OR name ~ '^ssl($|_.*_file$)'");
        new DataNote(Database, PostgreSqlStart.Proven).WriteLines(rows.Select(row => row["line"]));
    }
}
