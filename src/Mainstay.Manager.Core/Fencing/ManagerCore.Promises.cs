namespace Mainstay.Manager.Core;

/// <content>What this node promises about its watchdog, and what it knows of the others' promises (docs/fencing.md).</content>
public sealed partial class ManagerCore
{
    private readonly PromiseBook _promises;
    private RingTimings _timings = RingTimings.Default;
    private long _watchdogOption;

    /// <summary>What this node's pulses say (<see cref="PulseCommand.DownWithinMs"/>); null until it has had quorum.</summary>
    private int? _promise;

    /// <summary>This node's promise has changed, and no pulse has carried the change yet.</summary>
    private bool _isPromiseNew;
    private bool _isWatchdogWanted;
    private long _ringPauseMs;
    private long _ringPauseHeldUntilMs;

    /// <summary>The ring's timeouts are known, or have changed.</summary>
    public void HandleRingTimings(CoreTime now, RingTimings timings, CoreOutbox outbox)
    {
        Advance(now);
        _timings = timings;
        Settle(now, outbox);
    }

    /// <summary>An earlier manager has stored promises. The shell reports them before the ring is joined.</summary>
    public void HandlePromisesLoaded(CoreTime now, StoredPromises stored, CoreOutbox outbox)
    {
        Advance(now);
        _promises.Load(stored);
        Settle(now, outbox);
    }

    /// <summary>The disk has, or refuses, the promises.</summary>
    public void HandlePromisesStored(CoreTime now, long ticket, string? error, CoreOutbox outbox)
    {
        Advance(now);
        _promises.EndWrite(ticket, isSuccess: error is null, now.MonotonicMs);
        if (_promises.BindingMs > 0) HurryPulse();
        Settle(now, outbox);
    }

    private void ReadWatchdogOption(ReplicatedState state) => _watchdogOption = SelfFencing.Option(Options(state));

    /// <summary>Works out what this node can promise now, and has the next pulse say so where that has changed.</summary>
    private void RevisePromise(ReplicatedState state, CoreOutbox outbox)
    {
        var status = OwnWatchdogStatus(state);
        var mayOpen = _watchdog is { State: WatchdogState.Failed, IsUnverified: false };
        _isWatchdogWanted = status == WatchdogStatus.Armed || (status == WatchdogStatus.Unavailable && mayOpen);
        if (status == WatchdogStatus.Armed && _watchdog.State != WatchdogState.Armed)
        {
            // The next order opens the device, and only then its timeout is known. Without a lease there is no such order.
            if (HoldsLease) return;
            status = WatchdogStatus.Unavailable;
        }

        var downWithinMs = status == WatchdogStatus.Armed
            ? SelfFencingBounds.PromiseMs(_watchdog, HeldRingPauseMs(), _watchdogOption)
            : 0;
        Announce(status, downWithinMs, outbox);
        var promise = _watchdog.State == WatchdogState.Foreign ? SelfFencing.Unpromised : downWithinMs;
        var isUnheard = _pulseAt == long.MaxValue && OwnRecord?.SelfResetMs != promise;
        if (promise != _promise || isUnheard) _pulseAt = _now.MonotonicMs;
        _promise = promise;
    }

    private WatchdogStatus OwnWatchdogStatus(ReplicatedState state)
    {
        if (_watchdog.State == WatchdogState.Foreign) return WatchdogStatus.Sbd;
        if (_watchdogOption == 0) return WatchdogStatus.Off;
        if (!SelfFencing.NeedsMajority(state.Data.Quorum, Options(state))) return WatchdogStatus.Unsafe;
        if (_watchdog.State is WatchdogState.None or WatchdogState.Failed) return WatchdogStatus.Unavailable;
        return _watchdog.IsUnverified ? WatchdogStatus.Unverified : WatchdogStatus.Armed;
    }

    /// <summary>A longer pause counts at once. A shorter one counts when timers that were set before the change have run out.</summary>
    private long HeldRingPauseMs()
    {
        var pauseMs = SelfFencingBounds.RingPauseMs(_timings, _directory.Count);
        if (pauseMs >= _ringPauseMs || _now.MonotonicMs >= _ringPauseHeldUntilMs)
        {
            _ringPauseMs = pauseMs;
            _ringPauseHeldUntilMs = _now.MonotonicMs + pauseMs;
        }

        return _ringPauseMs;
    }

