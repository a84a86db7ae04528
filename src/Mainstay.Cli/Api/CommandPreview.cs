using Mainstay.Api;
using Mainstay.Cli.Commands.Pcs;
using Mainstay.Cli.Commands.Programs;
using Mainstay.Cli.Tools.Declarations;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Local;
using Mainstay.Operations.Sessions;

namespace Mainstay.Cli.Api;

/// <summary>Serves <c>--preview</c>. A command without a plan, an edit or a request is only described, and none of its code runs.</summary>
internal sealed class CommandPreview(Toolbox toolbox, PcsSession session, PcsCommand command)
{
    /// <summary>Previews a command outside the pcs grammar. Returns null if the line is for the command's own tool.</summary>
    public static int? TryShowOwn(ToolContext context, IReadOnlyList<string> args)
    {
        if (!args.TakeWhile(word => word != "--").Contains(CommandOption.Preview.Dashed, StringComparer.Ordinal)) return null;
        string[] words = [.. args.Where(word => word != CommandOption.Preview.Dashed)];
        var own = ProgramTable.Group(args[0]).Where(candidate => candidate.Matches(words)).MaxBy(candidate => candidate.Pattern.Length);
        if (own is not { UsesCommonPreview: true }) return null;
        if (words is ["api", "run", .. var line] && PcsCommandTable.Find(line) is not null)
        {
            return ReportText.Guard(
                context, () => TryShowRemote(context, [CommandOption.Preview.Dashed, .. line]) ?? PreviewText.Describe(context, own));
        }

        return PreviewText.Describe(context, own);
    }

    /// <summary>Asks the API that the environment names. Returns null if the line asks for no common preview.</summary>
    public static int? TryShowRemote(ToolContext context, string[] words)
    {
        var options = PcsOptions.Parse(words);
        if (!options.Remove("preview") || PcsCommandTable.Find(options.Words) is not { UsesCommonPreview: true } found) return null;
        using var cluster = new RemoteCluster(context);
        return PreviewText.Print(context, cluster.Preview(ChangeOf(options)), found);
    }

    /// <summary>Previews the command on the cluster of this host, or on the file that the user works on.</summary>
    public int Show()
    {
        var plan = command.Plan ?? (command.IsEdit ? PreviewPlans.OnDraft(command.Run) : null);
        if (plan is null && command.Handler is null) return PreviewText.Describe(session.Context, command);

        // The copy takes the place of -f, so nothing can write to the file.
        var context = session.IsLive ? session.Context : new DraftCib(session.Cib).For(session.Context);
        var given = session.Options.Given.Where(option => option.Key is not ("preview" or "dry-run" or "debug" or "f"));
        var options = new PcsOptions(session.Options.Words, given);
        return ReportText.Guard(context, () =>
        {
            using var cluster = new OwnCluster(context, toolbox);
            var preview = plan is null ? cluster.Preview(ChangeOf(options)) : Play(plan, context, options, cluster);
            return PreviewText.Print(context, preview, command);
        });
    }

    // The real command would ask for confirmation, so its lack is no refusal.
    private static ChangeRequest ChangeOf(PcsOptions options)
    {
        var step = new ChangeStep(options.Words[0], options.Words[1..], options.Given.ToDictionary(StringComparer.Ordinal));
        return new ChangeRequest { Steps = [step.With("yes")], CompareSafety = true };
    }

    private ChangePreview Play(PreviewPlan plan, ToolContext context, PcsOptions options, OwnCluster cluster)
    {
        var reports = new List<Report>();
        using var planning = new PcsSession(context.ReportingTo(reports), options);
        var step = plan(planning, options.Words[command.Pattern.Length..]);
        var ofPlan = reports.Count;
        var preview = step is UnpredictedStep { KnownPart: null } ? PreviewText.Unpredicted : cluster.Preview(step);

        // An edit on a draft reports its success, although nothing has happened.
        var shown = reports.Where((report, index) => index < ofPlan || report.Severity != ReportSeverity.Info);
        return preview with { Reports = [.. shown.Select(report => ToolReports.Of(report, exitCode: 0)), .. preview.Reports] };
    }
}
