namespace Mainstay.Manager.Core;

/// <summary>
/// Tracks sent and received pulses. The acknowledgements of sent pulses determine how long this node may feed its
/// watchdog. The received pulses determine when a lost node is down. All times are monotonic.
/// </summary>
/// <param name="self">This node.</param>
internal sealed class PulseBook(uint self)
{
    private const int SentMax = 64;

    /// <summary>
    /// The last pulse that a majority has acknowledged, and later pulses. Any of them may be the last that the others
    /// received.
    /// </summary>
    private readonly List<Sent> _sent = [];
    private readonly SortedDictionary<uint, Heard> _heard = [];
    private readonly SortedDictionary<uint, long> _answered = [];
    private long _last;

    /// <summary>
    /// The last time to feed the watchdog if no further pulse is acknowledged; the maximum if nothing is promised.
    /// </summary>
    public long DeadlineMs => _sent.Count == 0 ? long.MaxValue : _sent.Min(pulse => pulse.DeadlineMs);

    /// <summary>Whether a majority has acknowledged the newest pulse.</summary>
    public bool IsConfirmed => _sent.Count <= 1;

    /// <summary>Whether more pulses wait for a majority than the two that do so in a healthy cluster.</summary>
    public bool HasLatePulses => _sent.Count > 3;

    /// <summary>The number of the newest pulse; 0 before the first.</summary>
    public long LastNumber => _last;

    /// <summary>Whether a majority has acknowledged a later pulse than the one with this number.</summary>
    public bool IsConfirmedAfter(long number) => _sent.Count > 0 && _sent[0].Number > number;

    /// <summary>Takes over the deadline that this node's previous manager has promised.</summary>
    public void Inherit(long deadlineMs) => _sent.Insert(0, new Sent(0, deadlineMs));

    /// <summary>Notes a pulse that is about to be sent and numbers it.</summary>
    /// <param name="wallMs">
    /// The wall time. Numbering starts from it, so that the numbers of an earlier manager are lower.
    /// </param>
    /// <param name="deadlineMs">The last time to feed the watchdog if no later pulse is acknowledged.</param>
    public long Send(long wallMs, long deadlineMs)
    {
        _last = Math.Max(_last + 1, _last == 0 ? wallMs : 0);
        if (_sent.Count >= SentMax) _sent.RemoveAt(_sent.Count - 1);
        _sent.Add(new Sent(_last, deadlineMs));
        return _last;
    }

    /// <summary>Lets none of the pulses that were sent so far extend the present deadline.</summary>
    public void VoidUnconfirmed()
    {
        var deadlineMs = DeadlineMs;
        for (var index = 0; index < _sent.Count; index++) _sent[index] = _sent[index] with { DeadlineMs = deadlineMs };
    }

    /// <summary>The number of the last pulse received from each node, to be sent as acknowledgements.</summary>
    public SortedDictionary<uint, long> Heards()
    {
        var numbers = new SortedDictionary<uint, long>();
        foreach (var (node, heard) in _heard)
        {
            if (heard.Number > 0) numbers[node] = heard.Number;
        }

        return numbers;
    }

    /// <summary>A pulse was delivered.</summary>
    public void Take(uint sender, PulseCommand pulse, long nowMs)
    {
        _heard[sender] = new Heard(pulse.Number, nowMs);

        // A higher number answers an earlier manager of this node, whose clock was ahead.
        if (pulse.Heard.TryGetValue(self, out var answered) && answered <= _last) _answered[sender] = answered;
    }

    /// <summary>
    /// Discards the pulse numbers from and for a member that joined or left. The time of its last pulse is kept.
    /// </summary>
    public void Forget(uint node)
    {
        _answered.Remove(node);
        if (_heard.TryGetValue(node, out var heard)) _heard[node] = heard with { Number = 0 };
    }

    /// <summary>
    /// Treats the selected nodes as last heard now, because other members may have received their pulses until now.
    /// </summary>
    public void HeardUntilNow(Func<uint, bool> isMeant, long nowMs)
    {
        foreach (var id in _heard.Keys.Where(isMeant).ToList()) _heard[id] = new Heard(0, nowMs);
    }

    /// <summary>When a node was last heard; null if it never was.</summary>
    public long? HeardAt(uint node) => _heard.TryGetValue(node, out var heard) ? heard.AtMs : null;

    /// <summary>
    /// Finds the newest pulse that a majority has acknowledged. A ring node without a manager cannot acknowledge, but
    /// it passes the token. It counts for a pulse once this node has received that pulse, sent another and received
    /// that too.
    /// </summary>
    public void Confirm(RingQuorum quorum, SortedDictionary<uint, ListedNode> directory, Func<uint, bool> answers)
    {
        if (!quorum.IsQuorate || !_heard.TryGetValue(self, out var own)) return;
        var numbers = new List<(long Number, uint Votes)>();
        var votes = quorum.Votes;
        foreach (var id in quorum.Members)
        {
            var weight = directory.TryGetValue(id, out var node) ? node.Votes : 1;
            votes -= Math.Min(votes, weight);
            var witness = id != self && answers(id) ? id : self;
            numbers.Add((id == self ? own.Number : _answered.GetValueOrDefault(witness), weight));
        }

        // The remaining votes are the quorum device's. A partition that has quorum with fewer votes (auto_tie_breaker)
        // needs all of its votes.
        var needed = Math.Min(quorum.Quorum, quorum.Votes);
        foreach (var (number, weight) in numbers.OrderByDescending(item => item.Number))
        {
            votes += weight;
            if (votes < needed) continue;
            while (_sent.Count > 1 && _sent[1].Number <= number) _sent.RemoveAt(0);
            return;
        }
    }

    /// <summary>Saves or restores the fields.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(_sent);
        checkpoint.Keep(_heard);
        checkpoint.Keep(_answered);
        checkpoint.Keep(ref _last);
    }

    internal readonly record struct Sent(long Number, long DeadlineMs);

    internal readonly record struct Heard(long Number, long AtMs);
}
