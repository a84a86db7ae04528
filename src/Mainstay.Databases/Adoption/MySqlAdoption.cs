using Mainstay.Databases.Servers;
using Mainstay.Databases.Servers.MySql;
using MySqlConnector;

namespace Mainstay.Databases.Adoption;

/// <summary>Works on MariaDB or MySQL as its administrator, through the Unix socket.</summary>
internal sealed class MySqlAdoption(LocalDatabase database, string? loginFile) : ServerAdoption
{
    private const string Keeper = $"'{DatabaseNames.KeeperAccount}'@'localhost'";
    private const string Replica = $"'{DatabaseNames.ReplicaAccount}'@'%'";
    private const int SlowSeconds = 45;

    private static readonly string[] s_usualFiles = ["/etc/my.cnf", "/etc/mysql/my.cnf"];
    private static readonly string[] s_loginFiles = ["/root/.my.cnf", "/etc/mysql/debian.cnf"];

    private readonly MySqlDialect _dialect = new(database);

    public override string[] Tools => _dialect.IsMariaDb ? ["mariadb-backup", "mbstream"] : ["mysql"];

    /// <summary>Adds the socket on which a running server listens. MySQL has a second one for another protocol.</summary>
    public static ServerInstallation Locate(ServerInstallation server, int pid)
    {
        var open = Directory.GetFileSystemEntries($"/proc/{pid}/fd")
            .Select(entry => ServerProcess.LinkOf(pid, $"fd/{Path.GetFileName(entry)}"))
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
        var variables = session.Rows("SHOW GLOBAL VARIABLES")
            .ToDictionary(row => row["Variable_name"], row => row["Value"], StringComparer.Ordinal);
        CheckReplication(session, variables);
        CheckContent(session);
        var hasLog = variables["log_bin"] == "ON";
        var server = found.Server with
        {
            Port = variables["port"] == "0" ? 3306 : int.Parse(variables["port"]),
            Configuration = ValueOf(arguments, "--defaults-file"),
            Options = [.. arguments.Where(word => !IsKeepersOption(word))],
            BinaryLog = hasLog ? variables["log_bin_basename"] : null,
            LogMegabytes = hasLog ? null : LogMegabytesFor(found),
            RunsEvents = variables["event_scheduler"] == "ON",
        };
        Obstacles.AddRange(LayoutCheck.OfMySql(new LocalDatabase(database.Name, server, password: ""), variables));
        string?[] roots = server.Configuration is { } only ? [only] : [.. s_usualFiles, ValueOf(arguments, "--defaults-extra-file")];
        return found with
        {
            Server = server,
            Identity = _dialect.Applied(session, isPrimary: true).ToString(),
            Files = new SettingsFiles(database)
                .ReadOutsideData(roots.OfType<string>().SelectMany(file => MySqlOptionFiles.WithIncluded(file))),
        };
    }

    public override StandbyContent ContentFor(SourceDescription source)
    {
        var hasTables = Directory.EnumerateDirectories(database.Server.DataFolder)
            .Where(folder => Path.GetFileName(folder) is not ("mysql" or "sys" or "performance_schema" or "lost+found" or ['#' or '.', ..]))
            .Any(folder => !_dialect.IsMariaDb || Directory.EnumerateFiles(folder, "*.frm").Any());
        if (!hasTables) return StandbyContent.Nothing;
        if (database.Process.Main is null) return StandbyContent.Data;
        using var session = LogIn();
        var own = _dialect.Applied(session, isPrimary: false);
        var wanted = LogPosition.Parse(source.Identity);
        var isReplica = _dialect.StatusOf(session) is { IsConnected: true, HasApplier: true } && !HasFilters(session)
            && own.Count > 0 && own.KnowsOriginsOf(wanted) && wanted.KnowsOriginsOf(own);
        return isReplica ? StandbyContent.Replica : StandbyContent.Data;
    }

    /// <summary>These statements go into the binary log, so that existing replicas get the accounts too.</summary>
    public override void CreateAccounts()
    {
        using var session = LogIn();
        session.Run("SET sql_log_bin = 1");
        foreach (var account in new[] { Keeper, Replica })
        {
            session.Run(
                $"CREATE USER IF NOT EXISTS {account} {_dialect.Identified}; ALTER USER {account} {_dialect.Identified}", SlowSeconds);
        }

        var monitoring = _dialect.IsMariaDb ? "SLAVE MONITOR" : "REPLICATION CLIENT, BACKUP_ADMIN";
        session.Run(
            $"GRANT ALL ON *.* TO {Keeper} WITH GRANT OPTION; GRANT REPLICATION SLAVE, {monitoring} ON *.* TO {Replica}", SlowSeconds);

        // The accounts of an earlier adoption have another password.
        foreach (var account in StandbyAccounts(session)) session.Run($"DROP USER IF EXISTS {account}", SlowSeconds);
    }

    public override void DropAccounts()
    {
        using var session = LogIn();
        session.Run($"DROP USER IF EXISTS {string.Join(", ", [.. StandbyAccounts(session), Replica, Keeper])}", SlowSeconds);
    }

