using System.Globalization;
using System.Text;
using Mainstay.Operations.Explain.Resilience;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Text.Resilience;

/// <summary>Prints a resilience check as text: a table of the losses, and then the consequences of each.</summary>
internal static class ResilienceText
{
    private static readonly string[] s_headings =
        ["Lost", "Quorum", "Taken over", "Stopped", "Weakened", "Overflows", "Fencing gaps", "Verdict"];

    /// <summary>Returns the text. With <paramref name="full"/>, harmless losses have their details too.</summary>
    public static string Print(ResilienceReport report, bool full)
    {
        var text = new StringBuilder();
        WriteRemarks(report.Check, text);
        WriteTable(report.Outcomes, text);
        foreach (var outcome in report.Outcomes)
        {
            if (full || !outcome.IsHarmless) WriteDetails(outcome, text);
        }

        WriteSummary(report.Outcomes, text);
        return text.ToString();
    }

    private static void WriteRemarks(ResilienceCheck check, StringBuilder text)
    {
        if (check.Unsettled.Count > 0)
        {
            text.Append("Warning: the cluster does not reach a stable state even without a loss; planned repeatedly: ");
            text.AppendJoin(", ", check.Unsettled).Append('\n');
        }

        if (!check.IsFencingEnabled)
        {
            text.Append("Warning: fencing is disabled (fencing-enabled): a node that is only cut off keeps running ");
            text.Append("its services while others start them; data can be corrupted\n");
        }

        WriteNames("Left out, not running now", check.StoppedBefore, text);
        WriteNames("Not simulated, nodes of bundles", check.OtherNodes, text);
        WriteNames("Assumed to cover every node, because a file does not say which", check.AssumedDevices, text);
        var presentProblems = check.OverflowsBefore.Select(Overflow).Concat(check.FencingGapsBefore.Select(Gap));
        foreach (var problem in presentProblems) text.Append("Already now: ").Append(problem).Append('\n');
        if (text.Length > 0) text.Append('\n');
    }

    private static void WriteNames(string label, IReadOnlyCollection<string> names, StringBuilder text)
    {
        if (names.Count > 0) text.Append(label).Append(": ").AppendJoin(' ', names).Append('\n');
    }

    private static void WriteTable(IReadOnlyList<ScenarioOutcome> outcomes, StringBuilder text)
    {
        List<string[]> rows = [s_headings, .. outcomes.Select(Row)];
        var widths = s_headings.Select((_, column) => rows.Max(row => row[column].Length)).ToList();
        foreach (var row in rows)
        {
            var cells = row.Select((cell, column) => cell.PadRight(widths[column]));
            text.Append(string.Join("  ", cells).TrimEnd()).Append('\n');
        }
    }

    private static string[] Row(ScenarioOutcome outcome) =>
    [
        string.Join(' ', outcome.Lost),
        outcome.HasQuorum ? "kept" : "lost",
        Number(outcome.Recovered),
        Number(outcome.Services.Count(service => service.Loss == ServiceLoss.Stopped)),
        Number(outcome.Services.Count(service => service.Loss != ServiceLoss.Stopped)),
        Number(outcome.Overflows.Count),
        Number(outcome.FencingGaps.Count),
        Verdict(outcome),
    ];

    private static void WriteDetails(ScenarioOutcome outcome, StringBuilder text)
    {
        text.Append("\nWithout ").AppendJoin(" and ", outcome.Lost).Append(":\n");
        foreach (var detail in Details(outcome)) text.Append("  ").Append(detail).Append('\n');
    }

    private static IEnumerable<string> Details(ScenarioOutcome outcome)
    {
        if (outcome.IsHalted && outcome.Services.Count == 0)
        {
            yield return "the nodes that are left have no quorum, so they would recover nothing";
        }

        if (outcome.Unsettled.Count > 0)
        {
            yield return $"does not reach a stable state; planned repeatedly: {string.Join(", ", outcome.Unsettled)}";
        }

        foreach (var alike in outcome.Services.GroupBy(service => (Effect: Effect(service), service.Reason)))
        {
            var resources = string.Join(", ", alike.Select(service => service.Resource));
            yield return $"{resources}: {alike.Key.Effect}, because {alike.Key.Reason.Text}";
        }

        foreach (var overflow in outcome.Overflows) yield return Overflow(overflow);
        foreach (var gap in outcome.FencingGaps) yield return Gap(gap);
        foreach (var doubt in outcome.Doubts) yield return $"unknown: {doubt.Text}";
        if (outcome.IsHarmless)
        {
            yield return $"every service runs; {Number(outcome.Recovered)} taken over by other nodes";
        }
    }

    private static void WriteSummary(IReadOnlyList<ScenarioOutcome> outcomes, StringBuilder text)
    {
        var harmful = outcomes.Count(outcome => outcome.HasConsequences);
        var unknown = outcomes.Count(outcome => !outcome.IsHarmless) - harmful;
        var findings = new List<string>();
        if (harmful > 0) findings.Add($"{Number(harmful)} of them with consequences");
        if (unknown > 0) findings.Add($"{Number(unknown)} of them with an unknown outcome");
        text.Append(CultureInfo.InvariantCulture, $"\n{outcomes.Count} losses simulated, ");
        text.AppendJoin(", ", findings.DefaultIfEmpty("every service survives each of them")).Append(".\n");
    }

    private static string Effect(LostService service) => service.Loss switch
    {
        ServiceLoss.Stopped => "stopped",
        ServiceLoss.NotPromoted => "promoted nowhere",
        _ => $"{Number(service.After)} running instead of {Number(service.Before)}",
    };

    private static string Overflow(NodeOverflow overflow) => string.Create(
        CultureInfo.InvariantCulture,
        $"node {overflow.Node} is over capacity: {overflow.Used} of {overflow.Capacity} {overflow.Attribute}");

    private static string Gap(FencingGap gap) => gap.Device is { } device
        ? $"fence device {device} cannot be used: {gap.Reason}"
        : $"node {gap.Node} could not be fenced: {gap.Reason}";

    private static string Verdict(ScenarioOutcome outcome)
    {
        if (outcome.Services.Any(service => service.Loss == ServiceLoss.Stopped)) return "SERVICES LOST";
        if (outcome.HasConsequences) return "weakened";
        return outcome.IsHarmless ? "safe" : "unknown";
    }

    private static string Number(int value) => value.ToString(CultureInfo.InvariantCulture);
}
