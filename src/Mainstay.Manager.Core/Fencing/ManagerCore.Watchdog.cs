namespace Mainstay.Manager.Core;

/// <content>
/// This node's own part in self-fencing: it sends pulses, and feeds its watchdog only while it is entitled to (docs/fencing.md; the
/// times are in <see cref="SelfFencingBounds"/>).
/// </content>
public sealed partial class ManagerCore
{
    /// <summary>A node asks for immediate answers at most this often.</summary>
    private const int AskingMs = 250;

    private readonly PulseBook _pulses;
    private readonly SortedSet<string> _heldBack = new(StringComparer.Ordinal);
    private WatchdogFacts _watchdog = WatchdogFacts.None;
    private FeedWatchdog? _feeding;
    private bool _isWatchdogLeft;
    private long _pulseAt = long.MaxValue;
    private long _askedAt = long.MinValue / 2;
    private bool _needsAnswerSoon;

    /// <summary>Another node feeds its watchdog by this node's answers, and has sent a pulse since the last one.</summary>
    private bool _owesAnswer;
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
            var next = Math.Min(_pulseAt, NextSelfFencingMs);
            return SharesPromises ? Math.Min(next, _promises.NextWriteMs) : next;
        }
    }

    /// <summary>Actions may begin that must not run on two nodes.</summary>
    private bool HoldsLease => !_isCondemned && _pulses.DeadlineMs > _now.MonotonicMs;

    /// <summary>Another node may count on this node's reset, so this node needs its pulses confirmed.</summary>
    private bool IsBound => _promises.BindingMs > 0 || _pulses.DeadlineMs != long.MaxValue;

    private NodeRecord? OwnRecord => _state?.Data.Nodes.GetValueOrDefault(_identity.NodeId);

    private bool IsAtRest => !_isUnsure && LocalRest.IsAtRest(_executor);

    /// <summary>An idle cluster has probed this node, unless the probes still wait for an unfencing that has failed.</summary>
    private bool HasBeenProbed(ReplicatedState state)
    {
        if (!state.IsIdle) return false;
        if (ReplaysOldRelease || !Options(state).Boolean("fencing-enabled")) return true;
        return OwnRecord is { } node && !state.AwaitsUnfencing(node);
    }

    private void KeepWatchdog(CoreOutbox outbox)
    {
        if (_ringQuorum is { } quorum && !_pulses.IsConfirmed)
        {
            _pulses.Confirm(quorum, _directory, [.. _group.Where(AnswersPulses)]);
        }

        if (Mode == ReplicaMode.Member && !_isReceiving && _state is { } state)
        {
            if (_isUnsure && HasBeenProbed(state)) _isUnsure = false;
            if (state.Data.Quorum is { IsCurrent: true, IsQuorate: true }) RevisePromise(state, outbox);
        }

        RelaxBinding();
        if (_pulseAt <= _now.MonotonicMs) SendPulse(outbox);
        WritePromises(outbox);
        OrderFeeding(isStarting: false, outbox);
        RunHeldBack(outbox);
        EndSelfFencing(outbox);
    }

    /// <summary>
    /// A manager of release 0.2.0 falls silent once it promises nothing. During an upgrade it counts like a node without a manager.
    /// </summary>
    private bool AnswersPulses(uint id)
    {
        if (_absent.Contains(id)) return false;
        var isOlder = SharesPromises && _protocols.GetValueOrDefault(id, Protocol) < HelloCommand.SharedPromisesProtocol;
        return !(isOlder && _state?.Data.Nodes.GetValueOrDefault(id)?.SelfResetMs <= 0);
    }

    private void SendPulse(CoreOutbox outbox)
    {
        _pulseAt = _now.MonotonicMs + SelfFencingBounds.PulseMs;
        if (Mode == ReplicaMode.Disconnected || _isCondemned) return;
        if (_promise is not { } promise)
        {
            AnswerWhileJoining(outbox);
            return;
        }

        var isBound = IsBound;

        // Release 0.2.0, whose recordings are replayed here, repeated any pulse until it was confirmed.
        var hasNews = SharesPromises ? _owesAnswer || _isPromiseNew : !_pulses.IsConfirmed;
        if (!isBound && !hasNews && OwnRecord?.SelfResetMs == promise)
        {
            // Where nothing is promised and nobody waits for an answer, one pulse is enough.
            _pulseAt = long.MaxValue;
            return;
        }

        var bindingMs = _promises.BindingMs;
        var deadline = bindingMs > 0 ? _now.MonotonicMs + SelfFencingBounds.FeedingMs(_watchdog, bindingMs) : long.MaxValue;
        var isAsking = _needsAnswerSoon || (!HoldsLease && _askedAt + AskingMs <= _now.MonotonicMs);
        if (isAsking) _askedAt = _now.MonotonicMs;
        var number = _pulses.Send(_now.WallMs, deadline);
        var pulse = new PulseCommand(number, promise, _pulses.Heards(), isAsking) { Time = _now.WallMs };
        if (SharesPromises)
        {
            pulse = pulse with { IsBound = isBound, Stored = _promises.OnDisk(), Promise = _isPromiseNew ? _promises.Own : null };
        }

        Send(pulse, outbox);
        _owesAnswer = false;
        _isPromiseNew = false;
        _needsAnswerSoon = false;
    }

    /// <summary>
    /// A hung manager can hold up the joining for longer than the others' leases last, and they may need this node for their
    /// majority. The answer has no number, so it renews no lease of this node.
    /// </summary>
    private void AnswerWhileJoining(CoreOutbox outbox)
    {
        if (!_owesAnswer || !SharesPromises) return;
        _owesAnswer = false;
        var answer = new PulseCommand(Number: 0, _promises.Own?.DownWithinMs ?? 0, _pulses.Heards(), IsAsking: false)
        {
            Time = _now.WallMs,
            Stored = _promises.OnDisk(),
        };
        Send(answer, outbox);
    }

    private void TakePulse(uint sender, PulseCommand pulse)
    {
        _pulses.Take(sender, pulse, _now.MonotonicMs);
        TakePromise(sender, pulse);
        if (sender == _identity.NodeId) return;

        // A node that promises nothing itself answers all the same. Otherwise the sender would lose its majority and be reset.
        // Release 0.2.0 does not say whether it is bound.
        var mayBeBound = SharesPromises && pulse.Stored is null;
        if (pulse.IsBound || pulse.DownWithinMs > 0 || mayBeBound)
        {
            _owesAnswer = true;
            if (_pulseAt == long.MaxValue) _pulseAt = _now.MonotonicMs;
        }

        if (pulse.IsAsking) HurryPulse();
    }

    private void NoticePulses(IReadOnlyList<uint> joined, IReadOnlyList<Departure> left)
    {
        foreach (var id in joined) _pulses.Forget(id);
        foreach (var departure in left) _pulses.Forget(departure.NodeId);

        // Those who came may have heard nodes until now that this one has lost before.
        if (joined.Count > 0) _pulses.HeardUntilNow(id => !_group.Contains(id), _now.MonotonicMs);
        RenewLease();
        HurryPulse();
    }

    /// <summary>The ring has been silent while it formed, and may fall silent again at once.</summary>
    private void RenewLease()
    {
        if (!IsBound) return;
        _needsAnswerSoon = true;
        HurryPulse();
    }

    /// <summary>Others wait for a word of this node: after a change of membership, or because they ask.</summary>
    private void HurryPulse()
    {
        if (_pulseAt != long.MaxValue) _pulseAt = _now.MonotonicMs;
    }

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
        var isNeeded = _isWatchdogWanted || deadline != long.MaxValue;
        if (_watchdog.State is WatchdogState.None or WatchdogState.Foreign || !isNeeded)
        {
            ReleaseWatchdog(outbox);
            return;
        }

        var isIdle = !isStarting && IsAtRest;
        var until = isIdle || deadline == long.MaxValue ? _now.MonotonicMs + UnboundFeedingMs() : deadline;
        if (_isCondemned) until = 0;
        if (_pulseAt == long.MaxValue) _pulseAt = _now.MonotonicMs + SelfFencingBounds.PulseMs;
        ReportLapse(!_isCondemned && !isIdle && deadline <= _now.MonotonicMs, outbox);

        // An order that only extends the last one by a moment waits for the next pulse.
        var isSoon = _feeding is { } last && until >= last.UntilMs && until - last.UntilMs < SelfFencingBounds.PulseMs / 2;
        if (isSoon && _feeding!.IsIdle == isIdle) return;
        _feeding = new FeedWatchdog(until, isIdle);
        outbox.Add(_feeding);
    }

    /// <summary>Even where nothing runs, a manager that hangs stops the feeding. It gets as much time as it would have if busy.</summary>
    private long UnboundFeedingMs() =>
        Math.Max(SelfFencingBounds.LeastFeedingMs, SelfFencingBounds.FeedingMs(_watchdog, _promises.BindingMs));

    private void ReleaseWatchdog(CoreOutbox outbox)
    {
        if (_feeding is not null) outbox.Add(new ReleaseWatchdog());
        _feeding = null;
    }

    private void ReportLapse(bool isLapsed, CoreOutbox outbox)
    {
        if (isLapsed == _isLapsed) return;
        _isLapsed = isLapsed;
        var text = isLapsed
            ? Message.Of(
                "event-watchdog-lapsed",
                $"No majority has answered for too long: the watchdog resets this node within "
                + $"{_watchdog.TimeoutMs / 1000:seconds} s unless its resources have stopped")
            : Message.Of("event-watchdog-fed", "The watchdog is fed again");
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
}
