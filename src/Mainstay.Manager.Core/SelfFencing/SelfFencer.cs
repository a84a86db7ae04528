using Mainstay.Leases;

namespace Mainstay.Manager.Core;

/// <summary>
/// This node's part in self-fencing (docs/operations/fencing.md; the times are in <see cref="SelfFencingBounds"/>). It owns the
/// lease, the promises, the feeding of the watchdog and the waits for lost nodes, and runs them in their order.
/// </summary>
internal sealed class SelfFencer
{
    private static readonly LeaseOrder s_noLeases = new([], []);

    private readonly IReplicaContext _replica;
    private readonly PulseBook _pulses;
    private readonly PromiseBook _promises;
    private readonly WatchdogLease _lease;
    private readonly VoterPoll _poll;
    private readonly LeaseChoice _choice;
    private readonly PromiseMaker _maker;
    private readonly WatchdogFeeding _feeder;
    private readonly ResetWaits _waits;
    private readonly OrderlyEnd _end;
    private readonly RefusedStarts _refused;
    private WatchdogFacts _watchdog = WatchdogFacts.None;

    public SelfFencer(IReplicaContext replica, RollCall rollCall, LocalExecutor executor)
    {
        _replica = replica;
        _pulses = new PulseBook(replica.Identity.NodeId);
        _promises = new PromiseBook(replica.Identity.NodeId);
        _lease = new WatchdogLease(replica, rollCall, _pulses, _promises);
        _poll = new VoterPoll(replica);
        _choice = new LeaseChoice(replica, _promises, _poll);
        _maker = new PromiseMaker(replica, _lease, _promises, _choice);
        _feeder = new WatchdogFeeding(replica, executor, _lease, _promises);
        _waits = new ResetWaits(replica, _pulses, _lease, _promises, _poll);
        _end = new OrderlyEnd(replica, _lease, _promises, _maker, _feeder);
        _refused = new RefusedStarts(replica);
        Declarations = new FencingDeclarations(replica, _feeder, _lease, _promises);
    }

    /// <summary>The latest promise of each node.</summary>
    public PromiseBook Promises => _promises;

    /// <summary>The ring's timeouts as they were last reported.</summary>
    public RingTimings Timings => _maker.Timings;

    /// <summary>This node's watchdog as it was last reported.</summary>
    public WatchdogFacts Watchdog => _watchdog;

    /// <summary>The nodes that were declared fenced.</summary>
    public FencingDeclarations Declarations { get; }

    /// <inheritdoc cref="WatchdogLease.IsHeld"/>
    public bool HoldsLease => _lease.IsHeld;

    /// <inheritdoc cref="PromiseMaker.AwaitsWatchdog"/>
    public bool AwaitsWatchdog => _maker.AwaitsWatchdog(_watchdog);

    /// <inheritdoc cref="PulseBook.HasLatePulses"/>
    public bool HasLatePulses => _pulses.HasLatePulses;

    /// <inheritdoc cref="WatchdogFeeding.IsAtRest"/>
    public bool IsNodeAtRest => _feeder.IsAtRest;

    /// <inheritdoc cref="PromiseMaker.RingPauseMs"/>
    public long RingPauseMs => _maker.RingPauseMs;

    /// <summary>
    /// Whether a member has a lease. Its watchdog would not end a hang of its manager, so a roll call must follow when
    /// its pulses stop.
    /// </summary>
    public bool HasLeasedMember => _promises.All.Any(promise => promise.Lease is not null && _replica.Group.Contains(promise.NodeId));

    /// <summary>The node whose watchdog still follows a stricter promise than it has announced, if that is this one.</summary>
    public string? NodeWithEarlierPromise =>
        _promises is { OwedMs: > 0, IsBroken: false, Own.Status: WatchdogStatus.Armed }
        && _promises.OwedMs < _promises.Own.AfterPulseMs
        && !QuorumOverlap.IsPartOfEveryLaterQuorum(_replica, _replica.Group.Contains)
            ? _replica.Identity.NodeName
            : null;

