using System.Globalization;
using Mainstay.Cib;
using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>The membership state of a replica.</summary>
public enum ReplicaMode
{
    /// <summary>Not connected to the ring.</summary>
    Disconnected,

    /// <summary>In the group, without the common state yet.</summary>
    Joining,

    /// <summary>Has the common state.</summary>
    Member,
}

/// <summary>
/// One node's manager, as a deterministic state machine. It turns ring messages, local results and requests into
/// outputs, and has no clock, I/O or threads. The caller passes the time with every input and must carry out the
/// outputs in order. A revision counts as stored only after <see cref="HandleStored"/>. After a batch of inputs, the
/// caller calls <see cref="Settle"/>.
/// </summary>
public sealed partial class ManagerCore : IManagerViews, IReplicaContext
{
    private readonly ManagerIdentity _identity;
    private readonly SortedDictionary<uint, ListedNode> _directory = [];
    private readonly ITransitionPlanner _planner;
    private readonly CommandCodec _codec = new();
    private readonly LocalExecutor _executor;
    private readonly RollCall _rollCall;
    private readonly ManagerGrace _grace;
    private readonly StateExchange _exchange;
    private readonly DigestCheck _digests;
    private readonly SelfFencer _selfFencer;
    private readonly TransitionEngine _engine = new();
    private readonly SortedDictionary<string, long> _requests = new(StringComparer.Ordinal);
    private readonly List<Effect> _effects = [];

    /// <summary>
    /// Results that are sent together when the current batch of inputs ends, or before any other command.
    /// </summary>
    private readonly List<ResultCommand> _unsentResults = [];

    private StoredConfiguration _stored;
    private StoredConfiguration _storing;
    private ReplicatedState? _state;
    private CoreTime _now;
    private RequestUser? _asking;
    private long _nonceCount;

    /// <summary>Creates the core.</summary>
    /// <param name="identity">The identity of this manager.</param>
    /// <param name="nodes">The ring's node list.</param>
    /// <param name="stored">The configuration on this node's disk; null if there is none.</param>
    /// <param name="planner">The scheduler.</param>
    public ManagerCore(
        ManagerIdentity identity, IReadOnlyList<ListedNode> nodes, StoredConfiguration? stored, ITransitionPlanner planner)
    {
        CoreInvariant.Check(identity.NodeId != 0, "a node has an id");
        _identity = identity;
        foreach (var node in nodes) _directory[node.NodeId] = node;
        _storing = _stored = stored ?? new StoredConfiguration(0, CibDocument.CreateEmpty().ToXml(CibPrintStyle.Compact));
        _planner = planner;
        _executor = new LocalExecutor(identity.NodeName, identity.NodeId);
        _ownCopies = new OwnCopies(identity);
        _rollCall = new RollCall(this);
        _grace = new ManagerGrace(this);
        _exchange = new StateExchange(this, _rollCall);
        _digests = new DigestCheck(this, _rollCall);
        _selfFencer = new SelfFencer(this, _rollCall, _executor);
        _remotes = new RemoteLinks(this);
    }

    /// <inheritdoc/>
    public ReplicaMode Mode { get; private set; } = ReplicaMode.Disconnected;

    /// <summary>Undecodable messages seen.</summary>
    public long MessagesDropped { get; private set; }

    /// <summary>The replicated state, for checkers.</summary>
    internal ReplicatedState? State => _state;

    /// <summary>
    /// The protocol that this core speaks. It is older if the core emulates an older member, as in a simulated upgrade.
    /// It selects only which messages the core sends and understands. It must never bring back a fixed bug.
    /// </summary>
    internal int Protocol { get; init; } = HelloCommand.CurrentProtocol;

    /// <summary>The release that this core writes into the configuration. A replay uses the recorded release.</summary>
    private string Release { get; init; } = FlightStart.PresentVersion;

    private bool SharesPromises => Protocol >= HelloCommand.SharedPromisesProtocol;

    private bool KnowsBatches => Protocol >= HelloCommand.BatchProtocol;

