using Mainstay.Api;

namespace Mainstay.Cli.Text.Status;

/// <summary>How much a health report says.</summary>
internal enum HealthLayout
{
    /// <summary>The services, and then only the exceptions. A terminal gets this.</summary>
    Brief,

    /// <summary>All sections of the earlier releases, which scripts search. A pipe gets this.</summary>
    Plain,

    /// <summary>Also the keys of the findings, and all resources of a large cluster.</summary>
    Full,
}

/// <summary>A health report for people and for monitoring systems.</summary>
internal static class HealthText
{
    private const string Indent = "          ";
    private const int ResourcesShown = 30;

    /// <summary>The exit code of a monitoring plug-in.</summary>
    public static int ExitCode(HealthSeverity verdict) => verdict switch
    {
        HealthSeverity.Ok => 0,
        HealthSeverity.Warning => 1,
        HealthSeverity.Critical => 2,
        _ => 3,
    };

    /// <summary>A severity as it is spelled in JSON and in metrics.</summary>
    public static string Name(HealthSeverity severity) => severity.ToString().ToLowerInvariant();

    /// <summary>The whole report. A monitoring system shows its first line.</summary>
    public static IEnumerable<string> Lines(HealthReport report, HealthLayout layout = HealthLayout.Plain)
    {
        var isBrief = layout == HealthLayout.Brief;
        yield return $"{Name(report.Verdict).ToUpperInvariant()}: {Headline(report)}";
        foreach (var way in report.Emergency?.WaysOut ?? []) yield return $"  * {OneLine(way.Summary)}: {way.Command}";
        foreach (var line in VerdictText.Lines(report, layout == HealthLayout.Full)) yield return line;
        foreach (var line in FindingLines(report, layout)) yield return line;
        foreach (var line in ReadinessLines(report, layout)) yield return line;
        if (report.Failover is { } failover)
        {
            yield return "";
            foreach (var line in FailoverText.Lines(failover).Take(isBrief ? 1 : int.MaxValue)) yield return line;
        }

        var fencing = report.Fencing.Where(node => !isBrief || node.CanBeFenced != true).ToList();
        if (fencing.Count == 0) yield break;
        yield return "";
        yield return "Fencing:";
        foreach (var node in fencing) yield return $"  {node.Node}: {Describe(node)}";
    }

    /// <summary>The verdict in one line, for the output of other commands.</summary>
    public static string Heading(HealthReport report) => report.Verdict == HealthSeverity.Ok
        ? "Health: ok"
        : $"Health: {Name(report.Verdict)} ('mainstay health' has the details)";

    /// <summary>The verdict, and the findings that the rest of the status does not show.</summary>
    public static IEnumerable<string> StatusSection(HealthReport? report)
    {
        if (report is null) return [];

        // Scripts search the status for the names of resources, so these must not get additional lines.
        var shown = report.Findings.Where(finding =>
            finding is { Severity: not HealthSeverity.Notice, Area: not (HealthArea.Node or HealthArea.Service) }
                or { Code: "node-quarantined" });
        return ["", Heading(report), .. VerdictText.Summary(report), .. shown.Select(finding => "  * " + OneLine(finding.Summary))];
    }

    /// <summary>Agents write parts of a message. A monitoring system would read all that follows a bar as performance data.</summary>
    public static string OneLine(Message message) => message.Text.ReplaceLineEndings(" ").Replace('|', '¦');

    private static string Headline(HealthReport report)
    {
        var faults = report.Findings.Where(finding => finding.Severity != HealthSeverity.Notice).ToList();
        return faults switch
        {
            _ when report.Emergency is { } emergency => $"{OneLine(emergency.Cause).TrimEnd('.')}. {OneLine(emergency.Consequence)}",
            [] => $"{Answers(report)} {NotChecked(report)}".TrimEnd(),
            [var only] => OneLine(only.Summary),
            [var first, ..] => $"{OneLine(first.Summary)} ({faults.Count - 1} more)",
        };
    }

    private static string Answers(HealthReport report) => report switch
    {
        { Runs: { Answer: not VerdictAnswer.Yes } runs } => OneLine(runs.Reason),
        { Runs: { } runs, Survives: { Answer: not VerdictAnswer.Yes } survives } => $"{OneLine(runs.Reason)} {OneLine(survives.Reason)}",
        _ when report.Findings.Any(finding => finding.Accepted is not null) =>
            "The checks have found no fault besides the accepted findings.",
        _ when report.Findings.Any(finding => finding.Code == "service-disabled") =>
            "Some services are disabled. The others run, and would survive the loss of any one node.",
        _ => "All services run, and they would survive the loss of any one node.",
    };

