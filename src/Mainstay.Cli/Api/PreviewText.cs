using Mainstay.Api;
using Mainstay.Cli.Text.Manual;
using Mainstay.Cli.Tools.Declarations;
using Mainstay.Operations.Local;

namespace Mainstay.Cli.Api;

/// <summary>What <c>--preview</c> prints for every command: the plan, the warnings and the verdict.</summary>
internal static class PreviewText
{
    private const int Width = 98;

    /// <summary>The preview of work that the scheduler cannot play through.</summary>
    public static ChangePreview Unpredicted { get; } =
        new(Version: null, IsPredicted: false, CanTakeBack: false, Moves: [], Reports: [], "", "", "", "", File: null);

    /// <summary>Prints the preview of a command of which only the declaration is known.</summary>
    /// <returns>The exit code.</returns>
    public static int Describe(ToolContext context, CommandDeclaration command)
    {
        var limit = Message.Of("preview-arguments-unchecked", "The preview has not checked the arguments or the hosts.");
        return Print(context, Unpredicted with { Reports = [ApiReport.Of("warning", "remark", limit)] }, command);
    }

    /// <summary>Prints a preview.</summary>
    /// <param name="context">The caller.</param>
    /// <param name="preview">The preview.</param>
    /// <param name="command">The command. Its description stands for what is not predicted.</param>
    /// <returns>The exit code, which is 1 if the command would refuse.</returns>
    public static int Print(ToolContext context, ChangePreview preview, CommandDeclaration? command = null)
    {
        // The comparison would be about a state that the command passes through, and not about its result.
        if (!preview.IsPredicted) preview = preview with { Safety = null };
        var refusals = preview.Reports.Where(report => report.Detail?.Code == "preview-needs-override").ToList();
        var warnings = preview.Reports.Except(refusals).Where(report => report.Severity != "info").Concat(preview.Safety?.Risks ?? []);
        var knowsHosts = RemoteCluster.IsChosen(context) || CibSource.Of(context).IsLive;
        PrintSection(context, "Plan:", [.. PlanLines(preview, command)]);
        PrintSection(context, "Warnings:", [.. warnings.Select(report => report.Message).Distinct(StringComparer.Ordinal)]);
        context.Out.WriteLine($"Verdict: {new PreviewVerdict(preview, command?.Effect, knowsHosts).Text}");
        context.Out.WriteLine("This was a preview. Nothing was changed.");
        foreach (var refusal in refusals)
        {
            var reason = refusal.Parameters["reason"];
            var hint = refusal.Message[refusal.Detail!.Text.Length..];
            context.Error.WriteLine($"Error: the command would refuse: {reason}{hint}");
        }

        return refusals.Count > 0 ? 1 : 0;
    }

    private static IEnumerable<string> PlanLines(ChangePreview preview, CommandDeclaration? command)
    {
        if (!preview.IsPredicted && command is not null)
        {
            yield return command.Summary + ".";
            foreach (var line in Paragraph.Parse(command.Description).SelectMany(Lines)) yield return line;
        }

        foreach (var report in preview.Reports.Where(report => report.Severity == "info")) yield return report.Message;
        foreach (var line in ReportText.Of(preview).Split('\n', StringSplitOptions.RemoveEmptyEntries)) yield return line;
        if (preview is { IsPredicted: true, Difference: "", Moves: [] }) yield return "The configuration stays as it is.";
    }

    private static IEnumerable<string> Lines(Paragraph paragraph) =>
        paragraph.IsTable ? paragraph.Text.Split('\n') : Paragraph.Wrap(paragraph.Text.Replace('`', '\''), Width);

    private static void PrintSection(ToolContext context, string heading, List<string> lines)
    {
        if (lines.Count > 0) context.Out.Write($"{heading}\n{string.Concat(lines.Select(line => $"  {line}\n"))}");
    }
}
