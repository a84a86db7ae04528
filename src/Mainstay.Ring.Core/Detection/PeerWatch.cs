using Mainstay.Totem;

namespace Mainstay.Ring.Core.Detection;

/// <summary>
/// Detects failed members before the ring's timeouts do (docs/reference/ring.md, "Failure detection"). It is inactive
/// while the token circulates. If the token is late, it probes each member ten times within the peer timeout, which is
/// <c>totem.token</c>. Any packet from a member resets its count, but in a ring of two only a reply does.
/// </summary>
/// <remarks>Only silence counts. An ICMP error does not, because a firewall that reloads sends the same one as a dead daemon.</remarks>
internal sealed class PeerWatch
{
    /// <summary>
    /// A member has failed after this many unanswered probes. Probes are counted instead of time, so that a pause of
    /// this process is not mistaken for the member's silence.
    /// </summary>
    public const int UnansweredMax = 10;

    /// <summary>
    /// A member counts as paused after this many unanswered probes in a row. The last reply may still be pending.
    /// </summary>
    public const int StallMin = 4;

    /// <summary>How often the token may be late within <see cref="CountingWindowInTimeouts"/> peer timeouts.</summary>
    public const int LateMax = 8;

    private const int CountingWindowInTimeouts = 20;

    /// <summary>
    /// A member that answers this share of pings, in thousandths, is healthy. The margin allows for a reply in flight.
    /// </summary>
    public const int SoundPermille = 900;

    /// <summary>A member that answers at most this share of pings, in thousandths, is losing packets.</summary>
    public const int LossyPermille = 800;

    /// <summary>A member's pauses count as one stall when they add up to so many periods: a quarter of the counting time.</summary>
    private const int PausedPeriodsMax = UnansweredMax * CountingWindowInTimeouts / 4;

    /// <summary>From this probe on, a member is probed more often, so that a network which returns late is still noticed.</summary>
    private const int UrgentFrom = 8;

    private const int UrgentProbesPerPeriod = 10;

    private readonly Queue<NodeId> _probes = new();
    private readonly Queue<NodeId> _gone = new();
    private readonly Queue<NodeId> _stalled = new();
    private Peer[] _peers = [];
    private Instant _countSince;
    private int _lateCount;

    /// <summary>The multiplier for the thresholds at which a member counts as stalling or lossy.</summary>
    private int _leniency = 1;
    private TimeSpan _lateAfter;
    private TimeSpan _overdueAfter;

    /// <summary>The arrival of the last token whose successor has been counted as overdue.</summary>
    private Instant _countedToken = Instant.Never;
    private TimeSpan _period;
    private Instant _nextRound;
    private bool _isLate;

    /// <summary>Whether any member is watched.</summary>
    public bool IsOn => _peers.Length > 0;

    private TimeSpan CountingTime => _period * UnansweredMax * CountingWindowInTimeouts * _leniency;

    /// <summary>Applies the configured times.</summary>
    /// <param name="lateAfter">The time since the last token after which probing begins.</param>
    /// <param name="patience">The peer timeout, after which a silent member has failed.</param>
    /// <param name="leastJudged">See <see cref="RingNodeOptions.LeastJudgedPatience"/>.</param>
    /// <param name="overdueAfter">The time since the last token after which the delay suggests packet loss.</param>
    public void Apply(TimeSpan lateAfter, TimeSpan patience, TimeSpan leastJudged = default, TimeSpan overdueAfter = default)
    {
        _overdueAfter = overdueAfter > lateAfter ? overdueAfter : lateAfter;
        _leniency = (int)Math.Max(1, (leastJudged.Ticks + patience.Ticks - 1) / patience.Ticks);
        _lateAfter = lateAfter;
        _period = patience / UnansweredMax;
    }

