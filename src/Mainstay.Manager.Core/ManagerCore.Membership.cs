using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <content>
/// What changes of the membership do to the replicated state. The <see cref="StateExchange"/> decides whose state the
/// members take, and the <see cref="RollCall"/> finds the members that do not answer.
/// </content>
public sealed partial class ManagerCore
{
    private readonly SortedSet<uint> _group = [];
    private OrdinalMap<NodeAttribute> _ownAttributes = [];
    private RingQuorum? _ringQuorum;

    /// <summary>A node has left the ring since the ring last reported its quorum.</summary>
    private bool _isQuorumOld;
    private (string Xml, CibVersion Version) _versionOf = ("", default);

    /// <summary>The group's membership changed (in agreed order with the messages).</summary>
    /// <param name="now">The time.</param>
    /// <param name="members">Node ids after the change, ascending.</param>
    /// <param name="joined">The ids of the nodes that joined.</param>
    /// <param name="left">The members that left, and why.</param>
    /// <param name="outbox">Receives the outputs.</param>
    public void HandleMembership(
        CoreTime now, IReadOnlyList<uint> members, IReadOnlyList<uint> joined, IReadOnlyList<Departure> left, CoreOutbox outbox)
    {
        Advance(now);
        _group.Clear();
        foreach (var id in members) _group.Add(id);
        CoreInvariant.Check(_group.Contains(_identity.NodeId), "a process that is told of a group is in it");
        if (Mode == ReplicaMode.Disconnected)
        {
            Mode = ReplicaMode.Joining;
            ConfigureAlerts(outbox);
        }

        _selfFencer.ChangeMembers(joined, left);
        _rollCall.ChangeMembers(joined, left);
        _grace.ChangeMembers(joined);
        foreach (var departure in left)
        {
            _codec.Forget(departure.NodeId);
            _exchange.ForgetChangesOf(departure.NodeId);
            if (departure.Reason == DepartureReason.NodeDown && _ringQuorum?.Members.Contains(departure.NodeId) == true)
            {
                _isQuorumOld = true;
            }
        }

        if (left.Count > 0) Depart(left, outbox);
        _exchange.ChangeMembers(hasJoined: joined.Count > 0, outbox);
    }

    /// <summary>Quorum or the ring's membership changed.</summary>
    public void HandleQuorum(CoreTime now, RingQuorum quorum, CoreOutbox outbox)
    {
        Advance(now);
        _selfFencer.ChangeQuorum(_ringQuorum, quorum);
        _grace.ChangeRing(_ringQuorum, quorum);
        _ringQuorum = quorum;

        // The coordinator forwards every report, even a repeated one, so that its behaviour does not depend on object
        // identity.
        _reportedQuorum = null;
        ObserveNodes(quorum.Members, outbox);
        foreach (var id in quorum.Members) _fencedMembers.Forget(NameOf(id));

        // The report after a departure describes the ring that was formed then. The node that left may be in it again.
        _isQuorumOld = false;
        Settle(now, outbox);
    }

    /// <summary>
    /// Handles the loss of the ring connection, which ends this node's membership. Its resources keep running until it
    /// is fenced or joins again. Pending requests fail with an unknown outcome.
    /// </summary>
    public void HandleDisconnected(CoreTime now, string reason, CoreOutbox outbox)
    {
        Advance(now);
        var text = Message.Of(
            "event-ring-disconnected", $"This node is no member of the cluster any more: {reason:reason}");
        outbox.Add(new Trace(TraceTopic.Node, text, _identity.NodeName) { Level = TraceLevel.Error });
        KeepOwnAttributes();
        KeepShutdownRequest();
        if (Mode == ReplicaMode.Member && _state is { } state)
        {
            List<Departure> all = [.. state.Data.MemberOrder.Select(id => new Departure(id, DepartureReason.NodeDown))];
            state.ApplyDepartures(all, _effects);
            _effects.Clear();
        }

        Mode = ReplicaMode.Disconnected;
        foreach (var id in _group) _codec.Forget(id);
        _group.Clear();
        _ringQuorum = null;
        _undelivered = 0;
        _deadlines.Clear();
        _heldBack.Clear();
        _unsentResults.Clear();
        _remoteResets.Clear();
        _rollCall.Reset();
        _exchange.Reset();
        _selfFencer.Reset();
        var refusal = new Refused(AnswerCodes.Disconnected, Message.Of(
            "request-ring-broke", "The connection to the ring broke; whether the request took effect is not known."));
        AnswerAll(refusal, outbox);
    }

