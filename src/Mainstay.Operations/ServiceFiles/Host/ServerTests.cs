using Mainstay.Operations.Health.Readiness.Probes;
using Mainstay.Operations.ServiceFiles.Learning;

namespace Mainstay.Operations.ServiceFiles.Host;

/// <summary>Lets a server judge its own configuration, as its administrator would before a reload.</summary>
internal static class ServerTests
{
    private static readonly TimeSpan s_limit = TimeSpan.FromMinutes(1);

    // Many units run their server's test before a start or a reload.
    private static readonly string[] s_testWords = ["-t", "-tt", "--test", "--check", "validate", "-Cx"];

    // These words also mark a test if another program than the server runs it.
    private static readonly string[] s_plainTestWords =
        ["--test-config", "configtest", "checkconfig", "--check-config", "--configtest", "checkconf", "conf-check"];

    // These units do not. Each test takes the main file as its last word, after the option if there is one.
    private static readonly Dictionary<string, (string[] Command, string? FileOption)> s_separateTests = new(StringComparer.Ordinal)
    {
        ["named"] = (["named-checkconf", "-z"], null),
        ["smbd"] = (["testparm", "-s"], null),
        ["unbound"] = (["unbound-checkconf"], null),
        ["dovecot"] = (["doveconf", "-n"], "-c"),
        ["squid"] = (["squid", "-k", "parse"], "-f"),
        ["dnsmasq"] = (["dnsmasq", "--test"], "-C"),
        ["dhcpd"] = (["dhcpd", "-t"], "-cf"),
        ["kea-dhcp4"] = (["kea-dhcp4"], "-t"),
        ["kea-dhcp6"] = (["kea-dhcp6"], "-t"),
        ["postfix"] = (["postfix", "check"], null),
    };

    /// <exception cref="HostException">A unit cannot be loaded, or a server refuses its configuration.</exception>
    public static void Run(IReadOnlyList<UnitReading> units, TimeSpan? limit = null)
    {
        if (units.FirstOrDefault(unit => !unit.IsLoaded) is { } broken)
        {
            throw new HostException(Message.Of(
                "ready-unit-not-loaded", $"systemd cannot load the unit {broken.Name:unit} ({broken["LoadState"]:state})"));
        }

        foreach (var unit in units)
        {
            var definition = DefinitionOf(unit);
            var variables = VariablesOf(definition);
            foreach (var test in TestsOf(unit, definition, variables)) Run(test, unit["User"], variables, limit ?? s_limit);
        }
    }

    public static bool Exist(IReadOnlyList<UnitReading> units) => units.Where(unit => unit.IsLoaded).Any(unit =>
    {
        var definition = DefinitionOf(unit);
        return TestsOf(unit, definition, VariablesOf(definition)).Count > 0;
    });

    /// <summary>Whether a command of a unit tests the configuration of one of the unit's programs.</summary>
    public static bool IsTest(List<string> words, List<string> programs) => words is [['/', ..] program, _, ..]
        && (words.Intersect(s_plainTestWords, StringComparer.Ordinal).Any()
            || (programs.Contains(program) && words.Intersect(s_testWords, StringComparer.Ordinal).Any()));

    private static UnitDefinition DefinitionOf(UnitReading unit)
    {
        var files = unit.Words("DropInPaths").Prepend(unit["FragmentPath"]);
        return new UnitDefinition(unit.Name, files.Select(ProbeTools.ReadText).OfType<string>());
    }

