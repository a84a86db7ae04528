using Mainstay.Agents.Processes;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>Surveys MariaDB or MySQL. What the keeper enforces at each look, such as the commit rule, is not repeated here.</summary>
internal sealed class MySqlSurveyor : ServerSurveyor
{
    private const int SlowSeconds = 30;

    private readonly PeerDirectory _peers;
    private readonly MySqlDialect _dialect;
    private readonly SqlSession _session;
    private readonly PeerSessions _sessions;
    private readonly OptionChanges _options;
    private readonly UnsafeTableScan _tables;
    private readonly PersistedFallback _fallback;
    private readonly UncopiedTables _uncopied;
    private readonly SeenVariables _seen;
    private (string Source, List<Message> Texts)? _differences;
    private (ProcessIdentity? Process, bool IsFiltered)? _log;
    private bool _needsTls;

    public MySqlSurveyor(LocalDatabase database, PeerDirectory peers)
        : base(database)
    {
        _peers = peers;
        _dialect = new MySqlDialect(database);
        _session = _dialect.ConnectLocally();
        _sessions = new PeerSessions(peers, address => _dialect.ConnectTo(address, _needsTls));
        _options = new OptionChanges(database, _session);
        _tables = new UnsafeTableScan(database, _dialect);
        _fallback = new PersistedFallback(database);
        _uncopied = new UncopiedTables(database);
        _seen = new SeenVariables(database);
    }

    /// <summary>The keeper's sessions write no binary log, so none of this takes a transaction id.</summary>
    public override void Reload()
    {
        _session.CloseIfEnded();
        var variables = ServerVariables.Read(_session, _dialect);
        _options.Apply(variables);
        _session.Run("FLUSH LOCAL PRIVILEGES", SlowSeconds);
        if (variables["ssl_cert"].Length == 0 || variables["have_ssl"] is "DISABLED" or "NO") return;
        _session.Run(_dialect.IsMariaDb ? "FLUSH LOCAL SSL" : "ALTER INSTANCE RELOAD TLS", SlowSeconds);
    }

    public override void Dispose() => _session.Dispose();

    protected override ServerSurvey Query(SurveyOrder order)
    {
        _session.CloseIfEnded();
        var persistedAt = _fallback.WriteTime;
        var variables = ServerVariables.Read(_session, _dialect);
        if (order.MayRepair && !_dialect.IsMariaDb) variables = TendFallback(variables, persistedAt);
        _needsTls = variables["require_secure_transport"] == "ON";
        var primary = order.Source is { } source && !variables.IsPrimary ? TryAsk(source, ProfileOf) : null;
        if (order.MayRepair && Repair(variables, order.Source, primary?.Variables)) variables = ServerVariables.Read(_session, _dialect);
        var sources = ServerChecks.Sources(_session, _dialect);
        List<ServerConcern> concerns =
        [
            .. Losses(variables, sources).Select(text => new ServerConcern(ConcernKind.LosesCommits, text)),
            .. Differences(order, variables, primary).Select(text => new ServerConcern(ConcernKind.ServesDifferently, text)),
            .. variables.IsPrimary ? ConcernsOfPrimary(sources) : [],
        ];
        if (order.MayRepair && variables.IsPrimary) _uncopied.Forget();
        if (!variables.IsPrimary && _uncopied.Concern() is { } uncopied) concerns.Add(uncopied);
        var untried = PersistedVariables.Pending(Database, _session, variables).ToList();
        var refused = _fallback.RefusedOf(untried, variables);
        var obstacle = refused.Count == 0 ? null : Refusal(refused);
        if (obstacle is not null) concerns.Add(new ServerConcern(ConcernKind.ServesDifferently, obstacle));
        List<string> pending = [.. _options.Pending(variables), .. untried.Except(refused, StringComparer.Ordinal)];
        return new ServerSurvey(concerns)
        {
            StartObstacle = obstacle,
            PendingSettings = pending.Count > 0 ? [.. pending.Order(StringComparer.Ordinal)] : null,
            Backlogs = variables.IsPrimary ? Backlogs() : null,
        };
    }

    protected override SqlSession ConnectAsOtherNode() => _dialect.ConnectTo(_peers.AddressOf(_peers.Own), needsTls: true);

