using Mainstay.Knet.Wire;
using Mainstay.Totem;

namespace Mainstay.Knet.Links;

/// <summary>
/// Tracks the state, latency and path MTU of one link to one host (spec/knet-wire.md sections 5 and 6). This class
/// sends no packets.
/// </summary>
internal sealed class KnetLink
{
    private const int BackoffMax = 10;
    private const long NanosecondsPerSecond = 1_000_000_000;

    private Instant _backoffFrom;

    /// <summary>Until when the last outage counts as a short one.</summary>
    private Instant _shortOutageUntil;
    private Instant _lastPing;
    private bool _hasPong;
    private bool _hasRelapsed;
    private Instant _lastPong;
    private uint _pongsReceived;
    private long _latency;
    private long _pingsBefore;
    private long _pongsBefore;

    public KnetLink(NodeId node, KnetLinkSettings settings, LinkAddress address)
    {
        Node = node;
        Settings = settings;
        Address = address;
        Search = new PathMtuSearch(MtuRules.OnWireMin(address.IsIpv6));
    }

    public NodeId Node { get; }

    public int Id => Settings.Link;

    /// <summary>The other end.</summary>
    public LinkAddress Address { get; }

    public KnetLinkSettings Settings { get; set; }

    public KnetLinkStatistics Statistics { get; } = new();

    /// <summary>Whether the link is up.</summary>
    public bool IsConnected { get; private set; }

    /// <summary>
    /// Whether a link that is down answers pings in time, but has not yet answered enough of them. A link gets this credit
    /// only once for each outage, because a lossy link would otherwise seem to be coming up for ever.
    /// </summary>
    public bool IsComingUp => !IsConnected && _pongsReceived > 0 && !_hasRelapsed;

    /// <summary>
    /// Whether the path carries packets of the minimum size. This is assumed until a search disproves it.
    /// </summary>
    public bool HasValidMtu { get; private set; } = true;

    /// <summary>Whether another link to the same host carries data as well.</summary>
    public bool HasAlternative { get; set; }

    /// <summary>Restarts the count of answered pings.</summary>
    public void CountAnswers()
    {
        _pingsBefore = Statistics.SentPings.Packets;
        _pongsBefore = Statistics.ReceivedPongs.Packets;
    }

    /// <summary>
    /// The share of pings answered since the count restarted, in thousandths, or -1 if too few were sent.
    /// </summary>
    public int AnsweredPermille
    {
        get
        {
            const int SampleMin = 10;
            var pings = Statistics.SentPings.Packets - _pingsBefore;
            return pings < SampleMin ? -1 : (int)Math.Min(1000, (Statistics.ReceivedPongs.Packets - _pongsBefore) * 1000 / pings);
        }
    }

    /// <summary>Whether data may take this link.</summary>
    public bool IsUsable => IsConnected && HasValidMtu;

    /// <summary>The path MTU found, 0 before that.</summary>
    public int OnWireMtu { get; private set; }

    public PathMtuSearch Search { get; }

    /// <summary>When the next ping is due.</summary>
    public Instant NextPing { get; private set; }

    /// <summary>When the path is to be searched again; never while the link is down.</summary>
    public Instant NextSearch { get; set; } = Instant.Never;

    /// <summary>
    /// Whether a pong has arrived since the link last went down. If so, received data also brings the link up.
    /// </summary>
    public bool HasPong => _hasPong;

    /// <summary>Starts the timers. The first ping is due at once.</summary>
    public void Start(Instant now)
    {
        NextPing = now;
        _backoffFrom = now;
    }

    /// <summary>Schedules the next ping. On a connected link, a reply postpones it to the normal interval.</summary>
    public void PingSent(Instant now)
    {
        _lastPing = now;
        NextPing = now + (IsConnected ? Settings.PingRepeatInterval : Settings.PingInterval);
    }

    /// <summary>
    /// When to check for a link timeout next. The backoff shrinks each second, which can shorten the timeout.
    /// </summary>
    public Instant SilenceDeadline(Instant now)
    {
        if (!_hasPong) return Instant.Never;
        var due = _lastPong + Patience(now);
        if (Backoff(now) == 1) return due;
        var change = new Instant(_backoffFrom.Nanoseconds + ((SecondsSinceBackoff(now) + 1) * NanosecondsPerSecond));
        return change < due ? change : due;
    }

    /// <summary>Whether silence has lasted too long.</summary>
    public bool IsSilent(Instant now) => _hasPong && now - _lastPong >= Patience(now);

