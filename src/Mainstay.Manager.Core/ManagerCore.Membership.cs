using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <content>
/// Joining and merging. When processes came, the lowest node id of the group starts an exchange; at the position of its message everyone
/// says what it holds; when the last of these is delivered all know who keeps its state and who donates. Those that do not hold the
/// donor's state take its snapshot and apply what was delivered since. When processes only went, the rest shares one history already
/// (virtual synchrony) and goes on at once.
/// </content>
public sealed partial class ManagerCore
{
    private readonly SortedSet<uint> _group = [];
    private readonly List<BacklogItem> _backlog = [];

    /// <summary>Changes of the configuration that wait until the state is known that they are made on.</summary>
    private readonly List<(uint Sender, ConfigureCommand Command)> _postponed = [];
    private OrdinalMap<NodeAttribute> _ownAttributes = [];
    private RingQuorum? _ringQuorum;

    /// <summary>A node has left the ring since its last word on quorum.</summary>
    private bool _isQuorumOld;
    private Exchange? _exchange;
    private bool _isReceiving;

    /// <summary>Members have come or differ, and whose state will be everyone's is not decided: the same on all at each position.</summary>
    private bool _isAgreeing;
    private long _exchangeCount;
    private string _digestNonce = "";
    private (ReplicatedState? State, long Position) _ownDigestOf;
    private (string Xml, CibVersion Version) _versionOf = ("", default);

    /// <summary>The group's membership changed (in agreed order with the messages).</summary>
    /// <param name="now">The time.</param>
    /// <param name="members">Node ids after the change, ascending.</param>
    /// <param name="joined">Node ids that came.</param>
    /// <param name="left">Who went, and why.</param>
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

        ExpectAnswers(joined, left);
        foreach (var departure in left)
        {
            _codec.Forget(departure.NodeId);

            // In its own partition it may be refused.
            _postponed.RemoveAll(item => item.Sender == departure.NodeId);
            if (departure.Reason == DepartureReason.NodeDown && _ringQuorum?.Members.Contains(departure.NodeId) == true)
            {
                _isQuorumOld = true;
            }
        }

