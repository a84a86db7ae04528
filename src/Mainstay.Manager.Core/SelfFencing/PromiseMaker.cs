namespace Mainstay.Manager.Core;

/// <summary>Computes this node's watchdog promise, and records the promises of the other nodes.</summary>
internal sealed class PromiseMaker(IReplicaContext replica, WatchdogLease lease, PromiseBook promises, LeaseChoice choice)
{
    private RingTimings _timings = RingTimings.Default;
    private long _watchdogOption;
    private bool _isWatchdogWanted;
    private bool _hasWithdrawn;
    private long _ringPauseMs;
    private long _ringPauseHeldUntilMs;

    /// <summary>Whether the shell is to open and feed the watchdog, so that this node can promise a reset.</summary>
    public bool IsWatchdogWanted => _isWatchdogWanted;

    /// <summary>How long the ring can be silent while it forms again.</summary>
    public long RingPauseMs => SelfFencingBounds.RingPauseMs(_timings, replica.Directory.Count);

    private bool IsFrozen => replica.State?.TimelessOptions.Choice("no-quorum-policy") == "freeze";

    private uint Self => replica.Identity.NodeId;

    private long NowMs => replica.Now.MonotonicMs;

    public RingTimings Timings => _timings;

    public void TakeTimings(RingTimings timings) => _timings = timings;

    public void ReadOption(ReplicatedState state)
    {
        var options = replica.Options(state);
        _watchdogOption = SelfFencing.Option(options);
        choice.ReadOption(options);
    }

    /// <summary>Computes this node's current promise. If it has changed, the next pulse announces it.</summary>
    public void Revise(ReplicatedState state, WatchdogFacts watchdog, CoreOutbox outbox)
    {
        if (_hasWithdrawn) return;
        var status = StatusOf(watchdog, state);
        var mayOpen = watchdog is { State: WatchdogState.Failed, IsUnverified: false };
        _isWatchdogWanted = status == WatchdogStatus.Armed || (status == WatchdogStatus.Unavailable && mayOpen);
        if (status == WatchdogStatus.Armed && watchdog.State != WatchdogState.Armed)
        {
            // The timeout is known only after the next feed order has opened the device. That order needs a lease.
            if (lease.IsHeld) return;
            status = WatchdogStatus.Unavailable;
        }

        var current = Describe(watchdog, status);
        if (status == WatchdogStatus.Armed) current = WithTimes(current, watchdog);
        Announce(watchdog, current, outbox);
        lease.Promise(watchdog.State == WatchdogState.Foreign ? SelfFencing.Unpromised : current.DownWithinMs);
    }

    /// <summary>Ends this node's promise for good, because its manager is about to leave services running.</summary>
    public void Withdraw(CoreOutbox outbox)
    {
        _hasWithdrawn = true;
        lease.Promise(0);
        lease.PublishPromise();
        if (promises.Withdraw(Self, PromiseText.Closed(replica.Identity.NodeName)) is { } promise) outbox.Add(PromiseTrace(promise));
    }

    /// <summary>Applies a weaker promise once no node can rely on the stricter promise.</summary>
    public void RelaxBinding(WatchdogFacts watchdog)
    {
        if (!lease.HasPromised) return;

        // A promise that has ended still sets a short deadline, until a pulse without one is confirmed.
        if (promises.OwedMs == 0 && lease.DeadlineMs == long.MaxValue) promises.UseLease(null);
        var isWeaker = promises.OwedMs != (promises.Own?.AfterPulseMs ?? 0);
        if (!isWeaker && !promises.IsBroken) return;
        var isBroken = !CanKeepBinding(watchdog);

        // A node that was told to go on alone must be able to start services, even with a worse watchdog.
        var isKnown = isBroken
            ? IsPartOfEveryQuorum(promises.IsStoredBy)
            : QuorumOverlap.IsPartOfEveryLaterQuorum(replica, promises.IsStoredBy);
        var isStillOwed = isWeaker && replica.SharesPromises && !promises.IsUntold && !isKnown;

        // Earlier releases forget a promise that they cannot keep.
        if (!isStillOwed || (isBroken && !replica.WithdrawsPromises)) promises.Relax();
        else if (isBroken != promises.IsBroken) promises.IsBroken = isBroken;
        else return;

        // Until a pulse with the new deadline is confirmed, a long pause of the ring would still reset this node.
        lease.AskNow();
    }

