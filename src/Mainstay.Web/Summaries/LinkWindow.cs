using System.Linq.Expressions;

namespace Mainstay.Web.Summaries;

/// <summary>One measurement of a link, for the chart.</summary>
public sealed record LatencySample(DateTime Time, double Milliseconds)
{
    /// <summary>The chart sorts its samples by reflection. A native binary has that code only because this expression names it.</summary>
    public static Expression<Func<IEnumerable<LatencySample>, IEnumerable<LatencySample>>> Sorting =>
        samples => samples.OrderBy(sample => sample.Time).AsQueryable().OrderBy(sample => sample.Time);
}

/// <summary>The last minutes of one link. The counters of the ring would also count the time in which the peer was off.</summary>
public sealed class LinkWindow
{
    private const int SamplesMax = 120;
    private readonly List<(long Pings, long Lost)> _counters = [];

    public IReadOnlyList<LatencySample> Latencies { get; private set; } = [];

    /// <summary>The share of pings that were lost; null until some were sent.</summary>
    public double? LossPercent
    {
        get
        {
            if (_counters is not [var first, .., var previous, var last] || last.Pings <= first.Pings) return null;

            // A ping whose answer is on its way counts as lost in one reading.
            var lost = Math.Min(previous.Lost, last.Lost) - first.Lost;
            return 100.0 * Math.Max(0, lost) / (last.Pings - first.Pings);
        }
    }

    /// <summary>Takes a reading. The window begins again if the peer is absent, or if the ring was restarted.</summary>
    public void Add(LinkView link, bool isPeerPresent, DateTime now)
    {
        if (!isPeerPresent || (_counters is [.., var last] && link.Pings < last.Pings)) _counters.Clear();
        if (isPeerPresent && link is { Pings: { } pings, PingsLost: { } lost }) _counters.Add((pings, lost));
        if (_counters.Count > SamplesMax) _counters.RemoveAt(0);
        if (link.LatencyMicroseconds is { } latency) Latencies = [.. Latencies.TakeLast(SamplesMax - 1), new(now, latency / 1000.0)];
    }
}
