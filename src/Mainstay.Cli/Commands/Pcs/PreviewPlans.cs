using Mainstay.Operations.Changes;

namespace Mainstay.Cli.Commands.Pcs;

/// <summary>Runs the checks of a command, and changes nothing. The information that it emits becomes part of the plan.</summary>
/// <returns>What the scheduler can play through.</returns>
internal delegate StepRequest PreviewPlan(PcsSession session, IReadOnlyList<string> args);

/// <summary>Makes the plan of a command out of the command itself.</summary>
internal static class PreviewPlans
{
    /// <summary>For a command that changes only the CIB when it works on a copy.</summary>
    public static PreviewPlan OnDraft(Func<PcsSession, IReadOnlyList<string>, int> run) => (session, args) => new EditStep(draft =>
    {
        // A draft has no cluster to wait for.
        var options = new PcsOptions(session.Options.Words, session.Options.Given.Where(option => option.Key != "wait"));
        using var onDraft = new PcsSession(draft.For(session.Context), options);
        var exitCode = run(onDraft, args);
        if (exitCode != 0) throw CommandFailure.Of("preview-command-fails", "the command would fail", exitCode: exitCode);
    });

    /// <summary>Like <see cref="OnDraft"/>, for a command that also changes hosts when it works on the running cluster.</summary>
    public static PreviewPlan PartlyOnDraft(Func<PcsSession, IReadOnlyList<string>, int> run) =>
        (session, args) => new UnpredictedStep(OnDraft(run)(session, args));

    /// <summary>For a command that always asks for confirmation before its first change.</summary>
    public static PreviewPlan UntilQuestion(Func<PcsSession, IReadOnlyList<string>, int> run) => (session, args) =>
    {
        session.EndsAtQuestion = true;
        try
        {
            run(session, args);
        }
        catch (QuestionReachedException question)
        {
            session.Emit(new Report(ReportSeverity.Warning, question.Warning));
        }

        return new UnpredictedStep();
    };
}
