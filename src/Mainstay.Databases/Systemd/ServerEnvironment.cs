namespace Mainstay.Databases.Systemd;

/// <summary>The variables that a server would get from its unit.</summary>
internal static class ServerEnvironment
{
    public static IEnumerable<string> Properties => ["Environment", "EnvironmentFiles", "UnsetEnvironment"];

    /// <summary>The path in a line of <c>EnvironmentFiles</c>.</summary>
    public static string PathOf(string entry) => entry.Split(" (ignore_errors=")[0];

    public static string DebianFile(ServerInstallation server) => Path.Join(Path.GetDirectoryName(server.Configuration), "environment");

    public static SortedDictionary<string, string> Read(LocalDatabase database, UnitProperties unit, Action<string> warn)
    {
        var variables = new SortedDictionary<string, string>(StringComparer.Ordinal);
        Add(database.User.Variables);
        Add(from word in unit.Words("Environment") let parts = word.Split('=', 2) where parts.Length == 2 select (parts[0], parts[1]));
        foreach (var entry in unit.All("EnvironmentFiles"))
        {
            var path = PathOf(entry);
            var files = Matching(path);
            if (files.Count == 0 && entry.EndsWith("=no)", StringComparison.Ordinal)) warn($"The environment file {path} is missing.");
            foreach (var file in files) Add(UnitText.Variables(TextOf(file, File.ReadAllText)));
        }

        foreach (var name in unit.Words("UnsetEnvironment")) variables.Remove(name);
        if (database.Server.Engine != DatabaseEngine.PostgreSQL) return variables;

        // On Debian, pg_ctlcluster reads this file. It belongs to the server's user, so it may be a link to a file of root.
        var own = DebianFile(database.Server);
        if (File.Exists(own)) Add(UnitText.DebianVariables(TextOf(own, database.User.ReadFile)));

        // Only the main process is to be spared when the host runs out of memory.
        if (unit.Number("OOMScoreAdjust") < 0) variables.TryAdd("PG_OOM_ADJUST_FILE", "/proc/self/oom_score_adj");
        return variables;

        void Add(IEnumerable<(string Name, string Value)> more)
        {
            foreach (var (name, value) in more.Where(variable => IsName(variable.Name))) variables[name] = value;
        }

        string TextOf(string file, Func<string, string> read)
        {
            try
            {
                return read(file);
            }
            catch (Exception error) when (KeeperException.IsExpected(error))
            {
                warn($"The environment file {file} cannot be read: {error.Message}");
                return "";
            }
        }
    }

    private static bool IsName(string name) =>
        name is [not (>= '0' and <= '9'), ..] && name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '_');

    private static List<string> Matching(string pattern) => Path.GetDirectoryName(pattern) is { } folder && Directory.Exists(folder)
        ? [.. Directory.EnumerateFiles(folder, Path.GetFileName(pattern)).Order(StringComparer.Ordinal)]
        : [];
}
