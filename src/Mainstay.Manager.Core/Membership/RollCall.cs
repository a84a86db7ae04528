namespace Mainstay.Manager.Core;

/// <summary>
/// Finds managers that are in the group but do nothing, because they hang, are stopped or get no processor. The ring
/// does not notice them, because their process lives. A manager that has waited too long for another asks all members
/// to reply. A member that stays silent is declared absent by an ordered message, so that all members agree on it. It
/// then counts as a manager that has ended, and comes back through an exchange of states.
/// </summary>
internal sealed class RollCall(IReplicaContext replica)
{
    /// <summary>How long a manager waits for another before it starts a roll call.</summary>
    private const long WaitTimeoutMs = 10_000;

    /// <summary>How long the managers have for their answers.</summary>
    private const long AnswerTimeoutMs = 10_000;

    private readonly SortedSet<uint> _absent = [];

    /// <summary>When something was last delivered from each member.</summary>
    private readonly SortedDictionary<uint, long> _heard = [];

    /// <summary>
    /// The protocol in each member's hello. A member that does not know roll calls is never declared absent.
    /// </summary>
    private readonly SortedDictionary<uint, int> _protocols = [];
    private OpenCall? _call;
    private long _owedSince = long.MaxValue;

    /// <summary>
    /// The nonce of the message with which this node catches up after a pause. Whatever is delivered after that message
    /// is new. The nonce is empty while the message is still to be sent, and null when the node has caught up.
    /// </summary>
    private string? _echo;

    /// <summary>The members that were declared absent, in ascending order.</summary>
    public IReadOnlyCollection<uint> Absent => _absent;

    /// <summary>The members of the group that were not declared absent, in ascending order.</summary>
    public IEnumerable<uint> Present => replica.Group.Where(id => !_absent.Contains(id));

    /// <summary>Whether a roll call waits for answers.</summary>
    public bool IsOpen => _call is not null;

    /// <summary>
    /// False while this node may have been declared absent during a pause, so that the commands it reads may be stale.
    /// </summary>
    public bool IsCaughtUp => _echo is null;

    /// <summary>When <see cref="Watch"/> has something to do; the maximum for never.</summary>
    public long DeadlineMs
    {
        get
        {
            if (IsAlone) return long.MaxValue;
            if (_call is { } call) return call.DeadlineMs;
            if (_owedSince == long.MaxValue) return long.MaxValue;
            return Math.Max(_owedSince, LongestSilence()) + WaitTimeoutMs;
        }
    }

    private bool IsAlone => replica.Mode == ReplicaMode.Disconnected || replica.Group.Count < 2;

    private uint Self => replica.Identity.NodeId;

    private long NowMs => replica.Now.MonotonicMs;

    public bool IsAbsent(uint id) => _absent.Contains(id);

    /// <summary>The protocol of a member; null until its hello has arrived.</summary>
    public int? ProtocolOf(uint id) => _protocols.TryGetValue(id, out var protocol) ? protocol : null;

    /// <summary>
    /// Whether every member of the group has announced at least this protocol. An absent member that has announced nothing does
    /// not count, because it applies no command before it has joined again.
    /// </summary>
    public bool AllSpeak(int protocol) => replica.Group.All(id => ProtocolOf(id) is { } spoken ? spoken >= protocol : IsAbsent(id));

    /// <summary>Whether a member of the group has announced an earlier protocol than this one.</summary>
    public bool HasEarlierThan(int protocol) => replica.Group.Any(id => ProtocolOf(id) < protocol);

    public void NoteProtocol(uint id, int protocol) => _protocols[id] = protocol;

    /// <summary>
    /// This node has had no input for a while. After a long pause the others may have declared it absent.
    /// </summary>
    public void NotePause(long pauseMs)
    {
        if (replica.Mode == ReplicaMode.Member && pauseMs >= WaitTimeoutMs + AnswerTimeoutMs) _echo ??= "";
    }

    /// <summary>Sends the message with which this node catches up, if one is due.</summary>
    public void CatchUp(CoreOutbox outbox)
    {
        if (_echo is not { Length: 0 } || replica.Mode != ReplicaMode.Member) return;
        _echo = replica.NextNonce();
        replica.Send(new PresentCommand(_echo) { Time = replica.Now.WallMs }, outbox);
    }

    /// <summary>Something was delivered from a member, so its manager works.</summary>
    public void HearOf(uint sender)
    {
        _heard[sender] = NowMs;
        _call?.Missing.Remove(sender);
        if (_call is { Missing.Count: 0 }) _call = null;
    }

