using Mainstay.Totem;

namespace Mainstay.Ring.Core.Detection;

/// <summary>
/// Finds out which members are gone, before the ring's timeouts do (docs/operations/ring.md, "Failure detection").
/// Nothing happens while the token goes round. When it is late, all members are probed ten times in the time that
/// <c>totem.token</c> names. Any packet of a member clears it.
/// </summary>
/// <remarks>Only silence counts. An ICMP error does not, because a firewall that reloads sends the same one as a dead daemon.</remarks>
internal sealed class PeerWatch
{
    /// <summary>Probes without an answer that make a member gone; counted as probes, so that a pause of this process is not its
    /// silence.</summary>
    public const int UnansweredMax = 10;

    /// <summary>Probes in a row, the last of which may still be answered, of a member that the ring waits for.</summary>
    public const int StallMin = 4;

    /// <summary>So often the token may be late within <see cref="CountPatiences"/> times the patience.</summary>
    public const int LateMax = 8;

    private const int CountPatiences = 20;

    /// <summary>Who answers so many pings, in thousandths, is sound: the last answer may be on its way.</summary>
    public const int SoundPermille = 900;

    /// <summary>Who answers no more than this loses packets.</summary>
    public const int LossyPermille = 800;

    /// <summary>A member's pauses count as one stall when they add up to so many periods: a quarter of the counting time.</summary>
    private const int PausedPeriodsMax = UnansweredMax * CountPatiences / 4;

    /// <summary>From this probe on, a member is probed more often, so that a network which returns late is still noticed.</summary>
    private const int UrgentFrom = 8;

    private const int UrgentProbesPerPeriod = 10;

    private readonly Queue<NodeId> _probes = new();
    private readonly Queue<NodeId> _gone = new();
    private readonly Queue<NodeId> _stalled = new();
    private Peer[] _peers = [];
    private Instant _countSince;
    private int _lateCount;

    /// <summary>The factor on all that a member must do before it counts as stalling or lossy.</summary>
    private int _leniency = 1;
    private TimeSpan _lateAfter;
    private TimeSpan _overdueAfter;

    /// <summary>The arrival of the last token whose successor has been counted as overdue.</summary>
    private Instant _countedToken = Instant.Never;
    private TimeSpan _period;
    private Instant _nextRound;
    private bool _isLate;

    /// <summary>Whether anybody is watched.</summary>
    public bool IsOn => _peers.Length > 0;

    private TimeSpan CountingTime => _period * UnansweredMax * CountPatiences * _leniency;

    /// <summary>Times of a configuration.</summary>
    /// <param name="lateAfter">Since the last token: it is late then, and probing begins.</param>
    /// <param name="patience">A member that does not answer for so long is gone.</param>
    /// <param name="leastJudged">See <see cref="RingNodeOptions.LeastJudgedPatience"/>.</param>
    /// <param name="overdueAfter">Since the last token: its absence then counts as a sign of lost packets.</param>
    public void Apply(TimeSpan lateAfter, TimeSpan patience, TimeSpan leastJudged = default, TimeSpan overdueAfter = default)
    {
        _overdueAfter = overdueAfter > lateAfter ? overdueAfter : lateAfter;
        _leniency = (int)Math.Max(1, (leastJudged.Ticks + patience.Ticks - 1) / patience.Ticks);
        _lateAfter = lateAfter;
        _period = patience / UnansweredMax;
    }

    /// <summary>Who is watched: the other members, or nobody. What is known of those that stay is kept.</summary>
    public void SetPeers(IEnumerable<NodeId> peers)
    {
        Peer[] next = [.. peers.Order().Select(node => Array.Find(_peers, p => p.Node == node) ?? new Peer(node))];

        // What was lost before this ring stood is not held against its members.
        if (!next.SequenceEqual(_peers)) _lateCount = 0;
        _peers = next;
    }

    /// <summary>When <see cref="HandleTimeout"/> must be called.</summary>
    /// <param name="lastToken">When the token came last.</param>
    public Instant NextDeadline(Instant lastToken)
    {
        if (!IsOn || lastToken.IsNever) return Instant.Never;
        var next = _isLate ? _nextRound : lastToken + _lateAfter;
        if (_countedToken != lastToken && lastToken + _overdueAfter < next) next = lastToken + _overdueAfter;
        foreach (var peer in _peers)
        {
            if (peer.NextUrgentProbe < next) next = peer.NextUrgentProbe;
        }

        return next;
    }

    /// <summary>Probes whoever is to be probed, and gives up whoever has not answered for long enough.</summary>
    /// <param name="now">The time.</param>
    /// <param name="lastToken">When the token came last.</param>
    /// <param name="contact">The links.</param>
    /// <param name="isForming">Whether a ring is being formed: who delays that is for <see cref="FormationWatch"/> to find out.</param>
    public void HandleTimeout(Instant now, Instant lastToken, IPeerContact contact, bool isForming)
    {
        if (NextDeadline(lastToken) > now) return;
        foreach (var peer in _peers)
        {
            if (peer.NextUrgentProbe <= now) SendProbe(now, peer);
        }

        if (now < lastToken + _lateAfter)
        {
            if (_isLate && !isForming) NoteStall(now);
            _isLate = false;
            foreach (var peer in _peers) peer.Unanswered = peer.MostUnanswered = 0;
            return;
        }

        if (isForming) _lateCount = 0;
        if (_countedToken != lastToken && now >= lastToken + _overdueAfter)
        {
            _countedToken = lastToken;
            if (!isForming) NoteLateness(now, contact);
        }

        if (_isLate && now < _nextRound) return;
        _isLate = true;
        _nextRound = now + _period;
        foreach (var peer in _peers) Probe(now, peer, contact);
    }

