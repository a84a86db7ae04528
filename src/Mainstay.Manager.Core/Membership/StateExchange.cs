namespace Mainstay.Manager.Core;

/// <summary>What a member does with a delivered command.</summary>
internal enum CommandRoute
{
    /// <summary>The member applies the command to its state now.</summary>
    Apply,

    /// <summary>The exchange keeps the command for later, or has dropped it.</summary>
    Withhold,

    /// <summary>The command is a change of the configuration, and too many of them wait already.</summary>
    Refuse,
}

/// <summary>A command or a departure that was delivered while this node had no state to apply it to.</summary>
internal readonly record struct BacklogItem(uint Sender, Command? Command, IReadOnlyList<Departure>? Departures);

/// <summary>
/// Brings the members to one state after a join or a merge. The member with the lowest node id starts an exchange, and
/// every member answers with a hello that describes its state. When the last hello is delivered, all members know which
/// of them keep their state and which one is the donor. The others take the donor's snapshot and apply what was
/// delivered since. If members have only left, the rest share one history already (virtual synchrony) and need no
/// exchange.
/// </summary>
internal sealed class StateExchange(IReplicaContext replica, RollCall rollCall)
{
    private readonly List<BacklogItem> _backlog = [];

    /// <summary>Changes of the configuration that wait until it is known which state they apply to.</summary>
    private readonly List<(uint Sender, ConfigureCommand Command)> _postponed = [];
    private ExchangeRound? _round;
    private bool _isReceiving;

    /// <summary>Whether the donor is still to be chosen. All members agree on this at each position.</summary>
    private bool _isAgreeing;

    /// <summary>Whether an exchange is expected or has begun.</summary>
    public bool IsUnderWay => _round is not null;

    /// <summary>Whether this node has given up its state and waits for the donor's.</summary>
    public bool IsReceiving => _isReceiving;

    /// <summary>Whether <see cref="Keep"/> can save everything that the exchange holds.</summary>
    public bool IsAtRest => _round is null && _backlog.Count == 0 && _postponed.Count == 0;

    /// <summary>The attempt that has all its hellos and is still to be decided; null if there is none.</summary>
    public ExchangeRound? CompleteRound =>
        _round is { IsValid: true, IsDecided: false } round && rollCall.Present.All(round.Hellos.ContainsKey)
            ? round
            : null;

    /// <summary>
    /// Drops the postponed changes of a member that has left, because its own partition may refuse them.
    /// </summary>
    public void ForgetChangesOf(uint nodeId) => _postponed.RemoveAll(item => item.Sender == nodeId);

    /// <summary>
    /// The group has changed. A join needs an exchange, and any change restarts one that is under way.
    /// </summary>
    public void ChangeMembers(bool hasJoined, CoreOutbox outbox)
    {
        if (hasJoined) _isAgreeing = true;
        if (hasJoined || IsUnderWay) Restart(outbox);
    }

    /// <summary>Asks all members for their hellos.</summary>
    /// <param name="outbox">Receives the outputs.</param>
    /// <param name="awaitsAll">Whether the members that were declared absent are asked too.</param>
    public void Start(CoreOutbox outbox, bool awaitsAll = false)
    {
        var start = new SyncStartCommand(replica.NextNonce(), awaitsAll ? [] : [.. rollCall.Absent]);
        replica.Send(start with { Time = replica.Now.WallMs }, outbox);
    }

    /// <summary>The message that starts an exchange was delivered. The caller sends this node's hello next.</summary>
    public void Begin(uint starter, SyncStartCommand start, CoreOutbox outbox)
    {
        _isAgreeing = true;

        // A member that has just joined has not received the postponed changes, so their senders send them again.
        foreach (var (sender, command) in _postponed)
        {
            if (sender == replica.Identity.NodeId) replica.Send(command, outbox);
        }

        _postponed.Clear();
        rollCall.AdoptAbsent(starter, start);
        _round = new ExchangeRound(start.Nonce);
    }

    /// <summary>Returns whether the hello belongs to the present attempt.</summary>
    public bool TakeHello(HelloCommand hello)
    {
        if (_round is not { IsValid: true, IsDecided: false } round || round.Nonce != hello.Nonce) return false;
        if (!replica.Group.Contains(hello.NodeId) || rollCall.IsAbsent(hello.NodeId)) return false;
        round.Hellos[hello.NodeId] = hello;
        rollCall.NoteProtocol(hello.NodeId, hello.Protocol);
        return true;
    }

    /// <summary>Another member was declared absent. An attempt that depends on it is restarted.</summary>
    public void Exclude(uint nodeId, CoreOutbox outbox)
    {
        if (_round is not { } round) return;
        round.Hellos.Remove(nodeId);
        if (!round.IsValid || round.Donor == nodeId) Restart(outbox);
    }

    /// <summary>The donor is chosen. A node that does not keep its state collects a backlog from now on.</summary>
    public void Decide(ExchangeRound round, uint donor, bool keepsState)
    {
        round.Donor = donor;
        _isAgreeing = false;
        _isReceiving = !keepsState;

        // The backlog of an earlier attempt belongs to a snapshot that never came.
        _backlog.Clear();
        if (keepsState) return;
        foreach (var (sender, command) in _postponed) _backlog.Add(new BacklogItem(sender, command, Departures: null));
        _postponed.Clear();
    }

