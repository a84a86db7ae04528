using System.Globalization;
using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <content>
/// The coordinator reports quorum, plans, fires actions, directs fencing and enforces deadlines. All of this follows
/// from the replicated state, so the first member in the membership order can always take it over.
/// </content>
public sealed partial class ManagerCore
{
    private const long DigestPeriodMs = 60_000;
    private const long StoreRetryMs = 5_000;
    private const long PlanRetryMs = 500;
    private const long PlanRetryMaxMs = 30_000;

    /// <summary>
    /// If too few managers are present, a change waits this long for starting managers, which may have a later
    /// revision.
    /// </summary>
    private const long ManagersWaitMs = 10_000;

    private readonly TimerTable _timers = new();
    private readonly ReturnedNodes _returned = new();
    private readonly WaitBoard _waitBoard = new();
    private uint _lastCoordinator;
    private RingQuorum? _reportedQuorum;
    private long _reportedMembership;
    private long _managersDueMs = long.MaxValue;
    private string _bootstrapped = "";
    private int _undelivered;
    private long _planRetryMs;
    private long? _delayedUntilMs;
    private ClusterOptionValues? _options;
    private CibDocument? _optionsOf;
    private CibDateTime _optionsAt;
    private bool _areOptionsTimeless;

    /// <summary>
    /// When <see cref="HandleTimeout"/> has to be called at the latest, on the monotonic scale; <see cref="long.MaxValue"/>: never.
    /// </summary>
    public long NextDeadlineMs
    {
        get
        {
            var next = Math.Min(Math.Min(_timers.Earliest, _rollCall.DeadlineMs), _selfFencer.DeadlineMs);
            next = Math.Min(next, Math.Min(_remotes.DeadlineMs, _remoteResets.DeadlineMs));
            foreach (var deadline in _idleWaiters.Values) next = Math.Min(next, deadline);
            if (!IsCoordinator) return next;
            next = Math.Min(next, Math.Min(NextAttributeWriteMs, _engine.NextPlanMs));
            next = Math.Min(next, _returned.DeadlineMs);
            next = Math.Min(next, _deadlines.EarliestMs);
            if (_waitBoard.DeadlineMs > _now.MonotonicMs) next = Math.Min(next, _waitBoard.DeadlineMs);
            if (_managersDueMs > _now.MonotonicMs) next = Math.Min(next, _managersDueMs);
            next = Math.Min(next, _grace.DeadlineMs);
            return Math.Min(next, NextFencingDeadlineMs);
        }
    }

    /// <summary>Handles every deadline that has passed.</summary>
    public void HandleTimeout(CoreTime now, CoreOutbox outbox)
    {
        Advance(now);
        if (_timers.TryExpire(CoreTimer.StoreRetry, now.MonotonicMs) && _state is not null) StoreGoal(outbox);
        if (_timers.TryExpire(CoreTimer.ShutdownEscalation, now.MonotonicMs))
        {
            outbox.Add(
                new EndProcess(0, "The time for an orderly shutdown (shutdown-escalation) is over: leaving with resources running."));
        }

        AnswerIdle(outbox);
        RemoteTimeouts(outbox);
        _ = _timers.TryExpire(CoreTimer.StartGrace, now.MonotonicMs);
        var isDigestDue = _timers.TryExpire(CoreTimer.Digest, now.MonotonicMs);
        if (isDigestDue) _timers.Set(CoreTimer.Digest, now.MonotonicMs + DigestPeriodMs);
        if (_timers.TryExpire(CoreTimer.Recheck, now.MonotonicMs)) _engine.RequestPlan();
        _engine.PassTime(now.MonotonicMs);
        if (_returned.DeadlineMs <= now.MonotonicMs) AdmitReturned();
        if (IsCoordinator && _state is { } state) CoordinatorTimeouts(state, isDigestDue, outbox);
        Settle(now, outbox);
    }

