using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Mainstay.Cli.Cluster;
using Mainstay.Cli.Cluster.Editing;
using Mainstay.Cli.Commands.Crm.Language;
using Mainstay.Cli.Text;

namespace Mainstay.Cli.Commands.Crm.Levels;

/// <summary><c>history</c>: questions to a report. For the running cluster one is collected when it is first needed.</summary>
internal sealed partial class HistoryLevel(CrmShell shell) : IDisposable
{
    private const string Live = "live";
    private readonly List<Regex> _excluded = [];
    private string _source = shell.Options["history"] ?? Live;
    private (DateTimeOffset? From, DateTimeOffset? To) _period;
    private ScratchFolder? _unpacked;

    /// <summary>The level.</summary>
    public static CrmCommand Entry => CrmCommand.Level("history", "What has happened, in the cluster or in a report", () =>
    [
        new("source", "ARCHIVE|live", "Read a report, or the cluster", (shell, args) => shell.History.Open(args[0]), 1, 1),
        new("refresh", "", "Ask the nodes again", (shell, _) => shell.History.Dispose(), 0, 1),
        new("limit", "[FROM [TO]]", "Look only at a time, such as 10:15, '2026-03-01 22:00' or 2H", (shell, args) =>
            shell.History.Limit(args), 0, 2) { Aliases = "timeframe" },
        new("exclude", "[REGEX|clear]", "Leave lines out", (shell, args) => shell.History.Exclude(args), 0, 1),
        new("info", "", "Say what the source holds", (shell, _) => shell.History.Info(), 0, 0),
        new("events", "", "Show what the nodes were told and did", (shell, _) => shell.History.Print(shell.History.Events()), 0, 0),
        new("resource", "RESOURCE...", "The events of resources", (shell, args) => shell.History.Mentioning(args), 1),
        new("node", "NODE...", "The events that concern nodes", (shell, args) => shell.History.Mentioning(args), 1),
        new("log", "[NODE...]", "The logs of the daemons, in the order of time", (shell, args) => shell.History.Log(args)),
        new("transitions", "", "List the plans that had actions", (shell, _) =>
            shell.History.Print(shell.History.Events().Where(line => Plan().IsMatch(line)))) { Aliases = "peinputs" },
        new("transition", "[NUMBER]", "The events of a plan; of the last one without a number", (shell, args) =>
            shell.History.Transition(args), 0, 2),
        new("latest", "", "The events of the last plan", (shell, args) => shell.History.Transition(args), 0, 0),
        new("revisions", "", "List the configurations", (shell, _) => shell.History.Print(shell.History.Revisions()
            .Select(one => $"{one.Number}  {one.Time.ToLocalTime():yyyy-MM-dd HH:mm:ss}")), 0, 0),
        new("show", "REVISION|live [status]", "Print a configuration, or the status when the report was made", (shell, args) =>
            shell.Screen.Page(args is [_, "status"] ? shell.History.OfFirstNode("status.txt") : shell.History.Configuration(args[0])),
            1, 2),
        new("diff", "REVISION|live REVISION|live", "Compare two configurations", (shell, args) => shell.Screen.Page(LineDifference.Of(
            (args[0], Encoding.UTF8.GetBytes(shell.History.Configuration(args[0]))),
            (args[1], Encoding.UTF8.GetBytes(shell.History.Configuration(args[1]))))), 2, 2),
    ]);

    private string Folder => Directory.Exists(_source) && _source != Live ? _source : (_unpacked ??= Unpack()).Path;

    private List<string> NodeFolders => [.. Directory.GetFiles(Folder, "services.json", SearchOption.AllDirectories)
        .Select(file => Path.GetDirectoryName(file)!).Order(StringComparer.Ordinal)];

    private string[] Period => [.. new[] { ("--from=", _period.From), ("--to=", _period.To) }.Where(one => one.Item2 is not null)
        .Select(one => one.Item1 + MomentText.Print(one.Item2!.Value))];

    /// <summary>Removes what was unpacked.</summary>
    public void Dispose()
    {
        _unpacked?.Dispose();
        _unpacked = null;
    }

    [GeneratedRegex(@"Transition (?<number>\d+) with [1-9]", RegexOptions.NonBacktracking)]
    private static partial Regex Plan();

    private ScratchFolder Unpack()
    {
        if (_source != Live)
        {
            return File.Exists(_source) ? ReportArchive.Extract(_source) : throw new CommandFailure($"there is no report {_source}");
        }

        using var folder = new ScratchFolder();
        var file = Path.Combine(folder.Path, "live.tar.gz");
        shell.Call(["mainstay", "report", "--quiet", file, .. Period]);
        return ReportArchive.Extract(file);
    }

    private void Open(string source)
    {
        if (source != Live && !Path.Exists(source)) throw new CommandFailure($"there is no report {source}");
        Dispose();
        _source = source;
    }

    private void Limit(string[] args)
    {
        var moments = Array.ConvertAll(args, text => (DateTimeOffset?)MomentText.Parse(text, shell.Context.Now));
        _period = (moments.ElementAtOrDefault(0), moments.ElementAtOrDefault(1));
        if (_source == Live) Dispose();
    }

