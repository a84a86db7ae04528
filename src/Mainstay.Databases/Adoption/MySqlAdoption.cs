using Mainstay.Databases.Servers;
using Mainstay.Databases.Servers.MySql;
using MySqlConnector;

namespace Mainstay.Databases.Adoption;

/// <summary>Works on MariaDB or MySQL as its administrator, through the Unix socket.</summary>
internal sealed class MySqlAdoption(LocalDatabase database, string? loginFile) : ServerAdoption
{
    private const int SlowSeconds = 45;

    private static readonly string[] s_loginFiles = ["/root/.my.cnf", "/etc/mysql/debian.cnf"];

    private readonly MySqlDialect _dialect = new(database);

    public override string[] Tools => _dialect.IsMariaDb ? ["mariadb-backup", "mbstream"] : ["mysql"];

    /// <summary>Adds the socket on which a running server listens. MySQL has a second one for another protocol.</summary>
    public static ServerInstallation Locate(ServerInstallation server, int pid)
    {
        var open = Directory.GetFileSystemEntries($"/proc/{pid}/fd")
            .Select(entry => HostProcesses.LinkOf(pid, $"fd/{Path.GetFileName(entry)}"))
            .ToHashSet(StringComparer.Ordinal);
        var sockets =
            from line in File.ReadLines("/proc/net/unix")
            let fields = line.Split(' ', 8, StringSplitOptions.RemoveEmptyEntries)
            where fields.Length == 8 && fields[7].StartsWith('/') && open.Contains($"socket:[{fields[6]}]")
            orderby fields[7].EndsWith("x.sock", StringComparison.Ordinal)
            select fields[7];
        return server with { Socket = sockets.FirstOrDefault() ?? throw NoSocket() };
    }

    public override SourceDescription Describe(SourceDescription found, string[] arguments)
    {
        using var session = LogIn();
        var variables = ServerVariables.Read(session, _dialect);
        CheckReplication(session, variables);
        CheckContent(session);
        var hasLog = variables["log_bin"] == "ON";
        var server = found.Server with
        {
            Port = variables["port"] == "0" ? 3306 : int.Parse(variables["port"]),
            Configuration = ServerOptions.ValueOf(arguments, "--defaults-file"),
            Options = [.. arguments.Where(word => !IsKeepersOption(word))],
            BinaryLog = hasLog ? variables["log_bin_basename"] : null,
            LogMegabytes = hasLog ? null : LogMegabytesFor(found),
            RunsEvents = variables["event_scheduler"] == "ON",
        };
        Obstacles.AddRange(LayoutCheck.OfMySql(new LocalDatabase(database.Name, server, password: ""), variables.Values));
        var files = ServerOptions.Roots(server).SelectMany(file => MySqlOptionFiles.WithIncluded(file));
        var source = found with
        {
            Server = server,
            Identity = _dialect.Applied(session, isPrimary: true).ToString(),
            Files = new SettingsFiles(database)
                .ReadOutsideData([.. files, .. MySqlHostNeeds.KeyringSettings(server, variables["plugin_dir"])]),
        };
        Obstacles.AddRange(MySqlHostNeeds.OfSource(database, source));
        return source;
    }

    public override IEnumerable<Message> LacksFor(SourceDescription source) =>
        MySqlHostNeeds.OfStandby(database, source).Append(MySqlHostNeeds.AppArmorRule(database)).OfType<Message>();

    public override StandbyContent ContentFor(SourceDescription source)
    {
        var hasTables = Directory.EnumerateDirectories(database.Server.DataFolder)
            .Where(folder => Path.GetFileName(folder) is not ("mysql" or "sys" or "performance_schema" or "lost+found" or ['#' or '.', ..]))
            .Any(folder => !_dialect.IsMariaDb || Directory.EnumerateFiles(folder, "*.frm").Any());
        if (!hasTables) return StandbyContent.Nothing;

        // A server that is still starting is no replica, and a rebuild must be able to replace it.
        if (database.Process.Main is null || !Path.Exists(database.Server.Socket)) return StandbyContent.Data;
        using var session = LogIn();
        var own = _dialect.Applied(session, isPrimary: false);
        var wanted = LogPosition.Parse(source.Identity);
        var isReplica = _dialect.StatusOf(session) is { IsConnected: true, HasApplier: true, Filter: null } && !HasFilters(session)
            && own.Count > 0 && own.KnowsOriginsOf(wanted) && wanted.KnowsOriginsOf(own);
        return isReplica ? StandbyContent.Replica : StandbyContent.Data;
    }

    /// <summary>These statements go into the binary log, so that existing replicas get the accounts too.</summary>
    public override void CreateAccounts()
    {
        using var session = LogIn();
        var identified = _dialect.NewHash().Definition(_dialect);
        var rows = MySqlAccounts.Read(session, _dialect);
        List<string> statements = [.. rows.Select(row => $"ALTER USER IF EXISTS {row.Name} {identified}")];

        // A keeper replaces the account for any host by one for each node.
        (string, string)[] first = [(DatabaseNames.KeeperAccount, "localhost"), (DatabaseNames.ReplicaAccount, MySqlAccounts.AnyHost)];
        foreach (var (user, host) in first)
        {
            statements.Add($"CREATE USER IF NOT EXISTS {MySqlAccounts.NameOf(user, host)} {identified}");
            statements.Add(MySqlAccounts.Grant(_dialect, user, host));
        }

        foreach (var statement in statements)
        {
            MySqlAccounts.RunWithHash(session, _dialect, $"SET sql_log_bin = 1; {statement}", SlowSeconds);
        }
    }

