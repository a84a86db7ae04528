namespace Mainstay.Web.Summaries;

/// <summary>The visible period of the time line, in milliseconds since 1970.</summary>
public sealed record TimeAxis(long From, long To)
{
    private const int TicksMax = 7;

    private static readonly long[] s_stepSeconds =
        [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10_800, 21_600, 43_200, 86_400];

    /// <summary>The round distance between two labels.</summary>
    public long StepMs
    {
        get
        {
            var shortest = (To - From) / TicksMax;
            var wholeDays = ((shortest / TimeSpan.MillisecondsPerDay) + 1) * TimeSpan.MillisecondsPerDay;
            return s_stepSeconds.Select(seconds => seconds * 1000).FirstOrDefault(step => step >= shortest, wholeDays);
        }
    }

    /// <summary>The times that are round in a time zone.</summary>
    public IEnumerable<long> Ticks(TimeSpan offset)
    {
        var step = StepMs;
        var first = From + step - ((From + (long)offset.TotalMilliseconds) % step);
        for (var time = first; time < To; time += step) yield return time;
    }

    public bool Shows(long from, long to) => to >= From && from <= To;

    public string X(long time) => $"{Percent(time):0.###}%";

    public string Width(long from, long to) => $"{Percent(to) - Percent(from):0.###}%";

    private double Percent(long time) => 100.0 * (Math.Clamp(time, From, To) - From) / (To - From);
}
