namespace Mainstay.Manager.Core;

/// <content>
/// Fencing without a power switch: this node feeds its watchdog only while it is entitled to, and waits for lost nodes that do the same
/// (docs/fencing.md; the times are in <see cref="SelfFencing"/>).
/// </content>
public sealed partial class ManagerCore
{
    /// <summary>A loop that does not run any more feeds for no longer than this, even where nothing is promised.</summary>
    private const int FeedingMs = 5 * SelfFencing.PulseMs;

    /// <summary>Who asks for answers does so at most this often.</summary>
    private const int AskingMs = 250;

    private readonly PulseBook _pulses;
    private readonly SortedSet<string> _heldBack = new(StringComparer.Ordinal);
    private readonly OrdinalMap<SelfFencingWait> _selfFencing = [];
    private WatchdogFacts _watchdog = WatchdogFacts.None;
    private FeedWatchdog? _feeding;
    private long _watchdogOption;
    private int? _promise;
    private bool _isWatchdogWanted;
    private bool _isWatchdogLeft;
    private long _pulseAt = long.MaxValue;
    private long _askedAt = long.MinValue / 2;
    private bool _isCondemned;
    private bool _isUnsure = true;
    private bool _isLapsed;

    /// <summary>The node's watchdog is found, opened, or not to be had.</summary>
    public void HandleWatchdog(CoreTime now, WatchdogFacts facts, CoreOutbox outbox)
    {
        Advance(now);
        _watchdog = facts;
        if (facts.HeldForMs is { } held)
        {
            _pulses.Inherit(now.MonotonicMs + held);
            _isUnsure = !facts.WasIdle;
        }

        Settle(now, outbox);
    }

    private long NextWatchdogMs
    {
        get
        {
            var next = _pulseAt;
            foreach (var wait in _selfFencing.Values) next = Math.Min(next, DownAt(wait));
            return next;
        }
    }

    /// <summary>Actions may begin that must not run on two nodes.</summary>
    private bool HoldsLease => !_isCondemned && _pulses.DeadlineMs > _now.MonotonicMs;

    private void ReadWatchdogOption(ReplicatedState state) => _watchdogOption = SelfFencing.Option(Options(state));

    private void KeepWatchdog(CoreOutbox outbox)
    {
        if (_ringQuorum is { } quorum && !_pulses.IsConfirmed)
        {
            _pulses.Confirm(quorum, _directory, [.. _group.Where(id => !_absent.Contains(id))]);
        }

        if (Mode == ReplicaMode.Member && !_isReceiving && _state is { } state)
        {
            if (state.IsIdle) _isUnsure = false;
            if (state.Data.Quorum is { IsCurrent: true, IsQuorate: true } agreed) Promise(state, agreed);
        }

        if (_pulseAt <= _now.MonotonicMs) SendPulse(outbox);
        OrderFeeding(isStarting: false, outbox);
        RunHeldBack(outbox);
        EndSelfFencing(outbox);
    }

    /// <summary>
    /// What this node can promise now. Nothing where a part of the cluster that has lost the others would go on: without need for quorum,
    /// or where each of two nodes has it.
    /// </summary>
    private void Promise(ReplicatedState state, QuorumState quorum)
    {
        var isSafe = 2 * quorum.Needed > quorum.ExpectedVotes && Options(state).Choice("no-quorum-policy") != "ignore";
        _isWatchdogWanted = _watchdogOption != 0 && isSafe && _watchdog.State is WatchdogState.Available or WatchdogState.Armed;
        var promise = _watchdog.State == WatchdogState.Foreign ? SelfFencing.Unpromised : 0;
        if (_isWatchdogWanted && _watchdog.State == WatchdogState.Armed) promise = SelfFencing.PromiseMs(_watchdog, _watchdogOption);
        if (promise != _promise || (_pulseAt == long.MaxValue && OwnRecord?.SelfResetMs != promise)) _pulseAt = _now.MonotonicMs;
        _promise = promise;
    }

    private NodeRecord? OwnRecord => _state?.Data.Nodes.GetValueOrDefault(_identity.NodeId);

    private void SendPulse(CoreOutbox outbox)
    {
        _pulseAt = _now.MonotonicMs + SelfFencing.PulseMs;
        if (_promise is not { } promise || Mode == ReplicaMode.Disconnected || _isCondemned) return;
        if (promise <= 0 && OwnRecord?.SelfResetMs == promise && _pulses is { DeadlineMs: long.MaxValue, IsConfirmed: true })
        {
            // Where nothing is promised one word is enough.
            _pulseAt = long.MaxValue;
            return;
        }

        var deadline = promise > 0 ? _now.MonotonicMs + promise - _watchdog.TimeoutMs : long.MaxValue;
        var isAsking = !HoldsLease && _askedAt + AskingMs <= _now.MonotonicMs;
        if (isAsking) _askedAt = _now.MonotonicMs;
        var number = _pulses.Send(_now.WallMs, deadline);
        Send(new PulseCommand(number, promise, _pulses.Heards(), isAsking) { Time = _now.WallMs }, outbox);
    }

