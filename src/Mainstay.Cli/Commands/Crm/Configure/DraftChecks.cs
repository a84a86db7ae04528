using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Operations.Local;

namespace Mainstay.Cli.Commands.Crm.Configure;

/// <summary>Runs the checks on the draft: those of its objects, and those of the configuration as a whole.</summary>
internal static class DraftChecks
{
    /// <summary>Prints the findings as crmsh does, and returns whether there is no error among them.</summary>
    /// <param name="shell">The shell.</param>
    /// <param name="allObjects">Whether unchanged objects are checked too.</param>
    public static bool Verify(CrmShell shell, bool allObjects = false)
    {
        var errors = WholeErrors(shell, out _);
        shell.Reporter.Error(errors);
        var findings = Check(shell, allObjects ? null : shell.Draft.Original, CrmPolicy.OfCommit(shell));
        CrmWording.Print(shell.Reporter, findings);
        return errors.Count == 0 && findings.All(finding => finding.Severity != ReportSeverity.Error);
    }

    /// <summary>Warns of what the draft adds, for a change that crmsh would write without a check.</summary>
    /// <returns>The errors with which the command fails after its write, because it has missed its purpose.</returns>
    public static List<Report> Warn(CrmShell shell)
    {
        var findings = Check(shell, shell.Draft.Original, CrmPolicy.Unchecked).Distinct().ToLookup(WishChecks.IsFailure);
        foreach (var finding in findings[false]) shell.Reporter.Remark(finding);
        return [.. findings[true].Select(finding => finding with { Severity = ReportSeverity.Error })];
    }

    /// <summary>Warns of the values that a draft without changes repeats, and that others override.</summary>
    public static void WarnOfOverridden(CrmShell shell)
    {
        foreach (var finding in new WishChecks(shell.Context.Now).Check(shell.Draft.Cib)) shell.Reporter.Remark(finding);
    }

    /// <summary>
    /// Refuses the draft by <see cref="CheckPolicy.Strict"/>, whatever the user's preferences for crm are.
    /// </summary>
    /// <exception cref="CommandFailure">There are errors.</exception>
    public static void RequireStrictly(CrmShell shell, bool isForced)
    {
        var findings = Check(shell, shell.Draft.Original, isForced ? CheckPolicy.Strict.Forced() : CheckPolicy.Strict)
            .Distinct().ToLookup(finding => finding.Severity == ReportSeverity.Error);
        foreach (var warning in findings[false]) shell.Reporter.Remark(warning);
        if (findings[true].Any()) throw new CommandFailure([.. findings[true]]);

        var errors = WholeErrors(shell, out var conforms);
        if (errors.Count == 0) return;
        if (!conforms) throw new CommandFailure(errors);
        if (!isForced) throw new CommandFailure(errors.ConvertAll(WithForceHint));
        errors.ForEach(shell.Reporter.Remark);
    }

    // The hint continues the sentence, and some of Pacemaker's texts end with a full stop.
    private static Report WithForceHint(Report error) =>
        error.AsForceable() with { Message = error.Message with { Text = error.Message.Text.TrimEnd('.') } };

    private static IReadOnlyList<Report> Check(CrmShell shell, XDocument? before, CheckPolicy policy) =>
        ConfigurationChecks.Check(before, shell.Draft.Cib, shell.Agents.Host, policy);

    /// <summary>What the schema and the scheduler have against the draft.</summary>
    private static List<Report> WholeErrors(CrmShell shell, out bool conforms)
    {
        var fitted = new XDocument(shell.Draft.Cib);
        SchemaFit.Apply(shell.Draft.Original, fitted);
        var document = CibDocument.FromRoot(new XElement(fitted.Root!));

        // A cluster without resources has nothing that a missing fence device would keep from starting.
        var problems = CibVerification.Check(document, shell.Context.Now, needsFencing: CibTree.Resources(fitted).Any())
            .Where(problem => problem.Severity == CibSeverity.Error && !IsFoundByChecks(problem))
            .Select(problem => problem with { Line = 0 }).ToList();
        conforms = problems.Count == 0 || CibValidator.Conforms(document);

        // crmsh commits operations and dates that have no effect, and its scripts have some.
        var isLenient = conforms && !shell.IsStrict;
        var tolerated = problems.ToLookup(problem => isLenient && problem.Element is "op" or "date_expression");
        foreach (var problem in tolerated[true]) shell.Reporter.Remark(problem.ToReport());
        return [.. tolerated[false].Select(problem => problem.ToReport())];
    }

    private static bool IsFoundByChecks(CibProblem problem) =>
        problem.Cause is { } cause && CheckPolicy.Strict.Table.ContainsKey(cause.Code);
}