    private static Message Refusal(List<string> names) => Message.Of(
        "mysql-reverted",
        $"the server did not start with the persisted values of {ServerChecks.Some(names):names}, and runs with earlier ones: "
        + $"see its log, and correct them on the primary with SET PERSIST_ONLY or RESET PERSIST");

    /// <summary>This comes before a standby takes over untried values, so that a new clone has a proven file too.</summary>
    private ServerVariables TendFallback(ServerVariables variables, DateTime persistedAt)
    {
        if (_fallback.Restore(_session, variables)) return ServerVariables.Read(_session, _dialect);
        if (!PersistedVariables.Pending(Database, _session, variables).Any()) _fallback.Prove(persistedAt);
        return variables;
    }

    private MySqlProfile ProfileOf(SqlSession session) => MySqlProfile.Read(session, _dialect, ServerVariables.Read(session, _dialect));

    private T? TryAsk<T>(string node, Func<SqlSession, T?> question)
        where T : class
    {
        try
        {
            return _sessions.Ask(node, question);
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            // The keepers report a node that cannot be reached.
            return null;
        }
    }

    /// <summary>All of this is right in both roles, so a promotion may come in between. Returns whether it has changed anything.</summary>
    private bool Repair(ServerVariables variables, string? source, ServerVariables? primary)
    {
        var conflicts = PersistedVariables.Conflicts(variables, _dialect);
        foreach (var name in conflicts)
        {
            PersistedVariables.Reset(_session, name);
            new DatabaseJournal(Database).Write($"The persisted value of {name} is removed, because the keeper sets this variable");
        }

        var hasMirrored = source is not null && primary is { IsPrimary: true } && Mirror(variables, source, primary);
        if (variables.IsPrimary) _seen.Forget();

        // The keeper's thread does this for a standby, which has to stop its applier first.
        var isWeak = variables.IsPrimary && WeakSettings(variables).Count > 0;
        if (isWeak) KeptSettings.Enforce(_session, KeptSettings.Required(_dialect));
        return isWeak || hasMirrored || conflicts.Count > 0;
    }

    private bool Mirror(ServerVariables variables, string source, ServerVariables primary)
    {
        var names = PersistedVariables.Differences(variables, primary)
            .FindAll(name => primary.Persisted.ContainsKey(name) || _seen.On(source).Contains(name, StringComparer.Ordinal));
        foreach (var name in names) PersistedVariables.Mirror(_session, name, primary);
        _seen.Note(source, primary.Persisted.Keys);
        return names.Count > 0;
    }

    private List<string> WeakSettings(ServerVariables variables) =>
    [
        .. KeptSettings.Required(_dialect).Where(setting => !SettingValue.AreEqual(variables[setting.Name], setting.Value))
            .Select(setting => $"{setting.Name}={setting.Value}"),
    ];

    private IEnumerable<Message> Losses(ServerVariables variables, List<SqlRow> sources)
    {
        foreach (var manager in ServerChecks.OtherManagers(variables)) yield return manager;
        var weak = WeakSettings(variables);
        if (!_dialect.IsMariaDb && variables["gtid_mode"] != "ON") weak.Add("gtid_mode=ON");
        if (weak.Count > 0)
        {
            yield return Message.Of("mysql-weak-settings", $"the server needs {ServerChecks.Some(weak):settings}: set that again");
        }

        if (PersistedVariables.Conflicts(variables, _dialect) is [_, ..] conflicts) yield return ServerChecks.Persisted(conflicts);
        if (variables[$"{_dialect.Replica}_skip_errors"] is not ("OFF" or ""))
        {
            yield return Message.Of("mysql-skips-errors", "the server skips changes that it cannot apply: restart it");
        }

        if (FiltersLog())
        {
            yield return Message.Of(
                "mysql-log-filtered", "the server filters its binary log: restart it, and rebuild each standby that has followed it");
        }

        if (sources.Exists(row => row.IsOn($"{_dialect.Replica}_SQL_Running") && MySqlDialect.FilterIn(row) is not null && !IsForeign(row)))
        {
            yield return Message.Of("mysql-applies-filtered", "the server applies changes under a replication filter: rebuild it");
        }

        if (variables["init_connect"].Contains("sql_log_bin", StringComparison.OrdinalIgnoreCase))
        {
            yield return Message.Of(
                "mysql-sessions-unlogged", "init_connect sets sql_log_bin, so commits can miss the standbys: remove that");
        }

        if (_session.Rows("SHOW GLOBAL STATUS LIKE 'Innodb_redo_log_enabled'").Exists(row => !row.IsOn("Value")))
        {
            yield return Message.Of("mysql-redo-log-off", "a crash would destroy the data: run ALTER INSTANCE ENABLE INNODB REDO_LOG");
        }
    }

