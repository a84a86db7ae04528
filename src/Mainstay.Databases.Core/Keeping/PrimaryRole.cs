namespace Mainstay.Databases.Core.Keeping;

/// <summary>Looks after a server that accepts writes. For a switchover it gives up its score, and the manager does the rest.</summary>
internal sealed class PrimaryRole
{
    /// <summary>A switchover is given up if the manager has not taken its next step within this time.</summary>
    public const long SwitchoverLimitMs = 15_000;

    /// <summary>After this time, even a commit that was under way is on the disk. It also keeps the changes of the record rare.</summary>
    private const long ServedDelayMs = 60_000;

    /// <summary>The seal usually grows more slowly than this, but twice a second in a maintenance.</summary>
    private const long SealPauseMs = 5000;

    private readonly LagMeter _lags = new();
    private readonly ConditionTimer _yielding = new();
    private readonly LogResetWatch _resets = new();
    private readonly SynchronousSet _set;
    private bool _isPrepared;
    private (LogPosition Position, long Time)? _served;
    private long? _sealTime;

    public PrimaryRole(long now) => _set = new SynchronousSet(_lags, now);

    /// <summary>Whether the role has to begin again, because the positions that it has noted are void.</summary>
    public bool IsOutdated(KeeperView view) => _resets.IsRecorded(view.Record);

    public KeeperDecision Decide(KeeperView view, bool ownsRecord)
    {
        var server = view.Server;
        _lags.Observe(view.Now, server);
        var report = new KeeperReport(KeeperPhase.Primary)
        {
            Score = KeeperScores.Promoted,
            Standbys = _lags.Report(view.Policy),
            Problem = server.IsDiskFull ? KeeperProblems.DiskFull : null,
        };
        if (server.HasForeignAcknowledger) report = report with { Problem = KeeperProblems.ForeignReplica };
        if (view.Record is not { } record) return new KeeperDecision(report);
        if (_resets.Observe(view, record) is { } afterReset)
        {
            return new KeeperDecision(report, new KeeperStep.WriteRecord(afterReset) { RecordsLogReset = true });
        }

        if (record.Candidate is not null) return Write(report, record with { Generation = record.Generation + 1, Candidate = null });

        // An earlier change with an unknown outcome could still arrive, and contradict the next rule. A new version rules that out.
        if (!ownsRecord) return Write(report, record);

        // An administrator can confirm a running primary, in which case no election has noted its position.
        if (record.Suspects.Any(suspect => suspect.Fork is null))
        {
            var suspects = record.Suspects.Select(suspect => suspect with { Fork = suspect.Fork ?? server.Applied });
            return Write(report, record with { Suspects = [.. suspects] });
        }

        if (_set.Next(view, record) is { } step) return new KeeperDecision(report, step);
        if (server.IsDiskFull && !view.IsUnmanaged && record.Members.Any(node => view.ReportOf(node)?.Score is not null))
        {
            return new KeeperDecision(report, new KeeperStep.Fail(KeeperProblems.DiskFull));
        }

        if (HandOver(view, record, report) is { } handOver) return handOver;
        return new KeeperDecision(report, NoteProgress(view, record)) { IsUrgent = _set.IsChanging };
    }

    /// <summary>Both values share one write, because a second one would be refused while the first is under way.</summary>
    private KeeperStep.WriteRecord? NoteProgress(KeeperView view, DatabaseRecord record)
    {
        var seal = TakeDueSeal(view, record);
        var served = TakeDuePosition(view, record);
        if (seal is null && served is null) return null;
        var next = record with { Seal = seal ?? record.Seal, Served = served ?? record.Served };
        return new KeeperStep.WriteRecord(next) { RecordsOnlyProgress = true };
    }

    private long? TakeDueSeal(KeeperView view, DatabaseRecord record)
    {
        if (view.Seal is not { } seal || seal == record.Seal || view.Now - _sealTime < SealPauseMs) return null;
        _sealTime = view.Now;
        return seal;
    }

    private LogPosition? TakeDuePosition(KeeperView view, DatabaseRecord record)
    {
        _served ??= (view.Server.Applied, view.Now);
        var (position, time) = _served.Value;
        if (view.Now - time < ServedDelayMs) return null;
        _served = null;
        var isNews = view.Server.Applied.Contains(position) && record.Served?.Contains(position) != true;
        return isNews ? position : null;
    }

    private static KeeperDecision Write(KeeperReport report, DatabaseRecord record) => new(report, new KeeperStep.WriteRecord(record));

    private KeeperDecision? HandOver(KeeperView view, DatabaseRecord record, KeeperReport report)
    {
        _isPrepared &= record.Successor is not null;
        var isReady = _isPrepared && view.Server.IsSettled;
        var isOverdue = _yielding.HasLasted(isReady, view.Now, SwitchoverLimitMs);
        if (record.Successor is not { } successor) return null;
        var isFit = record.IsMember(successor) && report.LagOf(successor) is { HasCaughtUp: true };
        if (isOverdue || !isFit) return Write(report, record with { Successor = null });
        if (!_isPrepared)
        {
            _isPrepared = true;
            return new KeeperDecision(report, new KeeperStep.PrepareDemotion());
        }

        var yields = isReady && view.ReportOf(successor)?.Score == KeeperScores.Successor;
        return new KeeperDecision(yields ? report with { Score = null } : report) { IsUrgent = !isReady };
    }
}