    private void TakePulse(uint sender, PulseCommand pulse)
    {
        _pulses.Take(sender, pulse, _now.MonotonicMs);
        if (pulse.IsAsking && sender != _identity.NodeId) HurryPulse();
    }

    private void NoticePulses(IReadOnlyList<uint> joined, IReadOnlyList<Departure> left)
    {
        foreach (var id in joined) _pulses.Forget(id);
        foreach (var departure in left) _pulses.Forget(departure.NodeId);

        // Those who came may have heard nodes until now that this one has lost before.
        if (joined.Count > 0) _pulses.HeardUntilNow(id => !_group.Contains(id), _now.MonotonicMs);
        HurryPulse();
    }

    /// <summary>Others wait for a word of this node: after a change of membership, or because they ask.</summary>
    private void HurryPulse()
    {
        if (_pulseAt != long.MaxValue) _pulseAt = _now.MonotonicMs;
    }

    private bool IsAtRest => !_isUnsure && LocalRest.IsAtRest(_executor);

    /// <summary>The manager ends, and nobody counts on this node any more.</summary>
    private void LeaveWatchdog(CoreOutbox outbox)
    {
        ReleaseWatchdog(outbox);
        _isWatchdogLeft = true;
    }

    private void OrderFeeding(bool isStarting, CoreOutbox outbox)
    {
        if (_isWatchdogLeft) return;
        var deadline = _pulses.DeadlineMs;
        if (_watchdog.State is WatchdogState.None or WatchdogState.Foreign || (!_isWatchdogWanted && deadline == long.MaxValue))
        {
            ReleaseWatchdog(outbox);
            return;
        }

        var isIdle = !isStarting && IsAtRest;
        var until = isIdle || deadline == long.MaxValue ? _now.MonotonicMs + FeedingMs : deadline;
        if (_isCondemned) until = 0;
        if (_pulseAt == long.MaxValue) _pulseAt = _now.MonotonicMs + SelfFencing.PulseMs;
        TellOfLapse(!_isCondemned && !isIdle && deadline <= _now.MonotonicMs, outbox);

        // Nothing new: while nothing is promised or runs, orders are renewed with the pulses only.
        var isSoon = _feeding is { } last && until >= last.UntilMs && until - last.UntilMs < SelfFencing.PulseMs / 2;
        if (isSoon && _feeding!.IsIdle == isIdle) return;
        _feeding = new FeedWatchdog(until, isIdle);
        outbox.Add(_feeding);
    }

    private void ReleaseWatchdog(CoreOutbox outbox)
    {
        if (_feeding is not null) outbox.Add(new ReleaseWatchdog());
        _feeding = null;
    }

    private void TellOfLapse(bool isLapsed, CoreOutbox outbox)
    {
        if (isLapsed == _isLapsed) return;
        _isLapsed = isLapsed;
        var text = isLapsed
            ? "No majority has answered for too long: the watchdog resets this node within "
                + $"{_watchdog.TimeoutMs / 1000} s unless its resources have stopped"
            : "The watchdog is fed again";
        outbox.Add(new Trace(TraceTopic.Fencing, text, _identity.NodeName));
    }

    /// <summary>
    /// A node that may be counted as fenced by now begins nothing: the order may be old. It does so as soon as a majority answers, or,
    /// where there is no watchdog, as it hears its own word.
    /// </summary>
    private bool HoldsBack(InFlightAction action)
    {
        if ((HoldsLease && _echo is null) || action.Class == "stonith" || !LocalRest.Begins(action.Task)) return false;
        _heldBack.Add(action.TransitionKey);
        HurryPulse();
        return true;
    }

    private void RunHeldBack(CoreOutbox outbox)
    {
        if (_heldBack.Count == 0 || !HoldsLease || _echo is not null) return;

        // This node has said what it is doing: nobody would know of an action that begins now.
        if (_exchange is not null) return;
        List<string> keys = [.. _heldBack];
        _heldBack.Clear();
        foreach (var key in keys)
        {
            if (Mode != ReplicaMode.Member) continue;
            if (_state?.Data.InFlight.TryGetValue(key, out var action) == true) OnDispatched(action, outbox);
        }
    }

    /// <summary>The target stops feeding, if it still hears of this; who was told to wait does so.</summary>
    private void BeginSelfFencing(FencingOperation operation, FenceAttempt attempt)
    {
        if (operation.Incarnation == _identity.Incarnation) _isCondemned = true;
        if (attempt.NodeId != _identity.NodeId) return;
        _selfFencing[operation.Id] = new SelfFencingWait(attempt.Number, operation.Target, _now.MonotonicMs, attempt.TimeoutMs);
    }

    /// <summary>Where this node has never heard the target, it was lost before now: its last pulse cannot be newer.</summary>
    private long DownAt(SelfFencingWait wait)
    {
        var heard = _state?.FindNode(wait.Target) is { } node ? _pulses.HeardAt(node.Id) : null;
        return (heard ?? wait.SinceMs) + wait.WaitMs;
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