    public override List<string> PreparePlainStart()
    {
        var server = database.Server;
        string[] places = [$"--datadir={server.DataFolder}", $"--port={server.Port}", $"--socket={server.Socket}"];
        return [.. MySqlFamilyServer.UsualArguments(server), .. places];
    }

    private static List<string> StandbyAccounts(SqlSession session) =>
        session.Rows($"SELECT User FROM mysql.user WHERE Host = '%' AND INSTR(User, '{DatabaseNames.StandbyPrefix}') = 1")
            .ConvertAll(row => MySqlDialect.Quote(row["User"]));

    private static string? ValueOf(string[] arguments, string option) =>
        arguments.FirstOrDefault(word => word.StartsWith($"{option}=", StringComparison.Ordinal))?[(option.Length + 1)..];

    private static bool IsKeepersOption(string word) => word is "-D" or "--daemonize"
        || (word.Split('=') is [var name, _, ..] && name is "--defaults-file" or "--datadir" or "--port" or "--socket" or "--daemonize");

    private bool HasFilters(SqlSession session) => session.Rows(_dialect.IsMariaDb
        ? "SHOW GLOBAL VARIABLES WHERE Variable_name RLIKE '^replicate_.*(db|table)$' AND Value <> ''"
        : "SELECT 1 FROM performance_schema.replication_applier_global_filters").Count > 0;

    private void CheckReplication(SqlSession session, Dictionary<string, string> variables)
    {
        var sources = session.Rows(_dialect.IsMariaDb ? "SHOW ALL REPLICAS STATUS" : "SHOW REPLICA STATUS");
        if (variables["read_only"] != "OFF" || sources.Count > 0) Obstacles.Add(IsStandby());
        if (variables.GetValueOrDefault("wsrep_on") == "ON") Obstacles.Add(ServerInspection.OtherManager("Galera"));
        if (variables.GetValueOrDefault("group_replication_group_name") is { Length: > 0 })
        {
            Obstacles.Add(ServerInspection.OtherManager("Group Replication"));
        }

        var isOld = _dialect.IsMariaDb || variables["version"].StartsWith("8.0.", StringComparison.Ordinal);
        var log = session.Rows(isOld ? "SHOW MASTER STATUS" : "SHOW BINARY LOG STATUS");
        if (HasFilters(session) || log.Exists(row => row["Binlog_Do_DB"].Length + row["Binlog_Ignore_DB"].Length > 0))
        {
            Obstacles.Add(Message.Of("database-filters", "the server has replication filters, so its copies would differ: remove them"));
        }

        if (_dialect.IsMariaDb) return;
        if (variables.ContainsKey("rpl_semi_sync_master_enabled") || variables.ContainsKey("rpl_semi_sync_slave_enabled"))
        {
            Obstacles.Add(Message.Of(
                "database-old-plugins", "the server has the plug-in rpl_semi_sync_master or rpl_semi_sync_slave: uninstall it"));
        }

        // A persisted value overrides the command line.
        var persisted = session.Rows("""
            SELECT VARIABLE_NAME AS name FROM performance_schema.persisted_variables
            WHERE VARIABLE_NAME RLIKE 'read_only|^server_id|gtid_|semi_sync|^sync_|^relay_log|_start$|binlog_format|at_trx_commit|event_sch'
            """);
        Obstacles.AddRange(persisted.Select(row =>
            Message.Of("database-persisted", $"Mainstay has to set {row["name"]:name}: remove its persisted value with RESET PERSIST")));
    }

    private void CheckContent(SqlSession session)
    {
        var tables = session.Rows(
            """
            SELECT CONCAT(TABLE_SCHEMA, '.', TABLE_NAME, ' (', ENGINE, ')') AS name FROM information_schema.TABLES
            WHERE ENGINE <> 'InnoDB' AND TABLE_SCHEMA NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')
            """,
            SlowSeconds);
        UnsafeTables.AddRange(tables.Select(row => row["name"]));
        if (session.Rows("SELECT 1 FROM information_schema.EVENTS LIMIT 1").Count > 0)
        {
            Warnings.Add(Message.Of(
                "database-events", "an event that you create or alter later is disabled on the standbys, also after a failover"));
        }

        var unbound = session.Rows("""
            SELECT DISTINCT GRANTEE AS name FROM information_schema.USER_PRIVILEGES
            WHERE PRIVILEGE_TYPE = 'READ_ONLY ADMIN' AND GRANTEE NOT LIKE '%@''localhost'''
            """);
        if (unbound.Count == 0) return;
        var names = Message.Join(ListStyle.And, unbound.Select(row => row["name"]));
        Warnings.Add(Message.Of("database-unbound-accounts", $"{names:names} can write on a standby: revoke READ_ONLY ADMIN"));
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
            catch (MySqlException error)
            {
                refusal ??= error.Message;
            }
        }

        throw new DatabaseException(Message.Of(
            "database-login-failed",
            $"root cannot log in to the server ({refusal:reason}): name an option file with an administrator's login in --login-file"));
    }
}