    /// <summary>Sets the members to watch, which may be none. Members that remain keep their state.</summary>
    public void SetPeers(IEnumerable<NodeId> peers)
    {
        Peer[] next = [.. peers.Order().Select(node => Array.Find(_peers, p => p.Node == node) ?? new Peer(node))];

        // Late tokens of an earlier membership do not count against the new members.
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

    /// <summary>Sends the probes that are due, and reports members that have been silent for too long.</summary>
    /// <param name="now">The time.</param>
    /// <param name="lastToken">When the token came last.</param>
    /// <param name="contact">The links.</param>
    /// <param name="isForming">
    /// Whether a ring is forming. <see cref="FormationWatch"/> handles delays during that time.
    /// </param>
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
            if (!isForming) CountOverdueToken(now, contact);
        }

        if (_isLate && now < _nextRound) return;
        _isLate = true;
        _nextRound = now + _period;
        DiscountOwnOutage(contact);
        var outageRounds = OutageRounds();
        foreach (var peer in _peers) Probe(now, peer, contact, outageRounds);
    }

    /// <summary>The next member to send a probe to.</summary>
    public bool TryTakeProbe(out NodeId node) => _probes.TryDequeue(out node);

    /// <summary>
    /// Takes the next member that stalled the ring. Either it was the only silent member while the token was late, or
    /// the token is often late and only this member misses pings.
    /// </summary>
    public bool TryTakeStalled(out NodeId node) => _stalled.TryDequeue(out node);

    /// <summary>Takes the next failed member. A member is reported repeatedly while it stays silent.</summary>
    public bool TryTakeGone(out NodeId gone) => _gone.TryDequeue(out gone);

    /// <summary>
    /// Attributes a late token to the only silent member. If several members were silent, this node or its network was
    /// cut off. That holds even if some of them replied before the token arrived.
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

    /// <summary>
    /// Pauses shorter than the peer timeout are tolerated, unless the ring spends much of its time waiting for one
    /// member.
    /// </summary>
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
    /// Counts an overdue token. Frequent delays mean that tokens are being lost and retransmitted. A member is blamed
    /// if it misses pings while all other members answer them.
    /// </summary>
    private void CountOverdueToken(Instant now, IPeerContact contact)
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

    /// <summary>
    /// The rounds of probes that no member has answered, apart from the last one. This node's own network may have been down, so
    /// they are no evidence against one member. They would add to its own short outage, and all members would believe this node.
    /// </summary>
    private int OutageRounds()
    {
        var leastUnanswered = int.MaxValue;
        foreach (var peer in _peers) leastUnanswered = Math.Min(leastUnanswered, peer.Unanswered);
        return _peers.Length < 2 ? 0 : Math.Max(0, leastUnanswered - 1);
    }

    /// <summary>Takes the <see cref="OutageRounds"/> off all counts as soon as a member is heard again.</summary>
    private void DiscountOwnOutage(IPeerContact contact)
    {
        var isHeard = false;
        foreach (var peer in _peers) isHeard |= contact.LastHeard(peer.Node) >= peer.ProbedSince;
        if (!isHeard) return;
        var outageRounds = OutageRounds();
        foreach (var peer in _peers) peer.Unanswered -= outageRounds;
    }

    private void Probe(Instant now, Peer peer, IPeerContact contact, int outageRounds)
    {
        // A deaf node keeps sending. If its only peer gave it up later than it does that peer, both could fence at the same moment.
        var lastSign = _peers.Length == 1 ? contact.LastAnswered(peer.Node) : contact.LastHeard(peer.Node);
        var isAlone = outageRounds + 1 >= UnansweredMax;
        if (peer.Unanswered == 0 || lastSign >= peer.ProbedSince)
        {
            peer.Unanswered = 0;
            peer.ProbedSince = now;
        }
        else if (isAlone || peer.Unanswered - outageRounds >= UnansweredMax)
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

        /// <summary>The maximum of <see cref="Unanswered"/> since the token became late.</summary>
        public int MostUnanswered { get; set; }

        public Instant ProbedSince { get; set; }

        /// <summary>When it is probed again between two rounds.</summary>
        public Instant NextUrgentProbe { get; set; } = Instant.Never;

        /// <summary>For how many periods the ring has waited for it since <see cref="PausesSince"/>.</summary>
        public int PausedPeriods { get; set; }

        public Instant PausesSince { get; set; }
    }
}