    /// <summary>Why the cluster has no leases although it is to have them; otherwise null.</summary>
    public Message? LeaseObstacle => _choice.IsAsked ? _choice.FindObstacle(Timings) : null;

    /// <summary>The longest time from the loss of a member until its watchdog has fenced it.</summary>
    public long TakeoverMs
    {
        get
        {
            // In a cluster that is just starting, no member has made its promise yet.
            var hasWatchdog = _watchdog.State is WatchdogState.Available or WatchdogState.Armed;
            var ownMs = hasWatchdog ? SelfFencingBounds.PromiseMs(_watchdog, RingPauseMs, optionMs: -1) : 0;
            var longestMs = _promises.All.Select(promise => promise.AfterLossMs).Append(ownMs).Max();
            var untilFencingMs = Math.Max(RingPauseMs, ManagerGrace.ReturnMs);
            return untilFencingMs + SelfFencingBounds.WaitMs(longestMs);
        }
    }

    /// <summary>
    /// When <see cref="Renew"/> or <see cref="EndWaits"/> has something to do; the maximum for never.
    /// </summary>
    public long DeadlineMs
    {
        get
        {
            var next = Math.Min(_lease.NextPulseMs, Math.Min(_waits.DeadlineMs, _end.DeadlineMs));
            next = Math.Min(next, _poll.DeadlineMs);
            return _replica.SharesPromises ? Math.Min(next, _promises.NextWriteMs) : next;
        }
    }

    /// <summary>The shell has found, opened or lost the watchdog.</summary>
    public void TakeWatchdog(WatchdogFacts facts)
    {
        _watchdog = facts;
        if (facts.HeldForMs is not { } held) return;
        _pulses.Inherit(_replica.Now.MonotonicMs + held);
        _feeder.Inherit(facts.WasIdle);
    }

    /// <summary>Notes the resources that the previous manager has left running.</summary>
    public void Inherit(IEnumerable<RunningResource> running) => _feeder.Inherit(running);

    /// <summary>The ring's timeouts are known, or have changed.</summary>
    public void TakeTimings(RingTimings timings) => _maker.TakeTimings(timings);

    /// <summary>The configuration may have changed.</summary>
    public void ReadOption(ReplicatedState state) => _maker.ReadOption(state);

    /// <summary>A write of the promises has ended. The others learn of it from the next pulse.</summary>
    public void EndWrite(PromisesStoredInput result)
    {
        _promises.EndWrite(result, _replica.Now.MonotonicMs);

        // A node without a watchdog reports too, because a peer keeps a shorter promise until it hears of the write.
        // That includes a peer that has just changed its promise to none.
        var isAwaited = _promises.All.Any(promise => promise is { Status: WatchdogStatus.Armed } or { Generation: > 1 });
        if (isAwaited && _replica.WithdrawsPromises) _lease.AnswerNow();
        else if (_promises.OwedMs > 0) _lease.Hurry();
        _end.EndWrite();
    }

    /// <inheritdoc cref="VoterPoll.Take"/>
    public void TakeReport(LeaseReport? report) => _poll.Take(report);

    /// <summary>A pulse was delivered.</summary>
    public void TakePulse(uint sender, PulseCommand pulse)
    {
        _lease.TakePulse(sender, pulse);
        _maker.TakePromise(sender, pulse);
        if (sender == _replica.Identity.NodeId) _end.TakeOwnPulse(pulse);
    }

    /// <inheritdoc cref="WatchdogLease.ChangeMembers"/>
    public void ChangeMembers(IReadOnlyList<uint> joined, IReadOnlyList<Departure> left)
    {
        _lease.ChangeMembers(joined, left);
        _waits.NoteDepartures(left);
        _refused.ChangeMembers();
        if (_replica.Group.Count > 1) _promises.IsUntold = false;
    }