    /// <summary>
    /// The group has changed. A join ends an open roll call, because the new members have not heard it.
    /// </summary>
    public void ChangeMembers(IReadOnlyList<uint> joined, IReadOnlyList<Departure> left)
    {
        foreach (var id in joined)
        {
            _heard[id] = NowMs;
            _absent.Remove(id);
        }

        if (joined.Count > 0) _call = null;
        foreach (var departure in left)
        {
            _heard.Remove(departure.NodeId);
            _protocols.Remove(departure.NodeId);
            _absent.Remove(departure.NodeId);
            _call?.Missing.Remove(departure.NodeId);
        }
    }

    /// <summary>
    /// Starts a roll call if this node has waited too long, and declares absent the members that have not replied.
    /// </summary>
    /// <param name="isWaiting">Whether this node is waiting for another member.</param>
    /// <param name="outbox">Receives the outputs.</param>
    public void Watch(bool isWaiting, CoreOutbox outbox)
    {
        if (IsAlone) return;
        if (!isWaiting) _owedSince = long.MaxValue;
        else if (_owedSince == long.MaxValue) _owedSince = NowMs;
        if (DeadlineMs > NowMs) return;
        if (_call is { } call)
        {
            foreach (var id in call.Missing)
            {
                replica.Send(new AbsentCommand(call.Nonce, id) { Time = replica.Now.WallMs }, outbox);
            }

            call.DeadlineMs = NowMs + AnswerTimeoutMs;
            return;
        }

        _owedSince = NowMs;
        replica.Send(new RollCallCommand(replica.NextNonce()) { Time = replica.Now.WallMs }, outbox);
    }

    /// <summary>Replies to a roll call, and records which members must reply.</summary>
    public void TakeCall(RollCallCommand command, CoreOutbox outbox)
    {
        _owedSince = NowMs;
        var called = Present.Where(
            id => (ProtocolOf(id) ?? HelloCommand.CurrentProtocol) >= HelloCommand.RollCallProtocol);
        _call = new OpenCall(command.Nonce, [.. called], NowMs + AnswerTimeoutMs);
        replica.Send(new PresentCommand(command.Nonce) { Time = replica.Now.WallMs }, outbox);
    }

    /// <summary>An answer was delivered. If it is this node's echo, the node has caught up.</summary>
    public void TakePresence(uint sender, PresentCommand command)
    {
        if (sender == Self && command.Nonce == _echo) _echo = null;
    }

    /// <summary>
    /// Returns whether the declaration takes effect. It does not if the member has answered before it.
    /// </summary>
    public bool TakeAbsence(AbsentCommand command)
    {
        if (_call is not { } call || call.Nonce != command.Nonce) return false;
        if (!call.Missing.Remove(command.NodeId)) return false;
        if (call.Missing.Count == 0) _call = null;
        _absent.Add(command.NodeId);
        return true;
    }

    /// <summary>
    /// Adopts the list of absent members from the starter of an exchange. All members do this, because a node that has
    /// just joined knows of no earlier roll call.
    /// </summary>
    public void AdoptAbsent(uint starter, SyncStartCommand start)
    {
        _absent.Clear();
        foreach (var id in start.Absent ?? [])
        {
            if (id != starter && replica.Group.Contains(id)) _absent.Add(id);
        }
    }

    /// <summary>This node was declared absent, and reads the group's messages again.</summary>
    public void ComeBack()
    {
        _absent.Remove(Self);
        _call = null;
    }

    /// <summary>The connection to the ring is lost.</summary>
    public void Reset()
    {
        _absent.Clear();
        _heard.Clear();
        _protocols.Clear();
        _call = null;
        _owedSince = long.MaxValue;
        _echo = null;
    }

    /// <summary>Saves or restores the fields while no roll call is open.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(_absent);
        checkpoint.Keep(_heard);
        checkpoint.Keep(_protocols);
        checkpoint.Keep(ref _owedSince);
        checkpoint.Keep(ref _echo);
    }

    /// <summary>When the member that has been silent for longest was last heard.</summary>
    private long LongestSilence()
    {
        var since = NowMs;
        foreach (var id in replica.Group)
        {
            if (id != Self && !_absent.Contains(id)) since = Math.Min(since, _heard.GetValueOrDefault(id, since));
        }

        return since;
    }

    private sealed class OpenCall(string nonce, SortedSet<uint> missing, long deadlineMs)
    {
        public string Nonce { get; } = nonce;

        /// <summary>The members that have sent nothing since the call was delivered.</summary>
        public SortedSet<uint> Missing { get; } = missing;

        public long DeadlineMs { get; set; } = deadlineMs;
    }
}