    /// <summary>
    /// Whether commands may be packed. A member that joins before a packed command is delivered does not need to read
    /// it. Its snapshot is taken after this node's hello, which follows the command.
    /// </summary>
    private bool MayPack => KnowsBatches && _rollCall.AllSpeak(HelloCommand.BatchProtocol);

    private bool IsCoordinator => Mode == ReplicaMode.Member && _state?.Coordinator == _identity.NodeId;

    /// <summary>The state, while it is shared with the other members; otherwise null.</summary>
    private ReplicatedState? SharedState => Mode == ReplicaMode.Member && !_exchange.IsReceiving ? _state : null;

    ManagerIdentity IReplicaContext.Identity => _identity;

    CoreTime IReplicaContext.Now => _now;

    ReplicatedState? IReplicaContext.State => _state;

    SortedSet<uint> IReplicaContext.Group => _group;

    SortedDictionary<uint, ListedNode> IReplicaContext.Directory => _directory;

    RingQuorum? IReplicaContext.RingQuorum => _ringQuorum;

    bool IReplicaContext.HasQuorumDevice => _selfFencer.Timings.DeviceTimeoutMs > 0;

    int IReplicaContext.Protocol => Protocol;

    bool IReplicaContext.SharesPromises => SharesPromises;

    ClusterOptionValues IReplicaContext.Options(ReplicatedState state) => Options(state);

    string IReplicaContext.NameOf(uint id) => NameOf(id);

    string IReplicaContext.NextNonce() =>
        string.Create(CultureInfo.InvariantCulture, $"{_identity.Incarnation}:{++_nonceCount}");

    void IReplicaContext.Send(Command command, CoreOutbox outbox) => Send(command, outbox);

    /// <summary>The ring delivered a message.</summary>
    public void HandleMessage(CoreTime now, uint sender, ReadOnlySpan<byte> payload, CoreOutbox outbox)
    {
        Advance(now);

        // A core that emulates an earlier release, in a replay or a simulation, must not read newer formats.
        var isReadable = KnowsBatches || !CommandCodec.IsPacked(payload);
        if (!isReadable || !_codec.TryDecode(sender, payload, out var command))
        {
            MessagesDropped++;
            var dropped = Message.Of(
                "event-message-dropped", $"A message of node {sender:nodeId} is not understood and dropped");
            outbox.Add(new Trace(TraceTopic.Replication, dropped) { Level = TraceLevel.Warning });
            return;
        }

        if (command is not null) Deliver(sender, command, outbox);
    }

    /// <summary>Handles the result of writing a revision to this node's disk.</summary>
    public void HandleStored(CoreTime now, long ticket, string? error, CoreOutbox outbox)
    {
        Advance(now);
        if (_state is not { } state || ticket != _storeTicket) return;
        var durability = state.Data.Durability;
        if (error is null) _stored = _storing;
        if (error is not null || _storageError is not null)
        {
            var change = error is null
                ? Message.Of("event-disk-recovered", "The disk takes writes again")
                : Message.Of("event-disk-failed", $"The disk refuses the configuration: {error:error}");
            var level = error is null ? TraceLevel.Information : TraceLevel.Error;
            outbox.Add(new Trace(TraceTopic.Storage, change) { Level = level });
        }

        _storageError = error;
        if (error is not null) _timers.Set(CoreTimer.StoreRetry, now.MonotonicMs + StoreRetryMs);
        if (_storeGoal != durability.Goal || _storing.Promised != durability.Term) return;
        var mayRepairFencing = durability.Prepared is not null && _state?.Data.FencingTroubles.Count > 0;
        var stored = new StoredCommand(_identity.NodeId, _storeGoal, durability.Term, error)
        {
            Time = now.WallMs,
            HasUrgentChange = _hasUrgentChange && _rollCall.AllSpeak(HelloCommand.Release4Protocol) ? true : null,
            FollowsReferences = mayRepairFencing && _rollCall.AllSpeak(HelloCommand.Release4Protocol) ? true : null,
        };
        Send(stored, outbox);
    }

