using Mainstay.Api;

namespace Mainstay.Cli.Text.Status;

/// <summary>A health report for people and for monitoring systems.</summary>
internal static class HealthText
{
    private const string Indent = "          ";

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
    public static IEnumerable<string> Lines(HealthReport report)
    {
        yield return $"{Name(report.Verdict).ToUpperInvariant()}: {Headline(report)}";
        foreach (var finding in report.Findings)
        {
            yield return "";
            yield return Name(finding.Severity).PadRight(Indent.Length) + OneLine(finding.Summary);
            foreach (var evidence in finding.Evidence) yield return Indent + OneLine(evidence);
            if (finding.Since is { } since) yield return $"{Indent}Since: {LocalTime.Text(since / 1000)}";
            yield return $"{Indent}Run: {finding.Command}";
        }

        if (report.Failover is { } failover)
        {
            yield return "";
            foreach (var line in FailoverText.Lines(failover)) yield return line;
        }

        if (report.Fencing.Count == 0) yield break;
        yield return "";
        yield return "Fencing:";
        foreach (var node in report.Fencing) yield return $"  {node.Node}: {Describe(node)}";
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
            finding is { Severity: not HealthSeverity.Notice, Area: not (HealthArea.Node or HealthArea.Service) });
        return ["", Heading(report), .. shown.Select(finding => "  * " + OneLine(finding.Summary))];
    }

    private static string Headline(HealthReport report)
    {
        var faults = report.Findings.Where(finding => finding.Severity != HealthSeverity.Notice).ToList();
        return faults switch
        {
            [] => "All services run, and they would survive the loss of any one node.",
            [var only] => OneLine(only.Summary),
            [var first, ..] => $"{OneLine(first.Summary)} ({faults.Count - 1} more)",
        };
    }

    // Agents write parts of a message. A monitoring system would read all that follows a bar as performance data.
    private static string OneLine(Message message) => message.Text.ReplaceLineEndings(" ").Replace('|', '¦');

    private static string Describe(NodeFencingView node)
    {
        if (node.CanBeFenced == false) return "cannot be fenced";
        var means = string.Join(", ", node.Means);
        var path = node.CanBeFenced == true ? $"by {means}" : $"unknown, would try {means}";
        var proof = node.ProvenAt is { } time ? $"last proven {LocalTime.Text(time / 1000)}" : "not proven";
        return $"{path}; {proof}";
    }
}
