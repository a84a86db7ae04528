using System.Collections.Immutable;
using Mainstay.Totem;

namespace Mainstay.Ring.Core.Detection;

/// <summary>
/// Finds the node that keeps a ring from forming (docs/internals/totem.md, "Failure detection"). A node that loses
/// packets can reach consensus but fail to finish recovery. Tokens then keep arriving late, and no ring is installed.
/// If the same nodes have tried for as long as the token and consensus timeouts together, this class reports the node
/// that answers too few pings. It is inactive while the ring is operational.
/// </summary>
internal sealed class FormationWatch
{
    /// <summary>
    /// A node that is silent for more periods than this may have crashed, which <see cref="PeerWatch"/> decides. A
    /// shorter silence does not lose enough replies to make a node look lossy.
    /// </summary>
    private const int QuietPeriodsMax = 3;

    private readonly Queue<NodeId> _probes = new();
    private ImmutableArray<NodeId> _attendants = [];
    private RingId _installed;
    private Instant _since;
    private Instant _next;
    private TimeSpan _period;
    private TimeSpan _limit;

    /// <summary>Applies the configured times.</summary>
    /// <param name="patience">
    /// The peer timeout of <see cref="PeerWatch"/>. Nodes are probed ten times within it.
    /// </param>
    /// <param name="limit">How long the same nodes may try to form a ring.</param>
    public void Apply(TimeSpan patience, TimeSpan limit)
    {
        _period = patience / PeerWatch.UnansweredMax;
        _limit = limit;
    }

    /// <summary>When <see cref="HandleTimeout"/> must be called; at once when a ring begins to be formed.</summary>
    public Instant NextDeadline(bool isForming) => isForming ? _next : Instant.Never;

    /// <summary>Probes all nodes that are forming a ring, and returns the node that blocks the formation.</summary>
    /// <param name="now">The time.</param>
    /// <param name="attendants">The other participants, ascending.</param>
    /// <param name="installed">The ring that was installed last.</param>
    /// <param name="contact">The links.</param>
    /// <returns>The node, or none.</returns>
    public NodeId HandleTimeout(Instant now, ImmutableArray<NodeId> attendants, RingId installed, IPeerContact contact)
    {
        if (_next > now) return NodeId.None;
        _next = now + _period;
        if (installed != _installed || !attendants.SequenceEqual(_attendants))
        {
            // Counting restarts when the participants change. Earlier losses may come from a node that has only just
            // started.
            _installed = installed;
            _attendants = attendants;
            Begin(now, contact);
            return NodeId.None;
        }

        foreach (var node in attendants) _probes.Enqueue(node);
        if (now - _since < _limit) return NodeId.None;
        var lossy = FindLossy(now, contact);
        if (lossy != NodeId.None || now - _since >= 2 * _limit) Begin(now, contact);
        return lossy;
    }

    /// <summary>The next node to send a probe to.</summary>
    public bool TryTakeProbe(out NodeId node) => _probes.TryDequeue(out node);

    private void Begin(Instant now, IPeerContact contact)
    {
        _since = now;
        contact.CountAnswers();
    }

    /// <summary>
    /// Returns the node that answers too few pings while all others answer. If several nodes miss pings, this node is
    /// losing packets, and the others will detect that.
    /// </summary>
    private NodeId FindLossy(Instant now, IPeerContact contact)
    {
        var lossy = NodeId.None;
        foreach (var node in _attendants)
        {
            var answered = contact.AnsweredPermille(node);
            if (answered >= PeerWatch.SoundPermille) continue;
            if (answered is < 0 or > PeerWatch.LossyPermille || lossy != NodeId.None) return NodeId.None;
            lossy = node;
        }

        var isJudge = lossy != NodeId.None && _attendants.Length > 1;
        return isJudge && now - contact.LastHeard(lossy) <= QuietPeriodsMax * _period ? lossy : NodeId.None;
    }
}
