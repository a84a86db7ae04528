using System.Text.RegularExpressions;
using Npgsql;

namespace Mainstay.Databases.Servers.PostgreSql;

/// <summary>The settings of the server. A file in the run folder includes the administrator's file, and then overrides it.</summary>
internal sealed partial class PostgreSqlSettings(LocalDatabase database, PeerDirectory peers)
{
    /// <summary>No standby has this name. A server with it waits from its first commit on, before any reload.</summary>
    private const string Nobody = "mainstay_nobody";

    private const int UsualLogMegabytes = 1024;

    public static CommitRule WaitForNobody { get; } = new(Waits: true, []);

    public string File => database.InRun("postgresql.conf");

    [GeneratedRegex(DatabaseNames.StandbyPrefix + "[a-z0-9_]+")]
    private static partial Regex StandbyName { get; }

    [GeneratedRegex("^host='(?<host>[^']*)'")]
    private static partial Regex Host { get; }

    /// <summary>Quotes a text for a configuration file or a connection string.</summary>
    public static string Quote(string text) =>
        $"'{text.Replace(@"\", @"\\", StringComparison.Ordinal).Replace("'", @"\'", StringComparison.Ordinal)}'";

    public static string NamesOf(CommitRule rule) => rule.Waits ? AnyOf((rule.Standbys ?? []).Select(DatabaseNames.Standby)) : "";

    /// <summary>A session with this host's server, or with the server at an address.</summary>
    public static SqlSession Connect(LocalDatabase database, string? address = null)
    {
        var builder = new NpgsqlSlimDataSourceBuilder();
        builder.ConfigureTypeLoading(options => options.EnableTypeLoading(false));
        var settings = builder.ConnectionStringBuilder;
        settings.Host = address ?? database.Server.Socket;
        settings.Port = database.Server.Port;
        settings.Database = "postgres";
        settings.Username = address is null ? DatabaseNames.KeeperAccount : DatabaseNames.ReplicaAccount;
        settings.Password = database.Password;
        settings.Options = "-c search_path=pg_catalog -c statement_timeout=0";
        settings.Pooling = false;
        settings.Enlist = false;
        settings.SslMode = SslMode.Disable;
        settings.GssEncryptionMode = GssEncryptionMode.Disable;
        settings.Timeout = SqlSession.UsualSeconds;
        settings.CancellationTimeout = -1;
        var source = builder.Build();
        return new SqlSession(source.CreateConnection, owner: source);
    }

    /// <summary>Reads <c>synchronous_standby_names</c>. A value of somebody else gives a rule that the keeper never wants.</summary>
    public CommitRule RuleOf(string names)
    {
        if (names.Length == 0) return new CommitRule(Waits: false, Standbys: null);
        var standbys = StandbyName.Matches(names).Select(match => match.Value).ToList();
        return names == AnyOf(standbys)
            ? new CommitRule(Waits: true, standbys.ConvertAll(peers.NodeOfStandby))
            : new CommitRule(Waits: false, ["?"]);
    }

    public ReplicationSource SourceOf(string connection) =>
        new(peers.NodeAt(Host.Match(connection).Groups["host"].Value), StandbyName.IsMatch(connection));

    /// <summary>The connection string for a source. The password is in a file, because the server logs this string.</summary>
    public string ConnectionTo(ReplicationSource source)
    {
        var password = database.Password.Replace(@"\", @"\\", StringComparison.Ordinal).Replace(":", @"\:", StringComparison.Ordinal);
        var file = database.WriteForServer("pgpass", $"*:*:*:{DatabaseNames.ReplicaAccount}:{password}\n");
        var name = source.Acknowledges ? DatabaseNames.Standby(peers.Own) : "mainstay_copy";
        return $"host={Quote(peers.AddressOf(source.Node))} port={database.Server.Port} "
            + $"dbname=postgres user={DatabaseNames.ReplicaAccount} "
            + $"passfile={Quote(file)} application_name={name} gssencmode=disable connect_timeout=5 "
            + "keepalives_idle=5 keepalives_interval=2 keepalives_count=3 tcp_user_timeout=11000";
    }

    /// <summary>
    /// Writes the file, and returns whether it has changed. In a hurry, the server cancels queries that hold up its replay.
    /// </summary>
    public bool Write(string connection, string names, bool hurries = false)
    {
        var folder = Path.GetDirectoryName(database.Server.Configuration);
        var text = $"""
            # Mainstay rewrites this file. Make your changes in the file that it includes.
            hba_file = {Quote(Path.Join(folder, "pg_hba.conf"))}
            ident_file = {Quote(Path.Join(folder, "pg_ident.conf"))}
            include {Quote(database.Server.Configuration!)}
            primary_conninfo = {Quote(connection)}
            synchronous_standby_names = {Quote(names)}
            {(hurries ? "max_standby_streaming_delay = 0\nmax_standby_archive_delay = 0" : "")}

            """;
        if (Path.Exists(File) && System.IO.File.ReadAllText(File) == text) return false;
        database.WriteForServer(Path.GetFileName(File), text);
        return true;
    }

    /// <summary>The command line. ALTER SYSTEM cannot override it.</summary>
    public List<string> Arguments()
    {
        var server = database.Server;
        string[] fixedSettings =
        [
            $"config_file={File}", $"data_directory={server.DataFolder}", $"port={server.Port}", "listen_addresses=*",
            "hot_standby=on", "wal_log_hints=on", "fsync=on", "full_page_writes=on",
            $"wal_keep_size={server.LogMegabytes ?? UsualLogMegabytes}MB", "wal_retrieve_retry_interval=500ms",
            "wal_receiver_status_interval=1s", "recovery_target_timeline=latest", "recovery_min_apply_delay=0",

            // A standby that reads the archive could take changes that the election has not seen.
            "restore_command=", "primary_slot_name=",
        ];

        // The options may raise synchronous_commit to remote_apply.
        var fixedOptions = fixedSettings.Select(setting => $"--{setting}");
        return ["-D", server.DataFolder, "--synchronous_commit=on", .. server.Options ?? [], .. fixedOptions];
    }

    private static string AnyOf(IEnumerable<string> names) => $"ANY 1 ({string.Join(", ", names.DefaultIfEmpty(Nobody))})";
}