    private void Depart(IReadOnlyList<Departure> left, CoreOutbox outbox)
    {
        if (_exchange.IsReceiving)
        {
            _exchange.Defer(left);
        }
        else if (Mode == ReplicaMode.Member)
        {
            ApplyDepartures(left, outbox);
        }
    }

    private void ApplyDepartures(IReadOnlyList<Departure> left, CoreOutbox outbox)
    {
        CoreInvariant.Check(_state is not null, "a member has a state");
        foreach (var departure in left)
        {
            if (departure.Reason != DepartureReason.ProcessDown) continue;
            var node = _state.Data.Nodes.GetValueOrDefault(departure.NodeId);
            var forHandOver = HandOverNotice.ExtraWaitFor(node, _eventAges, _now);
            var forStall = _rollCall.IsAbsent(departure.NodeId) ? StalledManagers.ExtraWaitFor(node) : 0;
            _grace.Begin(departure.NodeId, Math.Max(forHandOver, forStall));
        }

        _state.ApplyDepartures(left, _effects);
        CarryOut(outbox);
    }

    /// <summary>
    /// Whether this node waits for another member's part of an exchange, a change, a plan, a quorum report or an action result.
    /// A remote node with a watchdog always waits for its owner's answers.
    /// </summary>
    private bool IsWaitingForOthers()
    {
        if (_exchange.IsUnderWay || _exchange.IsReceiving) return true;
        if (SharedState is not { Data: var data } state) return Mode == ReplicaMode.Joining;
        if (data.InFlight.Count > 0 || state.HasFencingUnderWay || state.AwaitsRound) return true;
        if (RemoteResets.DependsOnOthers(state, _identity.NodeId)) return true;
        return !data.Quorum.IsCurrent || data.Transition.IsRunning || data.Transition.Base < data.LastTrigger;
    }

    private void TakeAbsence(AbsentCommand command, CoreOutbox outbox)
    {
        if (!_rollCall.TakeAbsence(command)) return;
        var name = NameOf(command.NodeId);
        var text = Message.Of(
            "event-manager-absent", $"The manager of {name:node} does not answer: the others go on without it");
        outbox.Add(new Trace(TraceTopic.Node, text, name) { Level = TraceLevel.Warning });
        var isSelf = command.NodeId == _identity.NodeId;
        if (isSelf) KeepOwnAttributes();
        Depart([new Departure(command.NodeId, DepartureReason.ProcessDown)], outbox);
        if (isSelf)
        {
            ComeBack(outbox, awaitsAll: false);
            return;
        }

        _exchange.Exclude(command.NodeId, outbox);
        if (_exchange.CompleteRound is { } round) Decide(round, outbox);
    }

    /// <summary>
    /// Rejoins after this node was declared absent. It decides nothing until it has the cluster's state again.
    /// </summary>
    private void ComeBack(CoreOutbox outbox, bool awaitsAll)
    {
        // The others have forgotten this node's attributes, including its request to shut down.
        KeepOwnAttributes();
        _rollCall.ComeBack();
        _exchange.ComeBack();
        Mode = ReplicaMode.Joining;
        _undelivered = 0;
        var refusal = new Refused(AnswerCodes.Disconnected, Message.Of(
            "request-manager-rejoins",
            "This node's manager stood still and joins anew; whether the request took effect is not known."));
        AnswerAll(refusal, outbox);
        _exchange.Start(outbox, awaitsAll);
    }

    private void BeginExchange(uint sender, SyncStartCommand start, CoreOutbox outbox)
    {
        if (start.Absent?.Contains(_identity.NodeId) == true)
        {
            // The starter still took this node for absent. If the answer named others, managers that return together
            // could exclude each other for ever. A new roll call finds those that still hang.
            ComeBack(outbox, awaitsAll: Protocol >= HelloCommand.Release5Protocol);
            return;
        }

        _exchange.Begin(sender, start, outbox);
        _waitBoard.Reset();
        if (SharedState is { } state)
        {
            // This node may have missed the roll call that declared these members absent.
            var unnoticed = _rollCall.Absent
                .Where(state.IsMember)
                .Select(id => new Departure(id, DepartureReason.ProcessDown))
                .ToList();
            if (unnoticed.Count > 0) ApplyDepartures(unnoticed, outbox);
            KeepOwnAttributes();
        }

        Send(Hello(start.Nonce), outbox);
    }

