using Mainstay.Knet.Fragments;
using Mainstay.Knet.Links;
using Mainstay.Knet.Wire;
using Mainstay.Totem;

namespace Mainstay.Knet.Hosts;

/// <summary>
/// A remote host with its links, its receive state and the choice of links that carry data (spec/knet-wire.md sections
/// 3 and 4).
/// </summary>
internal sealed class KnetHost(NodeId node, BufferPool pool)
{
    private readonly KnetLink?[] _byId = new KnetLink?[KnetLimits.LinkCountMax];
    private readonly KnetLink[] _carriers = new KnetLink[KnetLimits.LinkCountMax];
    private KnetLink[] _links = [];
    private int _carrierCount;
    private int _turn;
    private PacketSequence? _lastTimedPing;
    private PacketSequence? _lastUntimedPing;
    private bool _hasDataSinceUntimedPing;

    /// <summary>
    /// One bit per link on which a timed ping had sequence 0 ("nothing sent yet") although data had arrived.
    /// </summary>
    private uint _denials;

    /// <summary>
    /// The highest received sequence at the last timed ping, and the time since which it has not changed.
    /// </summary>
    private (PacketSequence Highest, Instant Since) _standing;

    public NodeId Node { get; } = node;

    /// <summary>When the last authentic packet from this host arrived.</summary>
    public Instant LastHeard { get; set; }

    /// <summary>When its last reply to a ping arrived.</summary>
    public Instant LastAnswered { get; set; }

    public DuplicateFilter Duplicates { get; } = new();

    public Reassembler Fragments { get; } = new(pool);

    /// <summary>Ascending ids.</summary>
    public ReadOnlySpan<KnetLink> Links => _links;

    /// <summary>The links that carry data now, best first: one in passive mode, else all usable ones.</summary>
    public ReadOnlySpan<KnetLink> Carriers => _carriers.AsSpan(0, _carrierCount);

    public bool IsReachable => _carrierCount > 0;

    public KnetLink? Find(int link) => link is >= 0 and < KnetLimits.LinkCountMax ? _byId[link] : null;

    public void SetLinks(KnetLink[] links)
    {
        _links = links;
        Array.Clear(_byId);
        foreach (var link in links) _byId[link.Id] = link;
    }

    /// <summary>Selects the links that carry data.</summary>
    public void ChooseCarriers(LinkMode mode)
    {
        _carrierCount = 0;
        KnetLink? best = null;
        var usable = _links.Count(link => link.IsUsable);
        foreach (var link in _links)
        {
            link.HasAlternative = usable > (link.IsUsable ? 1 : 0);
            if (!link.IsUsable) continue;
            _carriers[_carrierCount++] = link;
            if (best is null || Math.Max((byte)1, link.Settings.Priority) > Math.Max((byte)1, best.Settings.Priority)) best = link;
        }

        if (mode != LinkMode.Passive || best is null) return;
        _carriers[0] = best;
        _carrierCount = 1;
    }

    /// <summary>Returns the next link in round-robin order. The host must be reachable.</summary>
    public KnetLink NextInTurn()
    {
        _turn = (_turn + 1) % _carrierCount;
        return _carriers[_turn];
    }

    public void NoteData() => _hasDataSinceUntimedPing = true;

    /// <summary>
    /// Detects a restart of the host from a ping's sequence number (spec/knet-wire.md section 4). Mainstay adds two
    /// cases to kronosnet's rule. In the first, data has arrived but two pings on one link report that nothing was
    /// sent. The old process may have ended before a ping reported its data, and the new process may have started
    /// before the links timed out. A single ping is not enough, because data can overtake it. In the second case, a
    /// ping's number is behind data that arrived more than a ping timeout ago. This happens if the local host was
    /// paused, or if the restarted host first sent to other hosts.
    /// </summary>
    public void NotePing(Instant now, in PingPacket ping, TimeSpan timeout)
    {
        if (ping.IsTimed)
        {
            var isBehind = IsBehindForLong(now, ping, timeout);
            var hasBegunAnew = ping.Sequence.IsNone
                ? _lastTimedPing is { IsNone: false } || IsSecondZeroSequencePing(ping.Link)
                : isBehind;
            if (hasBegunAnew) ForgetReceived();
            if (hasBegunAnew || !ping.Sequence.IsNone) _denials = 0;
            _lastTimedPing = ping.Sequence;
            return;
        }

        if (ping.Sequence != _lastUntimedPing && !_hasDataSinceUntimedPing) Duplicates.Reset(ping.Sequence);
        _lastUntimedPing = ping.Sequence;
        _hasDataSinceUntimedPing = false;
    }

    private bool IsBehindForLong(Instant now, in PingPacket ping, TimeSpan timeout)
    {
        if (Duplicates.Highest != _standing.Highest) _standing = (Duplicates.Highest, now);
        return !Duplicates.Highest.IsNone && ping.Sequence.DistanceFrom(Duplicates.Highest) < 0 && now - _standing.Since > timeout;
    }

    private bool IsSecondZeroSequencePing(byte link)
    {
        if (Duplicates.Highest.IsNone) return false;
        var bit = 1u << link;
        var isSecond = (_denials & bit) != 0;
        _denials |= bit;
        return isSecond;
    }

    /// <summary>Clears the receive state, because a restarted host reuses sequence numbers.</summary>
    public void ForgetReceived()
    {
        Duplicates.Reset();
        Fragments.Clear();
        _standing = default;
    }

    /// <summary>The host has no usable link any more.</summary>
    public void HandleUnreachable()
    {
        ForgetReceived();
        _lastTimedPing = null;
        _lastUntimedPing = null;
        _hasDataSinceUntimedPing = false;
        _denials = 0;
        _turn = 0;
    }
}