        if (left.Count > 0) Depart(left, outbox);
        if (joined.Count > 0) _isAgreeing = true;
        if (joined.Count == 0 && _exchange is null) return;
        _exchange?.Invalidate();
        RestartExchange(outbox);
    }

    /// <summary>Quorum or the ring's membership changed.</summary>
    public void HandleQuorum(CoreTime now, RingQuorum quorum, CoreOutbox outbox)
    {
        Advance(now);
        NoticeQuorum(_ringQuorum, quorum);

        // The ring also forms again for a node without a manager, of which the group hears nothing.
        RenewLease();
        _ringQuorum = quorum;

        // Every word of the ring is reported, also one that repeats the last: whether two are the same object must not matter.
        _reportedQuorum = null;
        ObserveNodes(quorum.Members, outbox);

        // The word that follows a departure is of the ring that was formed then. The node may be in it again, if nobody missed it.
        _isQuorumOld = false;
        Settle(now, outbox);
    }

    /// <summary>
    /// The connection to the ring broke: the node is no member any more. Its resources go on until it is fenced or joins again; whoever
    /// waits for an answer does not know what became of the request.
    /// </summary>
    public void HandleDisconnected(CoreTime now, string reason, CoreOutbox outbox)
    {
        Advance(now);
        var text = Message.Of("event-ring-disconnected", $"This node is no member of the cluster any more: {reason:reason}");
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
        _group.Clear();
        _absent.Clear();
        _heard.Clear();
        _protocols.Clear();
        _rollCall = null;
        _owedSince = long.MaxValue;
        _ringQuorum = null;
        _exchange = null;
        _isReceiving = false;
        _isAgreeing = false;
        _postponed.Clear();
        _backlog.Clear();
        _undelivered = 0;
        _deadlines.Clear();
        _heldBack.Clear();
        _echo = null;
        _selfFencing.Clear();
        AnswerAll(new Refused(
            AnswerCodes.Disconnected, "The connection to the ring broke; whether the request took effect is not known."), outbox);
    }

    private void Depart(IReadOnlyList<Departure> left, CoreOutbox outbox)
    {
        if (_isReceiving)
        {
            _backlog.Add(new BacklogItem(0, Command: null, left));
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
            if (departure.Reason == DepartureReason.ProcessDown) _lostManagers[departure.NodeId] = _now.MonotonicMs;
        }

        _state.ApplyDepartures(left, _effects);
        CarryOut(outbox);
    }

    /// <summary>The lowest node id that answers speaks for all; the others wait for it.</summary>
    private void RestartExchange(CoreOutbox outbox)
    {
        _exchange ??= new Exchange("");
        _exchange.Invalidate();
        if (_group.FirstOrDefault(id => !_absent.Contains(id)) != _identity.NodeId) return;
        StartExchange(outbox);
    }

    private void StartExchange(CoreOutbox outbox)
    {
        var nonce = string.Create(CultureInfo.InvariantCulture, $"{_identity.Incarnation}:{++_exchangeCount}");
        Send(new SyncStartCommand(nonce, [.. _absent]) { Time = _now.WallMs }, outbox);
    }

    /// <summary>
    /// Until it is decided which state is kept, members hold several, and one command could be refused on the one and take effect on the
    /// other. Returns whether the command is for each member's own state all the same.
    /// </summary>
    private bool IsForEachState(uint sender, Command command, CoreOutbox outbox)
    {
        switch (command)
        {
            case DispatchCommand:
                // Nobody would know of an action that begins now: the next plan orders it.
                return false;
            case ConfigureCommand change when _postponed.Count < CoreLimits.ConfigurationQueueMax:
                _postponed.Add((sender, change));
                return false;
            case ConfigureCommand change:
                if (_requests.Remove(change.Request, out var id)) outbox.Add(new Respond(id, ReplicatedState.TooManyChanges));
                return false;
            case ResultCommand or AttributeCommand or CleanupCommand when _exchange is { } exchange:
                // Said of a node after its own word. Too much of it: everyone says anew what it holds.
                exchange.Since.Add(command);
                if (exchange.Since.Count == CoreLimits.BacklogMax) RestartExchange(outbox);
                return true;
            default:
                return true;
        }
    }

    /// <summary>
    /// Who has just come, or has been left out, has not heard all that the others postpone: its sender says it again, for all.
    /// </summary>
    private void RepeatPostponed(CoreOutbox outbox)
    {
        foreach (var (sender, command) in _postponed)
        {
            if (sender == _identity.NodeId) Send(command, outbox);
        }

        _postponed.Clear();
    }

    private void BeginExchange(uint sender, SyncStartCommand start, CoreOutbox outbox)
    {
        if (start.Absent?.Contains(_identity.NodeId) == true)
        {
            // Sent before this node was heard again.
            ComeBack(outbox);
            return;
        }

        _isAgreeing = true;
        RepeatPostponed(outbox);

        // All leave out whom the sender leaves out: one who has just come knows of nobody who hangs.
        _absent.Clear();
        foreach (var id in start.Absent ?? [])
        {
            if (id != sender && _group.Contains(id)) _absent.Add(id);
        }

        _exchange = new Exchange(start.Nonce);
        var isLive = Mode == ReplicaMode.Member && !_isReceiving && _state is not null;
        if (isLive && _absent.Where(_state!.IsMember).ToList() is { Count: > 0 } unnoticed)
        {
            // This node has not heard the roll call that found them out.
            ApplyDepartures([.. unnoticed.Select(id => new Departure(id, DepartureReason.ProcessDown))], outbox);
        }

        if (isLive) KeepOwnAttributes();
        var version = isLive ? NewestVersion() : VersionOf(_stored.Xml);
        Send(
            new HelloCommand
            {
                Time = _now.WallMs,
                Protocol = Protocol,
                Nonce = start.Nonce,
                NodeId = _identity.NodeId,
                NodeName = _identity.NodeName,
                Incarnation = _identity.Incarnation,
                IsLive = isLive,
                Term = isLive ? _state!.Data.Durability.ConfigurationTerm : _stored.Term, // isLive says that there is a state
                Promised = Math.Max(_stored.Promised, isLive ? _state!.Data.Durability.Term : 0),
                AdminEpoch = version.AdminEpoch,
                Epoch = version.Epoch,
                NumUpdates = 0,
                Position = isLive ? _state!.Data.Position : 0,
                Digest = isLive ? _state!.ComputeDigest() : "",
                History = _executor.History,
                Pending = [.. _executor.Pending],
                Attributes = _ownAttributes,
                Promises = SharesPromises ? [.. _promises.All] : null,
                Fenced = SharesPromises && _declaredFenced.Count > 0 ? _declaredFenced : null,
                IsBusy = SharesPromises && !LocalRest.IsAtRest(_executor),
            },
            outbox);
    }

    private CibVersion NewestVersion() =>
        _state?.Data.Durability.Prepared is { } prepared ? VersionOf(prepared.Configuration) : _state?.Version ?? default;

    private CibVersion VersionOf(string xml)
    {
        // Asked again and again of one revision.
        if (!ReferenceEquals(_versionOf.Xml, xml)) _versionOf = (xml, CibDocument.Parse(xml).Document?.Version ?? default);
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
        if (ReplaysOldRelease || !_timers.IsSet(CoreTimer.ShutdownEscalation)) return;
        var since = _now.EpochSeconds.ToString(CultureInfo.InvariantCulture);
        _ownAttributes.TryAdd("shutdown", new NodeAttribute(since, IsPrivate: false));
    }

    private void TakeHello(HelloCommand hello, CoreOutbox outbox)
    {
        if (_exchange is not { IsValid: true } exchange || exchange.Nonce != hello.Nonce || exchange.IsDecided) return;
        if (!_group.Contains(hello.NodeId) || _absent.Contains(hello.NodeId)) return;
        exchange.Hellos[hello.NodeId] = hello;
        _protocols[hello.NodeId] = hello.Protocol;
        foreach (var promise in hello.Promises ?? []) _promises.Merge(promise);
        if (HasAllHellos(exchange)) Decide(exchange, outbox);
    }

    /// <summary>Everyone in the group has said what it holds, but for those who do not answer.</summary>
    private bool HasAllHellos(Exchange exchange) => _group.All(id => _absent.Contains(id) || exchange.Hellos.ContainsKey(id));

    private void Decide(Exchange exchange, CoreOutbox outbox)
    {
        var choice = ExchangeChoice.Make([.. exchange.Hellos.Values]);
        if (AwaitsFencedNode(choice, exchange.Hellos.Values, outbox)) return;
        AdoptDeclarations(choice, exchange.Hellos.Keys);
        exchange.IsDecided = true;
        _isAgreeing = false;
        exchange.Donor = choice.Donor.NodeId;
        var isKeeper = choice.Keepers.Contains(_identity.NodeId);
        var needsTransfer = choice.Keepers.Count < exchange.Hellos.Count;
        if (!isKeeper)
        {
            if (Mode == ReplicaMode.Member && !_isReceiving)
            {
                var text = Message.Of(
                    "event-state-given-up",
                    $"This node's state gives way to that of {choice.Donor.NodeName:donor}; a transfer is under way");
                outbox.Add(new Trace(TraceTopic.Replication, text, _identity.NodeName) { Level = TraceLevel.Warning });
            }

            _isReceiving = true;
            _heldBack.Clear();
            _backlog.Clear();
            foreach (var (sender, command) in _postponed) _backlog.Add(new BacklogItem(sender, command, Departures: null));
            _postponed.Clear();
            return;
        }

        if (_state is null || !choice.Donor.IsLive) Replace(FreshState());
        foreach (var hello in exchange.Hellos.Values)
        {
            if (!_state.IsMember(hello.NodeId)) _returned.Join(hello, _now.MonotonicMs);
        }

        var keptDigest = choice.Donor.IsLive ? choice.Donor.Digest : "";
        _state.ApplyExchange(exchange.Nonce, [.. exchange.Hellos.Values], keptDigest, exchange.Since, _effects);
        _isReceiving = false;
        Mode = ReplicaMode.Member;
        CarryOut(outbox);
        BecomeMember(outbox);
        if (choice.Donor.NodeId == _identity.NodeId && needsTransfer)
        {
            Send(new SnapshotCommand(exchange.Nonce, _state.TakeSnapshot()) { Time = _now.WallMs }, outbox);
        }

        foreach (var (sender, command) in _postponed) Apply(sender, command, outbox);
        _postponed.Clear();
        if (!needsTransfer) _exchange = null;
    }

    private ReplicatedState FreshState()
    {
        var document = CibDocument.Parse(_stored.Xml).Document ?? CibDocument.CreateEmpty();
        return new ReplicatedState(document, _stored, _directory);
    }

    private void TakeSnapshot(SnapshotCommand snapshot, CoreOutbox outbox)
    {
        if (_exchange is not { IsDecided: true } exchange || exchange.Nonce != snapshot.Nonce) return;
        _exchange = null;
        if (!_isReceiving) return;
        var restored = ReplicatedState.TryRestore(snapshot.State, _directory);
        if (restored is null)
        {
            var problem = Message.Of("event-state-unreadable", "The state received cannot be read; asking again");
            outbox.Add(new Trace(TraceTopic.Replication, problem) { Level = TraceLevel.Warning });
            StartExchange(outbox);
            return;
        }

        Replace(restored);
        _isReceiving = false;
        Mode = ReplicaMode.Member;
        var text = Message.Of(
            "event-state-received", $"This node has the cluster's state, configuration version {restored.Version:version}");
        outbox.Add(new Trace(TraceTopic.Replication, text, _identity.NodeName));
        BecomeMember(outbox);
        if (restored.Data.Durability.Goal > 0) StoreGoal(outbox);
        foreach (var item in _backlog)
        {
            if (item.Departures is { } departures) ApplyDepartures(departures, outbox);
            if (item.Command is { } command) Apply(item.Sender, command, outbox);
        }

        _backlog.Clear();
        DropOrphanedRequests(outbox);
    }

    /// <summary>What this node has reported as the coordinator of its old state is not in the new one.</summary>
    [MemberNotNull(nameof(_state))]
    private void Replace(ReplicatedState state)
    {
        _state = state;
        _returned.Forget();
        _lastCoordinator = 0;
    }

    private void BecomeMember(CoreOutbox outbox)
    {
        _engine.Reset();
        _deadlines.Clear();
        foreach (var action in _state?.Data.InFlight.Values ?? Enumerable.Empty<InFlightAction>()) ArmDeadline(action);
        _timers.Set(CoreTimer.Digest, _now.MonotonicMs + DigestPeriodMs);
        RegisterDevices(outbox);
        ConfigureAlerts(outbox);
        if (_state is { } state) ReadWatchdogOption(state);
    }

    /// <summary>Configuration changes of this node that the state in force knows nothing of: a partition's history was given up.</summary>
    private void DropOrphanedRequests(CoreOutbox outbox)
    {
        var waiting = new SortedSet<string>(StringComparer.Ordinal);
        var durability = _state?.Data.Durability ?? new DurabilityState();
        foreach (var command in durability.Queue) waiting.Add(command.Request);
        foreach (var request in durability.Prepared?.Requests ?? []) waiting.Add(request.Request);
        foreach (var operation in _state?.Data.Fencing.Values ?? Enumerable.Empty<FencingOperation>())
        {
            foreach (var request in operation.Waiting) waiting.Add(request);
        }

        var refusal = new Refused(
            AnswerCodes.Disconnected, "The node joined another partition meanwhile; whether the request took effect is not known.");
        foreach (var (key, id) in _requests.Where(pair => !waiting.Contains(pair.Key)).ToList())
        {
            _requests.Remove(key);
            outbox.Add(new Respond(id, refusal));
        }
    }

    private void AnswerAll(Refused refusal, CoreOutbox outbox)
    {
        foreach (var id in _requests.Values) outbox.Add(new Respond(id, refusal));
        _requests.Clear();
    }

    private void ReportDigest(DigestCommand command, CoreOutbox outbox)
    {
        if (Mode != ReplicaMode.Member || _isReceiving || _state is not { } state) return;
        _digestRound = command.Round;
        if (_ownDigestOf != (state, state.Data.Position))
        {
            _ownDigestOf = (state, state.Data.Position);
            _ownDigest = state.ComputeDigest();
        }

        Send(new DigestReportCommand(command.Round, _identity.NodeId, _ownDigest) { Time = _now.WallMs }, outbox);
    }

    /// <summary>
    /// The coordinator's digest is the measure; a replica that differs asks for an exchange, in which the majority's state wins.
    /// </summary>
    private void CompareDigest(DigestReportCommand report, CoreOutbox outbox)
    {
        if (Mode != ReplicaMode.Member || report.Round != _digestRound || _state?.Coordinator != report.NodeId) return;

        // Another version keeps other facts beside the common ones.
        if (_protocols.GetValueOrDefault(report.NodeId) != Protocol) return;
        if (string.Equals(report.Digest, _ownDigest, StringComparison.Ordinal)) return;
        var nonce = string.Create(CultureInfo.InvariantCulture, $"{report.Round}");
        if (_digestNonce == nonce) return;
        _digestNonce = nonce;
        var text = Message.Of(
            "event-state-differs",
            "The state of this node differs from the coordinator's: a replica is wrong; exchanging states");
        outbox.Add(new Trace(TraceTopic.Replication, text, _identity.NodeName) { Level = TraceLevel.Error });
        StartExchange(outbox);
    }

    private readonly record struct BacklogItem(uint Sender, Command? Command, IReadOnlyList<Departure>? Departures);

    private sealed class Exchange(string nonce)
    {
        public string Nonce { get; } = nonce;

        public bool IsValid { get; private set; } = nonce.Length > 0;

        public bool IsDecided { get; set; }

        public uint Donor { get; set; }

        public SortedDictionary<uint, HelloCommand> Hellos { get; } = [];

        /// <summary>Delivered after this node's word, which cannot know of it.</summary>
        public List<Command> Since { get; } = [];

        /// <summary>The group changed: this exchange will not be completed; another one follows.</summary>
        public void Invalidate() => IsValid = false;
    }
}