    /// <summary>Describes this node's state, or the configuration on its disk if it shares no state.</summary>
    private HelloCommand Hello(string nonce)
    {
        var state = SharedState;
        var version = state is null ? VersionOf(_stored.Xml) : NewestVersion(state);
        var isRelease5 = Protocol >= HelloCommand.Release5Protocol && !_rollCall.HasEarlierThan(HelloCommand.Release5Protocol);
        return new HelloCommand
        {
            Time = _now.WallMs,
            Protocol = Protocol,
            Nonce = nonce,
            NodeId = _identity.NodeId,
            NodeName = _identity.NodeName,
            Incarnation = _identity.Incarnation,
            Boot = _identity.Boot,
            IsLive = state is not null,
            Term = RankOf(state),
            HasLostRevisions = _stored.HasLostRevisions,
            Promised = Math.Max(Math.Max(_stored.Promised, _storing.Promised), state?.Data.Durability.Term ?? 0),
            AdminEpoch = version.AdminEpoch,
            Epoch = version.Epoch,
            NumUpdates = 0,
            Position = state?.Data.Position ?? 0,
            Digest = state?.ComputeDigest() ?? "",
            History = _executor.History,
            Pending = [.. _executor.Pending.Where(action => !OwnCopies.IsOwnProbe(action.TransitionKey))],
            Attributes = _ownAttributes,
            Promises = SharesPromises ? [.. _selfFencer.Promises.All] : null,
            Fenced = SharesPromises ? _selfFencer.Declarations.ForHello : null,
            Declarations = isRelease5 ? _selfFencer.Declarations.FactsForHello : null,
            IsBusy = SharesPromises && !_selfFencer.IsNodeAtRest,
            Connections = _remotes.ForHello(),
            Migrations = _state?.MigrationsForHello,
            FencingHistory = FencingHistories.ForHello(state?.Data),
            Copies = Protocol >= HelloCommand.Release5Protocol ? OwnClaims : null,
            DeviceRuns = _deviceRuns.Count > 0 ? [.. _deviceRuns] : null,
        };
    }

    private long RankOf(ReplicatedState? state) => Protocol >= HelloCommand.Release4Protocol
        ? state?.Rank ?? NewCluster.Rank(_stored.Term, _stored.Ancestry, _stored.Xml)
        : state?.Data.Durability.ConfigurationTerm ?? _stored.Term;

    /// <summary>
    /// See <see cref="QuorumCommand.AwaitsManagers"/>. A manager that has shut down cleanly is not awaited.
    /// </summary>
    private bool? AwaitsManagers(ReplicatedState state, RingQuorum quorum, bool isWaitOver)
    {
        // Only the members of the state apply the report. A manager that is still joining receives the state later.
        if (!state.Data.MemberOrder.TrueForAll(id => _rollCall.ProtocolOf(id) >= HelloCommand.Release4Protocol)) return null;
        return !isWaitOver && quorum.Members.Any(
            id => state.Data.Nodes.GetValueOrDefault(id) is null or { IsMember: false, IsExpectedDown: false });
    }

    private CibVersion NewestVersion(ReplicatedState state) =>
        state.Data.Durability.Prepared is { } prepared ? VersionOf(prepared.Configuration) : state.Version;

    private CibVersion VersionOf(string xml)
    {
        // Every exchange asks for the version of the same revision, so the last answer is kept.
        if (!ReferenceEquals(_versionOf.Xml, xml)) _versionOf = (xml, CibVersion.OfPrinted(xml));
        return _versionOf.Version;
    }

    private void KeepOwnAttributes()
    {
        if (_state is null || !_state.Data.Nodes.TryGetValue(_identity.NodeId, out var own) || !own.IsMember) return;
        _ownAttributes = [];
        foreach (var (name, value) in own.Attributes) _ownAttributes[name] = value;
    }

