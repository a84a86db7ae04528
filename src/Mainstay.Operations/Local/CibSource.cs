using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;

namespace Mainstay.Operations.Local;

/// <summary>
/// The one door to the CIB: a file, a shadow copy, or the running cluster. A command changes it either by single operations
/// (<see cref="Load"/>, <see cref="Apply"/>), which many agents can do at once, or as a whole (<see cref="Read"/>, <see cref="Write"/>),
/// which is refused where another change came between.
/// </summary>
public abstract class CibSource
{
    /// <summary>The exit code of a write that is refused because somebody else has written since its read.</summary>
    public const int OvertakenExitCode = (int)CibCode.Old;

    // In each round one of the competing writers succeeds, so this is far more than all writers of a cluster need.
    private static readonly RetryPolicy s_retry = new(AttemptsMax: 100, PauseMax: TimeSpan.FromMilliseconds(250));

    /// <summary>The file or shadow copy; null for the running cluster.</summary>
    public virtual string? FilePath => null;

    /// <summary>Whether this is the running cluster.</summary>
    public bool IsLive => FilePath is null;

    /// <summary>
    /// Whether its nodes are all that there are: it is the running cluster, or a draft that is about to be written to it.
    /// </summary>
    public virtual bool KnowsNodes => IsLive;

    /// <summary>Whether this is a shadow copy.</summary>
    public bool IsShadow { get; private init; }

    /// <summary>The file named, else <c>CIB_shadow</c>, else <c>CIB_file</c>, else the cluster (spec/cli-crm.md section 2).</summary>
    /// <param name="context">The tool's context.</param>
    /// <param name="file">A file that the command line names.</param>
    /// <param name="ignoreShadow">Whether a shadow copy is left aside.</param>
    /// <param name="user">The user to act as on the running cluster; absent = the one in <c>CIB_user</c>, else the caller.</param>
    public static CibSource Of(OperationContext context, string? file = null, bool ignoreShadow = false, string? user = null)
    {
        if (file is { Length: > 0 }) return new CibFileSource(context, file);
        if (!ignoreShadow && ShadowCopies.Active(context) is { } shadow)
        {
            return new CibFileSource(context, Path.Combine(ShadowCopies.Folder(context), $"shadow.{shadow}")) { IsShadow = true };
        }

        return context.Environment("CIB_file") is { Length: > 0 } named
            ? new CibFileSource(context, named)
            : context.StandIn<CibSource>() ?? new CibLiveSource(context, user);
    }

    /// <summary>Runs an attempt until its write is not overtaken.</summary>
    /// <param name="attempt">Reads the CIB, changes it and writes it. It gets its number, from 1.</param>
    /// <param name="mayRepeat">Whether the attempt that has just been overtaken may be made again. By default it may.</param>
    /// <param name="clock">Times the pauses between the attempts.</param>
    /// <exception cref="CommandFailure">Others were quicker every time.</exception>
    public static T RetryOvertaken<T>(Func<int, T> attempt, Func<bool>? mayRepeat = null, TimeProvider? clock = null)
    {
        try
        {
            // A rollback must go on after its caller has given up. Any other attempt notices that at its next read.
            return s_retry.Run(new Waiter(clock ?? TimeProvider.System, CancellationToken.None), attempt, IsRepeatable);
        }
        catch (Exception error) when (IsRepeatable(error))
        {
            throw CommandFailure.Of(
                "change-overtaken",
                $"other changes to the configuration interfered {s_retry.AttemptsMax:tries} times: try again later",
                exitCode: OvertakenExitCode);
        }

        bool IsRepeatable(Exception error) => IsOvertaken(error) && mayRepeat?.Invoke() != false;
    }

    /// <summary>Whether a report says that <see cref="RetryOvertaken"/> has given up.</summary>
    public static bool IsEndOfRetries(Report report) => report.Code == "change-overtaken";

