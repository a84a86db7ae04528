using System.Text.Json.Nodes;
using System.Xml.Linq;
using Mainstay.Cli.Commands.Pcs.Resources;
using Mainstay.Cli.Text.Listings;
using Mainstay.Cli.Text.Scripts;

namespace Mainstay.Cli.Commands.Pcs.Stonith;

/// <summary><c>stonith level ...</c>: which devices fence a node, in which order.</summary>
internal static class FencingLevels
{
    /// <summary><c>stonith level [config]</c>.</summary>
    public static int Config(PcsSession session, IReadOnlyList<string> args)
    {
        if (session.ShowsTables)
        {
            return session.Show([Listing(session.Cib)]);
        }

        switch (session.OutputFormat)
        {
            case "json":
                session.Out.WriteLine(Json.Line(Json.Object(
                    ("target_node", Json.Array(All(session.Cib).Where(l => l.Attribute("target") is not null)
                        .Select(l => Entry(l, ("target", l.Text("target")))))),
                    ("target_regex", Json.Array(All(session.Cib).Where(l => l.Attribute("target-pattern") is not null)
                        .Select(l => Entry(l, ("target_pattern", l.Text("target-pattern")))))),
                    ("target_attribute", Json.Array(All(session.Cib).Where(l => l.Attribute("target-attribute") is not null)
                        .Select(l => Entry(l, ("target_attribute", l.Text("target-attribute")),
                            ("target_value", l.Text("target-value")))))))));
                break;
            case "cmd":
                session.Out.Write(ShellScript.Join(SettingScripts.FencingLevels(session.Cib)));
                break;
            default:
                session.Out.Write(string.Concat(Lines(session.Cib).Select(l => l + "\n")));
                break;
        }

        return 0;
    }

    /// <summary>The levels below a listing of devices; nothing where there are none.</summary>
    public static IEnumerable<string> Block(XDocument cib) =>
        All(cib).Any() ? ["", "Fencing Levels:", .. ResourceConfigText.Indent(Lines(cib))] : [];

    /// <summary>The levels as text, by target.</summary>
    public static IEnumerable<string> Lines(XDocument cib)
    {
        foreach (var group in All(cib).GroupBy(TargetText, StringComparer.Ordinal)
            .OrderBy(g => LevelTargets.Rank(g.First())).ThenBy(g => g.Key, StringComparer.Ordinal))
        {
            yield return group.Key;
            foreach (var level in group.OrderBy(l => int.TryParse(l.Text("index"), out var index) ? index : 0))
            {
                yield return $"  Level {level.Text("index")?.TrimStart('0')}: {string.Join(' ', CibTree.LevelDevices(level))}";
            }
        }
    }

    /// <summary>The levels as a listing.</summary>
    public static Listing Listing(XDocument cib)
    {
        var listing = new Listing("Fencing levels", "Target", "Level", "Devices", "Id") { TextColumns = new HashSet<int> { 2 } };
        foreach (var level in All(cib).OrderBy(LevelTargets.Word, StringComparer.Ordinal)
            .ThenBy(l => int.TryParse(l.Text("index"), out var index) ? index : 0))
        {
            listing.Add(LevelTargets.Word(level), level.Text("index"), string.Join(' ', CibTree.LevelDevices(level)),
                level.Id());
        }

        return listing;
    }

    /// <summary><c>stonith level add LEVEL TARGET DEVICE... [id=ID]</c>.</summary>
    public static int Add(PcsSession session, IReadOnlyList<string> args)
    {
        var named = args.FirstOrDefault(a => a.StartsWith("id=", StringComparison.Ordinal));
        var words = args.Where(a => a != named).ToList();
        if (words.Count < 3)
        {
            throw new UsageFailure();
        }

        var index = Index(words[0]);
        var target = Target(words[1]);
        var devices = words.Skip(2).ToList();
        if (devices.Any(d => d.Contains(',', StringComparison.Ordinal)))
        {
            throw CommandFailure.Of(
                "level-devices-with-commas", "Separate devices with spaces: lists with commas are not accepted any more");
        }

        CheckDeviceIds(devices);
        FencingLevelEdits.Add(session, named?["id=".Length..], index, target, devices);
        session.Push();
        return 0;
    }

    /// <summary><c>stonith level delete LEVEL [target T] [stonith DEVICE...]</c>.</summary>
    public static int Delete(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count == 0)
        {
            throw new UsageFailure();
        }

