using System.Security.Cryptography;
using System.Text;
using Mainstay.Databases.Servers.PostgreSql;

namespace Mainstay.Databases.Adoption;

/// <summary>Works through <c>psql</c> as the server's user, because that login needs no password on a usual installation.</summary>
internal sealed class PostgreSqlAdoption(LocalDatabase database) : ServerAdoption
{
    private const string Keeper = DatabaseNames.KeeperAccount;
    private const string Replica = DatabaseNames.ReplicaAccount;
    private const uint FirstUserObject = 16384;

    /// <summary>The places that would stop the next start. The first query marks the valid settings that wait for it.</summary>
    private const string BrokenFiles = """
        SELECT NULL FROM pg_file_settings LIMIT 1;
        SELECT sourcefile || ':' || sourceline FROM pg_file_settings
        WHERE error IS NOT NULL AND coalesce(lower(name) NOT IN (SELECT name FROM pg_settings WHERE pending_restart), true)
        UNION SELECT current_setting('hba_file') || ':' || line_number FROM pg_hba_file_rules WHERE error IS NOT NULL AND type IS NULL
        """;

    private static readonly string[] s_tlsFiles = ["ssl_cert_file", "ssl_key_file", "ssl_ca_file", "ssl_crl_file", "ssl_dh_params_file"];

    private readonly SettingsFiles _files = new(database);

    public override string[] Tools => ["psql", "pg_basebackup", "pg_controldata", "pg_rewind"];

    /// <summary>Adds the port and the socket of a running server.</summary>
    public static ServerInstallation Locate(ServerInstallation server) =>
        File.ReadAllLines(Path.Join(server.DataFolder, "postmaster.pid")) is [_, _, _, var port, ['/', ..] socket, ..]
            ? server with { Port = int.Parse(port), Socket = socket }
            : throw NoSocket();

    /// <summary>The stored form of a password. A statement with it can be logged without harm.</summary>
    public static string ScramVerifier(string password, byte[] salt)
    {
        const int Iterations = 4096;
        var salted = Rfc2898DeriveBytes.Pbkdf2(password, salt, Iterations, HashAlgorithmName.SHA256, SHA256.HashSizeInBytes);
        var storedKey = SHA256.HashData(HMACSHA256.HashData(salted, "Client Key"u8));
        var serverKey = HMACSHA256.HashData(salted, "Server Key"u8);
        var keys = $"{Convert.ToBase64String(storedKey)}:{Convert.ToBase64String(serverKey)}";
        return $"SCRAM-SHA-256${Iterations}:{Convert.ToBase64String(salt)}${keys}";
    }

    public override SourceDescription Describe(SourceDescription found, string[] arguments)
    {
        var settings = Query("SELECT name || '=' || reset_val FROM pg_settings")
            .Select(line => line.Split('=', 2))
            .ToDictionary(pair => pair[0], pair => pair[1], StringComparer.Ordinal);
        Check(settings);
        var options = OwnOptions(arguments);
        if (settings["synchronous_commit"] == "remote_apply") options.Add("--synchronous_commit=remote_apply");
        var server = found.Server with
        {
            Configuration = settings["config_file"],
            Options = options,
            LogMegabytes = Math.Max(int.Parse(settings["wal_keep_size"]), LogMegabytesFor(found)),
        };
        var named = PostgreSqlIncludes.Of(settings["config_file"], TextOf);
        var rules = new[] { settings["hba_file"], settings["ident_file"] }.SelectMany(file => PostgreSqlIncludes.OfRules(file, TextOf));
        var included = Query("SELECT DISTINCT sourcefile FROM pg_file_settings").Concat(named).Concat(rules);
        var files = _files.ReadOutsideData([settings["config_file"], settings["hba_file"], settings["ident_file"], .. included]);
        return found with
        {
            Server = server,
            Identity = SystemId(),
            Needs = NeedsOf(settings),
            Files = files.ConvertAll(file => file.Path == settings["hba_file"] ? AccessRules.Change(file, AddRules) : file),
        };
    }