    /// <summary>The plain server takes its socket from its files, and no longer from the resource.</summary>
    public override void DropAccounts()
    {
        var server = database.Server;
        if (!Path.Exists(server.Socket) && database.Process.Main is { } main) server = Locate(server, main.Pid);
        using var session = new MySqlAdoption(new LocalDatabase(database.Name, server, database.Password), loginFile).LogIn();
        var names = MySqlAccounts.Read(session, _dialect).OrderBy(row => row.User == DatabaseNames.KeeperAccount).Select(row => row.Name);
        if (string.Join(", ", names) is { Length: > 0 } list) session.Run($"DROP USER IF EXISTS {list}", SlowSeconds);
    }

    public override List<string> PreparePlainStart()
    {
        var server = database.Server;
        ScheduledEvents.Forget(database.Name);
        new PersistedFallback(database).Forget();
        string[] places = [$"--datadir={server.DataFolder}", $"--port={server.Port}", $"--socket={server.Socket}"];
        return [.. MySqlFamilyServer.UsualArguments(server), .. places];
    }

    private static bool IsKeepersOption(string word) => word is "-D" or "--daemonize"
        || (word.Split('=') is [var name, _, ..] && name is "--defaults-file" or "--datadir" or "--port" or "--socket" or "--daemonize");

    private bool HasFilters(SqlSession session) => session.Rows(_dialect.IsMariaDb
        ? "SHOW GLOBAL VARIABLES WHERE Variable_name RLIKE '^replicate_.*(db|table)$' AND Value <> ''"
        : "SELECT 1 FROM performance_schema.replication_applier_global_filters").Count > 0;

    private void CheckReplication(SqlSession session, ServerVariables variables)
    {
        if (!variables.IsPrimary || ServerChecks.Sources(session, _dialect).Count > 0) Obstacles.Add(IsStandby());
        Obstacles.AddRange(ServerChecks.OtherManagers(variables));
        if (HasFilters(session) || ServerChecks.FiltersLog(session, _dialect))
        {
            Obstacles.Add(Message.Of("database-filters", "the server has replication filters, so its copies would differ: remove them"));
        }

        if (_dialect.IsMariaDb) return;
        if (variables.Values.ContainsKey("rpl_semi_sync_master_enabled") || variables.Values.ContainsKey("rpl_semi_sync_slave_enabled"))
        {
            Obstacles.Add(Message.Of(
                "database-old-plugins", "the server has the plug-in rpl_semi_sync_master or rpl_semi_sync_slave: uninstall it"));
        }

        var plugins = OracleMySqlServer.Plugins.Select(library => Path.Join(variables["plugin_dir"], library));
        if (plugins.FirstOrDefault(path => !File.Exists(path)) is { } missing)
        {
            Obstacles.Add(Message.Of(
                "mysql-plugin-missing", $"replication needs the plug-in {missing:path}: install it, or correct plugin_dir and restart"));
        }

        Obstacles.AddRange(PersistedVariables.Conflicts(variables, _dialect).Select(name => ServerChecks.Persisted([name])));
    }

    private void CheckContent(SqlSession session)
    {
        var tables = UnsafeTableScan.Ask(session);
        UnsafeTables.AddRange(tables.Select(table => $"{table}"));
        if (ServerChecks.UnboundAccounts(session, _dialect) is { } accounts) Warnings.Add(accounts);

        // A standby would lack these rows from the start, and would stop at the first change of one.
        var uncopied = tables.FindAll(table => !_dialect.IsMariaDb && table.IsLeftOutOfClone && HasRows(table));
        if (uncopied.Count == 0) return;
        var names = ServerChecks.Some(uncopied.ConvertAll(table => $"{table}"));
        Obstacles.Add(Message.Of("mysql-rows-not-copied", $"MySQL cannot copy the rows of {names:tables}: convert them to InnoDB"));

        bool HasRows(UnsafeTable table) =>
            session.Rows($"SELECT 1 FROM {MySqlDialect.Identifier(table.Schema)}.{MySqlDialect.Identifier(table.Name)} LIMIT 1").Count > 0;
    }

    private SqlSession LogIn()
    {
        var files = loginFile is null ? s_loginFiles.Where(File.Exists) : [loginFile];
        var logins = files.Select(file => MySqlOptionFiles.LoginIn(File.ReadLines(file))).Append((User: "root", Password: "")).ToList();
        if (database.Password.Length > 0) logins.Add((DatabaseNames.KeeperAccount, database.Password));
        string? refusal = null;
        foreach (var (user, password) in logins)
        {
            var session = _dialect.ConnectToSocket(database.Server.Socket, user, password);
            try
            {
                session.Run("SELECT 1");
                return session;
            }
            catch (Exception error) when (error is MySqlException or FormatException)
            {
                // A server that is starting may have only the socket of its X protocol, which the driver cannot read.
                refusal ??= error.Message;
            }
        }

        throw new KeeperException(Message.Of(
            "database-login-failed",
            $"root cannot log in to the server ({refusal:reason}): name an option file with an administrator's login in --login-file"));
    }
}
