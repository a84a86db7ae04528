namespace Mainstay.Manager.Core;

/// <summary>
/// The pulses this node has sent and who has heard them, and those it has heard itself. From the first follows how long the node may feed
/// its watchdog, from the second when a lost node is down. Times are on the monotonic scale.
/// </summary>
/// <param name="self">This node.</param>
internal sealed class PulseBook(uint self)
{
    private const int SentMax = 64;

    /// <summary>The last one that a majority has heard, and those after it: any of them may be the last that the others know.</summary>
    private readonly List<Sent> _sent = [];
    private readonly SortedDictionary<uint, Heard> _heard = [];
    private readonly SortedDictionary<uint, long> _answered = [];
    private long _last;

    /// <summary>The last moment to feed the watchdog if nobody hears of this node any more. Maximum: nothing is promised.</summary>
    public long DeadlineMs => _sent.Count == 0 ? long.MaxValue : _sent.Min(pulse => pulse.DeadlineMs);

    /// <summary>Whether a majority has heard the newest pulse.</summary>
    public bool IsConfirmed => _sent.Count <= 1;

    /// <summary>The manager that ran here before has left a promise.</summary>
    public void Inherit(long deadlineMs) => _sent.Insert(0, new Sent(0, deadlineMs));

    /// <summary>Notes a pulse that is about to be sent and numbers it.</summary>
    /// <param name="wallMs">Numbers begin here, so that those of an earlier manager are lower.</param>
    /// <param name="deadlineMs">The last moment to feed the watchdog if nobody hears a later one.</param>
    public long Send(long wallMs, long deadlineMs)
    {
        _last = Math.Max(_last + 1, _last == 0 ? wallMs : 0);
        if (_sent.Count >= SentMax) _sent.RemoveAt(_sent.Count - 1);
        _sent.Add(new Sent(_last, deadlineMs));
        return _last;
    }

    /// <summary>What this node has heard of, as it tells the others.</summary>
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

    /// <summary>A member came or went: what it had heard, and what was heard of it, counts no more. When it was heard last does.</summary>
    public void Forget(uint node)
    {
        _answered.Remove(node);
        if (_heard.TryGetValue(node, out var heard)) _heard[node] = heard with { Number = 0 };
    }

    /// <summary>Nodes that others may have heard up to now.</summary>
    public void HeardUntilNow(Func<uint, bool> isMeant, long nowMs)
    {
        foreach (var id in _heard.Keys.Where(isMeant).ToList()) _heard[id] = new Heard(0, nowMs);
    }

    /// <summary>When a node was heard last; null: never.</summary>
    public long? HeardAt(uint node) => _heard.TryGetValue(node, out var heard) ? heard.AtMs : null;

    /// <summary>
    /// Finds the newest pulse that a majority has heard. A node on the ring whose manager is not in the group has no say, but passes the
    /// token: it was there when this node got a pulse of its own that it had sent after another one had come back.
    /// </summary>
    public void Confirm(RingQuorum quorum, SortedDictionary<uint, ListedNode> directory, SortedSet<uint> group)
    {
        if (!quorum.IsQuorate || !_heard.TryGetValue(self, out var own)) return;
        var numbers = new List<(long Number, uint Votes)>();
        var votes = quorum.Votes;
        foreach (var id in quorum.Members)
        {
            var weight = directory.TryGetValue(id, out var node) ? node.Votes : 1;
            votes -= Math.Min(votes, weight);
            var witness = id != self && group.Contains(id) ? id : self;
            numbers.Add((id == self ? own.Number : _answered.GetValueOrDefault(witness), weight));
        }

        // What remains is the vote of a quorum device. A part that has quorum with fewer votes (auto_tie_breaker) needs all of them.
        var needed = Math.Min(quorum.Quorum, quorum.Votes);
        foreach (var (number, weight) in numbers.OrderByDescending(item => item.Number))
        {
            votes += weight;
            if (votes < needed) continue;
            while (_sent.Count > 1 && _sent[1].Number <= number) _sent.RemoveAt(0);
            return;
        }
    }

    /// <summary>Saves or restores what it knows.</summary>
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