    /// <summary>The ring has reported its quorum.</summary>
    public void ChangeQuorum(RingQuorum? before, RingQuorum quorum)
    {
        _waits.NoticeQuorum(before, quorum);
        _poll.NoteChange();
        if (!quorum.IsQuorate) Declarations.EndWitness();

        // The report can come before the managers of the new ring have joined. Their votes would confirm pulses that they never heard.
        if (before is { IsQuorate: false } && quorum.IsQuorate) _pulses.VoidUnconfirmed();

        // The ring also forms again for a node without a manager, which causes no change of the process group.
        _lease.Renew();
    }

    /// <summary>
    /// Begins watchdog fencing. The target stops feeding if it receives the command, and one member waits for the
    /// reset.
    /// </summary>
    public void BeginFencing(FencingOperation operation, FenceAttempt attempt, CoreOutbox outbox)
    {
        if (attempt.NodeId == _replica.Identity.NodeId) _waits.Begin(operation, attempt);
        if (operation.Incarnation != _replica.Identity.Incarnation) return;
        _lease.Condemn();

        // The order rests on a promise from an earlier boot. Without a reset, this node would stay a member that can start nothing.
        if (_watchdog.State == WatchdogState.Armed || !_replica.WithdrawsPromises) return;
        Declarations.ResetThisHost("This node is to be fenced by its watchdog, which is not armed; it resets now.", outbox);
    }

    /// <summary>Learns the promises that a member knows, and the boot of its host.</summary>
    public void TakeHello(HelloCommand hello)
    {
        foreach (var promise in hello.Promises ?? [])
        {
            if (Promises.Merge(promise) && _replica.WithdrawsPromises) _waits.NoteNews(promise.Node);
        }

        _waits.NoteBoot(hello);
    }

    /// <summary>Revises the promise, sends a pulse that is due, and lets the shell feed the watchdog.</summary>
    /// <param name="state">The state that this node shares with the others; null while it has none.</param>
    /// <param name="outbox">Receives the outputs.</param>
    public void Renew(ReplicatedState? state, CoreOutbox outbox)
    {
        _lease.Confirm();
        if (state is not null)
        {
            _feeder.NoticeProbes(state);
            _waits.NoticeMembers(state);
            if (state.Data.Quorum is { IsCurrent: true, IsQuorate: true }) _maker.Revise(state, _watchdog, outbox);
        }

        _maker.RelaxBinding(_watchdog);
        var pulse = _lease.TakeDuePulse(_watchdog);

        // A holder feeds on if this process stalls, so it must have a stricter permit before the others hear of it.
        var hasHolder = _watchdog.Holding != WatchdogHolding.None;
        if (hasHolder) OrderFeeding(outbox);
        if (pulse is not null) _replica.Send(pulse, outbox);
        if (_replica.SharesPromises && _promises.TryBeginWrite(_replica.Now.MonotonicMs) is { } write)
        {
            outbox.Add(write with { Promises = Declarations.AddTo(write.Promises) });
        }

        if (!hasHolder) OrderFeeding(outbox);
        _poll.Run(DescribeLeaseOrder(), _waits.ProofDueMs, outbox);
    }

    /// <inheritdoc cref="QuorumCommand.Rivals"/>
    public List<uint>? FindRivals(ReplicatedState state, RingQuorum quorum)
    {
        if (!state.Data.AllSpeakRelease5 || state.Data.Quorum.IsQuorate || !quorum.IsQuorate || !_waits.MayHaveHadRival) return null;
        var rivals = state.RingNodes
            .Where(node => node is { IsMember: false, IsExpectedDown: true } && !quorum.Members.Contains(node.Id))
            .Where(node => SelfFencing.WaitFor(state, _promises, node.Name) is not null)
            .Select(node => node.Id)
            .ToList();
        return rivals.Count > 0 ? rivals : null;
    }

    /// <inheritdoc cref="ResetWaits.EndDue"/>
    public void EndWaits(CoreOutbox outbox) => _waits.EndDue(Timings.Arbiter, outbox);

