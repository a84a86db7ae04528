namespace Mainstay.Databases.Servers.PostgreSql;

/// <summary>Reads what a server would start with. The server's own programs do that, and it need not run.</summary>
internal sealed class PostgreSqlFiles(LocalDatabase database)
{
    /// <summary>The file of ALTER SYSTEM in the data folder.</summary>
    public const string Altered = "postgresql.auto.conf";

    /// <summary>A standby needs at least the primary's value of these settings. The second name is that of pg_controldata.</summary>
    private static readonly (string Setting, string Stored)[] s_limits =
    [
        ("max_connections", "max_connections"), ("max_locks_per_transaction", "max_locks_per_xact"),
        ("max_prepared_transactions", "max_prepared_xacts"), ("max_wal_senders", "max_wal_senders"),
        ("max_worker_processes", "max_worker_processes"),
    ];

    public static IEnumerable<string> LimitNames => s_limits.Select(limit => limit.Setting);

    /// <summary>The major version of the data.</summary>
    public int Version => int.TryParse(File.ReadAllText(database.InData("PG_VERSION")), out var number) ? number : 0;

    /// <summary>The limits of the primary whose log the data has replayed last. It is empty if pg_control cannot be read.</summary>
    public Dictionary<string, int> StoredLimits()
    {
        var limits = new Dictionary<string, int>(StringComparer.Ordinal);
        var tool = Path.Join(Path.GetDirectoryName(database.Server.Program), "pg_controldata");
        var output = KeeperTool.Run(database.User.Script(""" "$1" -D "$2" || true""", tool, database.Server.DataFolder));
        foreach (var line in output.Split('\n'))
        {
            if (line.Split(" setting:") is not [var stored, var value] || !int.TryParse(value, out var number)) continue;
            if (Array.Find(s_limits, limit => limit.Stored == stored).Setting is { } name) limits[name] = number;
        }

        return limits;
    }

    /// <summary>
    /// Before version 15, a crash during an exclusive backup leaves its label, and the server would wait for the end of that backup for
    /// good. A restored backup has the same label and needs it, but its seal does not fit.
    /// </summary>
    public void AbandonExclusiveBackup()
    {
        const string Label = "backup_label";
        if (Read(Label)?.Contains("\nBACKUP METHOD: pg_start_backup\n", StringComparison.Ordinal) != true) return;
        var seal = new DataSeal(database);
        if (seal.Read() is not { } note || !seal.Fits(note)) return;
        KeeperTool.Run(database.User.Script("""mv "$1" "$1.old"; sync "$1.old" """, database.InData(Label)));
        new DatabaseJournal(database).Write("The server has ended during an exclusive backup, which is therefore unusable");
    }

    /// <summary>The values in the administrator's files and options. It is empty if the files have an error.</summary>
    public Dictionary<string, string> Configured(params IEnumerable<string> names)
    {
        const string Script = """
            names=$1; shift
            for name in $names; do (value=$("$@" -C "$name") && printf '%s=%s\n' "$name" "$value") & done
            wait
            """;
        var output = KeeperTool.Run(database.User.Script(Script, [string.Join(' ', names), .. Command(database.Server.DataFolder)]));
        return output.Split('\n').Select(line => line.Split('=', 2)).Where(pair => pair.Length == 2)
            .DistinctBy(pair => pair[0], StringComparer.Ordinal)
            .ToDictionary(pair => pair[0], pair => pair[1], StringComparer.Ordinal);
    }

    /// <summary>Whether the server would accept its files together with another text of <see cref="Altered"/>.</summary>
    public bool Accepts(string altered)
    {
        var file = database.WriteForServer(Altered, "");
        try
        {
            // The text can have any encoding, so Latin-1 stands for its bytes.
            var bytes = Convert.ToBase64String(System.Text.Encoding.Latin1.GetBytes(altered));
            const string Script = """file=$1; shift; base64 -d >"$file"; "$@" -C port || true""";
            return KeeperTool.Run(database.User.Script(Script, [file, .. Command(database.InRun(""))]), bytes).Length > 0;
        }
        finally
        {
            File.Delete(file);
        }
    }

    public string? Read(string name) => File.Exists(database.InData(name)) ? database.User.ReadFile(database.InData(name)) : null;

    private string[] Command(string dataFolder) =>
    [
        database.Server.Program, "-D", database.Server.DataFolder, .. database.Server.Options ?? [],
        $"--config_file={PostgreSqlSettings.FileOf(database)}", $"--data_directory={dataFolder}",
    ];
}
