namespace Mainstay.Databases.Core.Keeping;

/// <summary>Measures the lag of the standbys on the primary's clock. It is the age of the oldest position that a standby lacks.</summary>
internal sealed class LagMeter
{
    /// <summary>Commits wait this long for standbys that receive nothing.</summary>
    public const long PatienceMs = 5000;

    /// <summary>Commits wait this long for standbys that are busy receiving.</summary>
    private const long BusyPatienceMs = 30_000;
    private const long CloseMs = 1500;
    private const int SamplesMax = 256;

    private static readonly int[] s_roundSeconds = [0, 3, 10, 30, 60, 120, 300, 600, 1800, 3600, 21_600, 86_400];

    private readonly SortedDictionary<string, Standby> _standbys = new(StringComparer.Ordinal);
    private List<(long Time, LogPosition Position)> _samples = [];
    private LogPosition? _first;
    private long _now;

    public void Observe(long now, ServerFacts server)
    {
        _now = now;
        _first ??= server.Applied;
        if (_samples.Count == 0 || !_samples[^1].Position.Contains(server.Applied)) _samples.Add((now, server.Applied));

        // Older samples are thinned out, so a long lag is less exact than a short one.
        if (_samples.Count > SamplesMax) _samples = [.. _samples.Where((_, index) => index % 2 == 0 || index > SamplesMax / 2)];
        foreach (var link in server.Links)
        {
            var earlier = _standbys.GetValueOrDefault(link.Node);
            _standbys[link.Node] = new Standby(link, Seen: now, earlier?.Link.Progress == link.Progress ? earlier.Moved : now);
        }
    }

    /// <summary>The age of the oldest commit that a failover to a standby would lose; null if the standby was never seen.</summary>
    public long? StoreLagMs(string node) => _standbys.TryGetValue(node, out var standby) ? AgeOfGap(standby.Link.Stored) : null;

    /// <summary>Whether a standby is connected, and has stored a position.</summary>
    public bool HasStored(string node, LogPosition position) => Connected(node)?.Link.Stored.Contains(position) == true;

    /// <summary>Whether commits would hardly have to wait for a standby.</summary>
    public bool IsClose(string node) => HasStored(node, _first!) && StoreLagMs(node) < CloseMs;

    /// <summary>Whether it is worth waiting for a standby.</summary>
    public bool IsResponsive(string node) =>
        IsClose(node) || (Connected(node) is { } standby && _now - standby.Moved < CloseMs && StoreLagMs(node) < BusyPatienceMs);

    /// <summary>The lags for the report. A standby stays in it through a short gap in its connection.</summary>
    public List<StandbyLag> Report(DatabasePolicy policy) =>
    [
        .. from standby in _standbys.Values
           where _now - standby.Seen < PatienceMs
           let lag = AgeOfGap(standby.Link.Applied)
           let hasCaughtUp = lag <= policy.MaxLagSeconds * 1000L && standby.Link.Applied.Contains(_first!)
           select new StandbyLag(standby.Link.Node, s_roundSeconds.Last(seconds => seconds * 1000L <= lag), hasCaughtUp),
    ];

    private Standby? Connected(string node) => _standbys.TryGetValue(node, out var standby) && standby.Seen == _now ? standby : null;

    private long AgeOfGap(LogPosition position)
    {
        var next = _samples.FindLastIndex(sample => position.Contains(sample.Position)) + 1;
        return next == _samples.Count ? 0 : _now - _samples[next].Time;
    }

    private sealed record Standby(StandbyLink Link, long Seen, long Moved);
}
