using System.Globalization;
using System.IO.Enumeration;
using System.Text;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Mainstay.Cli.Commands.Crm.Cluster;
using Mainstay.Operations.Definitions;
using Mainstay.Operations.Diagnosis;
using Mainstay.Operations.Explain.History;
using Mainstay.Operations.Explain.Replay;
using Mainstay.Operations.Local;

namespace Mainstay.Cli.Commands.Crm.Levels;

/// <summary>
/// <c>crm history</c> answers questions from a report. For the running cluster, it collects a report at first use.
/// </summary>
internal sealed partial class HistoryLevel(CrmShell shell) : IDisposable
{
    private const string Live = "live";

    private readonly List<Regex> _excluded = [];
    private string _source = shell.Options["history"] ?? Live;
    private DateTimeOffset? _from;
    private DateTimeOffset? _to;
    private ScratchFolder? _extracted;

    /// <summary>The level.</summary>
    public static CrmCommand Entry =>
        CrmCommand.Level("history", "Show past events, from the cluster or from a report", Commands);

    /// <summary>Removes the extracted report.</summary>
    public void Dispose()
    {
        _extracted?.Dispose();
        _extracted = null;
    }

    private static CrmCommand[] Commands() =>
    [
        new("source", "[ARCHIVE|live]", "Choose the source of the history: a report archive, or the running cluster",
            CrmEffect.ChangesSession, Example: "source report.tar.gz", (shell, args) => shell.History.Source(args), 0, 1),
        new("session", "[save NAME|load NAME|delete NAME|pack [NAME]|update|list]",
            "Keep the history with its period, to look at it later"
            + "\nA session is a report in ~/.local/share/crm/sessions. 'pack' copies it into the current folder.",
            CrmEffect.ChangesSession, Example: "session list", (shell, args) => shell.History.RunSession(args), 0, 2),
        new("refresh", "", "Fetch the history from the nodes again",
            CrmEffect.ChangesSession, Example: "refresh", (shell, _) => shell.History.Dispose(), 0, 1),
        new("limit", "[FROM [TO]]",
            "Limit later commands to a period"
            + "\nA time is written as 10:15, as '2026-03-01 22:00', or as 2H for two hours ago.",
            CrmEffect.ChangesSession, Example: "limit 10:15 10:45", (shell, args) => shell.History.Limit(args), 0,
            2) { Aliases = "timeframe" },
        new("exclude", "[REGEX|clear]",
            "Hide the lines that match a regular expression"
            + "\n'clear' shows all lines again.",
            CrmEffect.ChangesSession, Example: "exclude monitor", (shell, args) => shell.History.Exclude(args), 0, 1),
        new("info", "", "Summarize what the source of the history contains",
            CrmEffect.Reads, Example: "info", (shell, _) => shell.History.ShowInfo(), 0, 0),
        new("events", "", "Show the events that the nodes have recorded",
            CrmEffect.Reads, Example: "events", (shell, _) => shell.History.ShowEvents(), 0, 0),
        new("resource", "RESOURCE...",
            "Show the events of resources"
            + "\nIn a name, * and ? match as in file names.",
            CrmEffect.Reads, Example: "resource server", (shell, args) => shell.History.ShowEventsOf(args), 1),
        new("node", "NODE...", "Show the events that concern nodes",
            CrmEffect.Reads, Example: "node node1", (shell, args) => shell.History.ShowEventsOf(args), 1),
        new("log", "[NODE...]", "Show the logs of the daemons, sorted by time",
            CrmEffect.Reads, Example: "log node1", (shell, args) => shell.History.ShowLog(args)),
        new("transitions", "[NUMBER|FIRST:LAST]...",
            "List the transitions that had actions"
            + "\nA transition is one plan of the scheduler, with the actions that carry it out.",
            CrmEffect.Reads, Example: "transitions",
            (shell, args) => shell.History.ListTransitions(args)) { Aliases = "peinputs" },
        new("transition", "[NUMBER]",
            "Show the events of one transition"
            + "\nWithout NUMBER, the command shows the latest transition. -1 is the one before it.",
            CrmEffect.Reads, Example: "transition 12", (shell, args) => shell.History.ShowTransition(args)),
        new("latest", "", "Show the events of the latest transition",
            CrmEffect.Reads, Example: "latest", (shell, args) => shell.History.ShowTransition(args), 0, 0),
        new("revisions", "", "List the recorded revisions of the configuration",
            CrmEffect.Reads, Example: "revisions", (shell, _) => shell.History.ListRevisions(), 0, 0),
        new("show", "REVISION|live [status]",
            "Print a revision of the configuration"
            + "\nWith 'status', the command prints the status at the time of the report.",
            CrmEffect.Reads, Example: "show 7", (shell, args) => shell.History.ShowRevision(args), 1, 2),
        new("diff", "REVISION|live REVISION|live", "Compare two revisions of the configuration",
            CrmEffect.Reads, Example: "diff 7 live", (shell, args) => shell.History.ShowDifference(args[0], args[1]), 2,
            2),
    ];

