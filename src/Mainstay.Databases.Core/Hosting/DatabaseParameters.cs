namespace Mainstay.Databases.Core.Hosting;

/// <summary>Reads and writes the parameters of the agents.</summary>
public sealed class DatabaseParameters(Func<string, string?> valueOf) : AgentParameters(valueOf)
{
    /// <summary>The parameter with the password of Mainstay's accounts.</summary>
    public const string Password = "password";

    /// <summary>The engine of an agent such as <c>ocf:mainstay:MariaDB</c>; null for any other agent.</summary>
    public static DatabaseEngine? EngineOf(string? provider, string? type) =>
        provider == "mainstay" && Enum.TryParse<DatabaseEngine>(type, out var engine) && engine.ToString() == type ? engine : null;

    /// <summary>The word for a mode in parameters and outputs.</summary>
    public static string WordOf(ReplicationMode mode) => mode.ToString().ToLowerInvariant();

    /// <summary>The parameters of a new resource, without those that have their default.</summary>
    public static IEnumerable<(string Name, string Value)> Write(ServerInstallation server, DatabasePolicy policy)
    {
        (string Name, object? Value)[] all =
        [
            ("program", server.Program),
            ("data", server.DataFolder),
            ("user", server.User),
            ("port", server.Port),
            ("socket", server.Socket),
            ("config", server.Configuration),
            ("options", server.Options is [_, ..] words ? string.Join(' ', words.Select(Escape)) : null),
            ("unit", server.Unit),
            ("binary_log", server.BinaryLog),
            ("events", server.RunsEvents ? "true" : null),
            ("log_size", server.LogMegabytes),
            ("spare", server.SpareFolder),
            ("copy_port", server.CopyPort),
            ("tls_ca", server.TlsAuthority),
            ("replication", WordOf(policy.Mode)),
            ("max_lag", policy.MaxLagSeconds == DatabasePolicy.Default.MaxLagSeconds ? null : policy.MaxLagSeconds),
            ("auto_rebuild", policy.RebuildsAutomatically ? null : "false"),
        ];
        return all.Where(pair => pair.Value is not null).Select(pair => (pair.Name, $"{pair.Value}"));
    }

    /// <summary>The parameters whose change restarts the servers.</summary>
    public ServerInstallation ReadServer(DatabaseEngine engine)
    {
        var isPostgreSql = engine == DatabaseEngine.PostgreSQL;
        var user = Text("user") ?? (isPostgreSql ? "postgres" : "mysql");
        var port = Number("port", ushort.MaxValue) ?? (isPostgreSql ? 5432 : 3306);
        return new ServerInstallation(engine, RequiredPath("program"), RequiredPath("data"), user, port, RequiredPath("socket"))
        {
            Configuration = isPostgreSql ? RequiredPath("config") : Path("config"),
            Options = Text("options")?.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(Uri.UnescapeDataString).ToList(),
            Unit = Text("unit"),
            BinaryLog = Path("binary_log"),
            RunsEvents = Switch("events") ?? false,
            LogMegabytes = Number("log_size", int.MaxValue),
            SpareFolder = Path("spare"),
            CopyPort = Number("copy_port", ushort.MaxValue),
            TlsAuthority = Path("tls_ca"),
        };
    }

    /// <summary>The parameters that can change while the servers run.</summary>
    public DatabasePolicy ReadPolicy()
    {
        const int DaySeconds = 86_400;
        var usual = DatabasePolicy.Default;
        var word = Text("replication")?.ToLowerInvariant() ?? WordOf(usual.Mode);
        var modes = Enum.GetValues<ReplicationMode>();
        var mode = modes.FirstOrDefault(candidate => WordOf(candidate) == word, usual.Mode);
        if (WordOf(mode) != word) Refuse("replication", Message.Join(ListStyle.Or, modes.Select(WordOf)));
        return new DatabasePolicy(
            mode,
            Number("max_lag", DaySeconds, least: 3) ?? usual.MaxLagSeconds,
            Switch("auto_rebuild") ?? Text("auto_rebuild") is null,
            Number("hang_timeout", DaySeconds, least: 5) ?? usual.HangSeconds)
        {
            CheckPort = Number("check_port", ushort.MaxValue),
        };
    }

    private static string Escape(string word) =>
        word.Replace("%", "%25", StringComparison.Ordinal).Replace(" ", "%20", StringComparison.Ordinal);
}