    /// <summary>
    /// Does the work that results from all inputs handled so far. The shell calls it once after a batch of inputs, so
    /// that several changes cause only one plan.
    /// </summary>
    public void Settle(CoreTime now, CoreOutbox outbox)
    {
        Advance(now);
        SendResults(outbox);
        if (SharedState is { } state)
        {
            NoticeCoordinator(state, outbox);
            if (state.IsIdle) _returned.ClearAfterRecovery();
            if (state.Data.Quorum is { IsCurrent: true, IsQuorate: false }) _returned.NoteLostQuorum();
            if (state.IsIdle) _failureAges.Rest(state);
            WriteDampened(state, outbox);
            AbandonWithheld(state, outbox);
            ProbeDeleted(state, outbox);
            if (IsCoordinator) Coordinate(state, outbox);
        }

        _rollCall.Watch(IsWaitingForOthers() || _selfFencer.HasLeasedMember, outbox);
        _rollCall.CatchUp(outbox);
        _grace.Watch(IsCoordinator ? SharedState : null, outbox);
        _selfFencer.Renew(SharedState, outbox);
        if (SharedState is { } shared && !_exchange.IsUnderWay) _selfFencer.WithdrawRefusals(shared, outbox);
        ExtendRemotePromises(outbox);
        _remotes.ReviewStandIns(IsCoordinator ? SharedState : null, outbox);
        RunHeldBack(outbox);
        _selfFencer.EndWaits(outbox);
        if (_selfFencer.TryFinishStop()) EndInOrder(outbox);
        AnswerIdle(outbox);
    }

    private void NoticeCoordinator(ReplicatedState state, CoreOutbox outbox)
    {
        if (state.Coordinator == _lastCoordinator) return;
        _lastCoordinator = state.Coordinator;
        var name = state.NodeName(state.Coordinator);
        var text = Message.Of("event-coordinator-changed", $"{name:node} coordinates the cluster");
        outbox.Add(new Trace(TraceTopic.Coordinator, text, name));
        _engine.Reset();
        _waitBoard.StopLooking();
        _delayedUntilMs = null;
        _returned.Admit();
        _reportedQuorum = null;
        ResetFencing();
        _deadlines.Clear();
        if (!IsCoordinator) return;
        ArmAllDeadlines();
        _timers.Set(CoreTimer.StartGrace, _now.MonotonicMs + Options(state).Milliseconds("dc-deadtime"));
    }

    private void Coordinate(ReplicatedState state, CoreOutbox outbox)
    {
        ReportQuorum(state, outbox);
        if (!state.Data.Quorum.IsCurrent || _exchange.IsUnderWay) return;
        Bootstrap(state, outbox);
        DirectFencing(state, outbox);
        RunTransition(state, outbox);
        EndRace(state, outbox);
        AnnounceWaits(outbox);
    }

    private void AnnounceWaits(CoreOutbox outbox)
    {
        if (Protocol < HelloCommand.Release5Protocol) return;
        if (_waitBoard.Review(_engine, _identity.NodeId, _now.MonotonicMs) is not { } waits) return;
        _waitBoard.Take(_identity.NodeId, waits);
        if (_rollCall.AllSpeak(HelloCommand.Release5Protocol)) Send(new WaitsCommand(waits) { Time = _now.WallMs }, outbox);
    }

    /// <summary>
    /// Returns the cached cluster options. They are read again each second if rules may depend on the time.
    /// </summary>
    private ClusterOptionValues Options(ReplicatedState state)
    {
        var now = _now.Local;
        var isSame = ReferenceEquals(_optionsOf, state.Configuration);
        if (_options is null || !isSame || (_optionsAt != now && !_areOptionsTimeless))
        {
            if (!isSame) _areOptionsTimeless = !HasRules(state.Configuration.Section("crm_config"));
            _optionsOf = state.Configuration;
            _optionsAt = now;
            _options = ClusterOptions.Read(state.Configuration, now);
        }

        return _options;
    }

    /// <summary>Whether a section has a rule, or a reference that may lead to a rule.</summary>
    private static bool HasRules(XElement? section) =>
        section?.Descendants().Any(element => element.Name.LocalName == "rule" || element.Value("id-ref") is not null) == true;

