namespace Mainstay.Manager.Core;

/// <content>Waiting until a lost node must have reset itself (docs/fencing.md).</content>
public sealed partial class ManagerCore
{
    private readonly OrdinalMap<SelfFencingWait> _selfFencing = [];

    /// <summary>Until this moment a lost node may have had quorum without any node of this partition.</summary>
    private long _quorumSinceMs = long.MinValue / 2;

    private long NextSelfFencingMs
    {
        get
        {
            var next = long.MaxValue;
            foreach (var wait in _selfFencing.Values) next = Math.Min(next, DownAt(wait));
            return next;
        }
    }

    /// <summary>
    /// Two majorities of nodes share a node, which has heard the lost node's last confirmed pulse. Two sides that each had the vote of
    /// a quorum device share none. All that is known then is that the other side has lost the vote before this one got it.
    /// </summary>
    private void NoticeQuorum(RingQuorum? before, RingQuorum quorum)
    {
        if (!quorum.IsQuorate) return;
        var nodeVotes = quorum.Members.Sum(id => _directory.TryGetValue(id, out var node) ? node.Votes : 1L);
        var needsDevice = nodeVotes < quorum.Quorum && nodeVotes < quorum.Votes;
        var isContinued = before is { IsQuorate: true } && (!needsDevice || before.Members.SequenceEqual(quorum.Members));
        if (!isContinued) _quorumSinceMs = _now.MonotonicMs;
    }

    /// <summary>The target stops feeding, if it still hears of this. The node that was chosen to wait does so.</summary>
    private void BeginSelfFencing(FencingOperation operation, FenceAttempt attempt)
    {
        if (operation.Incarnation == _identity.Incarnation) _isCondemned = true;
        if (attempt.NodeId != _identity.NodeId) return;
        _selfFencing[operation.Id] = new SelfFencingWait(attempt.Number, operation.Target, _now.MonotonicMs, attempt.TimeoutMs);
    }

    private long DownAt(SelfFencingWait wait)
    {
        // Without quorum here, the target may be among those that have it, and go on for ever.
        if (_ringQuorum is not { IsQuorate: true }) return long.MaxValue;

        // Where this node has never heard the target, it was lost before the wait began: its last pulse cannot be newer.
        var heardMs = _state?.FindNode(wait.Target) is { } node ? _pulses.HeardAt(node.Id) : null;
        return Math.Max(heardMs ?? wait.SinceMs, _quorumSinceMs) + wait.WaitMs;
    }

    private void EndSelfFencing(CoreOutbox outbox)
    {
        foreach (var (id, wait) in _selfFencing.ToList())
        {
            var isWanted = _state?.Data.Fencing.TryGetValue(id, out var operation) == true && operation.Running?.Number == wait.Attempt;
            if (isWanted && DownAt(wait) > _now.MonotonicMs) continue;
            _selfFencing.Remove(id);
            if (!isWanted) continue;
            Send(new FenceDoneCommand(id, wait.Attempt, IsSuccess: true, IsUnanswered: false, "") { Time = _now.WallMs }, outbox);
        }
    }

    internal readonly record struct SelfFencingWait(int Attempt, string Target, long SinceMs, long WaitMs);
}
