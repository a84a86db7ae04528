namespace Mainstay.Manager.Core;

/// <summary>
/// Sends this node's pulses and answers those of the others. A pulse that a majority has confirmed gives this node a
/// lease, during which it may feed its watchdog and start resources.
/// </summary>
internal sealed class WatchdogLease(IReplicaContext replica, RollCall rollCall, PulseBook pulses, PromiseBook promises)
{
    /// <summary>A node asks for immediate answers at most this often.</summary>
    private const int AskingMs = 250;

    private long _pulseAt = long.MaxValue;
    private long _askedAt = long.MinValue / 2;
    private bool _needsAnswerSoon;

    /// <summary>
    /// Whether a node whose watchdog depends on replies has sent a pulse since this node's last reply.
    /// </summary>
    private bool _owesAnswer;
    private bool _isCondemned;

    /// <summary>
    /// The value in this node's pulses (<see cref="PulseCommand.DownWithinMs"/>); null until it has had quorum.
    /// </summary>
    private int? _promise;

    /// <summary>This node's promise has changed, and no pulse has carried the change yet.</summary>
    private bool _isPromiseNew;

    /// <summary>When the next pulse is due; the maximum for never.</summary>
    public long NextPulseMs => _pulseAt;

    /// <summary>The last moment to feed the watchdog; the maximum if nothing is promised.</summary>
    public long DeadlineMs => pulses.DeadlineMs;

    /// <summary>Whether actions may begin that must not run on two nodes.</summary>
    public bool IsHeld => !_isCondemned && pulses.DeadlineMs > NowMs;

    /// <summary>Whether this node must go down, so that it never gets a lease again.</summary>
    public bool IsCondemned => _isCondemned;

    /// <summary>Whether <see cref="Promise"/> has been called.</summary>
    public bool HasPromised => _promise is not null;

    /// <summary>Another node may count on this node's reset, so this node needs its pulses confirmed.</summary>
    private bool IsBound => promises.OwedMs > 0 || pulses.DeadlineMs != long.MaxValue;

    private int PeriodMs => promises.Lease is null ? SelfFencingBounds.PulseMs : SelfFencingBounds.LeasedPulseMs;

    private NodeRecord? OwnRecord => replica.State?.Data.Nodes.GetValueOrDefault(Self);

    private uint Self => replica.Identity.NodeId;

    private long NowMs => replica.Now.MonotonicMs;

    public void Condemn() => _isCondemned = true;

    /// <summary>
    /// Sets what the pulses promise. The next pulse is due at once if the others do not know the value.
    /// </summary>
    public void Promise(int downWithinMs)
    {
        var isUnheard = _pulseAt == long.MaxValue && OwnRecord?.SelfResetMs != downWithinMs;
        if (downWithinMs != _promise || isUnheard) _pulseAt = NowMs;
        _promise = downWithinMs;
    }

    /// <summary>
    /// This node's entry in the promise book has changed. The next pulse is due at once and carries it.
    /// </summary>
    public void PublishPromise()
    {
        _isPromiseNew = true;
        _pulseAt = NowMs;
    }

    /// <summary>The next pulse is due at once, and asks the others for immediate answers.</summary>
    public void AskNow()
    {
        _needsAnswerSoon = true;
        _pulseAt = NowMs;
    }

    /// <summary>Asks for immediate answers as soon as that is allowed again, even if this node has promised nothing.</summary>
    public void KeepAsking()
    {
        if (_isCondemned || _promise is null) return;
        _owesAnswer = true;
        _needsAnswerSoon |= _askedAt + AskingMs <= NowMs;
        _pulseAt = Math.Min(_pulseAt, Math.Max(NowMs, _askedAt + AskingMs));
    }

    /// <summary>Makes sure that a next pulse is scheduled.</summary>
    public void KeepPulsing()
    {
        if (_pulseAt == long.MaxValue) _pulseAt = NowMs + PeriodMs;
    }

    /// <summary>Brings a scheduled pulse forward, because this node or another one waits for it.</summary>
    public void Hurry()
    {
        if (_pulseAt != long.MaxValue) _pulseAt = NowMs;
    }

    /// <summary>Brings a scheduled pulse forward, and sends it even if this node has answered all others.</summary>
    public void AnswerNow()
    {
        _owesAnswer |= _pulseAt != long.MaxValue;
        Hurry();
    }

    /// <summary>
    /// Renews the lease early. The ring has been silent while it formed, and may fall silent again at once.
    /// </summary>
    public void Renew()
    {
        if (!IsBound) return;
        _needsAnswerSoon = true;
        Hurry();
    }

    /// <summary>Extends the lease to the newest pulse that a majority has heard.</summary>
    public void Confirm()
    {
        if (replica.RingQuorum is not { } quorum || pulses.IsConfirmed) return;
        pulses.Confirm(quorum, replica.Directory, AnswersPulses);
    }