    /// <summary>The next member to send a probe to.</summary>
    public bool TryTakeProbe(out NodeId node) => _probes.TryDequeue(out node);

    /// <summary>
    /// The next member that the ring had to wait for: the token was late and of all members this one gave no sign of life, or it is late
    /// time after time and this one alone leaves pings unanswered.
    /// </summary>
    public bool TryTakeStalled(out NodeId node) => _stalled.TryDequeue(out node);

    /// <summary>The next member that is gone; repeated as long as nothing is heard of it.</summary>
    public bool TryTakeGone(out NodeId gone) => _gone.TryDequeue(out gone);

    /// <summary>
    /// The token came after all. Where several were silent it is this node, or its network, that was cut off, even if one of them was heard
    /// before the token came.
    /// </summary>
    private void NoteStall(Instant now)
    {
        Peer? silent = null;
        foreach (var peer in _peers)
        {
            if (peer.MostUnanswered < StallMin * _leniency) continue;
            if (silent is not null) return;
            silent = peer;
        }

        if (silent is null || silent.Unanswered < StallMin * _leniency || _peers.Length < 2) return;

        // The pause explains this late token, which must not count as a loss of packets too.
        if (_lateCount > 0) _lateCount--;
        CountPause(now, silent);
    }

    /// <summary>Pauses below the patience are tolerated, unless the ring spends much of its time waiting for one member.</summary>
    private void CountPause(Instant now, Peer peer)
    {
        if (peer.PausedPeriods == 0 || now - peer.PausesSince > CountingTime)
        {
            peer.PausesSince = now;
            peer.PausedPeriods = 0;
        }

        // The member has returned at some time within the last period.
        peer.PausedPeriods += peer.Unanswered - 1;
        if (peer.PausedPeriods < PausedPeriodsMax * _leniency) return;
        peer.PausedPeriods = 0;
        _stalled.Enqueue(peer.Node);
    }

    /// <summary>
    /// The token is late once more. When that happens often, tokens get lost, and are sent again, with somebody: with the one member that
    /// leaves pings unanswered while all others answer them.
    /// </summary>
    private void NoteLateness(Instant now, IPeerContact contact)
    {
        if (_lateCount == 0 || now - _countSince > CountingTime)
        {
            _countSince = now;
            _lateCount = 1;
            contact.CountAnswers();
            return;
        }

        if (++_lateCount <= LateMax * _leniency) return;
        _lateCount = 0;
        Peer? lossy = null;
        foreach (var peer in _peers)
        {
            var answered = contact.AnsweredPermille(peer.Node);
            if (answered >= SoundPermille) continue;
            if (answered is < 0 or > LossyPermille || lossy is not null) return;
            lossy = peer;
        }

        if (lossy is not null && _peers.Length > 1) _stalled.Enqueue(lossy.Node);
    }

    private void Probe(Instant now, Peer peer, IPeerContact contact)
    {
        if (peer.Unanswered == 0 || contact.LastHeard(peer.Node) >= peer.ProbedSince)
        {
            peer.Unanswered = 0;
            peer.ProbedSince = now;
        }
        else if (peer.Unanswered >= UnansweredMax)
        {
            _gone.Enqueue(peer.Node);
        }

        peer.Unanswered++;
        peer.MostUnanswered = Math.Max(peer.MostUnanswered, peer.Unanswered);
        SendProbe(now, peer);
    }

    private void SendProbe(Instant now, Peer peer)
    {
        _probes.Enqueue(peer.Node);
        var next = now + (_period / UrgentProbesPerPeriod);
        var isUrgent = peer.Unanswered is >= UrgentFrom and <= UnansweredMax;
        peer.NextUrgentProbe = isUrgent && next < _nextRound ? next : Instant.Never;
    }

    private sealed class Peer(NodeId node)
    {
        public NodeId Node { get; } = node;

        /// <summary>Probes in a row, since <see cref="ProbedSince"/>, that were not answered before the next one.</summary>
        public int Unanswered { get; set; }

        /// <summary>The most of <see cref="Unanswered"/> since the token is late.</summary>
        public int MostUnanswered { get; set; }

        public Instant ProbedSince { get; set; }

        /// <summary>When it is probed again between two rounds.</summary>
        public Instant NextUrgentProbe { get; set; } = Instant.Never;

        /// <summary>For how many periods the ring has waited for it since <see cref="PausesSince"/>.</summary>
        public int PausedPeriods { get; set; }

        public Instant PausesSince { get; set; }
    }
}