    /// <summary>Handles a pong and returns whether the link should come up.</summary>
    public bool HandlePong(Instant now, in PingPacket pong)
    {
        if (!TryGetRoundTrip(now, pong, out var roundTrip)) return false;
        _hasPong = true;
        _lastPong = now;
        Measure(roundTrip.Ticks * TimeSpan.NanosecondsPerTick);
        if (IsConnected && roundTrip <= now - _lastPing) NextPing = _lastPing + Settings.CalmPingInterval;
        if (IsConnected || roundTrip >= Patience(now)) return false;

        // Counting pongs keeps data away from a flapping link. Without another link, it would only lengthen a short outage.
        if (!HasAlternative && now < _shortOutageUntil) return true;
        if (_pongsReceived < Settings.PongCount)
        {
            _pongsReceived++;
            return false;
        }

        return true;
    }

    public void GoUp(Instant now)
    {
        IsConnected = true;
        _hasRelapsed = false;
        Statistics.UpCount++;
        NextSearch = now;
    }

    public void GoDown(Instant now)
    {
        if (IsConnected)
        {
            Statistics.DownCount++;
            _shortOutageUntil = now + (Settings.PingTimeout * BackoffMax);
        }

        if (IsComingUp) _hasRelapsed = true;
        IsConnected = false;
        _hasPong = false;
        _pongsReceived = 0;
        _backoffFrom = now;

        // The path may be another one when the link comes back.
        OnWireMtu = 0;
        HasValidMtu = true;
        Search.Stop();
        NextSearch = Instant.Never;
    }

    /// <summary>Clears the known MTU if it is at least the size that failed. Returns whether it was cleared.</summary>
    public bool ForgetOnWireMtu(int bad)
    {
        if (OnWireMtu < bad) return false;
        OnWireMtu = 0;
        return true;
    }

    /// <summary>Sets the discovered or configured MTU and returns whether it changed.</summary>
    public bool SetOnWireMtu(int onWire)
    {
        var isValid = onWire >= MtuRules.OnWireMin(Address.IsIpv6);
        if (onWire == OnWireMtu && isValid == HasValidMtu) return false;
        OnWireMtu = isValid ? onWire : 0;
        HasValidMtu = isValid;
        return true;
    }

    private bool TryGetRoundTrip(Instant now, in PingPacket pong, out TimeSpan roundTrip)
    {
        roundTrip = default;
        const ulong SecondsMax = long.MaxValue / NanosecondsPerSecond;
        if (pong.Seconds >= SecondsMax || pong.Nanoseconds >= NanosecondsPerSecond) return false;
        var sent = new Instant(((long)pong.Seconds * NanosecondsPerSecond) + (long)pong.Nanoseconds);

        // A pong is ignored if it predates a restart of this host's clock or took longer than the ping timeout.
        if (sent > now) return false;
        roundTrip = now - sent;
        return roundTrip <= Settings.PingTimeout;
    }

    // Updates the latency. The mean is kept in nanoseconds, because rounding down at every sample would bias it.
    private void Measure(long nanoseconds)
    {
        const long PerMicrosecond = 1000;
        var statistics = Statistics;
        var known = Math.Min(statistics.LatencySamples, Math.Max(1, Settings.Precision) - 1);
        _latency = ((_latency * known) + nanoseconds) / (known + 1);
        var microseconds = nanoseconds / PerMicrosecond;
        statistics.LatencyAverage = _latency / PerMicrosecond;
        statistics.LatencyMin = statistics.LatencySamples == 0 ? microseconds : Math.Min(statistics.LatencyMin, microseconds);
        statistics.LatencyMax = Math.Max(statistics.LatencyMax, microseconds);
        statistics.LatencySamples = known + 1;
    }

    private TimeSpan Patience(Instant now) =>
        new((Settings.PingTimeout.Ticks * Backoff(now)) + (2 * Statistics.LatencyAverage * TimeSpan.TicksPerMicrosecond));

    /// <summary>
    /// The timeout multiplier after a recent outage, which keeps a host's only link from flapping. Unlike kronosnet,
    /// Mainstay skips it if another link is up. A flapping link would otherwise lose data, including tokens, for up to
    /// ten timeouts.
    /// </summary>
    private int Backoff(Instant now) => HasAlternative ? 1 : (int)Math.Max(1, BackoffMax - SecondsSinceBackoff(now));

    private long SecondsSinceBackoff(Instant now) => (now.Nanoseconds - _backoffFrom.Nanoseconds) / NanosecondsPerSecond;
}