    /// <summary>An action run by this node ended, or a recurring one has a new result.</summary>
    public void HandleActionResult(CoreTime now, ActionOutcome outcome, CoreOutbox outbox)
    {
        Advance(now);
        Finish(_executor, outcome, outbox);
    }

    private void Finish(LocalExecutor executor, ActionOutcome outcome, CoreOutbox outbox)
    {
        ObserveResult(outcome, outbox);
        if (OwnCopies.TryDiscardFailure(executor, outcome, outbox)) return;
        var result = executor.Finish(ReplicatedState.ForgiveSecondProbe(outcome), _now.WallMs);
        if (result is null || Mode == ReplicaMode.Disconnected) return;

        // A cancellation causes no event, so the history shows it only if it has a message of its own.
        if (KnowsBatches && !result.IsCancelled) _unsentResults.Add(result);
        else Send(result, outbox);
    }

    /// <summary>
    /// Adopts the unfinished actions of this node's previous manager. The shell calls this before it joins the ring, so
    /// that the cluster waits for them like any other running action.
    /// </summary>
    public void HandleAdopted(CoreTime now, AdoptedInput adopted, CoreOutbox outbox)
    {
        Advance(now);
        if (adopted.Running is { Count: > 0 } running) InheritCopies(running);
        _selfFencer.Inherit(adopted.Running ?? []);
        foreach (var action in adopted.Actions)
        {
            ObserveStart(_executor.Adopt(action, now.WallMs));
            var text = Message.Of(
                "event-operation-adopted",
                $"The {OperationName.Of(action.Name):operation} of {action.ResourceId:resource}, "
                + $"begun by this node's last manager, is still under way");
            outbox.Add(new Trace(TraceTopic.Resource, text, _identity.NodeName, action.ResourceId));
        }
    }

    /// <summary>The local fencer's devices for a target.</summary>
    public void HandleFenceOffers(CoreTime now, string fenceId, IReadOnlyList<DeviceOffer> offers, CoreOutbox outbox)
    {
        Advance(now);
        if (Mode == ReplicaMode.Disconnected) return;
        Send(new FenceOffersCommand(fenceId, _identity.NodeId, [.. offers]) { Time = now.WallMs }, outbox);
    }

    /// <summary>A device run by this node ended.</summary>
    public void HandleFenceResult(CoreTime now, string fenceId, int attempt, DeviceOutcome outcome, CoreOutbox outbox)
    {
        Advance(now);
        ForgetDeviceRun(fenceId, attempt);
        if (Mode == ReplicaMode.Disconnected) return;
        var done = new FenceDoneCommand(fenceId, attempt, outcome.IsSuccess, IsUnanswered: false, outcome.Reason);
        Send(done with { Time = now.WallMs, IsCancelled = outcome.IsCancelled ? true : null }, outbox);
    }

    private void Advance(CoreTime now)
    {
        CoreInvariant.Check(now.MonotonicMs >= _now.MonotonicMs, "time does not go back");
        _rollCall.NotePause(now.MonotonicMs - _now.MonotonicMs);
        _now = now;
    }

    private void Send(Command command, CoreOutbox outbox)
    {
        // A command that results from a request acts for the user who made the request.
        if (_asking is { } user) command = command with { User = user };
        if (HoldsPlans(command)) _undelivered++;
        SendResults(outbox);
        Multicast(command, outbox);
    }

    private void SendResults(CoreOutbox outbox)
    {
        if (_unsentResults.Count == 0) return;
        if (MayPack) Multicast(new ResultsCommand(_unsentResults), outbox);
        else _unsentResults.ForEach(result => Multicast(result, outbox));
        _unsentResults.Clear();
    }

    private void Multicast(Command command, CoreOutbox outbox)
    {
        NoteCommand(_identity.NodeId, command);
        foreach (var fragment in _codec.Encode(command, MayPack)) outbox.Add(new Multicast(fragment));
    }

    /// <summary>
    /// Whether planning must wait for the command's delivery. All coordinator commands except transition notices change
    /// the input of the next plan.
    /// </summary>
    private static bool HoldsPlans(Command command) => command.Lineage is not null && command is not TransitionCommand;