    /// <summary>The ring may have ended before it delivered this node's request to shut down. The next join repeats it.</summary>
    private void KeepShutdownRequest()
    {
        if (!_timers.IsSet(CoreTimer.ShutdownEscalation)) return;
        var since = _now.EpochSeconds.ToString(CultureInfo.InvariantCulture);
        _ownAttributes.TryAdd("shutdown", new NodeAttribute(since, IsPrivate: false));
    }

    private void TakeHello(HelloCommand hello, CoreOutbox outbox)
    {
        if (!_exchange.TakeHello(hello)) return;
        _selfFencer.TakeHello(hello);
        if (_exchange.CompleteRound is { } round) Decide(round, outbox);
    }

    private void Decide(ExchangeRound round, CoreOutbox outbox)
    {
        var choice = ExchangeChoice.Make([.. round.Hellos.Values]);
        if (_selfFencer.Declarations.AwaitsFencedNode(choice, round.Hellos.Values, outbox)) return;
        _selfFencer.Declarations.Adopt(choice, round.Hellos.Values);
        var hadState = SharedState is not null;
        var keepsState = choice.Keepers.Contains(_identity.NodeId);
        _exchange.Decide(round, choice.Donor.NodeId, keepsState);
        if (keepsState)
        {
            KeepState(round, choice, outbox);
            if (!hadState) _fencedMembers.Clear();
            foreach (var hello in round.Hellos.Values) _fencedMembers.NoteJoin(hello.NodeName);
            EndIncidentsOfMembers();
            return;
        }

        _heldBack.Clear();
        if (!hadState) return;
        var text = Message.Of(
            "event-state-given-up",
            $"This node's state gives way to that of {choice.Donor.NodeName:donor}; a transfer is under way");
        outbox.Add(new Trace(TraceTopic.Replication, text, _identity.NodeName) { Level = TraceLevel.Warning });
        WarnOfOutdatedAnswers(choice.Donor, outbox);
    }

    /// <summary>A command that finds nothing to change stores nothing, so no fork shows that its result is gone.</summary>
    private void WarnOfOutdatedAnswers(HelloCommand donor, CoreOutbox outbox)
    {
        if (Protocol < HelloCommand.Release5Protocol || _state is not { Data.Durability.IsActive: true } state) return;
        var served = state.Version with { NumUpdates = 0 };
        var adopted = new CibVersion(donor.AdminEpoch, donor.Epoch, 0);
        if (served == adopted) return;
        var text = Message.Of(
            "event-answers-outdated",
            $"This node has accepted commands for configuration {served:before}, but {donor.NodeName:donor} has {adopted:after}. "
            + $"Repeat any command that has found nothing to change");
        outbox.Add(new Trace(TraceTopic.Replication, text, _identity.NodeName) { Level = TraceLevel.Warning });
    }

    /// <summary>
    /// This node has the state that was chosen. It admits the other members, and donates the state if it is the donor.
    /// </summary>
    private void KeepState(ExchangeRound round, ExchangeChoice choice, CoreOutbox outbox)
    {
        if (_state is null || !choice.Donor.IsLive) Replace(FreshState());
        foreach (var hello in round.Hellos.Values)
        {
            if (_state.IsMember(hello.NodeId)) continue;
            if (_state.FindNode(hello.NodeName) is { IsExpectedDown: false }) _returned.ForgetFencing(hello.NodeName);
            _returned.Join(hello, _now.MonotonicMs);
        }

        var keptDigest = choice.Donor.IsLive ? choice.Donor.Digest : "";
        _state.ApplyExchange(round, keptDigest, _effects);
        Mode = ReplicaMode.Member;
        CarryOut(outbox);
        BecomeMember(outbox);
        var needsTransfer = choice.Keepers.Count < round.Hellos.Count;
        if (choice.Donor.NodeId == _identity.NodeId && needsTransfer)
        {
            Send(new SnapshotCommand(round.Nonce, _state.TakeSnapshot()) { Time = _now.WallMs }, outbox);
        }

        foreach (var (sender, command) in _exchange.FinishAsKeeper(needsTransfer)) Apply(sender, command, outbox);

        // If the donor of an earlier exchange was lost during its transfer, this node starts again from its disk. That
        // state has no record of the pending requests.
        if (!choice.Donor.IsLive) DropOrphanedRequests(outbox);
    }

    private ReplicatedState FreshState()
    {
        var document = CibDocument.Parse(_stored.Xml).Document ?? CibDocument.CreateEmpty();
        return new ReplicatedState(document, _stored, _directory);
    }