        var index = Index(args[0]);
        var groups = Selection(args.Skip(1));
        if (groups[0].Words.Count > 0) session.Emit(Report.Warning(
            "level-words-unlabelled", "Put a keyword before the names: 'target NODE', 'stonith DEVICE...'"));
        var targetWords = PcsArguments.Single(groups, "target") ?? groups[0].Words;
        var target = targetWords.Count > 0 ? Target(targetWords[0]) : null;
        var devices = PcsArguments.Single(groups, "stonith") ?? [.. groups[0].Words.Skip(1)];
        FencingLevelEdits.Delete(session, index, target, devices.Count > 0 ? devices : null);
        session.Push();
        return 0;
    }

    /// <summary><c>stonith level clear [target T | stonith DEVICE...]</c>.</summary>
    public static int Clear(PcsSession session, IReadOnlyList<string> args)
    {
        var groups = Selection(args);
        if (groups[0].Words.Count > 0)
        {
            throw CommandFailure.Of(
                "level-word-unlabelled", "Put a keyword before the name: 'target NODE' or 'stonith DEVICE...'");
        }

        var target = PcsArguments.Single(groups, "target") is [var word] ? Target(word) : null;
        var devices = PcsArguments.Single(groups, "stonith");
        if (target is not null && devices is not null) session.Emit(Report.Warning(
            "level-selections-exclusive", "Only one of 'target' and 'stonith' can be used"));
        var removed = FencingLevelEdits.Clear(session, target, devices);
        if (removed == 0 && args.Count > 0)
        {
            session.Emit(Report.Warning(
                "level-not-matched", $"Fencing level with {string.Join(' ', args):words} does not exist"));
        }

        session.Push();
        return 0;
    }

    /// <summary><c>stonith level verify</c>: every device and node exists.</summary>
    public static int Verify(PcsSession session, IReadOnlyList<string> args)
    {
        var problems = Check(session);
        return problems.Count > 0 ? throw new CommandFailure(problems) : 0;
    }

    /// <summary>The errors about nodes and devices that the levels name and the configuration lacks.</summary>
    public static List<Report> Check(PcsSession session) =>
        [.. ConfigurationChecks.CheckLevels(session.Cib, session.Host)];

    private static IEnumerable<XElement> All(XDocument cib) => FencingLevelEdits.All(cib);

    // A keyword without a value would select every level.
    private static List<(string Keyword, List<string> Words)> Selection(IEnumerable<string> words)
    {
        var groups = PcsArguments.Groups(words, "target", "stonith");
        foreach (var (keyword, values) in groups.Skip(1))
        {
            if (values.Count == 0) throw CommandFailure.Of(
                "level-value-missing", $"Missing value after '{keyword:keyword}'");
            if (keyword == "stonith") CheckDeviceIds(values);
            else if (values.Count > 1) throw CommandFailure.Of(
                "level-targets-repeated", "At most one target can be specified");
        }

        return groups;
    }

    private static void CheckDeviceIds(List<string> devices)
    {
        List<Report> problems = [.. devices.Select(id => CibTree.CheckId(id, "device id")).OfType<Report>()];
        if (problems.Count > 0) throw new CommandFailure(problems);
    }

    private static string Index(string text) => text.TrimStart('0') is [>= '1' and <= '9']
        ? text
        : throw CommandFailure.Of(
            "level-index-invalid",
            $"'{text:value}' is not a valid {"level":option} value, use 1..9",
            ReportCategory.ValueInvalid);

    private static FencingLevelTarget Target(string text)
    {
        var percent = text.IndexOf('%', StringComparison.Ordinal);
        var (type, value) = percent < 0 ? ("node", text) : (text[..percent], text[(percent + 1)..]);
        var equals = value.IndexOf('=', StringComparison.Ordinal);
        return type switch
        {
            "node" or "" => new FencingLevelTarget(Node: value),
            "regexp" => new FencingLevelTarget(Pattern: value),
            "attrib" when equals > 0 =>
                new FencingLevelTarget(Attribute: value[..equals], Value: value[(equals + 1)..]),
            "attrib" => throw CommandFailure.Of(
                "level-attribute-form", $"write 'attrib%NAME=VALUE' instead of '{text:value}'"),
            _ => throw CommandFailure.Of(
                "level-target-type-invalid",
                $"'{type:type}' is not an allowed type for '{text:value}', use attrib, node, regexp"),
        };
    }

    private static string TargetText(XElement level) =>
        level.Text("target") is { } node ? $"Target (node): {node}"
        : level.Text("target-pattern") is { } pattern ? $"Target (regexp): {pattern}"
        : $"Target (attribute): {level.Text("target-attribute")}={level.Text("target-value")}";

    private static JsonObject Entry(XElement level, params (string Name, string? Value)[] target) => Json.Object(
    [
        ("id", level.Id()),
        .. target.Select(t => (t.Name, (JsonNode?)t.Value)),
        ("index", int.TryParse(level.Text("index"), out var index) ? index : 0),
        ("devices", Json.Array(CibTree.LevelDevices(level).Select(d => JsonValue.Create(d)))),
    ]);
}