    /// <summary>Whether a start must wait until the watchdog is open, or until the members have stored that it is worse.</summary>
    public bool AwaitsWatchdog(WatchdogFacts watchdog)
    {
        if (!replica.WithdrawsPromises || promises.OwedMs == 0) return false;
        if (promises.IsBroken) return IsPartOfEveryQuorum(replica.Group.Contains);

        // A node that has never had quorum opens no watchdog. A frozen partition would still move its services to that node.
        if (!lease.HasPromised) return replica.RingQuorum is { IsQuorate: true } || IsFrozen;
        return watchdog.State != WatchdogState.Armed || !CanKeepBinding(watchdog);
    }

    /// <summary>Why this node starts nothing while absent nodes count on a promise that it cannot keep; otherwise null.</summary>
    public Message? FindRefusal()
    {
        if (!promises.IsBroken) return null;
        var absent = replica.Directory.Values.Where(node => !replica.Group.Contains(node.NodeId));
        return PromiseText.StartRefused(absent.Select(node => node.Name));
    }

    /// <summary>Notes what the pulse of another node promises, and which promise of this node it has stored.</summary>
    public void TakePromise(uint sender, PulseCommand pulse)
    {
        if (sender == Self) return;
        if (pulse.Stored is { } stored)
        {
            if (pulse.Promise is { } promise) promises.Merge(promise);
            promises.NoteStored(sender, stored.GetValueOrDefault(Self));
            return;
        }

        // A manager of an earlier release stores no promises and sends only a number.
        var status = pulse.DownWithinMs switch
        {
            > 0 => WatchdogStatus.Armed,
            SelfFencing.Unpromised => WatchdogStatus.Sbd,
            _ => WatchdogStatus.Off,
        };
        var downWithinMs = Math.Max(0, pulse.DownWithinMs);
        const string Detail = "reported by an earlier release";
        promises.Revise(new WatchdogPromise(sender, replica.NameOf(sender), Generation: 0, status, downWithinMs, Detail));
        promises.NoteStored(sender, promises.Own?.Generation ?? 0);
    }

