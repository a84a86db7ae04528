using System.Xml.Linq;
using Mainstay.Operations.Local;
using Mainstay.Operations.Volumes;

namespace Mainstay.Cli.Commands.Crm.Configure;

/// <summary>From the draft to the CIB: checked, joined with what others have changed meanwhile, and written in one step.</summary>
internal static class Commit
{
    /// <summary><c>commit [force] [replace]</c>.</summary>
    public static void Run(CrmShell shell, string[] args)
    {
        if (args.Except(["force", "replace"], StringComparer.Ordinal).FirstOrDefault() is { } unknown)
        {
            throw new UsageMistake(Message.Of("configure-argument-unknown", $"Unknown argument {unknown:word}"));
        }

        if (!shell.Draft.IsChanged)
        {
            DraftChecks.WarnOfOverridden(shell);
            shell.Reporter.Info(Report.Info("commit-empty", "apparently there is nothing to commit"));
            shell.Reporter.Info(Report.Info("commit-empty-advice", "try changing something first"));
            return;
        }

        var isForced = args.Contains("force") || shell.IsForced;
        if (shell.Settings["check_frequency"] == "never") DraftChecks.Warn(shell);
        else if (!DraftChecks.Verify(shell)) Override(shell, isForced);
        Store(shell, shell.Source, isForced, replaces: args.Contains("replace"));
        shell.AwaitCluster();
    }

    /// <summary>Writes the draft after the strict checks of <c>mainstay apply</c> and the API.</summary>
    public static void WriteStrictly(CrmShell shell)
    {
        DraftChecks.RequireStrictly(shell, shell.IsForced);
        Store(shell, shell.Source, shell.IsForced, replaces: false);
    }

    /// <summary>Writes the draft with warnings only, and begins a new one.</summary>
    public static void Write(CrmShell shell)
    {
        WriteTo(shell, shell.Source);
        shell.AwaitCluster();
    }

    /// <summary>Writes the draft as <see cref="Write"/> does, but never waits for the cluster.</summary>
    public static void WriteTo(CrmShell shell, CibSource source)
    {
        var missedPurposes = DraftChecks.Warn(shell);
        Store(shell, source, isForced: false, replaces: false);
        if (missedPurposes.Count > 0) throw new CommandFailure(missedPurposes);
    }

    private static void Override(CrmShell shell, bool isForced)
    {
        if (isForced)
        {
            shell.Reporter.Info(Report.Info("commit-forced", "commit forced"));
        }
        else if (shell.Settings["check_mode"] != "relaxed" && !shell.Ask("Do you still want to commit"))
        {
            var error = Report.Error("commit-refused", "nothing was committed: correct the errors");
            throw new CommandFailure(
                error with { CanForce = true, OverrideHint = ", or use 'commit force' or --force" });
        }
    }

    private static void Store(CrmShell shell, CibSource source, bool isForced, bool replaces)
    {
        var draft = shell.Draft;
        var nothingCommitted = Report.Error("nothing-committed", "nothing was committed");
        if (CibXml.CheckPrintable(draft.Configuration) is { } unprintable) throw new CommandFailure(unprintable);
        if (source.KnowsNodes && FencingLoss.Of(draft.Original, draft.Cib, shell.Context.Now) is { } loss)
        {
            if (loss.NeedsForce && !isForced && !shell.IsForced)
            {
                throw new CommandFailure([loss.Report.AsForceable(), nothingCommitted]);
            }

            shell.Reporter.Remark(loss.Report);
        }

        var stranded = source.KnowsNodes ? StrandedData.Check(shell.Context, draft.Original, draft.Cib, isForced || shell.IsForced) : [];
        if (stranded.Exists(report => report.Severity == ReportSeverity.Error)) throw new CommandFailure([.. stranded, nothingCommitted]);
        foreach (var warning in stranded) shell.Reporter.Remark(warning);

        var endedSwitches = TransientSwitches.Removed(draft.Original, draft.Cib);
        if (draft.IsChanged || endedSwitches.Count > 0) source.Rewrite(NextAfter);
        shell.DropDraft();

        XDocument NextAfter(XDocument present)
        {
            var next = Joined(draft, present, isForced, replaces);
            foreach (var (node, name) in endedSwitches) TransientSwitches.Remove(next, node, name);
            SchemaFit.Apply(present, next);
            var invalid = SchemaFit.CheckChange(present, next);
            return invalid.Count == 0 ? next : throw new CommandFailure([.. invalid, nothingCommitted]);
        }
    }

    private static XDocument Joined(Draft draft, XDocument present, bool isForced, bool replaces)
    {
        var next = new XDocument(present);
        var merge = new CibMerge();
        CibTree.Configuration(next).ReplaceWith(
            replaces ? draft.Configuration
                : merge.Join(CibTree.Configuration(draft.Original), draft.Configuration, CibTree.Configuration(present)));
        if (merge.Conflicts.Count > 0 && !isForced)
        {
            throw CommandFailure.Of(
                "commit-conflict",
                $"CIB changed in the meantime, in {string.Join(", ", merge.Conflicts):objects}: nothing was committed. "
                + $"'refresh' drops your changes, 'commit force' overwrites the other changes");
        }

        var schema = draft.Cib.Root!.Text("validate-with");
        if (schema != draft.Original.Root!.Text("validate-with")) next.Root!.SetAttributeValue("validate-with", schema);
        return next;
    }
}
