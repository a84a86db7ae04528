namespace Mainstay.Databases.Core.Keeping;

/// <summary>
/// Gives a standby a score while its promotion would succeed. Safety does not depend on it, because the election decides.
/// </summary>
internal sealed class StandbyScore
{
    /// <summary>When all nodes start together, the recorded primary gets this much time for its recovery.</summary>
    private const long HeadStartMs = 15_000;

    private long? _born;
    private bool _hasSeenPrimary;
    private ServerSurvey? _survey;
    private int? _last;

    /// <summary>What the last primary has said about this node.</summary>
    public bool HasCaughtUp { get; private set; }

    public int? Of(KeeperView view)
    {
        // The record is unknown for a moment after each change of the membership. Plans should not change because of that.
        if (view.Record is { } record) _last = Judge(view, record);
        return _last;
    }

    private int? Judge(KeeperView view, DatabaseRecord record)
    {
        _born ??= view.Now;
        if (view.ServingPrimary is { } primary)
        {
            _hasSeenPrimary = true;
            HasCaughtUp = primary.LagOf(view.Node) is { HasCaughtUp: true };

            // A survey compares the server with its primary, so the result stays once that is lost.
            _survey = view.Survey;
        }

        var isRecorded = record.Primary == view.Node;
        if (!isRecorded && (!record.IsMember(view.Node) || record.IsReleased)) return null;
        if (view.Server.IsDiskFull && (!isRecorded || view.Peers.Any(peer => peer.Report?.Score is not null))) return null;
        if (record.Candidate is { } candidate) return InElection(view, record, candidate);
        if (isRecorded) return record.Successor is null ? KeeperScores.RecordedPrimary : null;
        var isPossible = view.ServingPrimary is null ? MayReplacePrimary(view, record) : HasCaughtUp;
        if (!isPossible || view.Server.Fault == ReplicationFault.CannotApply) return null;
        if (record.Successor == view.Node) return KeeperScores.Successor;
        if (!HasCaughtUp || _survey?.MayLackRows() == true) return KeeperScores.Behind;
        return _survey?.HasReservation() == true ? KeeperScores.WithReservation : KeeperScores.CaughtUp;
    }

    private bool MayReplacePrimary(KeeperView view, DatabaseRecord record)
    {
        var primary = view.ReportOf(record.Primary);
        if (primary?.CanVote() == true) return true;
        var mayRecover = !_hasSeenPrimary && !view.IsDown(record.Primary) && primary?.Phase != KeeperPhase.Held;
        if (mayRecover && view.Now - _born < HeadStartMs) return false;
        return record.Members.All(node => node == view.Node || view.ReportOf(node)?.CanVote() == true);
    }

    /// <summary>An election stays open after a failed promotion. The next one should go to a node that needs nothing more.</summary>
    private static int? InElection(KeeperView view, DatabaseRecord record, string candidate)
    {
        if (view.ReportOf(candidate)?.Phase == KeeperPhase.Promoting || !view.Server.IsDrained) return null;
        var ballot = new Ballot(view, record);
        var own = view.Server.Applied;
        if (ballot.Proves(own)) return record.Primary == view.Node ? KeeperScores.RecordedPrimary : KeeperScores.CaughtUp;
        var canFetch = ballot.Votes.Values.Any(vote => vote.IsApplied && vote.Position.Contains(own) && ballot.Proves(vote.Position));
        return canFetch ? KeeperScores.Behind : null;
    }
}
