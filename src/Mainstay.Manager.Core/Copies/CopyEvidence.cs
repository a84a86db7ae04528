namespace Mainstay.Manager.Core;

/// <summary>What a result says about the copy of its resource on its node.</summary>
internal enum CopyNews
{
    /// <summary>Nothing, as after a failed probe or a failed stop.</summary>
    None,

    /// <summary>There is no copy.</summary>
    Gone,

    /// <summary>There may be a copy, in the role that was known before.</summary>
    MayBeActive,

    /// <summary>There is a copy, and it is not promoted.</summary>
    Unpromoted,

    /// <summary>There is a copy, and it may be promoted.</summary>
    Promoted,
}

/// <summary>Reads results as evidence for the table of <see cref="PossibleCopies"/>.</summary>
internal static class CopyEvidence
{
    private const int Done = 0;
    private const int AgentMissing = 7;

    private const int Running = 0;
    private const int InvalidParameter = 2;
    private const int NotInstalled = 5;
    private const int NotRunning = 7;
    private const int Promoted = 8;
    private const int FailedPromoted = 9;
    private const int Degraded = 190;
    private const int DegradedPromoted = 191;

    /// <param name="record">The result.</param>
    /// <param name="isIgnored">Whether the administrator has said with <c>on-fail=ignore</c> that a failure counts as a success.</param>
    public static CopyNews Of(OperationRecord record, bool isIgnored)
    {
        var isSuccess = isIgnored || !ReplicatedState.IsFailed(record);
        return record switch
        {
            { Operation: "stop" } => isSuccess ? CopyNews.Gone : CopyNews.None,
            { Operation: "demote" } => isSuccess ? CopyNews.Unpromoted : CopyNews.None,
            { Operation: "promote" } => CopyNews.Promoted,
            { Operation: "monitor" } => OfMonitor(record),
            _ => LocalRest.Begins(record.Operation) ? CopyNews.MayBeActive : CopyNews.None,
        };
    }

    /// <summary>Whether a probe has said if the resource runs.</summary>
    public static bool IsAnswer(int status, int exitCode) =>
        status == Done && exitCode is Running or NotRunning or Promoted or Degraded or DegradedPromoted;

    /// <summary>
    /// Whether the last action of a history is a probe that has not found the resource stopped. Another probe would say the same.
    /// </summary>
    public static bool EndsWithFinding(ResourceHistory? history)
    {
        var last = history?.Entries.Values.Where(record => record.IntervalMs == 0).MaxBy(record => record.CallId);
        return last is { Operation: "monitor" } && OfMonitor(last) != CopyNews.Gone;
    }

    /// <summary>
    /// A probe is empty where the scheduler takes it for empty, which includes a node that cannot run the agent at all. A monitor
    /// that misses its service is no such proof, because parts of the service may be left until the stop.
    /// </summary>
    private static CopyNews OfMonitor(OperationRecord record) => record switch
    {
        { Status: Done, ExitCode: Running or Degraded } => CopyNews.Unpromoted,
        { Status: Done, ExitCode: Promoted or DegradedPromoted or FailedPromoted } => CopyNews.Promoted,
        { IntervalMs: > 0 } => CopyNews.None,
        { Status: Done, ExitCode: NotRunning } or { ExitCode: NotInstalled or InvalidParameter } or { Status: AgentMissing } =>
            CopyNews.Gone,
        _ => CopyNews.None,
    };
}