    private void Deliver(uint sender, Command command, CoreOutbox outbox)
    {
        NoteCommand(sender, command);
        _rollCall.HearOf(sender);
        _grace.NoteDelivery();
        _silentSinceHit.Remove(sender);
        if (sender == _identity.NodeId && HoldsPlans(command) && _undelivered > 0) _undelivered--;
        if (command is PulseCommand pulse) _selfFencer.TakePulse(sender, pulse);
        switch (command)
        {
            case ResultsCommand batch:
                DeliverResults(sender, batch, outbox);
                return;
            case SyncStartCommand start:
                BeginExchange(sender, start, outbox);
                return;
            case HelloCommand hello:
                TakeHello(hello, outbox);
                return;
            case SnapshotCommand snapshot:
                TakeSnapshot(snapshot, outbox);
                return;
            case RollCallCommand call:
                _rollCall.TakeCall(call, outbox);
                return;
            case PresentCommand present:
                _rollCall.TakePresence(sender, present);
                _remotes.TakePresence(sender, present);
                return;
            case AbsentCommand absent:
                TakeAbsence(absent, outbox);
                return;
            case WaitsCommand waits:
                if (sender != _identity.NodeId) _waitBoard.Take(sender, waits.Waits);
                return;
            case DigestCommand digest:
                if (SharedState is { } state) _digests.Report(digest, state, outbox);
                return;
            case DigestReportCommand report:
                CompareDigest(report, outbox);
                return;
            default:
                break;
        }

        var route = _exchange.Route(sender, command, outbox);

        // A device that has outlasted its time may never answer, so it must not hold its target after the next exchange.
        if (command is FenceDoneCommand { IsUnanswered: true } expired) ForgetDeviceRun(expired.Id, expired.Attempt);
        if (route == CommandRoute.Apply && Mode == ReplicaMode.Member) Apply(sender, command, outbox);
        if (route != CommandRoute.Refuse || command is not ConfigureCommand change) return;
        AnswerRequest(change.Request, ReplicatedState.TooManyChanges, outbox);
    }

    /// <summary>
    /// Delivers a batch of results. After a merge, the sender may not have known of a member of an earlier release.
    /// That member cannot read the batch, so all members that share its state must skip it too. The sender's hello
    /// follows with the same results.
    /// </summary>
    private void DeliverResults(uint sender, ResultsCommand batch, CoreOutbox outbox)
    {
        var hasOlderMember = SharedState?.Data.MemberOrder.Exists(id => _rollCall.ProtocolOf(id) < HelloCommand.BatchProtocol);
        if (hasOlderMember == true) return;
        foreach (var result in batch.Results) Deliver(sender, result, outbox);
    }

    private void Apply(uint sender, Command command, CoreOutbox outbox)
    {
        CoreInvariant.Check(_state is not null, "a member has a state");
        _state.Apply(sender, command, _effects);
        NoteTimes(command, _state);
        CarryOut(outbox);
    }

    private void CarryOut(CoreOutbox outbox)
    {
        // Effects are carried out in order; none of them applies a command, so the list does not grow meanwhile.
        foreach (var effect in _effects) CarryOut(effect, outbox);
        _effects.Clear();
    }