    /// <summary>
    /// Quorum becomes part of the agreed order, once the ring's report describes the present membership.
    /// </summary>
    private void ReportQuorum(ReplicatedState state, CoreOutbox outbox)
    {
        if (_ringQuorum is not { } quorum || _isQuorumOld) return;
        foreach (var member in state.Data.MemberOrder)
        {
            if (!quorum.Members.Contains(member)) return;
        }

        var isReported = ReferenceEquals(_reportedQuorum, quorum) && _reportedMembership == state.Data.MembershipCount;
        var isWaitOver = isReported && state.Data.Durability.IsTermDeferred && _managersDueMs <= _now.MonotonicMs;
        var hasWonLate = _race.TryWinLate(state, Options(state));
        if (isReported && !isWaitOver && !hasWonLate) return;
        var awaitsManagers = AwaitsManagers(state, quorum, isWaitOver);
        _managersDueMs = awaitsManagers == true ? _now.MonotonicMs + ManagersWaitMs : long.MaxValue;
        if (awaitsManagers is not null) _race.Begin(state, quorum, Options(state), _now.MonotonicMs);
        _reportedQuorum = quorum;
        _reportedMembership = state.Data.MembershipCount;
        Send(
            new QuorumCommand(
                state.Data.MembershipCount, quorum.IsQuorate, [.. quorum.Members], quorum.Votes, quorum.ExpectedVotes, quorum.Quorum)
            {
                AwaitsManagers = awaitsManagers,
                IsContested = _race.IsOpen ? true : null,
                HasWonRace = _race.IsWon ? true : null,
                HasWonLate = hasWonLate ? true : null,
                Rivals = _selfFencer.FindRivals(state, quorum),
                ListedVotes = awaitsManagers is null ? null : (uint)_directory.Values.Sum(node => (long)node.Votes),
                Time = _now.WallMs,
                Lineage = state.Data.Lineage,
            },
            outbox);
    }

    /// <summary>
    /// Members belong into the configuration's node list, and tools expect the manager's own options there (spec/manager.md section 13).
    /// </summary>
    private void Bootstrap(ReplicatedState state, CoreOutbox outbox)
    {
        if (!state.MayWrite || state.Data.Durability is not { IsActive: true, Uncommitted: null, Queue.Count: 0 }) return;
        var hasWatchdog = SelfFencing.HasWatchdog(state);
        var mark = $"{state.Version.AdminEpoch}.{state.Version.Epoch} {string.Join(' ', state.Data.MemberOrder)} {hasWatchdog}"
            + string.Concat(StartState.Wishing(state).Select(node => $" {node.Incarnation}{node.Remote?.UpAt}"));
        if (_bootstrapped == mark) return;
        _bootstrapped = mark;
        var changes = BootstrapChanges.For(state, _identity, Release);
        if (changes.Count > 0)
        {
            Send(new ConfigureCommand("", _identity.NodeName, changes) { Time = _now.WallMs }, outbox);
            return;
        }

        foreach (var node in StartState.Wishing(state))
        {
            var fulfilled = new AttributeChange { Name = StartState.Attribute, Node = node.Name, IsPrivate = true };
            Send(new AttributeCommand("", fulfilled) { Time = _now.WallMs }, outbox);
        }
    }

