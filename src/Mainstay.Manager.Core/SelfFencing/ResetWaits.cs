namespace Mainstay.Manager.Core;

/// <summary>Waits until a lost node must have reset itself, and then reports its fencing as done.</summary>
internal sealed class ResetWaits(IReplicaContext replica, PulseBook pulses)
{
    private readonly OrdinalMap<Wait> _waits = [];

    /// <summary>Until this moment a lost node may have had quorum without any node of this partition.</summary>
    private long _quorumSinceMs = long.MinValue / 2;

    /// <summary>When the next wait ends; the maximum for never.</summary>
    public long DeadlineMs
    {
        get
        {
            var next = long.MaxValue;
            foreach (var wait in _waits.Values) next = Math.Min(next, DownAt(wait));
            return next;
        }
    }

    private long NowMs => replica.Now.MonotonicMs;

    /// <summary>
    /// Two majorities of nodes share a node, which has heard the lost node's last confirmed pulse. Two sides that each had the vote of
    /// a quorum device share none. All that is known then is that the other side has lost the vote before this one got it.
    /// </summary>
    public void NoticeQuorum(RingQuorum? before, RingQuorum quorum)
    {
        if (!quorum.IsQuorate) return;
        var nodeVotes = quorum.Members.Sum(id => replica.Directory.TryGetValue(id, out var node) ? node.Votes : 1L);
        var needsDevice = nodeVotes < quorum.Quorum && nodeVotes < quorum.Votes;
        var isContinued = before is { IsQuorate: true } && (!needsDevice || before.Members.SequenceEqual(quorum.Members));
        if (!isContinued) _quorumSinceMs = NowMs;
    }

    /// <summary>This node was chosen to wait for the target's reset.</summary>
    public void Begin(FencingOperation operation, FenceAttempt attempt) =>
        _waits[operation.Id] = new Wait(attempt.Number, operation.Target, NowMs, attempt.TimeoutMs);

    /// <summary>Reports the waits that are over, and drops those whose operations have ended.</summary>
    public void EndDue(CoreOutbox outbox)
    {
        foreach (var (id, wait) in _waits.ToList())
        {
            var isWanted = replica.State?.Data.Fencing.GetValueOrDefault(id)?.Running?.Number == wait.Attempt;
            if (isWanted && DownAt(wait) > NowMs) continue;
            _waits.Remove(id);
            if (!isWanted) continue;
            var done = new FenceDoneCommand(id, wait.Attempt, IsSuccess: true, IsUnanswered: false, "");
            replica.Send(done with { Time = replica.Now.WallMs }, outbox);
        }
    }

    /// <summary>The connection to the ring is lost, so another member has to wait.</summary>
    public void Reset() => _waits.Clear();

    /// <summary>Saves or restores the fields, under the names that recordings have for them.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(_waits, "_selfFencing");
        checkpoint.Keep(ref _quorumSinceMs);
    }

    private long DownAt(Wait wait)
    {
        // Without quorum here, the target may be among those that have it, and go on for ever.
        if (replica.RingQuorum is not { IsQuorate: true }) return long.MaxValue;

        // Where this node has never heard the target, it was lost before the wait began: its last pulse cannot be newer.
        var heardMs = replica.State?.FindNode(wait.Target) is { } node ? pulses.HeardAt(node.Id) : null;
        return Math.Max(heardMs ?? wait.SinceMs, _quorumSinceMs) + wait.WaitMs;
    }

    internal readonly record struct Wait(int Attempt, string Target, long SinceMs, long WaitMs);
}
