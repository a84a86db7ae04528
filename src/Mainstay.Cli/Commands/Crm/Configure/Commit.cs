using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Cli.Cluster;
using Mainstay.Cli.Cluster.Editing;

namespace Mainstay.Cli.Commands.Crm.Configure;

/// <summary>From the draft to the CIB: checked, joined with what others have changed meanwhile, and written in one step.</summary>
internal static class Commit
{
    private const int TriesMax = 5;
    private const int Overtaken = 103;

    /// <summary><c>commit [force] [replace]</c>.</summary>
    public static void Run(CrmShell shell, string[] args)
    {
        if (args.Except(["force", "replace"], StringComparer.Ordinal).FirstOrDefault() is { } unknown)
        {
            throw new UsageMistake($"Unknown argument {unknown}");
        }

        if (!shell.Draft.IsChanged)
        {
            shell.Reporter.Info("apparently there is nothing to commit");
            shell.Reporter.Info("try changing something first");
            return;
        }

        var isForced = args.Contains("force") || shell.IsForced;
        if (shell.Settings["check_frequency"] != "never" && !Verify(shell, shell.Draft.Changed()))
        {
            if (isForced) shell.Reporter.Info("commit forced");
            else if (shell.Settings["check_mode"] != "relaxed" && !shell.Ask("Do you still want to commit"))
            {
                throw new CommandFailure("nothing was committed: correct the errors, or use 'commit force' or --force");
            }
        }

        Write(shell, isForced, replaces: args.Contains("replace"));
    }

    /// <summary>Tells what is wrong with the draft as a whole and with some objects; says whether there is no error.</summary>
    public static bool Verify(CrmShell shell, IReadOnlyList<XElement> objects)
    {
        var draft = shell.Draft;
        var fitted = new XDocument(draft.Cib);
        SchemaFit.Apply(draft.Original, fitted);

        // A cluster without resources has nothing that a missing fence device would keep from starting.
        var document = CibDocument.FromRoot(new XElement(fitted.Root!));
        var errors = CibVerification.Check(document, shell.Context.Now, needsFencing: CibTree.Resources(fitted).Any())
            .Where(problem => problem.Severity == CibSeverity.Error).Select(problem => problem with { Line = 0 }).ToList();

        // crmsh commits operations and dates that are void, and its scripts have some.
        var isLenient = errors.Count > 0 && !shell.IsStrict && CibValidator.Conforms(document);
        var voids = errors.FindAll(problem => isLenient && problem.Element is "op" or "date_expression");
        voids.ForEach(problem => shell.Reporter.Remark(problem.ToString()));
        shell.Reporter.Error(errors.Except(voids).Select(problem => problem.ToString()));
        return new ObjectChecks(shell, draft).Check(objects) && errors.Count == voids.Count;
    }

    /// <summary>Writes the draft without a check of its objects, and begins a new one.</summary>
    public static void Write(CrmShell shell, bool isForced = false, bool replaces = false)
    {
        var (draft, source) = (shell.Draft, shell.Source);
        if (CibXml.FindUnprintable(draft.Configuration) is { } problem) throw new CommandFailure(problem);
        foreach (var setting in IneffectiveSettings.Added(draft.Original.Root, draft.Cib.Root))
        {
            shell.Reporter.Remark($"{setting with { Line = 0 }}");
        }

        if (source.KnowsNodes && FencingLoss.Of(draft.Original, draft.Cib, shell.Context.Now) is { } loss)
        {
            if (loss.NeedsForce && !isForced && !shell.IsForced)
            {
                throw new CommandFailure([loss.Message + ", use --force to override", "nothing was committed"]);
            }

            shell.Reporter.Remark(loss.Message);
        }

        for (var tries = 1; draft.IsChanged; tries++)
        {
            var present = source.Read();
            var next = Joined(draft, present, isForced, replaces);
            SchemaFit.Apply(present, next);
            if (SchemaFit.NewErrors(present, next) is { Count: > 0 } invalid)
            {
                throw new CommandFailure([.. invalid, "nothing was committed"]);
            }

            try
            {
                source.Write(present, next);
                break;
            }
            catch (CommandFailure failure) when (failure.ExitCode == Overtaken && tries < TriesMax)
            {
                // The cluster changes its CIB too.
            }
        }

        shell.DropDraft();
        shell.AwaitCluster();
    }

    private static XDocument Joined(Draft draft, XDocument present, bool isForced, bool replaces)
    {
        var (next, merge) = (new XDocument(present), new CibMerge());
        CibTree.Configuration(next).ReplaceWith(
            replaces ? draft.Configuration
                : merge.Join(CibTree.Configuration(draft.Original), draft.Configuration, CibTree.Configuration(present)));
        if (merge.Conflicts.Count > 0 && !isForced)
        {
            throw new CommandFailure($"CIB changed in the meantime, in {string.Join(", ", merge.Conflicts)}: nothing was committed. "
                + "'refresh' drops your changes, 'commit force' lets them win");
        }

        var schema = draft.Cib.Root!.Text("validate-with");
        if (schema != draft.Original.Root!.Text("validate-with")) next.Root!.SetAttributeValue("validate-with", schema);
        return next;
    }
}