    private void RunTransition(ReplicatedState state, CoreOutbox outbox)
    {
        // The state lacks the commands that this coordinator has sent and the ring has not delivered. A plan would miss
        // them.
        if (_undelivered > 0) return;
        var options = Options(state);
        var awaited = _grace.Awaited(state);
        var policy = PolicyNow(options, awaited);
        _engine.Returning = [.. awaited.Where(id => state.Data.Nodes.GetValueOrDefault(id) is { IsManagerLost: true })];
        var isPlanDue = _engine.NeedsPlan(state, _now.MonotonicMs);
        foreach (var command in _engine.FireGivenUp(state, policy, isPlanDue, _now.WallMs)) Send(WithPromiseTerms(state, command), outbox);
        if (_undelivered > 0) return;
        if (isPlanDue && !Plan(state, options, outbox)) return;
        foreach (var command in _engine.Fire(state, policy, _now.WallMs)) Send(WithPromiseTerms(state, command), outbox);

        // A plan is complete only when its last commands are delivered. This method runs again then and announces the
        // end.
        if (_undelivered > 0) return;
        var outcome = _engine.TryComplete(state);
        if (outcome is not null)
        {
            var id = _engine.Id.ToString(CultureInfo.InvariantCulture);
            outbox.Add(new Trace(TraceTopic.Transition, outcome, Subject: id));
        }

        if (_returned.IsWaiting && _engine.IsAtRest) AdmitReturned();
        else if (outcome is null) return;
        if (_undelivered > 0 || _engine.NeedsPlan(state, _now.MonotonicMs))
        {
            // The follow-up plan announces the end of the transition.
            if (_undelivered == 0) RunTransition(state, outbox);
            return;
        }

        SendTransition(state, actionCount: 0, isRunning: false, outline: null, outbox);
    }

    private void AdmitReturned()
    {
        _returned.Admit();
        _engine.RequestPlan();
    }

    /// <summary>Makes a new plan. Returns false if planning failed or has to wait.</summary>
    private bool Plan(ReplicatedState state, ClusterOptionValues options, CoreOutbox outbox)
    {
        if (_planRetryMs > _now.MonotonicMs || IsDelayed(state, options)) return false;
        _returned.AdmitNeeded(state);
        var document = SchedulerInput.Prepare(state, PlanningFactsNow(options));
        Scheduler.TransitionGraph graph;
        try
        {
            graph = _planner.Plan(document, _now.Local);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // A failure must not count as an empty plan, so another member tries the same input. Once all members have
            // failed, retries are delayed.
            var count = (state.Data.PlanFailure?.Count ?? 0) + 1;
            var pause = count < state.Data.MemberOrder.Count ? 0 : Math.Min(PlanRetryMaxMs, PlanRetryMs << Math.Min(count, 6));
            _planRetryMs = _now.MonotonicMs + pause;
            _timers.Set(CoreTimer.Recheck, _planRetryMs);
            var text = Message.Of("event-scheduler-exception", $"The scheduler failed: {exception:error}");
            outbox.Add(new Trace(TraceTopic.Transition, text) { Level = TraceLevel.Error });
            var failed = new PlanFailedCommand(state.Data.Position, exception.Message) { Time = _now.WallMs, Lineage = state.Data.Lineage };
            Send(failed, outbox);
            return false;
        }

        _engine.Begin(state, graph, _identity.Incarnation, _now.MonotonicMs, RunsRemotes);
        ArmRecheck(options);
        if (TransitionText.Cycle(_engine.Id, _engine.StepsInCycles) is { } cycle)
        {
            var id = _engine.Id.ToString(CultureInfo.InvariantCulture);
            outbox.Add(new Trace(TraceTopic.Transition, cycle, Subject: id) { Level = TraceLevel.Warning });
        }

        var actions = graph.Synapses.Sum(synapse => synapse.Actions.Count);
        var isRunning = actions > 0 || _returned.IsWaiting;
        SendTransition(state, actions, isRunning, actions > 0 ? TransitionOutline.Of(graph) : null, outbox);
        return true;
    }

    private PlanningFacts PlanningFactsNow(ClusterOptionValues options) =>
        new(_now, options, _directory, RunsRemotes, _eventAges, _failureAges, _returned, _engine.Rivals, _engine.Restarts);

    /// <summary>Applies <c>transition-delay</c>, so that all events within that time share one plan.</summary>
    private bool IsDelayed(ReplicatedState state, ClusterOptionValues options)
    {
        var delay = _engine.Base < state.Data.LastTrigger ? options.Milliseconds("transition-delay") : 0;
        var until = Math.Min(_delayedUntilMs ?? long.MaxValue, _now.MonotonicMs + delay);
        _delayedUntilMs = until > _now.MonotonicMs ? until : null;
        if (_delayedUntilMs is not null) _timers.Set(CoreTimer.Recheck, until);
        return _delayedUntilMs is not null;
    }