    /// <summary>Saves or restores the fields.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(ref _timings);
        checkpoint.Keep(ref _watchdogOption);
        checkpoint.Keep(ref _isWatchdogWanted);
        checkpoint.Keep(ref _hasWithdrawn);
        checkpoint.Keep(ref _ringPauseMs);
        checkpoint.Keep(ref _ringPauseHeldUntilMs);
    }

    private WatchdogStatus StatusOf(WatchdogFacts watchdog, ReplicatedState state)
    {
        if (watchdog.State == WatchdogState.Foreign) return WatchdogStatus.Sbd;
        if (_watchdogOption == 0) return WatchdogStatus.Off;
        if (!SelfFencing.NeedsMajority(state.Data.Quorum, replica.Options(state))) return WatchdogStatus.Unsafe;
        if (watchdog.State is WatchdogState.None or WatchdogState.Failed) return WatchdogStatus.Unavailable;
        return watchdog.IsUnverified ? WatchdogStatus.Unverified : WatchdogStatus.Armed;
    }

    /// <summary>
    /// Returns the ring pause to allow for. An increase applies at once. A decrease applies after the timers set before
    /// the change have expired.
    /// </summary>
    private long HeldRingPauseMs()
    {
        var pauseMs = RingPauseMs;
        if (pauseMs >= _ringPauseMs || NowMs >= _ringPauseHeldUntilMs)
        {
            _ringPauseMs = pauseMs;
            _ringPauseHeldUntilMs = NowMs + pauseMs;
        }

        return _ringPauseMs;
    }

    private WatchdogPromise Describe(WatchdogFacts watchdog, WatchdogStatus status)
    {
        var detail = status switch
        {
            WatchdogStatus.Off => null,
            WatchdogStatus.Unsafe => SelfFencing.NoMajority.Text,
            _ => watchdog.Detail,
        };
        return new WatchdogPromise(Self, replica.Identity.NodeName, Generation: 0, status, DownWithinMs: 0, detail)
        {
            Reason = status is WatchdogStatus.Off or WatchdogStatus.Unsafe ? null : watchdog.Reason,
        };
    }

    /// <summary>Pulses must outlast the ring's longest silence, unless the right lease keeps the node up meanwhile.</summary>
    private WatchdogPromise WithTimes(WatchdogPromise promise, WatchdogFacts watchdog)
    {
        var pulsesAloneMs = SelfFencingBounds.PromiseMs(watchdog, HeldRingPauseMs(), _watchdogOption);
        var wanted = choice.Wanted(watchdog, _timings, _watchdogOption);
        SwitchLease(wanted, watchdog, pulsesAloneMs);
        if ((promises.PossibleLease ?? wanted) is not { } terms) return promise with { DownWithinMs = pulsesAloneMs };

        // A manager that restarts without the lease on its disk has only the pulses.
        var reliesOnLease = wanted is not null && promises.Lease == wanted && promises.StoredLease == wanted;
        var afterPulseMs = reliesOnLease ? SelfFencingBounds.PromiseMs(watchdog, ringPauseMs: 0, _watchdogOption) : pulsesAloneMs;
        return promise with { DownWithinMs = WatchdogPromise.NeverMs, Lease = new PromisedLease(afterPulseMs, terms) };
    }

    /// <summary>
    /// A lease weakens the promise, so it begins when every quorum knows of it. It ends when pulses alone keep the node
    /// up again. Other terms take both steps.
    /// </summary>
    private void SwitchLease(LeaseTerms? wanted, WatchdogFacts watchdog, int pulsesAloneMs)
    {
        if (promises.Lease == wanted) return;
        if (promises.Lease is not null)
        {
            if (IsKeptUpByPulses(watchdog, pulsesAloneMs)) promises.UseLease(null);
            return;
        }

        var isAnnounced = promises.Own?.Lease?.Terms == wanted;
        if (isAnnounced && QuorumOverlap.IsPartOfEveryLaterQuorum(replica, promises.IsStoredBy)) promises.UseLease(wanted);
    }

    /// <summary>The right to a long deadline is not enough. The deadline stays short until a pulse that has it is confirmed.</summary>
    private bool IsKeptUpByPulses(WatchdogFacts watchdog, int pulsesAloneMs)
    {
        var neededMs = SelfFencingBounds.FeedingMs(watchdog, pulsesAloneMs) - SelfFencingBounds.ConfirmedAgeMs;
        return promises.OwedMs >= pulsesAloneMs && lease.DeadlineMs >= NowMs + neededMs;
    }

    private void Announce(WatchdogFacts watchdog, WatchdogPromise current, CoreOutbox outbox)
    {
        var before = promises.Own;
        var status = current.Status;
        var downWithinMs = current.AfterPulseMs;
        var promise = promises.Revise(current);
        if (before is { IsWithdrawn: true } && promises.OwedMs == 0) promises.IsUntold = replica.Group.Count == 1;
        promises.Tighten(downWithinMs);
        if (promise is null || !replica.SharesPromises) return;
        lease.PublishPromise();
        if (before is null && status == WatchdogStatus.Off) return;
        outbox.Add(PromiseTrace(promise));
        if (promises.OwedMs == downWithinMs || IsPartOfEveryQuorum(replica.Group.Contains)) return;
        if (CanKeepBinding(watchdog))
        {
            var kept = Message.Of(
                "event-watchdog-promise-kept",
                "This node keeps its earlier watchdog promise until the absent nodes have learnt the new one");
            outbox.Add(new Trace(TraceTopic.Fencing, kept, replica.Identity.NodeName) { Level = TraceLevel.Warning });
            return;
        }

        var broken = Message.Of(
            "event-watchdog-promise-broken",
            "This node cannot keep the watchdog promise that the absent nodes have stored. "
            + "It starts no service until they are back or removed, or until its watchdog is restored");
        outbox.Add(new Trace(TraceTopic.Fencing, broken, replica.Identity.NodeName) { Level = TraceLevel.Error });
    }

    private Trace PromiseTrace(WatchdogPromise promise)
    {
        var waitSeconds = (SelfFencingBounds.WaitMs(promise.AfterLossMs) + 999) / 1000;
        var text = promise.Status switch
        {
            WatchdogStatus.Armed => Message.Of(
                "event-watchdog-armed",
                $"The watchdog is armed: if this node is lost, the others wait {waitSeconds:seconds} s"),
            WatchdogStatus.Off => Message.Of("event-self-fencing-off", "Self-fencing is switched off"),
            _ => Message.Of(
                "event-watchdog-unusable", $"This node cannot be fenced by its watchdog: {PromiseText.Obstacle(promise):reason}"),
        };
        var isProblem = promise.Status is not (WatchdogStatus.Armed or WatchdogStatus.Off) && _watchdogOption != 0;
        return new Trace(TraceTopic.Fencing, text, replica.Identity.NodeName)
        {
            Level = isProblem ? TraceLevel.Warning : TraceLevel.Information,
        };
    }

    private bool CanKeepBinding(WatchdogFacts watchdog)
    {
        var isUsable =
            watchdog is { State: WatchdogState.Armed } or { State: WatchdogState.Available, IsUnverified: false };
        return isUsable
            && SelfFencingBounds.FeedingMs(watchdog, promises.OwedMs) >= SelfFencingBounds.LeastFeedingMs;
    }

    private bool IsPartOfEveryQuorum(Func<uint, bool> isAmongThem) => QuorumOverlap.IsPartOfEveryQuorum(replica, isAmongThem);
}
