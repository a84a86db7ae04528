using System.Net.Security;
using System.Security.Authentication;
using Npgsql;

namespace Mainstay.Databases.Servers.PostgreSql;

/// <summary>Makes the sessions of a keeper. They work whatever the administrator's settings are, and also on a full server.</summary>
internal static class PostgreSqlSessions
{
    private const string UsualDatabase = "postgres";
    private const char FieldSeparator = '\u001f';

    /// <summary>A standby refuses each query of a serializable session.</summary>
    private const string Options = "-c search_path=pg_catalog -c statement_timeout=0 -c default_transaction_read_only=off "
        + @"-c default_transaction_isolation=read\ committed";

    private const string SuperuserOptions = $"{Options} -c session_preload_libraries= -c local_preload_libraries=";

    /// <summary>Earlier versions lack some of these settings, and would refuse a login that names them.</summary>
    private const string NoTimeouts = """
        SELECT set_config(name, '0', false)
        FROM unnest(ARRAY['idle_session_timeout', 'transaction_timeout', 'idle_in_transaction_session_timeout']) AS name
        WHERE current_setting(name, true) <> '0'
        """;

    /// <summary>A session with this host's server, as the keeper.</summary>
    public static SqlSession Local(LocalDatabase database, string name = UsualDatabase) =>
        Open(database, new Login(database.Server.Socket, name, DatabaseNames.KeeperAccount, SuperuserOptions));

    /// <summary>Sessions with the servers of the other nodes, as a replica.</summary>
    public static PeerSessions Remote(LocalDatabase database, PeerDirectory peers, bool prefersTls = false) =>
        new(peers, address => ToNode(database, peers.NodeAt(address), address, prefersTls));

    public static SqlSession ToNode(LocalDatabase database, string node, string address, bool prefersTls) => Open(
        database,
        new Login(address, UsualDatabase, DatabaseNames.ReplicaAccount, Options)
        {
            VerifiedName = database.Server.TlsAuthority is null ? null : node,
            PrefersTls = prefersTls,
        });

    /// <summary>The words of a connection string that name a node's server, and have it verified if the resource asks for that.</summary>
    public static string Target(ServerInstallation server, string node, string address)
    {
        if (server.TlsAuthority is not { } authority) return $"host={PostgreSqlSettings.Quote(address)}";
        var host = NodeOrigins.Parse(address) is null
            ? PostgreSqlSettings.Quote(address)
            : $"{PostgreSqlSettings.Quote(node)} hostaddr={PostgreSqlSettings.Quote(address)}";
        return $"host={host} sslmode=verify-full sslrootcert={PostgreSqlSettings.Quote(authority)}";
    }

    private static SqlSession Open(LocalDatabase database, Login login)
    {
        var builder = new NpgsqlSlimDataSourceBuilder();
        builder.ConfigureTypeLoading(options => options.EnableTypeLoading(false));
        var settings = builder.ConnectionStringBuilder;
        settings.Host = login.Host;
        settings.Port = database.Server.Port;
        settings.Database = login.Database;
        settings.Username = login.User;
        settings.Password = database.Password;
        settings.Options = login.Options;
        settings.Pooling = false;
        settings.Enlist = false;
        settings.SslMode = SslMode.Disable;
        settings.GssEncryptionMode = GssEncryptionMode.Disable;
        settings.Timeout = SqlSession.UsualSeconds;
        settings.CancellationTimeout = -1;
        if (login.VerifiedName is { } node)
        {
            var name = NodeOrigins.Parse(login.Host) is null ? login.Host : node;
            settings.SslMode = SslMode.VerifyFull;
            settings.RootCertificate = database.Server.TlsAuthority;
            builder.EnableTransportSecurity();
            builder.UseSslClientAuthenticationOptionsCallback((SslClientAuthenticationOptions options) => options.TargetHost = name);
        }
        else if (login.PrefersTls)
        {
            settings.SslMode = SslMode.Prefer;
            builder.EnableTransportSecurity();
        }

        var source = builder.Build();
        return new SqlSession(() => Connect(source, login, database.Server.TlsAuthority), NoTimeouts, source)
        {
            Detour = (error, sql, seconds) => error is PostgresException { SqlState: PostgresErrorCodes.TooManyConnections }
                ? RunAsSender(database, login, sql, seconds)
                : null,
        };
    }

    private static NpgsqlConnection Connect(NpgsqlDataSource source, Login login, string? authorities)
    {
        try
        {
            return source.OpenConnection();
        }
        catch (NpgsqlException error) when (error.InnerException is AuthenticationException && login.VerifiedName is { } node)
        {
            throw OwnCertificate.Refusal(node, authorities!);
        }
    }

    /// <summary>
    /// Connections for replication have places of their own, and can run SQL. They need the simple protocol, which the driver lacks.
    /// Returns null if that fails too.
    /// </summary>
    private static List<SqlRow>? RunAsSender(LocalDatabase database, Login login, string sql, int seconds)
    {
        var server = database.Server;
        var target = login.VerifiedName is { } node ? Target(server, node, login.Host) : $"host={PostgreSqlSettings.Quote(login.Host)}";
        var connection = $"{target} port={server.Port} dbname={PostgreSqlSettings.Quote(login.Database)} user={login.User} "
            + $"replication=database gssencmode=disable connect_timeout={SqlSession.UsualSeconds} client_encoding=UTF8";
        var start = database.User.Prepare(
            database.Tool("psql"), "-XqAw0", "-F", $"{FieldSeparator}", "-P", "footer=off", "-d", connection, "-c", sql);
        start.Environment["PGPASSWORD"] = database.Password;
        start.Environment["PGOPTIONS"] = login.Options;
        try
        {
            var limit = seconds == SqlSession.NoLimit ? ProcessRunner.NoLimit : TimeSpan.FromSeconds(seconds + SqlSession.UsualSeconds);
            return ParseRows(KeeperTool.Run(start, limit: limit));
        }
        catch (KeeperException)
        {
            return null;
        }
    }

    private static List<SqlRow> ParseRows(string output)
    {
        var records = Array.ConvertAll(output.Split('\0')[..^1], record => record.Split(FieldSeparator));
        return [.. records.Skip(1).Select(values => new SqlRow(records[0].Zip(values)))];
    }

    private sealed record Login(string Host, string Database, string User, string Options)
    {
        /// <summary>The node whose certificate the server must have.</summary>
        public string? VerifiedName { get; init; }

        /// <summary>Whether the session uses TLS if the server has it. One that carries only positions saves that time.</summary>
        public bool PrefersTls { get; init; }
    }
}