    private static CommandFailure MissingReport(string source) =>
        CommandFailure.Of("crm-report-missing", $"there is no report {source:file}");

    private static string Line(HistoryEvent happened) => string.Create(
        CultureInfo.InvariantCulture,
        $"{happened.Time:yyyy-MM-dd HH:mm:ss.fff} {string.Join(',', happened.Nodes)}  {happened.Text}");

    private static string Timestamp(DateTimeOffset time) =>
        time.ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture);

    private static string Ids(IEnumerable<XElement> resources, string kind) =>
        string.Join(' ', resources.Where(resource => resource.Name == kind).Select(resource => resource.Id()));

    private string Folder()
    {
        if (_source != Live && Directory.Exists(_source)) return _source;
        if (_source != Live && _extracted is null && !File.Exists(_source)) throw MissingReport(_source);
        _extracted ??= _source == Live ? CollectReport() : ReportArchive.Extract(_source);
        return _extracted.Path;
    }

    private ReportFolder OpenReport() => new(Folder());

    private ScratchFolder CollectReport()
    {
        using var folder = new ScratchFolder();
        var file = Path.Combine(folder.Path, "live.tar.gz");
        var period = ReportScope.OfPeriod(from: null, to: null, shell.Context.Now);
        var scope = new ReportScope(_from ?? period.From, _to ?? period.To);
        shell.OnHosts("report", hosts => new ClusterReport(hosts).Write(file, scope));
        return ReportArchive.Extract(file);
    }

    private void Source(string[] args)
    {
        if (args is [var source]) Open(source);
        else shell.Context.Out.WriteLine(_source);
    }

    private void Open(string source)
    {
        if (source != Live && !Path.Exists(source)) throw MissingReport(source);
        Dispose();
        _source = source;
    }

    private void Limit(string[] args)
    {
        var now = shell.Context.Now;
        DateTimeOffset? from = args.Length > 0 ? MomentText.Parse(args[0], now) : null;
        _to = args.Length > 1 ? MomentText.ParseEnd(args[1], from, now) : null;
        _from = from;
        if (_source == Live) Dispose();
    }

    private void Exclude(string[] args)
    {
        switch (args)
        {
            case ["clear"]:
                _excluded.Clear();
                break;
            case [var pattern]:
                _excluded.Add(TypedPattern.Parse(pattern));
                break;
            default:
                foreach (var excluded in _excluded) shell.Context.Out.WriteLine(excluded);
                break;
        }
    }

    private void Print(IEnumerable<HistoryEvent> events) => Print(events.Select(Line));

    private void Print(IEnumerable<string> lines)
    {
        var shown = lines.Where(line => !_excluded.Exists(pattern => pattern.IsMatch(line)));
        shell.Screen.Page(string.Concat(shown.Select(line => line + "\n")));
    }

    private List<HistoryEvent> ReadEvents()
    {
        var request = new ReplayRequest(Folder()) { From = _from, To = _to };
        try
        {
            using var replay = RecordingReplay.Open(request);
            var events = HistoryEvent.Of(replay.Steps());
            var result = replay.Result();
            foreach (var report in result.Reports) shell.Context.Emit(report);
            CrmShell.Require(result is { Differences: 0, IsDamaged: false });
            return events;
        }
        catch (CommandFailure failure)
        {
            // These errors keep the wording of 'mainstay replay'.
            foreach (var report in failure.Reports) shell.Context.Emit(report);
            throw new ReportedFailure();
        }
    }

    private void ShowEvents() => Print(ReadEvents());

    private void ShowEventsOf(string[] names)
    {
        var anyName = string.Join('|', names.Select(PatternOfName));
        var pattern = new Regex($@"(^|[^\w-])({anyName})($|[^\w-]|_[a-z_]+_\d)", RegexOptions.NonBacktracking);
        var events = ReadEvents().FindAll(happened => pattern.IsMatch(happened.Text));
        Print(events);
        if (events.Count > 0) return;
        var known = OpenReport().KnownNames();
        foreach (var name in names.Where(name => !IsPattern(name) && !known.Contains(name))) shell.WarnOfNoMatch(name, known);
    }

    private static bool IsPattern(string name) => name.AsSpan().ContainsAny('*', '?');

    // A pattern stands for the objects that match it. As a pattern for words, 'd*' would also find "done".
    private string PatternOfName(string name)
    {
        if (!IsPattern(name)) return Regex.Escape(name);

        // crmsh takes regular expressions, of which '.*' is the common one.
        var glob = name.Replace(".*", "*", StringComparison.Ordinal);
        var matches = OpenReport().KnownNames()
            .Where(known => FileSystemName.MatchesSimpleExpression(glob, known, ignoreCase: false));
        var pattern = string.Join('|', matches.Select(Regex.Escape));
        if (pattern.Length > 0) return pattern;
        throw CommandFailure.Of(
            "crm-history-pattern-unmatched", $"no resource or node of the report matches '{name:pattern}'");
    }

    private static long NumberOf(string word) => long.TryParse(word, CultureInfo.InvariantCulture, out var number)
        ? number
        : throw new UsageMistake(Message.Of("crm-argument-unexpected", $"Unexpected argument {word:argument}"));

    // These words choose among the views of crmsh. Mainstay has one view.
    private static bool IsViewWord(string word) =>
        word is "log" or "nograph" or "scores" or "actions" or "utilization" || word.All(letter => letter == 'v');

    private void ListTransitions(string[] args)
    {
        var ranges = args.Where(word => !IsViewWord(word)).Select(word => Array.ConvertAll(word.Split(':', 2), NumberOf)).ToList();
        Print(ReadEvents().Where(happened => happened.Transition is { } number && IsWanted(NumberOf(number))));

        bool IsWanted(long number) => ranges.Count == 0 || ranges.Exists(range => range[0] <= number && number <= range[^1]);
    }

    private static int FindTransition(List<HistoryEvent> events, long? number)
    {
        var newestFirst = events.Index().Where(entry => entry.Item.Transition is not null).Reverse();
        var byNumber = newestFirst.Where(entry => NumberOf(entry.Item.Transition!) == number);
        var byAge = newestFirst.Where((_, age) => -age == (number ?? 0));
        return byNumber.Concat(byAge).Select(entry => entry.Index).FirstOrDefault(-1);
    }

    private void ShowTransition(string[] args)
    {
        var numbers = args.Where(word => !IsViewWord(word)).Select(NumberOf).ToList();
        var events = ReadEvents();
        var first = FindTransition(events, numbers.Count > 0 ? numbers[0] : null);
        if (first < 0)
        {
            throw CommandFailure.Of(
                "crm-transition-unknown", "there is no such transition in this period: 'transitions' lists them");
        }

        var following = events.Skip(first + 1).TakeWhile(happened => happened.Transition is null);
        Print(following.Prepend(events[first]));
    }

    private void ShowLog(string[] nodes) => Print(OpenReport().Log(nodes, _from, _to, shell.Context.Now));

    private void ListRevisions() => Print(
        OpenReport().Revisions().Select(revision => $"{revision.Number}  {Timestamp(revision.Time.ToLocalTime())}"));

    private void ShowRevision(string[] args) =>
        shell.Screen.Page(args is [_, "status"] ? OpenReport().Status() : Configuration(args[0]));

    private void ShowDifference(string first, string second)
    {
        var before = Encoding.UTF8.GetBytes(Configuration(first));
        var after = Encoding.UTF8.GetBytes(Configuration(second));
        shell.Screen.Page(LineDifference.Of((first, before), (second, after)));
    }

    private string Configuration(string revision)
    {
        var report = OpenReport();
        var cib = revision == Live ? report.PresentCib(title: Live) : report.CibOfRevision(revision);
        var nodes = CibTree.Nodes(cib).Select(node => node.Text("uname") ?? "");
        var syntax = new ObjectSyntax(() => [.. nodes], shell.Agents.ProviderOf);
        var objects = CrmObject.All(CibTree.Configuration(cib))
            .OrderBy(CrmObject.Rank)
            .ThenBy(CrmObject.Name, StringComparer.Ordinal);
        return string.Concat(objects.Select(element => syntax.Print(element, TextStyle.Plain)));
    }

    private void ShowInfo()
    {
        var events = ReadEvents();
        var report = OpenReport();
        var revisions = report.Revisions();
        var resources = new List<XElement>();
        if (revisions is [.., var latest])
        {
            resources.AddRange(CibTree.Resources(CibXml.Load(InputFile.Read(latest.File), _source)));
        }

        var period = events.Count == 0 ? "no events" : $"{Timestamp(events[0].Time)} - {Timestamp(events[^1].Time)}";
        Print(
        [
            $"Source: {_source}",
            $"Period: {period}",
            $"Nodes: {string.Join(' ', report.Nodes())}",
            $"Groups: {Ids(resources, "group")}",
            $"Resources: {Ids(resources, "primitive")}",
            $"Transitions: {TextStyle.Join(events.Select(happened => happened.Transition))}",
            $"Revisions: {string.Join(' ', revisions.Select(revision => revision.Number))}",
        ]);
    }
}
