namespace Mainstay.Operations.Hosts;

/// <summary>Announces each step of a command. After a failure or a signal, it says how to go on.</summary>
/// <param name="session">Takes the progress.</param>
/// <param name="remedy">The state that an unfinished step leaves, and the command that continues.</param>
internal sealed class RepeatableSteps(HostSession session, Message remedy)
{
    /// <summary>Takes a step. A signal ends the command before the next one.</summary>
    public void Take(Message title, Action step)
    {
        try
        {
            session.Context.Cancellation.ThrowIfCancellationRequested();
            session.Emit(new Report(ReportSeverity.Info, title));
            step();
        }
        catch (Exception error) when (error is CommandFailure or HostException or OperationCanceledException)
        {
            throw new CommandFailure([.. Causes(error), new Report(ReportSeverity.Error, remedy)]);
        }
    }

    /// <summary>A signal also ends the programs that the step has started, so their failure is not the cause.</summary>
    private IReadOnlyList<Report> Causes(Exception error) => error switch
    {
        CommandFailure failure when !session.Context.Cancellation.IsCancellationRequested => failure.Reports,
        HostException failure when !session.Context.Cancellation.IsCancellationRequested => [failure.ToReport()],
        _ => [Report.Error("steps-interrupted", "the command was interrupted")],
    };
}