    /// <summary>Edits a copy of the present CIB and writes it. The edit is made again if another writer was quicker.</summary>
    /// <returns>The CIB that the stored edit was based on.</returns>
    /// <exception cref="CommandFailure">The write was refused.</exception>
    public XDocument Edit(Action<XDocument> edit) => Rewrite(present =>
    {
        var draft = new XDocument(present);
        edit(draft);
        return draft;
    });

    /// <summary>Like <see cref="Edit"/>, for a function that leaves the present CIB unchanged and returns the next one.</summary>
    public XDocument Rewrite(Func<XDocument, XDocument> change) => RetryOvertaken(_ =>
    {
        var present = Read();
        Write(present, change(present));
        return present;
    });

    /// <summary>Reads the whole CIB, status included.</summary>
    /// <exception cref="CommandFailure">It cannot be read; the message names the file or socket.</exception>
    public abstract XDocument Read();

    /// <summary>Reads the whole CIB for the scheduler, which is quicker where the recorded operations stay text.</summary>
    /// <exception cref="CommandFailure">It cannot be read.</exception>
    public virtual CibDocument ReadForPlanning() => CibDocument.FromRoot(new XElement(Read().Root!));

    /// <summary>Reads the CIB from which the cluster would plan. It must never be written back.</summary>
    /// <exception cref="CommandFailure">It cannot be read.</exception>
    public virtual CibDocument ReadForPrediction() => ReadForPlanning();

    /// <summary>Like <see cref="ReadForPrediction"/>, with the errors of <see cref="Load"/>.</summary>
    public virtual CibLoad LoadForPrediction() => Load();

    /// <summary>Gives a CIB that came from this source, and may have been edited, the status from which the cluster would plan.</summary>
    /// <returns>A copy; the same document if the status needs no change.</returns>
    public virtual XDocument WithStatusForPrediction(XDocument cib) => cib;

    /// <summary>Writes a changed CIB.</summary>
    /// <param name="original">The document as <see cref="Read"/> gave it: what the change is based on.</param>
    /// <param name="changed">The document to be.</param>
    /// <exception cref="CommandFailure">It was refused or cannot be written.</exception>
    public abstract void Write(XDocument original, XDocument changed);

    /// <summary>Reads the CIB for single operations.</summary>
    public abstract CibLoad Load();

    /// <summary>Reads at least the options, the defaults, the nodes and one resource, for single operations on those.</summary>
    /// <param name="resource">The id of the resource; null for none.</param>
    public virtual CibLoad LoadExcerpt(string? resource) => Load();

    /// <summary>What a user may read of it; the manager has filtered its answer already.</summary>
    /// <param name="document">The CIB as read.</param>
    /// <param name="user">The user to act as; absent = the caller.</param>
    /// <returns>The readable part, or <see langword="null"/> if there is none.</returns>
    public virtual CibDocument? Readable(CibDocument document, string? user) => document;

    /// <summary>Changes the CIB.</summary>
    /// <param name="document">The CIB as read.</param>
    /// <param name="request">The change.</param>
    /// <param name="user">The user to act as; absent = the caller.</param>
    public CibResult Apply(CibDocument document, CibRequest request, string? user) =>
        CibXml.CheckPrintable(request.Input) is { } problem
            ? new CibResult(CibCode.BadXml, document) { Reason = problem.Message }
            : Change(document, request, user);

    /// <summary>A context in which <see cref="Of"/> gives <paramref name="source"/>, whatever the environment says.</summary>
    protected static TContext Replace<TContext>(TContext context, CibSource source)
        where TContext : OperationContext =>
        (TContext)context.With(name => name is "CIB_file" or "CIB_shadow" ? null : context.Environment(name), source);

    /// <inheritdoc cref="Apply"/>
    protected abstract CibResult Change(CibDocument document, CibRequest request, string? user);

    // A loop that has given up is not begun again by a loop around it.
    private static bool IsOvertaken(Exception error) => error switch
    {
        CommandFailure { ExitCode: OvertakenExitCode } failure => !failure.Reports.Any(IsEndOfRetries),
        ApiException refusal => refusal.Problem.Code == ApiCodes.VersionConflict,
        _ => false,
    };
}
