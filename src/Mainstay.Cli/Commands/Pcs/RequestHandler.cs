using Mainstay.Operations.Changes;

namespace Mainstay.Cli.Commands.Pcs;

/// <summary>A command that acts on the running cluster, in the parts that its preview and its run share.</summary>
/// <param name="Read">Parses the arguments and the options. It may read the CIB, which is a draft in a preview.</param>
/// <param name="Rehearse">Refuses what the run would refuse before its first change. It changes nothing.</param>
/// <param name="Run">Carries the request out, and returns the exit code.</param>
internal sealed record RequestHandler(
    Func<PcsSession, IReadOnlyList<string>, StepRequest> Read,
    Action<PcsSession, StepRequest> Rehearse,
    Func<PcsSession, StepRequest, int> Run)
{
    /// <summary>Whether the run is refused while the user works on a file or a shadow copy.</summary>
    public bool NeedsLiveCib { get; init; }

    /// <summary>The handler for one type of request.</summary>
    public static RequestHandler Of<T>(
        Func<PcsSession, IReadOnlyList<string>, T> read, Action<PcsSession, T> rehearse, Func<PcsSession, T, int> run)
        where T : StepRequest =>
        new(read, (session, request) => rehearse(session, (T)request), (session, request) => run(session, (T)request));

    /// <summary>Runs the command, and returns the exit code.</summary>
    public int ReadAndRun(PcsSession session, IReadOnlyList<string> args)
    {
        if (NeedsLiveCib) session.RequireLive();
        session.Request = Read(session, args);
        return Run(session, session.Request);
    }
}