    /// <summary>The pulse that the caller must send now; null if none is due.</summary>
    public PulseCommand? TakeDuePulse(WatchdogFacts watchdog)
    {
        if (_pulseAt > NowMs) return null;
        _pulseAt = NowMs + PeriodMs;
        if (replica.Mode == ReplicaMode.Disconnected || _isCondemned) return null;
        if (_promise is not { } promise) return AnswerWhileJoining();

        var isBound = IsBound;

        // In the protocol of release 0.2.0, a member repeats any pulse until it is confirmed.
        var hasNews = replica.SharesPromises ? _owesAnswer || _isPromiseNew : !pulses.IsConfirmed;
        if (!isBound && !hasNews && OwnRecord?.SelfResetMs == promise)
        {
            // If nothing is promised and no node waits for a reply, one pulse is enough.
            _pulseAt = long.MaxValue;
            return null;
        }

        var bindingMs = promises.BindingMs;
        var deadline = bindingMs > 0 ? NowMs + SelfFencingBounds.FeedingMs(watchdog, bindingMs) : long.MaxValue;
        var isAsking = _needsAnswerSoon || (!IsHeld && _askedAt + AskingMs <= NowMs);
        if (isAsking) _askedAt = NowMs;
        var number = pulses.Send(replica.Now.WallMs, deadline);
        var pulse = new PulseCommand(number, promise, pulses.Heards(), isAsking) { Time = replica.Now.WallMs };
        if (replica.SharesPromises)
        {
            pulse = pulse with
            {
                // A node that has promised nothing answers only such pulses, also in release 0.4.0.
                IsBound = isBound || (isAsking && replica.WithdrawsPromises),
                Stored = promises.OnDisk(),
                Promise = _isPromiseNew ? promises.Own : null,
            };
        }

        _owesAnswer = false;
        _isPromiseNew = false;
        _needsAnswerSoon = false;
        return pulse;
    }

    /// <summary>A pulse was delivered.</summary>
    public void TakePulse(uint sender, PulseCommand pulse)
    {
        pulses.Take(sender, pulse, NowMs);
        if (sender == Self) return;

        // A node replies even if it promises nothing itself. Otherwise the sender would lose its majority and be reset.
        // Release 0.2.0 does not report whether it is bound.
        var mayBeBound = replica.SharesPromises && pulse.Stored is null;
        if (pulse.IsBound || pulse.DownWithinMs > 0 || mayBeBound)
        {
            _owesAnswer = true;
            if (_pulseAt == long.MaxValue) _pulseAt = NowMs;
        }

        // Each message wakes the whole ring, so the members keep their pulses together.
        var isDueSoon = _pulseAt <= NowMs + (PeriodMs / 2);
        if (pulse.IsAsking || isDueSoon) Hurry();
    }

    /// <summary>The group has changed, so earlier answers of these members count no more.</summary>
    public void ChangeMembers(IReadOnlyList<uint> joined, IReadOnlyList<Departure> left)
    {
        foreach (var id in joined) pulses.Forget(id);
        foreach (var departure in left) pulses.Forget(departure.NodeId);

        // The new members may have received recent pulses from nodes that this node lost earlier.
        if (joined.Count > 0) pulses.HeardUntilNow(id => !replica.Group.Contains(id), NowMs);
        Renew();
        Hurry();
    }

    /// <summary>Saves or restores the fields.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(ref _pulseAt);
        checkpoint.Keep(ref _askedAt);
        checkpoint.Keep(ref _needsAnswerSoon);
        checkpoint.Keep(ref _owesAnswer);
        checkpoint.Keep(ref _isCondemned);
        checkpoint.Keep(ref _promise);
        checkpoint.Keep(ref _isPromiseNew);
    }

    /// <summary>
    /// A manager of release 0.2.0 falls silent once it promises nothing. During an upgrade it counts like a node without a manager.
    /// </summary>
    private bool AnswersPulses(uint id)
    {
        if (!replica.Group.Contains(id) || rollCall.IsAbsent(id)) return false;
        var protocol = rollCall.ProtocolOf(id) ?? replica.Protocol;
        var isOlder = replica.SharesPromises && protocol < HelloCommand.SharedPromisesProtocol;
        return !(isOlder && replica.State?.Data.Nodes.GetValueOrDefault(id)?.SelfResetMs <= 0);
    }

    /// <summary>
    /// A hung manager can hold up the joining for longer than the others' leases last, and they may need this node for their
    /// majority. The answer has no number, so it renews no lease of this node.
    /// </summary>
    private PulseCommand? AnswerWhileJoining()
    {
        if (!_owesAnswer || !replica.SharesPromises) return null;
        _owesAnswer = false;
        return new PulseCommand(Number: 0, promises.Own?.DownWithinMs ?? 0, pulses.Heards(), IsAsking: false)
        {
            Time = replica.Now.WallMs,
            Stored = promises.OnDisk(),
        };
    }
}
