using Mainstay.Agents.Systemd;

namespace Mainstay.Agents.Tests;

public sealed class TimerStampTests : IDisposable
{
    private const string Timer = "bill.timer";

    private static readonly DateTimeOffset s_monday = new(2020, 1, 6, 0, 0, 0, TimeSpan.Zero);
    private static readonly DateTimeOffset s_tuesday = s_monday.AddDays(1);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();
    private readonly List<DateTimeOffset> _published = [];

    private string Stamp => Path.Combine(_folder.FullName, $"stamp-{Timer}");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void A_node_takes_over_a_later_run_and_passes_it_on()
    {
        Exchange(new TimerReports(Own: null, [s_monday, s_tuesday]));

        Assert.Equal(s_tuesday, new DateTimeOffset(File.GetLastWriteTimeUtc(Stamp)));
        Assert.Equal([s_tuesday], _published);
    }

    [Fact]
    public void A_run_of_this_node_is_published_once()
    {
        File.WriteAllBytes(Stamp, []);
        File.SetLastWriteTimeUtc(Stamp, s_tuesday.UtcDateTime);

        Exchange(new TimerReports(s_monday, [s_monday]));
        Exchange(new TimerReports(s_tuesday, [s_monday, s_tuesday]));

        Assert.Equal([s_tuesday], _published);
    }

    [Fact]
    public void A_time_from_the_future_is_ignored()
    {
        Exchange(new TimerReports(Own: null, [s_monday, s_monday.AddYears(200)]));

        Assert.Equal(s_monday, new DateTimeOffset(File.GetLastWriteTimeUtc(Stamp)));
    }

    private void Exchange(TimerReports reports)
    {
        var stamps = new TimerStamps(_folder.FullName, TimeProvider.System, (_, time) => _published.Add(time));
        stamps.Learn(new Dictionary<string, TimerReports> { [Timer] = reports });
        stamps.ExchangeAll();
    }
}
