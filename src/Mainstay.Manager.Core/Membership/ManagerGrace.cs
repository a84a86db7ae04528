using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// Gives a node that is on the ring without its manager some time before the cluster gives it up. Every decision that depends on
/// such a node asks <see cref="Awaited"/>.
/// </summary>
/// <remarks>
/// A manager cannot join while the ring forms, so the time runs only while the ring delivers. The coordinator keeps sending
/// messages during a wait, and a silence between two deliveries counts as <see cref="SilenceMaxMs"/> at most. Each delivery uses
/// up some of the time, so the wait ends however often the ring forms.
/// </remarks>
internal sealed class ManagerGrace(IReplicaContext replica)
{
    /// <summary>
    /// How long a manager may take to come back. The node's services run on meanwhile. The restart takes little more than a
    /// second on an idle host, and has taken four on an overloaded one.
    /// </summary>
    public const int ReturnMs = 8000;

    /// <summary>Without fencing, a second copy is the greater risk, so the manager gets more time.</summary>
    private const int UnfencedReturnMs = ReturnMs + 9000;

    private const int TickMs = 250;
    private const int SilenceMaxMs = 2 * TickMs;

    /// <summary>When each wait began. A silence of the ring, an upgrade or a stall moves that time forward.</summary>
    private readonly SortedDictionary<uint, long> _lostManagers = [];

    private long _deliveredAtMs;
    private bool _isTickUnderWay;
    private long _graceDueMs = long.MaxValue;

    /// <summary>When <see cref="Watch"/> has something to do; the maximum for never.</summary>
    public long DeadlineMs => _graceDueMs;

    private bool SendsTicks => replica.Protocol >= HelloCommand.Release5Protocol;

    private long NowMs => replica.Now.MonotonicMs;

    /// <summary>The time up to which a manager is known to have had the chance to join.</summary>
    private long ProvenMs => SendsTicks ? _deliveredAtMs : NowMs;

    /// <summary>The nodes whose managers still have time, in ascending order.</summary>
    public SortedSet<uint> Awaited(ReplicatedState state)
    {
        if (_lostManagers.Count == 0) return [];
        var lengthMs = LengthMs(replica.Options(state));
        var open = _lostManagers.Where(pair => pair.Value + lengthMs > ProvenMs).Select(pair => pair.Key);
        return [.. open.Where(id => LacksManager(state, id))];
    }

    /// <summary>The manager of a node has ended or stalled, and the node is still on the ring.</summary>
    public void Begin(uint node, int extraMs) => _lostManagers[node] = NowMs + extraMs;

    /// <summary>
    /// Gives time to the managers that were missing before this node joined. This node may become the coordinator, and would
    /// otherwise fence their hosts at once.
    /// </summary>
    public void TakeOver(ReplicatedState state)
    {
        foreach (var node in state.RingNodes.Where(node => LacksManager(state, node.Id)))
        {
            _lostManagers[node.Id] = Math.Max(_lostManagers.GetValueOrDefault(node.Id), NowMs);
        }
    }

    /// <summary>
    /// Gives time to the nodes that have come back to the ring, because a manager starts after its ring daemon. Without fencing,
    /// the cluster has given such a node up already.
    /// </summary>
    public void ChangeRing(RingQuorum? before, RingQuorum quorum)
    {
        NoteDelivery();
        if (before is null || replica.State is not { } state || !replica.Options(state).Boolean("fencing-enabled")) return;
        foreach (var id in quorum.Members.Except(before.Members).Except(replica.Group)) Begin(id, extraMs: 0);
    }

    /// <summary>The group has changed. The managers that have joined need no more time.</summary>
    public void ChangeMembers(IReadOnlyList<uint> joined)
    {
        NoteDelivery();
        foreach (var id in joined) _lostManagers.Remove(id);
    }

    /// <summary>The ring has delivered something, so a manager could have joined until now.</summary>
    public void NoteDelivery()
    {
        var uncountedMs = NowMs - _deliveredAtMs - SilenceMaxMs;
        _deliveredAtMs = NowMs;
        _isTickUnderWay = false;
        if (_lostManagers.Count == 0) return;
        foreach (var (id, sinceMs) in _lostManagers.ToList())
        {
            if (SendsTicks && uncountedMs > 0) _lostManagers[id] = sinceMs + uncountedMs;
            if (_lostManagers[id] + UnfencedReturnMs <= NowMs) _lostManagers.Remove(id);
        }
    }

    /// <summary>Keeps the ring delivering while a manager is awaited.</summary>
    /// <param name="state">The state if this node coordinates it; otherwise null.</param>
    /// <param name="outbox">Receives the outputs.</param>
    public void Watch(ReplicatedState? state, CoreOutbox outbox)
    {
        _graceDueMs = long.MaxValue;
        if (state is null || _isTickUnderWay || _lostManagers.Count == 0) return;
        var awaited = Awaited(state);
        if (awaited.Count == 0) return;
        var endMs = awaited.Min(id => _lostManagers[id]) + LengthMs(replica.Options(state));
        var dueMs = SendsTicks ? Math.Min(endMs, _deliveredAtMs + TickMs) : endMs;
        if (dueMs > NowMs)
        {
            _graceDueMs = dueMs;
            return;
        }

        // Every release reads this command, and ignores a nonce that it does not know.
        _isTickUnderWay = true;
        replica.Send(new PresentCommand(replica.NextNonce()) { Time = replica.Now.WallMs }, outbox);
    }

    /// <summary>Saves or restores the fields.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(_lostManagers);
        checkpoint.Keep(ref _deliveredAtMs);
        checkpoint.Keep(ref _isTickUnderWay);
        checkpoint.Keep(ref _graceDueMs);
    }

    private static int LengthMs(ClusterOptionValues options) => options.Boolean("fencing-enabled") ? ReturnMs : UnfencedReturnMs;

    /// <summary>A node whose manager has never joined has no record.</summary>
    private static bool LacksManager(ReplicatedState state, uint id) => state.Data.Nodes.TryGetValue(id, out var node)
        ? node is { IsMember: false, IsExpectedDown: false, RingSince: > 0 }
        : state.Data.Quorum.RingMembers.Contains(id);
}
