namespace Mainstay.Agents.Systemd;

/// <summary>What the nodes have said about the last run of a timer.</summary>
/// <param name="Own">The time that this node has published.</param>
/// <param name="All">The times of all nodes.</param>
public sealed record TimerReports(DateTimeOffset? Own, IReadOnlyList<DateTimeOffset> All);

/// <summary>
/// Keeps the stamps of timers with <c>Persistent=yes</c> equal on all nodes. systemd notes the last run as the time of a file, and
/// reads it at the timer's start. Each node publishes its stamp and takes over a later one, so the time outlives any one node.
/// It is thread-safe.
/// </summary>
/// <param name="folder">systemd's folder of stamps.</param>
/// <param name="clock">The clock of this host.</param>
/// <param name="publish">Tells the other nodes the stamp of a timer. It must not block.</param>
public sealed class TimerStamps(string folder, TimeProvider clock, Action<string, DateTimeOffset> publish)
{
    /// <summary>The folder of the host's systemd.</summary>
    public const string HostFolder = "/var/lib/systemd/timers";

    /// <summary>systemd ignores a stamp from the future, so one wrong clock must not spoil the stamps of all nodes.</summary>
    private static readonly TimeSpan s_clockDifferenceMax = TimeSpan.FromMinutes(1);

    private readonly Lock _files = new();
    private volatile IReadOnlyDictionary<string, TimerReports> _timers = new Dictionary<string, TimerReports>(StringComparer.Ordinal);

    /// <summary>Names the timers to keep equal, with all that is known of them. It touches no file.</summary>
    public void Learn(IReadOnlyDictionary<string, TimerReports> timers) => _timers = timers;

    /// <summary>Brings the stamps of all timers up to date, and publishes those that have changed.</summary>
    public void ExchangeAll()
    {
        foreach (var unit in _timers.Keys) Exchange(unit);
    }

    internal void Exchange(string unit)
    {
        if (!_timers.TryGetValue(unit, out var reports)) return;
        try
        {
            lock (_files)
            {
                if (Renew(Path.Combine(folder, $"stamp-{unit}"), reports) is { } stamp && stamp != reports.Own) publish(unit, stamp);
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // A full or read-only disk must not keep the timer from starting. The next exchange tries again.
        }
    }

    private DateTimeOffset? Renew(string file, TimerReports reports)
    {
        var now = clock.GetUtcNow();
        DateTimeOffset? own = File.Exists(file) ? InMilliseconds(new DateTimeOffset(File.GetLastWriteTimeUtc(file))) : null;
        var latest = reports.All.Cast<DateTimeOffset?>().Append(own).Where(time => time <= now + s_clockDifferenceMax).Max();
        if (latest is not { } time || time == own) return latest;
        Directory.CreateDirectory(folder);
        if (own is null) File.WriteAllBytes(file, []);
        File.SetLastWriteTimeUtc(file, time.UtcDateTime);
        return time;
    }

    // The nodes exchange milliseconds. A time that was rounded down could lie before the moment at which the job was due.
    private static DateTimeOffset InMilliseconds(DateTimeOffset time) =>
        DateTimeOffset.FromUnixTimeMilliseconds(time.AddTicks(TimeSpan.TicksPerMillisecond - 1).ToUnixTimeMilliseconds());
}
