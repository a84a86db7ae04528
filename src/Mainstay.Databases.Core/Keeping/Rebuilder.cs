using static Mainstay.Databases.Core.Keeping.KeeperDecision;

namespace Mainstay.Databases.Core.Keeping;

/// <summary>Why a copy cannot simply follow the primary.</summary>
internal enum RebuildNeed
{
    Order,
    NoData,
    LogGone,
    Surplus,
}

/// <summary>
/// Decides when a node may replace its data. The node must be neither the primary nor a member, the primary must be serving, and no
/// other node may be rebuilding. A successful change of the record proves all of that.
/// </summary>
internal sealed class Rebuilder
{
    private const long FirstPauseMs = 2000;
    private const long PauseMaxMs = 300_000;

    private KeeperStep.Rebuild? _running;
    private long? _generation;
    private bool _isClaiming;
    private bool _hasSucceeded;
    private (Message Reason, long Until)? _failure;
    private long _pauseMs = FirstPauseMs;
    private RebuildOrder? _order;

    public void NoteEnd(long now, Message? failure)
    {
        _running = null;
        _hasSucceeded = failure is null;
        _failure = failure is null ? null : (failure, now + _pauseMs);
        _pauseMs = failure is null ? FirstPauseMs : Math.Min(_pauseMs * 2, PauseMaxMs);
    }

    /// <summary>Watches a running rebuild, and tidies the record after one. Returns null if there is nothing to do.</summary>
    public KeeperDecision? Continue(KeeperView view)
    {
        var record = view.Record;
        if (_running is { } job)
        {
            var isVoid = record is not null && (record.Generation != _generation || record.Rebuilding != view.Node);
            return Of(PhaseOf(job), isVoid ? new KeeperStep.CancelRebuild() : null);
        }

        var isClaiming = _isClaiming;
        _isClaiming = false;
        if (record is null || isClaiming) return null;
        if (record.Rebuilding != view.Node)
        {
            _hasSucceeded = false;
            return null;
        }

        // After another election, the new data can be suspect too.
        var next = _hasSucceeded && record.Generation == _generation ? record.Clear(view.Node) : record with { Rebuilding = null };
        return Stuck(KeeperPhase.AwaitingRebuild, _failure?.Reason, new KeeperStep.WriteRecord(next));
    }

    public KeeperDecision Request(KeeperView view, RebuildNeed need)
    {
        if (view.Record is not { } record) return Stuck(KeeperPhase.AwaitingRebuild, KeeperProblems.RecordUnknown);
        if (record.Primary == view.Node) return Stuck(KeeperPhase.Held, KeeperProblems.NoData);
        if (view.ServingPrimary is null) return Stuck(KeeperPhase.AwaitingRebuild, KeeperProblems.NoPrimary);
        if (need != RebuildNeed.Order && !view.Policy.RebuildsAutomatically) return Stuck(KeeperPhase.Held, KeeperProblems.NeedsOrder);
        if (view.IsUnmanaged) return Stuck(KeeperPhase.AwaitingRebuild, KeeperProblems.Unmanaged);

        // An administrator who gives a new order has probably removed the cause of the last failure.
        if (_order != record.OrderOf(view.Node)) _failure = null;
        _order = record.OrderOf(view.Node);
        if (_failure is var (reason, until) && view.Now < until) return Stuck(KeeperPhase.AwaitingRebuild, reason);
        if (record.IsMember(view.Node) || IsOtherRebuilding(view, record)) return Of(KeeperPhase.AwaitingRebuild);
        var job = Plan(view, record, need);
        if (record.Rebuilding != view.Node)
        {
            _isClaiming = true;
            return Of(PhaseOf(job), new KeeperStep.WriteRecord(record with { Rebuilding = view.Node }));
        }

        _running = job;
        _generation = record.Generation;
        return Of(PhaseOf(job), job);
    }

    private static KeeperPhase PhaseOf(KeeperStep.Rebuild job) => job.Rewinds ? KeeperPhase.Rewinding : KeeperPhase.Copying;

    private static bool IsOtherRebuilding(KeeperView view, DatabaseRecord record) =>
        record.Rebuilding is { } other && other != view.Node && !view.IsDown(other) && view.ReportOf(other)?.Phase != KeeperPhase.Stopped;

    private static KeeperStep.Rebuild Plan(KeeperView view, DatabaseRecord record, RebuildNeed need)
    {
        var suspect = record.SuspectOf(view.Node);

        // A change from an origin that the primary has never seen is more than the tail of a lost primary.
        var isWhole = LocalWriteWatch.IsPositionWhole(view);
        var isTail = need == RebuildNeed.Surplus
            && isWhole
            && suspect is { Surplus: SurplusKind.Unacknowledged, Fork: { } fork }
            && fork.KnowsOriginsOf(view.Server.Applied);
        var isExpendable = isTail || (need == RebuildNeed.LogGone && isWhole);
        var fate = OldDataFate.Keep;
        if (isExpendable) fate = record.Members.Count > 0 ? OldDataFate.DeleteIfNeeded : OldDataFate.KeepForNow;
        if (record.OrderOf(view.Node) is { Discards: true }) fate = OldDataFate.DeleteIfNeeded;
        return new KeeperStep.Rebuild(record.Primary, Rewinds: isTail, fate)
        {
            Expendable = isExpendable ? view.Server.Applied : null,
            IsOrdered = need == RebuildNeed.Order,
        };
    }
}
