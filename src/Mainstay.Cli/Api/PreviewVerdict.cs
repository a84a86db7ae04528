using Mainstay.Api;

namespace Mainstay.Cli.Api;

/// <summary>Judges a preview in one word, and gives the reason (docs/operations/preview.md).</summary>
/// <param name="preview">The preview.</param>
/// <param name="effect">The declared effect of the command, which says why it is not predicted.</param>
/// <param name="knowsHosts">Whether the preview is about a running cluster, and not about a file.</param>
internal sealed class PreviewVerdict(ChangePreview preview, CommandEffect? effect, bool knowsHosts)
{
    private const int NamesMax = 5;

    /// <summary>The word and its reason. A known danger counts more than a doubt.</summary>
    public string Text
    {
        get
        {
            if (Danger() is { } danger) return $"danger. {danger}";
            if (!preview.IsPredicted) return $"unknown. {WhyUnpredicted()}";
            if (Reports("outcome-unknown").FirstOrDefault() is { } doubt) return $"unknown. {doubt.Message.TrimEnd('.')}.";
            if (preview.Safety is { Risks.Count: > 0 }) return $"caution. {Actions()} The cluster would be less safe afterwards.";
            if (preview.Safety is { Deletions.Count: > 0 }) return $"caution. {Actions()} Parts of the configuration would be deleted.";
            if (preview.Moves.Any(Interrupts)) return $"caution. {Actions()}";
            if (preview.Reports.Any(report => report.Severity != "info")) return $"caution. {Actions()} Read the warnings.";
            if (!knowsHosts) return $"unknown. {Actions()} A file says nothing about the hosts.";
            if (preview.Safety is not { IsComplete: true }) return $"unknown. {Actions()} The effect on a later failover was not checked.";
            return $"ok. {Actions()}";
        }
    }

    private static bool Interrupts(PlannedMove move) => move.Action is not ("start" or "promote" or "reload" or "migrate");

    private static string Names(IEnumerable<string> all)
    {
        List<string> names = [.. all.Distinct(StringComparer.Ordinal)];
        if (names.Count > NamesMax) names = [.. names[..NamesMax], $"{names.Count - NamesMax} more"];
        return Message.Join(ListStyle.And, names).Text;
    }

    private IEnumerable<ApiReport> Reports(string code) => preview.Reports.Where(report => report.Code == code);

    private string? Danger()
    {
        if (preview.ConfirmedOff.Count > 0) return $"Nobody would switch {Names(preview.ConfirmedOff)} off. You state that it is off.";
        var lost = Reports("would-not-run").Select(report => report.Parameters.GetValueOrDefault("resource", "A resource")).ToList();
        if (lost.Count > 0) return $"{Names(lost)} would not run.";
        if (Reports("would-lose-quorum").Any()) return "The cluster would have no quorum.";
        if (preview.Moves.Any(move => move.IsBlocked)) return "Some actions would be blocked.";
        return preview.Safety?.Risks.FirstOrDefault(risk => risk.Severity == "error")?.Message;
    }

    private string WhyUnpredicted() => effect switch
    {
        CommandEffect.CreatesCluster => "There is no cluster yet that could be simulated.",
        CommandEffect.ChangesNodeList => "The preview cannot simulate the votes and the fencing with another list of nodes.",
        CommandEffect.ChangesHosts or CommandEffect.EditsConfiguration => "The preview cannot simulate the command's work on the hosts.",
        CommandEffect.ActsOnCluster => "The command acts directly on the running daemons, which the preview cannot simulate.",
        CommandEffect.ReplacesConfiguration => "The preview does not know the new configuration.",
        _ when preview.Version is null => "The cluster does not run on this node, so its state is not known.",
        _ => "The API cannot simulate this command. Run the preview on a node.",
    };

    private string Actions()
    {
        if (preview.Moves.Count == 0) return "Nothing would start, stop or move.";
        var clauses = preview.Moves.GroupBy(
            move => move.Action, (action, moves) => $"{action} {Names(moves.Select(move => move.Subject))}", StringComparer.Ordinal);
        return $"The cluster would {string.Join("; ", clauses)}.";
    }
}