    private void Announce(WatchdogStatus status, int downWithinMs, CoreOutbox outbox)
    {
        var before = _promises.Own;
        var detail = status switch
        {
            WatchdogStatus.Off => null,
            WatchdogStatus.Unsafe => SelfFencing.NoMajority.Text,
            _ => _watchdog.Detail,
        };
        var promise = _promises.Revise(_identity.NodeId, _identity.NodeName, status, downWithinMs, detail);
        _promises.Tighten(downWithinMs);
        if (promise is null || !SharesPromises) return;
        _isPromiseNew = true;
        _pulseAt = _now.MonotonicMs;
        if (before is null && status == WatchdogStatus.Off) return;
        outbox.Add(PromiseTrace(promise));
        if (_promises.BindingMs == downWithinMs || IsPartOfEveryQuorum(_group.Contains)) return;
        if (CanKeepBinding())
        {
            var kept = Message.Of(
                "event-watchdog-promise-kept",
                "This node keeps its earlier watchdog promise until the absent nodes have learnt the new one");
            outbox.Add(new Trace(TraceTopic.Fencing, kept, _identity.NodeName) { Level = TraceLevel.Warning });
            return;
        }

        var broken = Message.Of(
            "event-watchdog-promise-broken",
            "This node cannot keep the watchdog promise that the absent nodes have stored. "
            + "Let them start only where they can reach this node");
        outbox.Add(new Trace(TraceTopic.Fencing, broken, _identity.NodeName) { Level = TraceLevel.Error });
    }

    private Trace PromiseTrace(WatchdogPromise promise)
    {
        var waitSeconds = (SelfFencingBounds.WaitMs(promise.DownWithinMs) + 999) / 1000;
        var text = promise.Status switch
        {
            WatchdogStatus.Armed => Message.Of(
                "event-watchdog-armed",
                $"The watchdog is armed: if this node is lost, the others wait {waitSeconds:seconds} s"),
            WatchdogStatus.Off => Message.Of("event-self-fencing-off", "Self-fencing is switched off"),
            _ => Message.Of(
                "event-watchdog-unusable", $"This node cannot be fenced by its watchdog: {Obstacle(promise):reason}"),
        };
        var isProblem = promise.Status is not (WatchdogStatus.Armed or WatchdogStatus.Off) && _watchdogOption != 0;
        return new Trace(TraceTopic.Fencing, text, _identity.NodeName)
        {
            Level = isProblem ? TraceLevel.Warning : TraceLevel.Information,
        };
    }

    private static Message Obstacle(WatchdogPromise promise)
    {
        if (promise.Status == WatchdogStatus.Unsafe) return SelfFencing.NoMajority;
        return promise.Detail is { } detail ? Message.Verbatim(detail) : Message.Of("event-watchdog-absent", "it has none");
    }

    /// <summary>Lets a weaker promise take effect once nobody can count on the stricter one, or where that cannot be kept anyway.</summary>
    private void RelaxBinding()
    {
        if (_promise is null || _promises.BindingMs == (_promises.Own?.DownWithinMs ?? 0)) return;
        if (CanKeepBinding() && SharesPromises && !IsPartOfEveryQuorum(_promises.IsStoredBy)) return;
        _promises.Relax();

        // Until a pulse with the new deadline is confirmed, a long pause of the ring would still reset this node.
        _needsAnswerSoon = true;
        _pulseAt = _now.MonotonicMs;
    }

    private bool CanKeepBinding()
    {
        var isUsable = _watchdog is { State: WatchdogState.Armed } or { State: WatchdogState.Available, IsUnverified: false };
        return isUsable && SelfFencingBounds.FeedingMs(_watchdog, _promises.BindingMs) >= SelfFencingBounds.LeastFeedingMs;
    }

    /// <summary>Whether the other nodes cannot have quorum without one of these, even with the vote of a quorum device.</summary>
    private bool IsPartOfEveryQuorum(Func<uint, bool> isAmongThem)
    {
        if (_ringQuorum is not { IsQuorate: true } quorum) return false;
        var votes = _directory.Values.Where(node => isAmongThem(node.NodeId)).Sum(node => (long)node.Votes);
        return quorum.ExpectedVotes - votes < quorum.Quorum;
    }

    private void TakePromise(uint sender, PulseCommand pulse)
    {
        if (sender == _identity.NodeId) return;
        if (pulse.Stored is { } stored)
        {
            if (pulse.Promise is { } promise) _promises.Merge(promise);
            _promises.NoteStored(sender, stored.GetValueOrDefault(_identity.NodeId));
            return;
        }

        // A manager of an earlier release stores nothing, and says only a number.
        var status = pulse.DownWithinMs switch
        {
            > 0 => WatchdogStatus.Armed,
            SelfFencing.Unpromised => WatchdogStatus.Sbd,
            _ => WatchdogStatus.Off,
        };
        _promises.Revise(sender, NameOf(sender), status, Math.Max(0, pulse.DownWithinMs), "reported by an earlier release");
        _promises.NoteStored(sender, _promises.Own?.Generation ?? 0);
    }

    private void WritePromises(CoreOutbox outbox)
    {
        if (SharesPromises && _promises.TryBeginWrite(_now.MonotonicMs) is { } write) outbox.Add(write);
    }
}