    private void SendTransition(
        ReplicatedState state, int actionCount, bool isRunning, TransitionOutline? outline, CoreOutbox outbox)
    {
        // All members get this command, so that each of them can tell whether the cluster is idle.
        var summary = outline is null ? null : TransitionText.Of(outline).Text;
        Send(
            new TransitionCommand(_engine.Id, _engine.Base, isRunning, actionCount, summary)
            {
                Outline = outline,
                Time = _now.WallMs,
                Lineage = state.Data.Lineage,
            },
            outbox);
    }

    private void ArmRecheck(ClusterOptionValues options)
    {
        var interval = options.Milliseconds("cluster-recheck-interval");
        var deadline = interval > 0 ? _now.MonotonicMs + interval : long.MaxValue;
        if (_engine.RecheckBy is { } at) deadline = Math.Min(deadline, _now.MonotonicMs + Math.Max(500, (at * 1000) - _now.WallMs));
        _timers.Set(CoreTimer.Recheck, deadline);
    }

    private void CoordinatorTimeouts(ReplicatedState state, bool isDigestDue, CoreOutbox outbox)
    {
        if (isDigestDue) Send(new DigestCommand(state.Data.Position) { Time = _now.WallMs }, outbox);
        if (isDigestDue) AssertCopiesListed(state, outbox);
        FencingTimeouts(state, outbox);
        foreach (var key in _deadlines.TakeExpired(_now.MonotonicMs))
        {
            if (state.Data.InFlight.TryGetValue(key, out var action)) Send(LostResult(state, action), outbox);
        }
    }

    /// <summary>
    /// The call id of a lost result. The scheduler sorts the id -1 after every result that another coordinator has asked for. The
    /// failure would then outlive each stop, and the resource would be stopped again and again.
    /// </summary>
    private static int NextCallId(ReplicatedState state, InFlightAction action)
    {
        var history = state.Data.Nodes.GetValueOrDefault(action.NodeId)?.History.GetValueOrDefault(action.ResourceId);
        var last = history?.Entries.Values.Max(record => (int?)record.CallId) ?? 0;
        return Math.Max(last, 0) + 1;
    }

    /// <summary>The node did not answer in time (spec/manager.md section 8.2).</summary>
    private ResultCommand LostResult(ReplicatedState state, InFlightAction action)
    {
        var node = state.NodeName(action.RouterId ?? action.NodeId);
        var result = RemoteResults.Silent;
        if (state.Data.Nodes.GetValueOrDefault(action.NodeId) is { Remote: not null } remote)
        {
            result = UnconfirmedCopies.Unanswered(remote, action, result);
        }

        return new ResultCommand
        {
            Time = _now.WallMs,
            Lineage = state.Data.Lineage,
            NodeId = action.NodeId,
            ResourceId = action.ResourceId,
            Class = action.Class,
            Provider = action.Provider,
            Type = action.Type,
            OnFail = action.Attribute("CRM_meta_on_fail") ?? "",
            IsLost = true,
            Record = new OperationRecord
            {
                Key = $"{action.ResourceId}_{action.Task}_{action.IntervalMs.ToString(CultureInfo.InvariantCulture)}",
                Operation = action.Task,
                IntervalMs = action.IntervalMs,
                TransitionKey = action.TransitionKey,
                CallId = NextCallId(state, action),
                ExitCode = result.ExitCode,
                Status = result.Status,
                ExitReason = OperationResultText.Lost(node).Text,
                Node = node,
                LastChange = action.Since,
                MigrateSource = action.Attribute("CRM_meta_migrate_source"),
                MigrateTarget = action.Attribute("CRM_meta_migrate_target"),
                Digest = OperationDigest.All(action.Attributes, action.IntervalMs),
            },
        };
    }
}