    public override StandbyContent ContentFor(SourceDescription source)
    {
        if (File.Exists(database.InData("standby.signal")) && SystemId() == source.Identity && AcceptsSessions())
        {
            if (Query("SHOW primary_slot_name") is [var slot])
            {
                Obstacles.Add(Message.Of(
                    "database-replica-has-slot",
                    $"Mainstay would leave the slot {slot:name} unused, which fills the primary's disk: reset primary_slot_name on this "
                    + $"replica, and call pg_drop_replication_slot on the primary"));
            }

            if (Query("SELECT status FROM pg_stat_wal_receiver") is ["streaming"]) return StandbyContent.Replica;
        }

        // The files tell this also while the server is stopped.
        var hasTables = FolderFacts.Files(database.InData("base"))
            .Any(file => uint.TryParse(Path.GetFileName(file), out var id) && id >= FirstUserObject);
        return hasTables || Directory.EnumerateFileSystemEntries(database.InData("pg_tblspc")).Any()
            ? StandbyContent.Data
            : StandbyContent.Nothing;
    }

    public override IEnumerable<Message> LacksFor(SourceDescription source) =>
        (source.Needs ?? []).Where(path => !Path.Exists(path)).Select(MissingPath);

    public override void CreateAccounts()
    {
        var missing = new[] { Keeper, Replica }.Except(Query("SELECT rolname FROM pg_roles"), StringComparer.Ordinal);
        var verifier = ScramVerifier(database.Password, RandomNumberGenerator.GetBytes(16));
        Query($"""
            {string.Concat(missing.Select(role => $"CREATE ROLE {role};"))}
            ALTER ROLE {Keeper} PASSWORD '{verifier}';
            ALTER ROLE {Keeper} SET log_statement = 'none';
            ALTER ROLE {Replica} PASSWORD '{verifier}';
            {PostgreSqlAccounts.Rights}
            """);
        ChangeRules(AddRules);

        // A restored backup can bring the note of an earlier cluster.
        new DataNote(database, ArchiveHandover.Note).Delete();
    }

    public override void AdmitAccounts()
    {
        var configuration = $"--config_file={database.Server.Configuration}";
        var command = database.User.Prepare(
            [database.Server.Program, "-C", "hba_file", "-D", database.Server.DataFolder, configuration, .. database.Server.Options ?? []]);
        AccessRules.Enforce(database, KeeperTool.Run(command).Trim(), origins: null);
    }

    /// <summary>The plain server takes its port and its socket from its files, and no longer from the resource.</summary>
    public override void DropAccounts() =>
        new PostgreSqlAdoption(new LocalDatabase(database.Name, Locate(database.Server), database.Password)).DropAccountsHere();

    public override List<string> PreparePlainStart()
    {
        var server = database.Server;
        string[] leftovers = ["standby.signal", "recovery.signal", PostgreSqlStart.Proven, ArchiveHandover.Note];
        KeeperTool.Run(database.User.Prepare(["rm", "-f", .. leftovers.Select(database.InData)]));
        return ["-D", server.DataFolder, $"--config_file={server.Configuration}", .. server.Options ?? []];
    }

    /// <summary>The words of the command line, apart from those that name the data and the configuration.</summary>
    private static List<string> OwnOptions(string[] arguments)
    {
        var options = new List<string>();
        for (var index = 0; index < arguments.Length; index++)
        {
            var word = arguments[index];
            if (word is "-D" or "-c" && index + 1 < arguments.Length)
            {
                index++;
                word = word == "-c" ? $"--{arguments[index]}" : word;
            }

            var isKeepers =
                word.Split('=')[0].Replace('-', '_') is "__config_file" or "__synchronous_commit" or "__synchronous_standby_names";
            if (!isKeepers && !word.StartsWith("-D", StringComparison.Ordinal)) options.Add(word);
        }

        return options;
    }

    /// <summary>A standby that is stuck in its start is no replica, and a rebuild must be able to replace it.</summary>
    private bool AcceptsSessions() => database.Process.Main is not null
        && new PostgreSqlFiles(database).Read("postmaster.pid")?.Contains("\nready", StringComparison.Ordinal) == true;

    private void DropAccountsHere()
    {
        foreach (var role in Query($"SELECT rolname FROM pg_roles WHERE rolname IN ('{Keeper}', '{Replica}')"))
        {
            Query($"DROP OWNED BY {role}; DROP ROLE {role}");
        }

        Query($"SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE {FailoverSlots.IsOwn} AND NOT active");
        ChangeRules(AccessRules.RemoveFrom);
    }

