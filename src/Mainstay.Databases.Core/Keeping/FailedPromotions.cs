namespace Mainstay.Databases.Core.Keeping;

/// <summary>
/// Promotions that have failed. Each ends the keeper, and the manager would promote the next one at once. So the node remembers them,
/// and has no score for a pause that grows. That also gives another member its turn.
/// </summary>
/// <param name="Count">How many there were in a row.</param>
/// <param name="Time">The monotonic time of the last one.</param>
/// <param name="Reason">Why it has failed.</param>
public sealed record FailedPromotions(int Count, long Time, Message Reason)
{
    private const long PauseMaxMs = 60_000;

    /// <summary>Whether the server was at fault, and not the election.</summary>
    public bool IsOfServer { get; init; }

    private long PauseMs => Math.Min(2000L << Math.Min(Count, 10), PauseMaxMs);

    internal static FailedPromotions After(KeeperView view, Message reason) =>
        new((view.FailedPromotions?.Count ?? 0) + 1, view.Now, reason) { IsOfServer = view.Server.State != ServerState.ReadOnly };

    /// <summary>Changes the report of a node that is not promoted. Its vote stays, so that another member can win.</summary>
    internal KeeperDecision Restrain(KeeperView view, KeeperDecision decision)
    {
        var report = decision.Report;
        var isConcerned = view.ServingPrimary is null && (report.CanVote() || report.Phase == KeeperPhase.Starting);
        if (!isConcerned || view.Now - Time >= PauseMs) return decision;

        // The other members have a score only while this one looks able to vote, unless an election is open anyway.
        var holdsOthersUp = view.Record is not { } record || (record.Candidate is null && record.Primary != view.Node);
        var phase = holdsOthersUp || !IsOfServer ? report.Phase : KeeperPhase.Failing;
        return decision with { Report = report with { Phase = phase, Score = null, Problem = KeeperProblems.PromotionFailed(Reason) } };
    }
}