    /// <summary>Brings the next pulse forward, because an action waits for the lease.</summary>
    public void HurryPulse() => _lease.Hurry();

    /// <summary>A resource is about to start, so from now on the watchdog is fed only within the lease.</summary>
    public void BeforeStart(CoreOutbox outbox) =>
        _feeder.Order(_watchdog, _maker.IsWatchdogWanted, isStarting: true, outbox);

    /// <inheritdoc cref="WatchdogFeeding.BeforeCleanup"/>
    public void BeforeCleanup(string resource) => _feeder.BeforeCleanup(resource);

    /// <inheritdoc cref="PromiseMaker.FindRefusal"/>
    public Message? FindStartRefusal() => _maker.FindRefusal();

    /// <inheritdoc cref="RefusedStarts.Note"/>
    public void NoteRefusal(InFlightAction action) => _refused.Note(action);

    /// <inheritdoc cref="RefusedStarts.Withdraw"/>
    public void WithdrawRefusals(ReplicatedState state, CoreOutbox outbox)
    {
        if (!_promises.IsBroken) _refused.Withdraw(state, outbox);
    }

    /// <inheritdoc cref="OrderlyEnd.FindObstacle"/>
    public Message? FindStopObstacle(ReplicatedState state) => _end.FindObstacle(state, _watchdog);

    /// <summary>The cluster has permitted a node to shut down.</summary>
    public void NotePermit(ReplicatedState state, uint nodeId, CoreOutbox outbox)
    {
        if (nodeId == _replica.Identity.NodeId) _end.Begin(state, _watchdog, outbox);
        else _end.NoteLeaving(state.Data.Nodes[nodeId]);
    }

    /// <inheritdoc cref="OrderlyEnd.TryFinish"/>
    public bool TryFinishStop() => _end.TryFinish(_watchdog);

    /// <inheritdoc cref="WatchdogFeeding.Leave"/>
    public void Leave(CoreOutbox outbox) => _feeder.Leave(outbox);

    /// <summary>
    /// The connection to the ring is lost. The lease and the promises stay, because the others still count on them.
    /// </summary>
    public void Reset()
    {
        _waits.Reset();
        Declarations.EndWitness();
    }

    /// <summary>Saves or restores the fields of all parts.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(ref _watchdog);
        _pulses.Keep(checkpoint.Of(nameof(_pulses)));
        _promises.Keep(checkpoint.Of(nameof(_promises)));
        _lease.Keep(checkpoint);
        _maker.Keep(checkpoint);
        _feeder.Keep(checkpoint);
        _waits.Keep(checkpoint);
        _poll.Keep(checkpoint.Of(nameof(_poll)));
        _choice.Keep(checkpoint.Of(nameof(_choice)));
        _end.Keep(checkpoint.Of(nameof(_end)));
        _refused.Keep(checkpoint.Of(nameof(_refused)));
        Declarations.Keep(checkpoint);
    }

    /// <summary>The ring daemon asks the voters of this node's present and next lease, and those of the leases that must end.</summary>
    private LeaseOrder DescribeLeaseOrder()
    {
        List<WatchdogPromise> ending = [.. _waits.AwaitedLeases, .. Declarations.ReturnedLeases];
        if (!_choice.IsAsked && _promises.Lease is null && ending.Count == 0) return s_noLeases;
        var voters = ending.SelectMany(promise => promise.Lease!.Terms.Voters)
            .Concat(_promises.Lease?.Voters ?? [])
            .Concat(_choice.Voters(Timings));
        var refused = ending.Select(promise => promise.NodeId).Where(id => id != _replica.Identity.NodeId);
        return new LeaseOrder([.. voters.Distinct().Order().Take(LeaseOrder.NodesMax)], [.. refused.Distinct().Order()]);
    }

    private void OrderFeeding(CoreOutbox outbox) =>
        _feeder.Order(_watchdog, _maker.IsWatchdogWanted, isStarting: false, outbox);
}