    private List<string> NeedsOf(Dictionary<string, string> settings)
    {
        var folder = Query(PreloadedLibraries.FolderQuery)[0];
        var libraries = PreloadedLibraries.In(settings["shared_preload_libraries"], folder).Select(found => found.File).OfType<string>();
        var keys = settings["ssl"] == "on" ? s_tlsFiles.Select(name => settings[name]) : [];

        // A relative path lies in the data folder, which the copy brings.
        var outside = libraries.Concat(keys).Where(path => path.StartsWith('/') && !FolderFacts.IsBelow(path, database.Server.DataFolder));
        return [.. outside.Where(File.Exists)];
    }

    private void Check(Dictionary<string, string> settings)
    {
        if (Query("SELECT pg_is_in_recovery()") is ["t"]) Obstacles.Add(IsStandby());

        // Such data does not start as a standby, whatever the new settings are.
        if (settings["wal_level"] == "minimal")
        {
            Obstacles.Add(Message.Of(
                "database-minimal-wal", "the server writes no log for standbys: set wal_level to replica, and restart it once"));
        }

        if (Query(BrokenFiles) is [_, ..] places) Obstacles.Add(PostgreSqlConcerns.FileErrors(places));
        Obstacles.AddRange(new StrayTablespaces(database).Find());
        foreach (var name in Query("SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2"))
        {
            var tables = Query("SELECT oid::regclass FROM pg_class WHERE relpersistence = 'u' AND relkind = 'r'", name);
            UnsafeTables.AddRange(tables.Select(table => $"{name}.{table} (unlogged)"));
        }

        if (Query($"SELECT 1 FROM pg_db_role_setting WHERE {PostgreSqlSurveyor.LowersCommits}").Count > 0)
        {
            Warnings.Add(Message.Of(
                "database-weak-commits", "a role or a database lowers synchronous_commit, so a failover can lose its commits"));
        }

        const string Stays = "to_jsonb(slot) ->> 'failover' IS DISTINCT FROM 'true'";
        if (Query($"SELECT slot_name FROM pg_replication_slots AS slot WHERE {Stays}") is [_, ..] slots)
        {
            Warnings.Add(Message.Of(
                "database-slots-stay",
                $"Mainstay ignores the replication slots {Message.Join(ListStyle.And, slots):names}, and an unused one fills the disk"));
        }

        if (settings["synchronous_standby_names"].Length > 0)
        {
            Warnings.Add(Message.Of("database-names-replaced", "Mainstay overrides the present synchronous_standby_names"));
        }
    }

    /// <summary>The keepers narrow the lines to the nodes' addresses when they start the servers.</summary>
    private string AddRules(string text) => AccessRules.AddTo(text, database.Server, origins: null);

    private void ChangeRules(Func<string, string> change)
    {
        if (_files.Read(Query("SHOW hba_file")[0]) is { } file) _files.Replace(AccessRules.Change(file, change));
        Query("SELECT pg_reload_conf()");
    }

    private string? TextOf(string path) => _files.Read(path) is { } file ? Encoding.UTF8.GetString(file.Content) : null;

    private string SystemId() => $"{BitConverter.ToUInt64(File.ReadAllBytes(database.InData("global/pg_control")))}";

    /// <summary>Runs statements in one transaction, and returns the values that are not empty.</summary>
    private List<string> Query(string sql, string name = "postgres")
    {
        var server = database.Server;
        var start = database.User.Prepare(
            database.Tool("psql"), "-XqAtw01", "-v", "ON_ERROR_STOP=1", "-h", server.Socket, "-p", $"{server.Port}", "-f", "-");
        start.Environment["PGDATABASE"] = name;
        start.Environment["PGCLIENTENCODING"] = "UTF8";
        try
        {
            var output = KeeperTool.Run(start, $"SET search_path = pg_catalog; SET synchronous_commit = local; {sql};");
            return [.. output.Split('\0', StringSplitOptions.RemoveEmptyEntries)];
        }
        catch (KeeperException failure)
        {
            throw new KeeperException(Message.Of(
                "database-psql-failed",
                $"the user {server.User:user} must be able to run psql as a superuser without a password: {failure.Reason:reason}"));
        }
    }
}