    /// <summary>One missing file fails several checks, and the simulation too. The brief layout has one entry for that.</summary>
    private static IEnumerable<string> FindingLines(HealthReport report, HealthLayout layout)
    {
        var isBrief = layout == HealthLayout.Brief;
        var unready = report.Findings.Where(IsUnready).ToList();
        var repeats = unready.GroupBy(finding => (finding.Node, finding.Resource))
            .ToDictionary(same => same.First(), same => same.Count() - 1);
        foreach (var finding in report.Findings)
        {
            var isRepeat = IsUnready(finding) && !repeats.ContainsKey(finding);
            var isInServiceLine = finding.Code == "loss-stops-services" && unready.Count > 0;
            if (isBrief && (isRepeat || isInServiceLine)) continue;
            yield return "";
            foreach (var line in Lines(finding, layout == HealthLayout.Full)) yield return line;
            if (isBrief && repeats.GetValueOrDefault(finding) is > 0 and var count)
            {
                yield return $"{Indent}--full shows {count} more for this resource and node.";
            }
        }
    }

    private static bool IsUnready(HealthFinding finding) => finding is { Code: "service-not-ready", Accepted: null };

    private static IEnumerable<string> Lines(HealthFinding finding, bool isFull)
    {
        yield return Name(finding.Severity).PadRight(Indent.Length) + OneLine(finding.Summary);
        foreach (var evidence in finding.Evidence) yield return Indent + OneLine(evidence);
        if (finding.Since is { } since) yield return $"{Indent}Since: {LocalTime.Text(since / 1000)}";
        if (finding.Accepted is { } accepted)
        {
            var reason = OneLine(Message.Verbatim(accepted.Reason));
            yield return $"{Indent}Accepted until {LocalTime.Text(accepted.Until / 1000)}: {reason}";
        }

        if (isFull) yield return $"{Indent}Key: {finding.Key}";
        yield return $"{Indent}Run: {finding.Command}";
    }

    private static string NotChecked(HealthReport report) =>
        report.NotChecked.Count == 0 ? "" : $"Not checked: {string.Join("; ", report.NotChecked.Select(OneLine))}.";

    private static IEnumerable<string> ReadinessLines(HealthReport report, HealthLayout layout)
    {
        var resources = report.Readiness.GroupBy(view => view.Resource, StringComparer.Ordinal)
            .Where(views => layout != HealthLayout.Brief || views.Any(view => view.State == ReadinessState.NotReady))
            .OrderBy(views => views.All(view => view.State == ReadinessState.Ready))
            .ToList();
        if (resources.Count == 0) yield break;
        yield return "";
        yield return "Readiness:";
        var shown = layout == HealthLayout.Full ? resources.Count : ResourcesShown;
        foreach (var views in resources.Take(shown))
        {
            yield return $"  {views.Key}: {string.Join("; ", views.Select(Describe))}";
        }

        if (resources.Count > shown) yield return $"  --full shows {resources.Count - shown} more resources.";

        // The first line of an ok verdict has this already.
        if (report.Verdict != HealthSeverity.Ok) yield return $"  {NotChecked(report)}";
    }

    private static string Describe(ReadinessView view)
    {
        var state = view.State switch
        {
            ReadinessState.Ready => "ready",
            ReadinessState.NotReady => "NOT READY",
            _ => "unknown",
        };
        var past = view.LastRanAt is { } time ? $"last ran {LocalTime.Of(time / 1000):yyyy-MM-dd HH:mm}" : "no run on record";
        return $"{view.Node} {state} ({(view.IsRunning ? "runs there" : past)})";
    }

    private static string Describe(NodeFencingView node)
    {
        if (node.CanBeFenced == false) return "cannot be fenced";
        var means = string.Join(", ", node.Means);
        var path = node.CanBeFenced == true ? $"by {means}" : $"unknown, would try {means}";
        var proof = node.ProvenAt is { } time ? $"last proven {LocalTime.Text(time / 1000)}" : "not proven";
        var scope = node.ProvenBy is { } proven && node.Means.Except(proven, StringComparer.Ordinal).Any()
            ? $", only for {string.Join(", ", proven)}"
            : "";
        return $"{path}; {proof}{scope}";
    }
}
