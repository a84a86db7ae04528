using Mainstay.Api;
using Mainstay.Operations.Guided;
using Mainstay.Operations.Health.Rules;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.ServiceFiles;

namespace Mainstay.Operations.Sync;

/// <summary>Decides whose files win. It asks unless the answer is plain, because the wrong files could stop the working service.</summary>
internal sealed class SourceChoice(HostSession session, NodeFiles files, ISetupDialogue dialogue)
{
    /// <summary>The node that needs no question, or null.</summary>
    /// <param name="model">The node that runs the service.</param>
    /// <param name="reports">What each node has.</param>
    /// <param name="own">The node on which the command runs.</param>
    /// <param name="revisionId">The last sync that has ended.</param>
    public static string? Plain(string model, IReadOnlyDictionary<string, FileReport> reports, string? own, string? revisionId)
    {
        var rivals = Rivals(model, reports);
        if (rivals.Count == 0) return model;
        var node = rivals.Contains(own!) ? own! : rivals[0];
        var comparison = new FileComparison(reports[model], reports[node]);
        var areAlike = rivals.TrueForAll(rival => new FileComparison(reports[node], reports[rival]).RealChanges.Count == 0);
        if (comparison.Newer == NewerSide.Both || !areAlike) return null;
        if (comparison.OtherEdits.Count == 0) return reports[node].Revision?.Id == revisionId ? node : null;

        // A standby that has lost a file or a right is more likely broken than newer.
        var onlyWrites = comparison.RealChanges.TrueForAll(change =>
            change.Before is not null && change.Before.Content != change.After?.Content);
        return node == own && onlyWrites ? node : null;
    }

    /// <exception cref="CommandFailure">The named node cannot be used, or nobody has chosen one.</exception>
    public string Choose(string? named)
    {
        if (named is null)
        {
            var own = files.Reports.Keys.FirstOrDefault(session.Peers.IsLocal);
            named = Plain(files.Model, files.Reports, own, files.Service.RevisionId) ?? Ask();
        }

        return files.Reports.ContainsKey(named) ? named : throw CommandFailure.Of(
            "sync-source-unusable",
            $"{named:node} has not answered for this service: name {Message.Join(ListStyle.Or, files.Reports.Keys):nodes} in --from");
    }

    private static List<string> Rivals(string model, IReadOnlyDictionary<string, FileReport> reports) =>
        [.. reports.Keys.Where(node => new FileComparison(reports[model], reports[node]).Newer is NewerSide.Other or NewerSide.Both)];

    private string Ask()
    {
        var rivals = Rivals(files.Model, files.Reports);
        var text = new DifferenceText(session, files);
        foreach (var node in rivals)
        {
            var comparison = files.Compare(files.Model, node);
            session.Emit(new Report(ReportSeverity.Info, FileRules.WhoIsNewer(comparison.Newer, files.Model, node)));
            var lines = text.Of(comparison.Changes, node, files.Model);
            foreach (var line in lines) session.Emit(Report.Info("guided-plan-line", $"  {line:line}"));
        }

        List<string> nodes = [files.Model, .. rivals];
        var question = new TaskQuestion(QuestionKind.Choice, Message.Of("sync-ask-source", "Whose files should all nodes get?"))
        {
            Choices = [.. nodes.Select(node => new QuestionChoice(node, IsUsable: true, DescribeChoice(node)))],
        };
        var commands = nodes.Select(node => $"'{HealthRules.Command("mainstay sync", files.Service.Name, "--from", node)}'");
        return (dialogue.CanAsk ? dialogue.Choose(question) : null) ?? throw CommandFailure.Of(
            "sync-source-unclear",
            $"nothing was copied, because it is unclear whose files are right: run {Message.Join(ListStyle.Or, commands):commands}");
    }

    private Message DescribeChoice(string node) => node == files.Service.Home
        ? Message.Of("sync-choice-home", "it runs the service")
        : Message.Of("sync-choice-standby", "it does not run the service");
}