    private void Exclude(string[] args)
    {
        try
        {
            if (args is ["clear"]) _excluded.Clear();
            else if (args is [var pattern]) _excluded.Add(new Regex(pattern, RegexOptions.NonBacktracking));
            else _excluded.ForEach(shell.Context.Out.WriteLine);
        }
        catch (Exception error) when (error is ArgumentException or NotSupportedException)
        {
            throw new CommandFailure($"'{args[0]}' is no regular expression that can be used: {error.Message}");
        }
    }

    private void Print(IEnumerable<string> lines) =>
        shell.Screen.Page(
            string.Concat(lines.Where(line => !_excluded.Exists(pattern => pattern.IsMatch(line))).Select(line => line + "\n")));

    private string OfFirstNode(string name) => NodeFolders.Select(folder => Path.Combine(folder, name))
        .FirstOrDefault(File.Exists) is { } file
        ? File.ReadAllText(file)
        : throw new CommandFailure($"no node of the report has a {name}");

    private List<string> Events() =>
        [.. shell.Output(shell.Context, ["mainstay", "replay", Folder, .. Period]).Split('\n')
            .Where(line => line is [>= '0' and <= '9', _, _, _, '-', ..])];

    private void Mentioning(string[] names)
    {
        // Time and the node that tells it come before the two blanks.
        var pattern = new Regex(
            $@"  (.*[^\w-])?({string.Join('|', names.Select(Regex.Escape))})($|[^\w-]|_[a-z_]+_\d)", RegexOptions.NonBacktracking);
        Print(Events().Where(line => pattern.IsMatch(line)));
    }

    private void Transition(string[] args)
    {
        var events = Events();
        var number = args.FirstOrDefault(word => word.All(char.IsAsciiDigit));
        var first = events.FindLastIndex(line => Plan().Match(line) is { Success: true } plan
            && (number is null || plan.Groups["number"].Value == number));
        if (first < 0) throw new CommandFailure("there is no such transition in this time: 'transitions' lists them");
        Print(events.Skip(first).TakeWhile((line, index) => index == 0 || !Plan().IsMatch(line)));
    }

    private void Log(string[] nodes)
    {
        var known = NodeFolders.ConvertAll(folder => Path.GetFileName(folder));
        if (nodes.Except(known, StringComparer.Ordinal).FirstOrDefault() is { } unknown)
        {
            throw new CommandFailure($"the report has no node {unknown}{Suggestion.ForNode(unknown, known)}");
        }

        Print(
            from folder in NodeFolders
            where nodes.Length == 0 || nodes.Contains(Path.GetFileName(folder))
            from line in Directory.GetFiles(folder, "*.log").Order(StringComparer.Ordinal).SelectMany(File.ReadLines)
            let time = DateTimeOffset.TryParse(line.Split(' ')[0], CultureInfo.InvariantCulture, out var read)
                ? read
                : (DateTimeOffset?)null
            where !(time < _period.From) && !(time > _period.To)
            orderby time
            select line);
    }

    /// <summary>Numbers are a node's own: those of the node that has kept most.</summary>
    private List<(int Number, DateTimeOffset Time, string File)> Revisions() =>
    [
        .. from file in NodeFolders.Select(folder => Path.Combine(folder, ReportArchive.Revisions)).Where(Directory.Exists)
               .Select(Directory.GetFiles).MaxBy(files => files.Length) ?? []
           let parts = Path.GetFileNameWithoutExtension(file).Split('-', 2)
           let time = DateTimeOffset.TryParseExact(parts[^1], "yyyyMMdd'T'HHmmssK", null, default, out var read) ? read : default
           let number = int.TryParse(parts[0], out var given) ? given : 0
           orderby number
           select (number, time, file),
    ];

    private string Configuration(string revision)
    {
        var cib = CibXml.Parse(
            revision == Live ? OfFirstNode("cib.xml") : File.ReadAllText(Revisions().Find(one => $"{one.Number}" == revision).File
                ?? throw new CommandFailure($"there is no revision {revision}: 'revisions' lists them")),
            revision);
        var syntax = new ObjectSyntax(
            () => [.. CibTree.Nodes(cib).Select(node => node.Text("uname") ?? "")], shell.Agents.ProviderOf);
        return string.Concat(
            CrmObject.All(CibTree.Configuration(cib)).OrderBy(CrmObject.Rank).ThenBy(CrmObject.Name, StringComparer.Ordinal)
            .Select(element => syntax.Print(element, TextStyle.Plain)));
    }

    private void Info()
    {
        var (events, revisions) = (Events(), Revisions());
        var resources = revisions.Count == 0 ? [] : CibTree.Resources(CibXml.Load(File.ReadAllBytes(revisions[^1].File), _source));
        Print(
        [
            $"Source: {_source}",
            $"Period: {(events.Count == 0 ? "no events" : $"{events[0][..19]} - {events[^1][..19]}")}",
            $"Nodes: {string.Join(' ', NodeFolders.Select(Path.GetFileName))}",
            $"Groups: {Ids(resources.Where(one => one.Name == "group"))}",
            $"Resources: {Ids(resources.Where(one => one.Name == "primitive"))}",
            $"Transitions: {TextStyle.Join(events.Select(line => Plan().Match(line).Groups["number"].Value))}",
            $"Revisions: {string.Join(' ', revisions.Select(one => one.Number))}",
        ]);

        static string Ids(IEnumerable<XElement> elements) => string.Join(' ', elements.Select(one => one.Id()));
    }
}