    private void CarryOut(Effect effect, CoreOutbox outbox)
    {
        switch (effect)
        {
            case RequestAnswered answered:
                AnswerRequest(answered.Request, InOwnWords(answered.Answer), outbox);
                break;
            case ChangeStored stored:
                AnswerChange(stored, outbox);
                break;
            case ChangesConfirmed:
                AnswerWithheld(outbox);
                break;
            case ChangeProposed proposed:
                Send(new SeenCommand(proposed.Position) { Time = _now.WallMs }, outbox);
                break;
            case GoalChanged:
                StoreGoal(outbox);
                break;
            case ChangeCommitted committed:
                outbox.Add(new NoteCommitted(committed.Change));
                break;
            case ConfigurationChanged:
                FollowConfiguration(outbox);
                break;
            case ActionDispatched dispatched:
                OnDispatched(dispatched.Action, outbox);
                break;
            case ActionEnded ended:
                _deadlines.Remove(ended.Action.TransitionKey, _now.MonotonicMs);
                _engine.OnActionEnded(ended.Action.TransitionKey, ended.IsSuccess);
                _engine.Connecting.NoteResult(ended.Action);
                if (ended is { IsSuccess: true, IsUnexpectedProbe: true }) _engine.RequestPlan();
                break;
            case ActionDropped dropped:
                _deadlines.Remove(dropped.TransitionKey, _now.MonotonicMs);
                _engine.OnActionEnded(dropped.TransitionKey, isSuccess: false);
                break;
            case HistoryErased erased:
                OnHistoryErased(erased, outbox);
                break;
            case CopyReleased released:
                OnCopyReleased(released, outbox);
                break;
            case ShutdownPermitted permitted:
                OnShutdownPermitted(permitted.NodeId, outbox);
                break;
            case FenceQueried queried when queried.Operation.Asked.Contains(_identity.NodeId):
                Query(queried.Operation, outbox);
                break;
            case FenceOrdered { Attempt.Device: SelfFencing.Device } ordered when _state?.FindRemote(ordered.Operation.Target) is not null:
                AwaitRemoteReset(ordered, outbox);
                break;
            case FenceOrdered { Attempt.Device: SelfFencing.Device } ordered:
                _selfFencer.BeginFencing(ordered.Operation, ordered.Attempt, outbox);
                break;
            case FenceOrdered ordered when ordered.Attempt.NodeId == _identity.NodeId:
                RunDevice(ordered.Operation, ordered.Attempt, outbox);
                break;
            case FenceFinished finished:
                OnFenceFinished(finished, outbox);
                outbox.Add(new FencingAlert(finished.Entry));
                break;
            case AttributeWritten written when IsCoordinator:
                var ringId = _state?.FindRemote(written.Node) is null ? written.NodeId : 0;
                outbox.Add(new AttributeAlert(ringId, written.Node, written.Name, written.Value));
                break;
            case Noted noted:
                outbox.Add(noted.ToTrace());
                break;
            default:
                CarryOutRemote(effect, outbox);
                break;
        }
    }

    private void FollowConfiguration(CoreOutbox outbox)
    {
        RegisterDevices(outbox);
        ConfigureAlerts(outbox);
        if (_state is { } state) _selfFencer.ReadOption(state);
    }

    private void OnDispatched(InFlightAction action, CoreOutbox outbox)
    {
        ArmDeadline(action);
        _engine.Connecting.NoteDispatch(action);

        // A plan may resume an interrupted migration without another migrate_to. It may also start the connection of a member that
        // is still to be fenced.
        if (action.OpensConnection) _remotes.ExpectTakeover(action.ResourceId, action.TimeoutMs);

        if ((action.RouterId ?? action.NodeId) != _identity.NodeId || HoldsBack(action)) return;
        if (action.RouterId is not null)
        {
            _remotes.Route(action, outbox);
            return;
        }

        if (RefusesStart(action, outbox)) return;
        if (action.Class != "stonith" && LocalRest.Begins(action.Task)) _selfFencer.BeforeStart(outbox);
        ObserveStart(action);
        var text = Message.Of(
            "event-operation-requested",
            $"Requesting local execution of {OperationName.Of(action.Task):operation} "
            + $"operation for {action.ResourceId:resource}");
        outbox.Add(new Trace(TraceTopic.Resource, text, _identity.NodeName, action.ResourceId));
        if (_executor.Supersede(action, _now.WallMs) is { } superseded) Send(superseded, outbox);
        if (action.IsConnection && (RunsRemotes || _remotes.Has(action.ResourceId))) RunConnectionAction(action, outbox);
        else if (_executor.Start(action, _now.WallMs, outbox, PatienceFor(action)) is { } result) Send(result, outbox);
    }

    private string NameOf(uint id) => _state?.NodeName(id) ?? _directory.GetValueOrDefault(id)?.Name ?? $"node {id}";
}
