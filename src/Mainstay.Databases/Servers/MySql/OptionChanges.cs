using System.Text.RegularExpressions;
using MySqlConnector;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>Finds the options that have changed in their files since the server has read them, and puts them into force.</summary>
internal sealed partial class OptionChanges(LocalDatabase database, SqlSession session)
{
    private const int ReadOnlyVariable = 1238;
    private const int SessionVariable = 1228;

    /// <summary>The options whose lines add up. For all others, the last line counts.</summary>
    [GeneratedRegex("^(plugin_load_add|performance_schema_instrument|ignore_db_dirs?)$", RegexOptions.ExplicitCapture)]
    private static partial Regex Repeatable { get; }

    /// <summary>Notes the files as a server is about to read them.</summary>
    public static void NoteStart(LocalDatabase database, IEnumerable<string> lines)
    {
        database.CreateRunFolder();
        var text = System.Text.Encoding.UTF8.GetBytes(string.Join('\n', lines));
        DurableFile.Write(BaselineOf(database), text, FileWriteOptions.Secret with { Flushes = false });
    }

    /// <summary>The options whose effect differs between two states of the files. A removed one has no entry in the second.</summary>
    public static List<string> Between(IReadOnlyList<ServerOption> before, IReadOnlyList<ServerOption> after) =>
    [
        .. before.Concat(after).Select(option => option.Name).Distinct(StringComparer.Ordinal)
            .Where(name => !ValuesOf(before, name).SequenceEqual(ValuesOf(after, name), StringComparer.Ordinal))
            .Order(StringComparer.Ordinal),
    ];

    /// <summary>The names of the options that are not in force.</summary>
    public List<string> Pending(ServerVariables variables) => [.. Changes(variables).Select(change => change.Name)];

    /// <summary>Tests the files, and gives the server each changed value that it can take while it runs.</summary>
    public void Apply(ServerVariables variables)
    {
        var changes = Changes(variables);
        Test([.. changes.Select(change => change.Option).OfType<ServerOption>()], variables);
        foreach (var option in changes.Select(change => change.Option).OfType<ServerOption>())
        {
            if (variables.Resolve(option) is not var (name, value) || WouldLockOut(name, value, variables)) continue;
            if (!TrySet(name, value)) continue;

            // The server may round a value, so only this note shows that it has taken it.
            NoteStart(database, [.. Baseline(), "[mysqld]", LineOf(option)]);
        }
    }

    /// <summary>MariaDB gets its first certificate only at a start, but would demand TLS from each client at once.</summary>
    private static bool WouldLockOut(string name, string value, ServerVariables variables) =>
        name == "require_secure_transport" && SettingValue.AreEqual(value, "ON") && variables["have_ssl"] is "DISABLED" or "NO";

    private static string LineOf(ServerOption option) =>
        option.Value is null ? option.Name : $"{option.Name}=\"{option.Value.Replace(@"\", @"\\", StringComparison.Ordinal)}\"";

    private static string BaselineOf(LocalDatabase database) => database.InRun("options-at-start");

    private static IEnumerable<string> ValuesOf(IEnumerable<ServerOption> options, string name)
    {
        var values = options.Where(option => option.Name == name).Select(option => option.Value ?? "ON");
        return Repeatable.IsMatch(name) ? values : values.TakeLast(1);
    }

    private List<string> Baseline() => File.Exists(BaselineOf(database))
        ? [.. File.ReadLines(BaselineOf(database))]
        : ServerOptions.Lines(database.Server, TextFromBeforeStart());

    private List<(string Name, ServerOption? Option)> Changes(ServerVariables variables)
    {
        var server = database.Server;
        var version = variables["version"];
        var now = ServerOptions.Read(server, version);
        var before = ServerOptions.In(Baseline(), server, version);

        // The command line and SET PERSIST override the files.
        var fixedNames = (server.Options ?? []).Select(word => ServerOption.Parse(word).Name).Concat(variables.Persisted.Keys).ToList();
        if (server.LogMegabytes is not null) fixedNames.Add("max_binlog_size");
        return
        [
            .. from name in Between(before, now)
               where !fixedNames.Contains(name) && (!KeptSettings.Contains(name) || (name == "event_scheduler" && variables.IsPrimary))
               let option = now.FindLast(option => option.Name == name)
               where option is null || !variables.Has(option)
               select (name, option),
        ];
    }

    /// <summary>A keeper of 0.4.0 has noted nothing. All options of a file that is younger than the server then count as new.</summary>
    private Func<string, string?> TextFromBeforeStart()
    {
        var start = DateTime.UtcNow.AddSeconds(-(double)session.Row("SHOW GLOBAL STATUS LIKE 'Uptime'").Number("Value"));
        return path => File.GetLastWriteTimeUtc(path) < start
            ? ServerOptions.Text(database.Server, path)
            : string.Join('\n', (ServerOptions.Text(database.Server, path) ?? "").Split('\n').Where(IsInclusion));

        static bool IsInclusion(string line) => line.TrimStart().StartsWith('!');
    }

    /// <summary>The test runs without the server's plug-ins, so it must not stumble over their options.</summary>
    private void Test(List<ServerOption> changed, ServerVariables variables)
    {
        var server = database.Server;
        var files = MySqlFamilyServer.UsualArguments(server).Where(word => word.StartsWith("--defaults-", StringComparison.Ordinal));
        KeeperTool.Run(database.User.Prepare([server.Program, .. files, "--print-defaults"]));
        var loadsPlugin = changed.Exists(option => option.Name.Contains("plugin_load", StringComparison.Ordinal));

        var words = changed.Where(option => option.Name is not ("user" or "log_error") && !option.IsSecret)
            .Select(option => option with { IsLoose = option.IsLoose || loadsPlugin || variables.Resolve(option) is not null });
        string[] test = server.Engine == DatabaseEngine.MariaDB ? ["--help", "--verbose", "--datadir=/nonexistent"] : ["--validate-config"];
        var start = database.User.Prepare([server.Program, "--no-defaults", .. test, .. words.Select(option => option.ToWord())]);
        var exit = new ProcessRunner(start, TimeSpan.FromSeconds(30)).Run(CancellationToken.None);

        // Both servers end with 0 after some errors.
        var error = exit.Error.Split('\n').Select(line => line.Split("[ERROR]", 2)).FirstOrDefault(parts => parts.Length == 2)?[1];
        if (error is not null || exit.ExitCode != 0) throw KeeperTool.Failure(exit.ExitCode, error?.Trim() ?? exit.Error);
    }

    private bool TrySet(string name, string value)
    {
        try
        {
            session.Run($"SET GLOBAL {name} = {SettingValue.Literal(value)}");
            return true;
        }
        catch (MySqlException error) when (error.Number > 0)
        {
            // The test has passed, so a restart will take the value.
            if (error.Number is not (ReadOnlyVariable or SessionVariable)) new DatabaseJournal(database).Write($"{name}: {error.Message}");
            return false;
        }
    }
}
