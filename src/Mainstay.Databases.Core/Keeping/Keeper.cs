using static Mainstay.Databases.Core.Keeping.KeeperDecision;

namespace Mainstay.Databases.Core.Keeping;

/// <summary>
/// The rules for one copy of a database (docs/internals/databases.md). The shell observes, asks for a decision, publishes its
/// report, carries out its step, and begins again. Safety rests on the record and the observation, so a new keeper can take over.
/// </summary>
/// <param name="wasPromoted">Whether the node has the promoted role when this keeper begins.</param>
public sealed class Keeper(bool wasPromoted)
{
    private const long RetryPauseMs = 500;

    private readonly ServerSupervision _supervision = new();
    private readonly Rebuilder _rebuilder = new();
    private readonly StandbyScore _score = new();
    private readonly DataWatch _watch = new();
    private Follower _follower = new();
    private LocalWriteWatch _localWrites = new();
    private PrimaryRole? _primary;
    private Candidacy? _candidacy;
    private KeeperReport _report = new(KeeperPhase.Starting);
    private (Type Kind, Message Reason, long Time)? _failure;
    private bool _ownsRecord;
    private bool _hasServed;

    /// <summary>Whether the node has had the promoted role, and its server has not been demoted since.</summary>
    public bool MayAcceptWrites { get; private set; } = wasPromoted;

    /// <summary>How well the node suits the address for readers; null if its data may be old. The primary is the last choice.</summary>
    public int? ReadersScore => _report switch
    {
        { Phase: KeeperPhase.Primary } => 1,
        _ => _report.CanVote() && _score.HasCaughtUp ? KeeperScores.CaughtUp : null,
    };

    /// <summary>Decides on the report and the next step.</summary>
    public KeeperDecision Decide(KeeperView view)
    {
        _watch.Observe(view, _report.Phase);
        _localWrites.Observe(view.Server, MayAcceptWrites || view.IsPromoted);
        var decision = Choose(view with { IsDataWatched = _watch.IsUnbroken });
        if (_failure is var (kind, reason, time) && decision.Step?.GetType() == kind)
        {
            var step = view.Now - time < RetryPauseMs ? null : decision.Step;
            decision = new KeeperDecision(decision.Report with { Problem = reason }, step);
        }

        _report = decision.Report with { Crashes = _supervision.Crashes };
        return decision with { Report = _report };
    }

    /// <summary>A step has ended, or a background step has begun. A failed step may still have had its effect.</summary>
    public void NoteStep(long now, KeeperStep step, Message? failure)
    {
        // However late such a write arrives, it contradicts no rule of the server.
        if (step is KeeperStep.WriteRecord { RecordsOnlyProgress: true }) return;
        if (step is KeeperStep.WriteRecord) _ownsRecord = failure is null;
        else _failure = failure is null ? null : (step.GetType(), failure, now);
        if (step is KeeperStep.Demote && failure is null) MayAcceptWrites = false;
        if (step is KeeperStep.Follow or KeeperStep.Promote) _localWrites = new LocalWriteWatch();
        if (step is KeeperStep.Start && failure is null) _localWrites.NoteStart();
        _supervision.NoteStep(step);
    }

    /// <summary>A comparison has ended, with a relation or a failure.</summary>
    public void NoteComparison(long now, KeeperStep.Compare step, CopyRelation? relation, Message? failure) =>
        _follower.NoteComparison(now, step, relation, failure);

    /// <summary>A rebuild has ended.</summary>
    public void NoteRebuild(long now, Message? failure)
    {
        _rebuilder.NoteEnd(now, failure);
        _follower = new Follower();
        if (failure is null) _localWrites = new LocalWriteWatch();
    }