    private void TakeSnapshot(SnapshotCommand snapshot, CoreOutbox outbox)
    {
        if (!_exchange.TakeSnapshot(snapshot)) return;
        var restored = ReplicatedState.TryRestore(snapshot.State, _directory);
        if (restored is null)
        {
            var problem = Message.Of("event-state-unreadable", "The state received cannot be read; asking again");
            outbox.Add(new Trace(TraceTopic.Replication, problem) { Level = TraceLevel.Warning });
            _exchange.Start(outbox);
            return;
        }

        restored.AdoptUnsharedClaims(OwnClaims, VersionOf(_stored.Xml));
        Replace(restored);
        _grace.TakeOver(restored);
        var backlog = _exchange.FinishAsReceiver();
        Mode = ReplicaMode.Member;
        var text = Message.Of(
            "event-state-received",
            $"This node has the cluster's state, configuration version {restored.Version:version}");
        outbox.Add(new Trace(TraceTopic.Replication, text, _identity.NodeName));
        BecomeMember(outbox);
        if (restored.Data.Durability.Goal > 0) StoreGoal(outbox);
        foreach (var item in backlog)
        {
            if (item.Departures is { } departures) ApplyDepartures(departures, outbox);
            if (item.Command is { } command) Apply(item.Sender, command, outbox);
        }

        _fencedMembers.Clear();
        EndIncidentsOfMembers();
        DropOrphanedRequests(outbox);
    }

    private void EndIncidentsOfMembers()
    {
        if (_state is not { } state) return;
        var history = FencingHistories.Combine(state.Data);
        foreach (var node in state.RingNodes.Where(node => node.IsMember)) _fencedMembers.NoteMember(node.Name, history);
    }

    /// <summary>
    /// Replaces the state. The new state lacks this node's reports as coordinator, so coordination starts again.
    /// </summary>
    [MemberNotNull(nameof(_state))]
    private void Replace(ReplicatedState state)
    {
        _state = state;
        _withheld.Clear();
        _returned.Forget();
        _lastCoordinator = 0;
    }

    private void BecomeMember(CoreOutbox outbox)
    {
        _engine.Reset();
        _race.Reset();
        _deadlines.Clear();
        ArmAllDeadlines();
        _timers.Set(CoreTimer.Digest, _now.MonotonicMs + DigestPeriodMs);
        ForgetLostConnections(outbox);
        if (_state is { } state) _ownCopies.HandOver(state, outbox);
        FollowConfiguration(outbox);
    }

    /// <summary>
    /// Fails this node's requests that the current state does not contain, because their partition's history was
    /// discarded.
    /// </summary>
    private void DropOrphanedRequests(CoreOutbox outbox)
    {
        var waiting = new SortedSet<string>(StringComparer.Ordinal);
        var durability = _state?.Data.Durability ?? new DurabilityState();
        foreach (var command in durability.Queue) waiting.Add(command.Request);
        foreach (var request in durability.Uncommitted?.Requests ?? []) waiting.Add(request.Request);
        foreach (var request in durability.Unnoted ?? []) waiting.Add(request.Request);
        foreach (var operation in _state?.Data.Fencing.Values ?? Enumerable.Empty<FencingOperation>())
        {
            foreach (var request in operation.Waiting) waiting.Add(request);
        }

        var orphaned = _requests.Keys.Where(key => !waiting.Contains(key)).ToList();
        foreach (var key in orphaned) AnswerRequest(key, ChangeRefusals.PartitionChanged, outbox);
    }

    private void AnswerAll(Refused refusal, CoreOutbox outbox)
    {
        foreach (var key in _requests.Keys.ToList()) AnswerRequest(key, refusal, outbox);
    }

    /// <summary>
    /// Starts an exchange if this replica differs from the coordinator's. The majority's state wins that exchange.
    /// </summary>
    private void CompareDigest(DigestReportCommand report, CoreOutbox outbox)
    {
        if (!_digests.FindsDifference(report)) return;
        var text = Message.Of(
            "event-state-differs",
            "The state of this node differs from the coordinator's: a replica is wrong; exchanging states");
        outbox.Add(new Trace(TraceTopic.Replication, text, _identity.NodeName) { Level = TraceLevel.Error });
        _exchange.Start(outbox);
    }
}
