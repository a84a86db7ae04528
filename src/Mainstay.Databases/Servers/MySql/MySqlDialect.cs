using MySqlConnector;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>The statements and names in which MariaDB and MySQL differ.</summary>
internal sealed class MySqlDialect(LocalDatabase database)
{
    /// <summary>The keeper's statements must reach neither the replicas nor a log, because some have the password.</summary>
    private const string Unlogged = "sql_log_off = 1, sql_log_bin = 0, long_query_time = 31536000";

    /// <summary>The limits for an administrator's clients would end the keeper's sessions, or cut their answers short.</summary>
    private const string Unlimited =
        "wait_timeout = 31536000, sql_select_limit = 18446744073709551615, sql_big_selects = 1, sql_safe_updates = 0";

    private static readonly string[] s_filterColumns =
    [
        "Replicate_Do_DB", "Replicate_Ignore_DB", "Replicate_Do_Table", "Replicate_Ignore_Table", "Replicate_Wild_Do_Table",
        "Replicate_Wild_Ignore_Table", "Replicate_Rewrite_DB", "Replicate_Ignore_Server_Ids", "Replicate_Do_Domain_Ids",
        "Replicate_Ignore_Domain_Ids",
    ];

    private readonly VerifiedConnections _verified = new();

    public bool IsMariaDb { get; } = database.Server.Engine == DatabaseEngine.MariaDB;

    /// <summary>The server's word for a primary in the names of variables and columns.</summary>
    public string Source => IsMariaDb ? "master" : "source";

    /// <summary>The server's word for a standby.</summary>
    public string Replica => IsMariaDb ? "slave" : "replica";

    /// <summary>The clause that gives an account the password.</summary>
    public string Identified => NewHash().Clause(this);

    /// <summary>Whether another server has refused a login without TLS.</summary>
    public bool WasAskedForTls { get; private set; }

    private string Opening => $"SET {Unlogged}, {Unlimited}, {(IsMariaDb ? "max_statement_time" : "max_execution_time")} = 0, "
        + "sql_mode = '', lock_wait_timeout = 2, autocommit = 1";

    /// <summary>Quotes a text for a local session, in which a backslash escapes. Many statements take no parameters.</summary>
    public static string Quote(string text) =>
        $"'{text.Replace(@"\", @"\\", StringComparison.Ordinal).Replace("'", @"\'", StringComparison.Ordinal)}'";

    public static string Identifier(string name) => $"`{name.Replace("`", "``", StringComparison.Ordinal)}`";

    /// <summary>Ends a session, unless it has ended by itself.</summary>
    public static void Kill(SqlSession session, SqlRow process)
    {
        try
        {
            session.Run($"KILL CONNECTION {process.Number("Id")}");
        }
        catch (MySqlException error) when (error.ErrorCode == MySqlErrorCode.NoSuchThread)
        {
            // The session has gone, as it should.
        }
    }

    /// <summary>The sessions of the database's users.</summary>
    public static List<SqlRow> Clients(SqlSession session) => session.Rows("SHOW PROCESSLIST").FindAll(process =>
        process["User"] is not ("system user" or "event_scheduler" or "unauthenticated user")
        && process["User"] is not (DatabaseNames.KeeperAccount or DatabaseNames.ReplicaAccount)
        && process["Command"] is "Sleep" or "Query" or "Execute" or "Prepare");

    /// <summary>The first column of <c>SHOW REPLICA STATUS</c> that makes the server skip changes; null if there is none.</summary>
    public static string? FilterIn(SqlRow status) =>
        status.Number("Skip_Counter") > 0 ? "Skip_Counter" : Array.Find(s_filterColumns, column => status[column].Length > 0);

    public PasswordHash NewHash() => IsMariaDb ? PasswordHash.ForMariaDb(database.Password) : PasswordHash.ForMySql(database.Password);