    private KeeperDecision Choose(KeeperView view)
    {
        var state = view.Server.State;
        if (state is ServerState.Stopped or ServerState.ReadOnly) _primary = null;
        if (!view.IsPromoted || state is ServerState.Stopped or ServerState.Writable) _candidacy = null;
        if (view is { Copy: CopyState.Diverged, Record: { } record } && record.Primary == view.Node) return AcceptOwnChanges(view, record);
        if (view.IsPromoted && ReasonAgainstRole(view) is { } reason) return Of(KeeperPhase.Stopped, new KeeperStep.Fail(reason));
        if (view.Copy == CopyState.Unprepared) return Stuck(KeeperPhase.Held, KeeperProblems.Unprepared);
        if (_rebuilder.Continue(view) is { } rebuilding) return rebuilding;
        MayAcceptWrites |= view.IsPromoted;
        if (view.IsPromoted) return CountFailure(view, AsPrimary(view));

        // A server that recovers or hangs now could accept writes in a moment, so it is demoted whatever its state.
        if (MayAcceptWrites) return Of(KeeperPhase.Starting, new KeeperStep.Demote());

        // Only an administrator can have promoted a server in maintenance.
        if (state == ServerState.Writable && view.Copy is not (CopyState.Missing or CopyState.Replaced) && !view.Server.IsForeign)
        {
            var isLeftAlone = view.IsUnmanaged && view.Record?.Primary != view.Node;
            return isLeftAlone ? Stuck(KeeperPhase.Held, KeeperProblems.Writable) : Of(KeeperPhase.Starting, new KeeperStep.Demote());
        }

        var decision = AsStandby(view);
        decision = decision.WithScore(decision.Report.CanVote() ? _score.Of(view) : null);
        return view.FailedPromotions?.Restrain(view, decision) ?? decision;
    }

    /// <summary>The primary's changes count. If its server has run outside the cluster, no member may have some of its commits.</summary>
    private static KeeperDecision AcceptOwnChanges(KeeperView view, DatabaseRecord record)
    {
        KeeperStep step = record.Members.Count > 0
            ? new KeeperStep.WriteRecord(record with { Members = [] })
            : new KeeperStep.NoteCopy(CopyState.Complete);
        return Of(KeeperPhase.Starting, step).WithScore(view.IsPromoted ? KeeperScores.Promoted : null);
    }

    private static Message? ReasonAgainstRole(KeeperView view)
    {
        if (view.Copy == CopyState.Replaced) return KeeperProblems.OlderData;
        if (view.Copy != CopyState.Complete) return KeeperProblems.NotComplete;
        if (view.Record is not { } record || record.Primary == view.Node) return null;
        if (view.Server.State == ServerState.Writable) return KeeperProblems.OtherPrimary(record.Primary);
        return record.IsMember(view.Node) && !record.IsReleased ? null : KeeperProblems.NotComplete;
    }

    private KeeperDecision CountFailure(KeeperView view, KeeperDecision decision) => decision.Step is KeeperStep.Fail failure && !_hasServed
        ? decision with { Step = failure with { Promotions = FailedPromotions.After(view, failure.Reason) } }
        : decision;

    private KeeperDecision AsPrimary(KeeperView view)
    {
        if (_supervision.Decide(view, _report) is { } trouble) return trouble.WithScore(KeeperScores.Promoted);
        if (view.Server.State == ServerState.Writable)
        {
            _hasServed = true;
            if (_primary?.IsOutdated(view) != false) _primary = new PrimaryRole(view.Now);
            return _primary.Decide(view, _ownsRecord);
        }

        if (view.IsUnmanaged) return Of(KeeperPhase.Waiting).WithScore(KeeperScores.Promoted);
        _candidacy ??= new Candidacy();
        return _candidacy.Decide(view, _ownsRecord).WithScore(KeeperScores.Promoted) with { IsUrgent = true };
    }

    private KeeperDecision AsStandby(KeeperView view)
    {
        var record = view.Record;
        _hasServed = false;
        if (view.ServingPrimary is not null && record!.OrderOf(view.Node) is not null) return _rebuilder.Request(view, RebuildNeed.Order);
        if (view.Copy == CopyState.Missing) return _rebuilder.Request(view, RebuildNeed.NoData);
        if (view.Copy == CopyState.Replaced) return ReplacedData.Decide(view, _rebuilder);
        if (_supervision.Decide(view, _report) is { } trouble) return trouble;
        if (view.Copy == CopyState.Diverged)
        {
            return Stuck(KeeperPhase.Held, KeeperProblems.Diverged, view.Server.Source is null ? null : new KeeperStep.Detach(false));
        }

        return _localWrites.HasSeenWrite && record?.SuspectOf(view.Node) is not null
            ? Stuck(KeeperPhase.Held, KeeperProblems.Diverged, new KeeperStep.NoteCopy(CopyState.Diverged))
            : _follower.Decide(view, _rebuilder);
    }
}