    /// <summary>The answer holds until a restart. The question can wait behind waiting commits, so it is asked only once.</summary>
    private bool FiltersLog()
    {
        var process = Database.Process.Main;
        if (_log is null || _log.Value.Process != process) _log = (process, ServerChecks.FiltersLog(_session, _dialect));
        return _log.Value.IsFiltered;
    }

    private bool IsForeign(SqlRow source) =>
        source[$"{_dialect.Source}_User"] is var user && user != DatabaseNames.ReplicaAccount && !MySqlAccounts.IsStandby(user);

    /// <summary>The last comparison stands while the primary does not answer.</summary>
    private List<Message> Differences(SurveyOrder order, ServerVariables variables, MySqlProfile? primary)
    {
        if (variables.IsPrimary || order.Source is not { } source) return [];
        if (primary is null) return _differences?.Source == source ? _differences.Value.Texts : [];
        var own = MySqlProfile.Read(_session, _dialect, variables);
        var texts = new List<Message>();
        var settings = own.DifferentSettings(primary)
            .Union(PersistedVariables.Differences(variables, primary.Variables), StringComparer.Ordinal);
        if (settings.ToList() is [_, ..] names)
        {
            texts.Add(Message.Of(
                "mysql-settings-differ",
                $"the server differs from the primary in {ServerChecks.Some(names):settings}: set the same values on each node"));
        }

        if (own.DifferentPlugins(primary) is [_, ..] plugins)
        {
            texts.Add(Message.Of(
                "mysql-plugins-differ",
                $"only this server or the primary has {ServerChecks.Some(plugins):plugins}: install that on each node"));
        }

        _differences = (source, texts);
        return texts;
    }

    /// <summary>The standbys have the same tables and accounts, so only the primary names them.</summary>
    private IEnumerable<ServerConcern> ConcernsOfPrimary(List<SqlRow> sources)
    {
        if (_tables.Find(_session) is [_, ..] tables)
        {
            var names = ServerChecks.Some(tables.ConvertAll(table => $"{table}"));
            yield return new ServerConcern(ConcernKind.UnsafeTables, Message.Of(
                "mysql-unsafe-tables", $"a failover or a new copy can lose the rows of {names:tables}: convert them to InnoDB"));
        }

        if (sources.Exists(IsForeign))
        {
            yield return new ServerConcern(ConcernKind.ServesDifferently, Message.Of(
                "mysql-foreign-source", "the server replicates from outside the cluster, which ends when the primary moves"));
        }

        if (ServerChecks.UnboundAccounts(_session, _dialect) is { } accounts) yield return new ServerConcern(ConcernKind.Access, accounts);
    }

    private List<StandbyBacklog>? Backlogs()
    {
        var backlogs = new List<StandbyBacklog>();
        var own = _dialect.Applied(_session, isPrimary: false);
        foreach (var node in _peers.Reports.Where(peer => peer.Report?.Phase == KeeperPhase.Following).Select(peer => peer.Node))
        {
            if (TryAsk(node, session => BacklogOf(node, session, own)) is { } backlog) backlogs.Add(backlog);
        }

        return backlogs.Count > 0 ? backlogs : null;
    }

    private StandbyBacklog? BacklogOf(string node, SqlSession session, LogPosition own)
    {
        if (_dialect.Applied(session, isPrimary: false).Contains(own)) return new StandbyBacklog(node, 0);
        if (_dialect.StatusOf(session) is not { } status || status.SourceId != DatabaseNames.ServerId(_peers.Own)) return null;
        var files = _session.Rows("SHOW BINARY LOGS").SkipWhile(row => row["Log_name"] != status.AppliedPlace.File).ToList();
        if (files.Count == 0) return null;
        var bytes = Math.Max(0, files.Sum(row => (long)row.Number("File_size")) - (long)status.AppliedPlace.Offset);
        var unit = 1L;
        while (bytes / unit >= 100) unit *= 10;
        return new StandbyBacklog(node, bytes / unit * unit);
    }
}