    /// <summary>Whether the statements about the binary log still have the word MASTER.</summary>
    public bool HasOldWords(SqlSession session) => IsMariaDb || session.Row("SELECT @@version LIKE '8.0.%' AS old").IsOn("old");

    public List<SqlRow> LogStatus(SqlSession session) =>
        session.Rows(HasOldWords(session) ? "SHOW MASTER STATUS" : "SHOW BINARY LOG STATUS");

    public SqlSession ConnectToSocket(string socket, string user, string password)
    {
        var settings = Settings(socket, user, password);
        settings.ConnectionProtocol = MySqlConnectionProtocol.UnixSocket;
        return new SqlSession(() => OpenSocket(settings), Opening);
    }

    public SqlSession ConnectLocally() => new(OpenLocally, Opening);

    public SqlSession ConnectTo(string address, bool needsTls)
    {
        // These sessions carry no rows of a user. Without TLS, the keeper need not load its library.
        var settings = Settings(address, DatabaseNames.ReplicaAccount, database.Password);
        settings.Port = (uint)database.Server.Port;
        var authorities = database.Server.TlsAuthority;

        // During a restart for TLS, the other server may not have it yet.
        if (needsTls) settings.SslMode = MySqlSslMode.Preferred;
        if (authorities is not null) settings.SslMode = MySqlSslMode.Required;
        return new SqlSession(() => authorities is null ? OpenPeer(settings) : _verified.Open(settings, authorities));
    }

    /// <summary>The changes in a server's data. On a primary, the commits that wait for a replica count too.</summary>
    public LogPosition Applied(SqlSession session, bool isPrimary)
    {
        if (IsMariaDb) return GtidText.ParseMariaDb(session.Row("SELECT CONCAT(@@gtid_binlog_state, ',', @@gtid_slave_pos) AS ids")["ids"]);

        // A transaction goes from the first variable to the second, so this order misses none.
        var waiting = isPrimary ? session.Row("SELECT @@global.gtid_owned AS ids")["ids"] : "";
        return GtidText.ParseMySql($"{waiting},{session.Row("SELECT @@global.gtid_executed AS ids")["ids"]}");
    }

    /// <summary>Returns null if the server has no source.</summary>
    public ReplicaStatus? StatusOf(SqlSession session)
    {
        if (session.Rows("SHOW REPLICA STATUS").Find(row => row["Channel_Name"].Length == 0) is not { } row) return null;
        return new ReplicaStatus(
            row[$"{Source}_Host"],
            row[$"{Source}_User"],
            IsMariaDb ? GtidText.ParseMariaDb(row["Gtid_IO_Pos"]) : GtidText.ParseMySql(row["Retrieved_Gtid_Set"]))
        {
            HasReceiver = row[$"{Replica}_IO_Running"] != "No",
            IsConnected = row.IsOn($"{Replica}_IO_Running"),
            HasApplier = row.IsOn($"{Replica}_SQL_Running"),
            UsesFilePosition = row["Using_Gtid"] == "No",
            SourceId = row.Number($"{Source}_Server_Id"),
            Progress = row.Number($"Read_{Source}_Log_Pos"),
            ReceiverError = row["Last_IO_Error"],
            LacksLog = row["Last_IO_Errno"] is "1236" or "13114",
            IsLoginRefused = row["Last_IO_Errno"] == "1045",
            ApplierError = row.Number("Last_SQL_Errno"),
            AppliedPlace = (row[$"Relay_{Source}_Log_File"], row.Number($"Exec_{Source}_Log_Pos")),
            Filter = FilterIn(row),
            IsDelayed = row.Number("SQL_Delay") > 0,
        };
    }

    private static MySqlConnectionStringBuilder Settings(string server, string user, string password) => new()
    {
        Server = server,
        UserID = user,
        Password = password,
        SslMode = MySqlSslMode.None,
        Pooling = false,
        AutoEnlist = false,
        AllowUserVariables = true,
        AllowPublicKeyRetrieval = true,
        GuidFormat = MySqlGuidFormat.None,
        ConnectionTimeout = SqlSession.UsualSeconds,
        CancellationTimeout = -1,
    };

