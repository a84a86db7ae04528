using Mainstay.Api;
using Mainstay.Operations.History;

namespace Mainstay.Cli.Api;

/// <summary><c>mainstay undo</c>: reverts one change after a preview.</summary>
internal sealed class UndoTool(Toolbox toolbox) : ITool
{
    private const int WouldChange = 2;

    private static readonly HistoryArguments s_arguments = new(
        "undo",
        OperandsMax: 1,
        [Option.Flag("preview"), Option.Flag("dry-run"), Option.Flag("yes"), Option.Flag("force"), Option.Flag("dismiss")]);

    /// <inheritdoc/>
    public int Run(ToolContext context, IReadOnlyList<string> args) =>
        s_arguments.Run(context, args, given => given.Has("dismiss") ? Dismiss(context, given) : Undo(context, given));

    private int Dismiss(ToolContext context, GivenOptions given)
    {
        if (given.Rest is not [var name] || !Forks.IsFork(name) || given.Has("dry-run") || RemoteCluster.IsChosen(context))
        {
            throw CommandFailure.Of(
                "dismiss-needs-fork",
                "--dismiss needs the name of a fork from 'mainstay history'; run it on a node, without --dry-run and MAINSTAY_API");
        }

        if (given.Has("preview"))
        {
            var plan = Message.Of("preview-dismissal", $"The changes of {name:name} stay dropped, and its health finding ends.");
            using var cluster = new OwnCluster(context, toolbox);
            _ = cluster.Revision(name);
            var preview = cluster.Preview(new ChangeRequest { CompareSafety = true });
            return PrintPreview(context, given, preview with { Reports = [ApiReport.Of("info", "remark", plan), .. preview.Reports] });
        }

        Forks.Settle(context, name);
        var forPerson = HistoryArguments.WantsJson(given) ? context.Error : context.Out;
        forPerson.WriteLine($"{name} is dismissed: its changes stay dropped.");
        return 0;
    }

    private static RevisionView Choose(IHistorySource cluster, GivenOptions given)
    {
        if (given.Rest is [var name]) return cluster.Revision(name);
        var newest = cluster.Revisions(limit: null)
            .Where(revision => revision.Fork is null)
            .FirstOrDefault(revision => revision.Objects.Any(changed => changed.Kind != ChangedObject.TrialKind))
            ?? throw CommandFailure.Of("undo-without-changes", "this node knows no recent change: name a revision");
        if (!given.Has("yes")) return newest;
        throw CommandFailure.Of(
            "undo-yes-needs-revision",
            $"--yes needs a revision, because the newest change may be somebody else's: it is "
            + $"{newest.Revision:revision} now");
    }

    private static void Confirm(ToolContext context, string revision)
    {
        if (!context.Terminal.IsInteractive)
        {
            throw CommandFailure.Of(
                "undo-not-confirmed", $"nothing was changed: run 'mainstay undo {revision:revision} --yes' to go on");
        }

        context.Out.Flush();
        context.Error.Write($"Undo revision {revision}? [y/N] ");
        if (InputFile.ReadLine(context)?.Trim().ToLowerInvariant() is "y" or "yes") return;
        throw CommandFailure.Of("undo-cancelled", "nothing was changed");
    }

    private static int PrintPreview(ToolContext context, GivenOptions given, ChangePreview preview)
    {
        if (!HistoryArguments.WantsJson(given)) return PreviewText.Print(context, preview);
        context.Out.WriteLine(ContractJson.Write(preview));
        return 0;
    }

    private static int PrintResult(ToolContext context, TaskView task, string revision, bool wantsJson)
    {
        var hasSucceeded = task.State == TaskStates.Succeeded;
        if (wantsJson) context.Out.WriteLine(ContractJson.Write(task));
        else if (hasSucceeded) context.Out.WriteLine($"Revision {revision} is undone by revision {task.Version}.");
        return hasSucceeded ? 0 : 1;
    }

    private int Undo(ToolContext context, GivenOptions given)
    {
        using var cluster = IHistorySource.Open(context, toolbox);
        var revision = Choose(cluster, given);
        var change = new ChangeRequest { Undo = revision.Revision, Force = given.Has("force"), CompareSafety = given.Has("preview") };
        var preview = cluster.Preview(change);
        var isNeeded = preview.Difference.Length > 0;
        var wantsJson = HistoryArguments.WantsJson(given);
        var forPerson = wantsJson ? context.Error : context.Out;
        forPerson.Write(RevisionText.Of(revision));
        if (given.Has("preview")) return PrintPreview(context, given, preview);
        forPerson.Write(isNeeded ? ReportText.Of(preview) : "No change: nothing of this revision is left to undo\n");
        if (!isNeeded && revision.Fork is { IsSettled: false }) forPerson.WriteLine("Add --dismiss to end the report of this fork.");
        ReportText.Print(context, preview.Reports);
        if (given.Has("dry-run") || !isNeeded)
        {
            if (wantsJson) context.Out.WriteLine(ContractJson.Write(preview));
            return isNeeded ? WouldChange : 0;
        }

        if (!given.Has("yes")) Confirm(context, revision.Revision);

        // With the version, the cluster refuses the change if somebody has made the preview out of date.
        var task = cluster.Run(change with { Version = preview.Version }, ask: () => { });
        var printed = preview.Reports.Select(report => report.Message);
        ReportText.Print(context, task.Reports.ExceptBy(printed, report => report.Message, StringComparer.Ordinal));
        return PrintResult(context, task, revision.Revision, wantsJson);
    }
}