    private static Dictionary<string, string> VariablesOf(UnitDefinition unit)
    {
        var variables = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var parts in unit.Words("Environment").Select(assignment => assignment.Split('=', 2))) variables[parts[0]] = parts[^1];
        var texts = unit.All("EnvironmentFile").Select(file => ProbeTools.ReadText(file.TrimStart('-')) ?? "");
        foreach (var (name, value) in texts.SelectMany(AgentSettings.Assignments)) variables[name] = value;
        return variables;
    }

    private static List<ServerTest> TestsOf(UnitReading unit, UnitDefinition definition, Dictionary<string, string> variables)
    {
        var starts = definition.All("ExecStart").Select(Words).Where(words => words is [['/', ..], ..]).ToList();
        var known = starts.Where(words => File.Exists(words[0])).Select(words => KnownServer.Find(words[0], words[1..]));

        // Redis has no real test, and PostgreSQL's must not run as root.
        var tests = known.Where(server => server is { Test.Count: > 0, SyntaxErrors: [], User: null })
            .Select(server => new ServerTest(server!.Test, NeedsRoot: false))
            .ToList();
        if (tests.Count > 0) return tests;
        var programs = starts.Select(words => words[0]).ToList();
        tests.AddRange(
            from line in definition.All("ExecStartPre").Concat(definition.All("ExecReload"))
            let words = Words(line)
            where !line.StartsWith('-') && IsTest(words, programs)
            select new ServerTest(words, line.StartsWith('+') || definition.IsOn("PermissionsStartOnly")));
        return tests.Count > 0 ? tests : [.. SeparateTests(unit, starts)];

        List<string> Words(string line) => UnitDefinition.Expand(line.TrimStart('-', '+', '!', '@', ':'), variables);
    }

    private static IEnumerable<ServerTest> SeparateTests(UnitReading unit, List<List<string>> starts)
    {
        var running = ServiceProcesses.Of([unit]).CommandLines.Select(UnitDefinition.Split);
        var commands = running.Concat(starts).Append([unit.Stem]).Where(words => words.Count > 0);
        foreach (var words in commands.DistinctBy(words => Path.GetFileName(words[0]), StringComparer.Ordinal))
        {
            var server = Path.GetFileName(words[0]);
            var isKnown = s_separateTests.TryGetValue(server, out var test);
            if (!isKnown) test = ([$"{server}-checkconf"], null);
            if (HostProgram.Find(test.Command[0]) is null) continue;
            var named = words.Skip(1).Select(word => word.Split('=')[^1]).Append(isKnown ? "" : $"/etc/{server}/{server}.conf");
            var file = named.FirstOrDefault(word => word.EndsWith(".conf", StringComparison.Ordinal));
            string?[] choice = file is ['/', ..] && File.Exists(file) ? [test.FileOption, file] : [];
            yield return new ServerTest([.. test.Command, .. choice.OfType<string>()], NeedsRoot: false);
        }
    }

    private static void Run(ServerTest test, string user, Dictionary<string, string> variables, TimeSpan limit)
    {
        // The variables can come from a file of that user, so no process of root may get them.
        string[] shell = [.. test.NeedsRoot || user is "" or "root" ? [] : Becoming(user), "sh"];

        // They arrive on the standard input, because every user of the host can read a command line.
        var names = variables.Keys.Where(name => name is [not (>= '0' and <= '9'), ..] && name.All(IsOfName));
        var exports = names.Select(name => ShellScript.Words(["export", $"{name}={variables[name]}"]));
        var start = ShellScript.Words(["exec", .. test.Command]);
        var script = string.Join('\n', [$"PATH={string.Join(':', ProbeTools.ProgramFolders)}", .. exports, $"{start} </dev/null\n"]);
        var result = HostProgram.Run(shell[0], shell[1..], input: script, limit: limit);
        if (result.Code == 0) return;
        throw new HostException(Message.Of(
            "files-test-fails", $"the server's own test refuses the configuration: {ProbeTools.ReasonOf(result):reason}"));

        static bool IsOfName(char letter) => char.IsAsciiLetterOrDigit(letter) || letter == '_';
    }

    // A dynamic user exists only while its unit runs.
    private static string[] Becoming(string user)
    {
        const uint Nobody = 65_534;
        var directory = new SystemUserDirectory();
        return (uint.TryParse(user, out var id) ? directory.FindUser(id) : directory.FindUser(user)) is { } account
            ? ["setpriv", $"--reuid={account.Id}", $"--regid={account.Group}", "--init-groups"]
            : ["setpriv", $"--reuid={Nobody}", $"--regid={Nobody}", "--clear-groups"];
    }

    private sealed record ServerTest(IReadOnlyList<string> Command, bool NeedsRoot);
}