    /// <summary>MariaDB answers a login without TLS as it does a wrong password.</summary>
    private bool MayWantTls(MySqlException error, MySqlConnectionStringBuilder settings) =>
        IsMariaDb && error.ErrorCode == MySqlErrorCode.AccessDenied && settings.SslMode == MySqlSslMode.None;

    /// <summary>A node that has no server yet cannot know that its source demands TLS.</summary>
    private MySqlConnection OpenPeer(MySqlConnectionStringBuilder settings)
    {
        const int InsecureTransport = 3159;
        var connection = new MySqlConnection(settings.ConnectionString);
        try
        {
            connection.Open();
            return connection;
        }
        catch (MySqlException error) when (error.Number == InsecureTransport || MayWantTls(error, settings))
        {
            connection.Dispose();
            settings.SslMode = MySqlSslMode.Preferred;
            WasAskedForTls = true;
            return new MySqlConnection(settings.ConnectionString);
        }
    }

    private MySqlConnection OpenLocally()
    {
        var settings = Settings(database.Server.Socket, DatabaseNames.KeeperAccount, database.Password);
        settings.ConnectionProtocol = MySqlConnectionProtocol.UnixSocket;
        try
        {
            return OpenSocket(settings);
        }
        catch (MySqlException error) when (error.ErrorCode == MySqlErrorCode.ConnectionCountError)
        {
            if (ReservePort.Of(database) is not { } port) throw;
            var reserve = Settings(ReservePort.Address, DatabaseNames.KeeperAccount, database.Password);
            (reserve.Port, reserve.SslMode) = ((uint)port, MySqlSslMode.Preferred);
            return new MySqlConnection(reserve.ConnectionString);
        }
    }

    /// <summary>
    /// At the first login after its start, MySQL expects the plain password on a socket, but the library sends an encrypted one. A
    /// login of MySQL's own client fills the server's cache, after which the library succeeds.
    /// </summary>
    private MySqlConnection OpenSocket(MySqlConnectionStringBuilder settings)
    {
        var connection = new MySqlConnection(settings.ConnectionString);
        try
        {
            connection.Open();
        }
        catch (MySqlException error) when (error.ErrorCode == MySqlErrorCode.AccessDenied && !IsMariaDb && settings.Password.Length > 0)
        {
            var login = database.User.Prepare(
                database.Tool("mysql"), "--no-defaults", $"--socket={settings.Server}", $"--user={settings.UserID}");
            login.Environment["MYSQL_PWD"] = settings.Password;
            new ProcessRunner(login, TimeSpan.FromSeconds(SqlSession.UsualSeconds)).Run(CancellationToken.None);
        }

        return connection;
    }
}

/// <summary>The result of <c>SHOW REPLICA STATUS</c>.</summary>
internal sealed record ReplicaStatus(string Host, string User, LogPosition Retrieved)
{
    public bool HasReceiver { get; init; }

    public bool IsConnected { get; init; }

    public bool HasApplier { get; init; }

    public bool UsesFilePosition { get; init; }

    public ulong SourceId { get; init; }

    public ulong Progress { get; init; }

    public string ReceiverError { get; init; } = "";

    public bool LacksLog { get; init; }

    public bool IsLoginRefused { get; init; }

    /// <summary>How far the applier has come in the source's binary log.</summary>
    public (string File, ulong Offset) AppliedPlace { get; init; }

    /// <summary>What makes the server skip changes; null if it applies all.</summary>
    public string? Filter { get; init; }

    public bool IsDelayed { get; init; }

    /// <summary>Only the number is kept, because the text can have the values of a row.</summary>
    public ulong ApplierError { get; init; }
}