    /// <summary>This node has kept its state. Returns the changes that it has to apply now.</summary>
    /// <param name="needsTransfer">Whether other members still wait for the donor's snapshot.</param>
    public List<(uint Sender, ConfigureCommand Command)> FinishAsKeeper(bool needsTransfer)
    {
        var postponed = _postponed.ToList();
        _postponed.Clear();
        if (!needsTransfer) _round = null;
        return postponed;
    }

    /// <summary>The donor's snapshot ends the attempt. Returns whether this node needs the snapshot.</summary>
    public bool TakeSnapshot(SnapshotCommand snapshot)
    {
        if (_round is not { IsDecided: true } round || round.Nonce != snapshot.Nonce) return false;
        _round = null;
        return _isReceiving;
    }

    /// <summary>
    /// This node has the donor's state. Returns what was delivered since the donor took the snapshot.
    /// </summary>
    public List<BacklogItem> FinishAsReceiver()
    {
        var backlog = _backlog.ToList();
        _backlog.Clear();
        _isReceiving = false;
        return backlog;
    }

    /// <summary>Keeps departures until the donor's state has arrived.</summary>
    public void Defer(IReadOnlyList<Departure> left) => _backlog.Add(new BacklogItem(0, Command: null, left));

    /// <summary>Decides what becomes of a delivered command.</summary>
    public CommandRoute Route(uint sender, Command command, CoreOutbox outbox)
    {
        var route = _isAgreeing ? RouteWhileAgreeing(sender, command, outbox) : CommandRoute.Apply;
        if (route != CommandRoute.Apply || !_isReceiving) return route;
        _backlog.Add(new BacklogItem(sender, command, Departures: null));
        if (_backlog.Count > CoreLimits.BacklogMax) Restart(outbox);
        return CommandRoute.Withhold;
    }

    /// <summary>This node was declared absent. The others have decided on the postponed changes without it.</summary>
    public void ComeBack()
    {
        _round = new ExchangeRound("");
        _isAgreeing = false;
        _postponed.Clear();
    }

    /// <summary>The connection to the ring is lost.</summary>
    public void Reset()
    {
        _round = null;
        _isReceiving = false;
        _isAgreeing = false;
        _postponed.Clear();
        _backlog.Clear();
    }

    /// <summary>Saves or restores an exchange that is at rest.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(ref _isReceiving);
        checkpoint.Keep(ref _isAgreeing);
    }

    /// <summary>
    /// The present member with the lowest node id starts the next attempt, and the others wait for it.
    /// </summary>
    private void Restart(CoreOutbox outbox)
    {
        _round ??= new ExchangeRound("");
        _round.Invalidate();
        if (rollCall.Present.FirstOrDefault() == replica.Identity.NodeId) Start(outbox);
    }

    /// <summary>
    /// Routes a command before the donor is chosen. The states still differ, so members could disagree on accepting it.
    /// </summary>
    private CommandRoute RouteWhileAgreeing(uint sender, Command command, CoreOutbox outbox)
    {
        switch (command)
        {
            case DispatchCommand:
                // No hello would mention an action that begins now. The next plan orders it again.
                return CommandRoute.Withhold;
            case ConfigureCommand change:
                if (_postponed.Count >= CoreLimits.ConfigurationQueueMax) return CommandRoute.Refuse;
                _postponed.Add((sender, change));
                return CommandRoute.Withhold;
            case ResultCommand or AttributeCommand or CleanupCommand or ConnectionResultCommand or ConnectionLostCommand
                when _round is { } round:
                // This command is newer than the node's hello. If the backlog is full, restart the exchange.
                round.Since.Add(command);
                if (round.Since.Count == CoreLimits.BacklogMax) Restart(outbox);
                return CommandRoute.Apply;
            case FenceDoneCommand { IsUnanswered: false } done:
                _round?.DeviceAnswers.Add((sender, done.Id, done.Attempt));
                return CommandRoute.Apply;
            case FenceRunCommand when replica.State is { HasNoEarlierRelease: true }:
                // No hello would mention a device that begins now. The coordinator orders it again if the operation is kept.
                return CommandRoute.Withhold;
            case StoredCommand when replica.State is { HasNoEarlierRelease: true }:
                // The donor is chosen by the hellos, which would not show a change that is acknowledged now. The next term stores
                // it again.
                return CommandRoute.Withhold;
            case SeenCommand:
                // The sender may mean the proposal of another state. The next term proposes the change again.
                return CommandRoute.Withhold;
            case QuorumCommand or StoredCommand { Error: not null } when _round is not null:
                _round.LateTerms++;
                if (command is QuorumCommand { HasWonRace: true } or QuorumCommand { HasWonLate: true }) _round.LateLeads++;
                return CommandRoute.Apply;
            default:
                return CommandRoute.Apply;
        }
    }
}
