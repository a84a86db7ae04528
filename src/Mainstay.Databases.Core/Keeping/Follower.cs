using static Mainstay.Databases.Core.Keeping.KeeperDecision;

namespace Mainstay.Databases.Core.Keeping;

/// <summary>Keeps a read-only server replicating from the recorded primary, for as long as the primary has all of its changes.</summary>
internal sealed class Follower
{
    private const long ComparisonIntervalMs = 5000;
    private const long RetryPauseMs = 1000;
    private const long TolerableGapMs = 5000;
    private const int TriesWithoutLog = 3;

    private readonly Drainer _drainer = new();
    private readonly ConditionTimer _gap = new();
    private readonly ConditionTimer _steady = new();
    private readonly ConditionTimer _switchover = new();
    private KeeperStep.Compare? _running;
    private Verdict? _verdict;
    private long? _lastFollow;
    private int _tries;

    public void NoteComparison(long now, KeeperStep.Compare step, CopyRelation? relation, Message? failure)
    {
        if (!ReferenceEquals(step, _running)) return;
        _running = null;
        _verdict = new Verdict(step, now, relation, failure);
    }

    public KeeperDecision Decide(KeeperView view, Rebuilder rebuilder)
    {
        var server = view.Server;
        var hasGap = _gap.HasLasted(!server.IsReceiving && view.ServingPrimary is not null, view.Now, TolerableGapMs);
        if (_steady.HasLasted(server.IsReceiving, view.Now, TolerableGapMs)) _tries = 0;
        var isAbandoned = IsSwitchoverAbandoned(view);
        var phase = server.Source is null ? KeeperPhase.Waiting : KeeperPhase.Following;
        if (view.Record is not { } record) return Of(phase);
        if (record.Candidate is { } candidate)
        {
            var report = new KeeperReport(KeeperPhase.Waiting) { Vote = Ballot.VoteOf(view, record) };
            var isUrgent = view.ReportOf(candidate)?.Phase == KeeperPhase.Promoting && !server.IsDrained;
            return new KeeperDecision(report, _drainer.Step(view, hurries: true)) { IsUrgent = isUrgent };
        }

        if (record.Primary == view.Node && isAbandoned) return Of(phase, new KeeperStep.WriteRecord(record with { Successor = null }));
        if (record.Primary == view.Node) return AwaitPromotion(view, record);
        if (view.ServingPrimary is null) return Of(phase);
        if (_verdict?.Step.Generation != record.Generation) _verdict = null;
        var isAttached = server.Source == new ReplicationSource(record.Primary, Acknowledges: true) && record.SuspectOf(view.Node) is null;
        if (isAttached && server.Fault == ReplicationFault.None && _verdict?.Relation is null or CopyRelation.Contained)
        {
            var problem = hasGap ? KeeperProblems.NotReceiving(record.Primary, server.Error) : null;
            return Stuck(phase, problem, Compare(view, record, ComparisonIntervalMs));
        }

        if (view.IsUnmanaged) return Stuck(KeeperPhase.Waiting, KeeperProblems.Unmanaged);
        return server.IsDrained ? Attach(view, record, rebuilder) : Drain(view);
    }

    /// <summary>A switchover to this node starts no timer, because that would still run at the node's next demotion.</summary>
    private bool IsSwitchoverAbandoned(KeeperView view)
    {
        var awaitsSuccessor = view.Record is { Successor: { } successor } && successor != view.Node;
        return _switchover.HasLasted(awaitsSuccessor, view.Now, PrimaryRole.SwitchoverLimitMs);
    }

    private KeeperDecision AwaitPromotion(KeeperView view, DatabaseRecord record)
    {
        if (!view.Server.IsDrained) return Of(KeeperPhase.Starting, _drainer.Step(view, hurries: true)) with { IsUrgent = true };
        return record.FitsPrimary(view.Server.Applied) ? Of(KeeperPhase.Waiting) : Stuck(KeeperPhase.Held, KeeperProblems.OlderData);
    }

    /// <summary>A change of the source drops what was received and not applied, so the server applies that first.</summary>
    private KeeperDecision Drain(KeeperView view)
    {
        _verdict = null;
        _running = null;
        var step = _drainer.Step(view, hurries: false);
        return view.Server.Fault == ReplicationFault.CannotApply
            ? Stuck(KeeperPhase.Held, KeeperProblems.CannotApply(view.Server.Error), view.Server.Source is null ? null : step)
            : Of(KeeperPhase.Waiting, step) with { IsUrgent = true };
    }

    private KeeperDecision Attach(KeeperView view, DatabaseRecord record, Rebuilder rebuilder)
    {
        var own = view.Server.Applied;
        var hold = Stuck(KeeperPhase.Held, KeeperProblems.Diverged, new KeeperStep.NoteCopy(CopyState.Diverged));
        if (record.SuspectOf(view.Node) is { } suspect)
        {
            var fits = suspect.Fork?.Contains(own) == true && !(suspect.WasPrimary && LocalWriteWatch.MayHaveReusedNumber(view));
            if (fits) return Of(KeeperPhase.Waiting, new KeeperStep.WriteRecord(record.Clear(view.Node)));
            return suspect.Surplus == SurplusKind.Unknown ? hold : rebuilder.Request(view, RebuildNeed.Surplus);
        }

        if (_verdict?.Step.Own.Contains(own) != true) _verdict = null;
        switch (_verdict?.Relation)
        {
            case null:
                return Stuck(KeeperPhase.Waiting, _verdict?.Failure, Compare(view, record, RetryPauseMs));
            case CopyRelation.HasSurplus:
                return hold;
            case CopyRelation.Contained when view.StartsSinceRole > 0 && LocalWriteWatch.MayHaveReusedNumber(view):
                return rebuilder.Request(view, RebuildNeed.Surplus);
            case CopyRelation.LogGone:
            case CopyRelation.Contained when view.Server.Fault == ReplicationFault.LogGone && _tries >= TriesWithoutLog:
                return rebuilder.Request(view, RebuildNeed.LogGone);
            case CopyRelation.Contained when view.Now - _lastFollow < RetryPauseMs:
                return Stuck(KeeperPhase.Following, KeeperProblems.NotReceiving(record.Primary, view.Server.Error));
            default:
                _lastFollow = view.Now;
                _tries++;
                return Of(KeeperPhase.Following, new KeeperStep.Follow(new ReplicationSource(record.Primary, Acknowledges: true)));
        }
    }

    private KeeperStep.Compare? Compare(KeeperView view, DatabaseRecord record, long pauseMs)
    {
        if (_running?.Generation == record.Generation || view.Now - _verdict?.Time < pauseMs) return null;
        _running = new KeeperStep.Compare(record.Primary, record.Generation, view.Server.Applied);
        return _running;
    }

    private sealed record Verdict(KeeperStep.Compare Step, long Time, CopyRelation? Relation, Message? Failure);
}
