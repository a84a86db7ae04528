using System.Globalization;
using Mainstay.Hosts;

namespace Mainstay.Node;

/// <summary>
/// Runs <c>mainstay notify deliver</c> when it is due, and soon after the manager has stored an incident. The tool does
/// all the work, so neither a mail library nor a hanging server is ever in a daemon.
/// </summary>
internal sealed class NotificationUpkeep(LocalHost host, TimeProvider clock, TextWriter log)
{
    private static readonly TimeSpan s_tick = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_shortestPause = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan s_longestPause = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_limit = TimeSpan.FromMinutes(4);

    private readonly NotificationFiles _files = new(host.Paths);

    public async Task RunAsync()
    {
        using var ticks = new PeriodicTimer(s_tick, clock);
        var ended = clock.GetTimestamp();
        var pause = TimeSpan.Zero;
        var seen = DateTime.MinValue;
        while (await ticks.WaitForNextTickAsync())
        {
            var elapsed = clock.GetElapsedTime(ended);
            if (elapsed < s_shortestPause || !_files.AreUsed) continue;
            var stored = LastIncidentWrite();
            if (elapsed < pause && stored == seen) continue;
            seen = stored;
            pause = await Background.RunAsync(Deliver);
            ended = clock.GetTimestamp();
        }
    }

    // The time of a file costs less than a stream of the manager's events, and needs no connection that could break.
    private DateTime LastIncidentWrite()
    {
        try
        {
            return Directory.EnumerateFiles(host.Paths.IncidentDir).Select(File.GetLastWriteTimeUtc).DefaultIfEmpty().Max();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return DateTime.MinValue;
        }
    }

    private TimeSpan Deliver()
    {
        var pause = s_longestPause;
        NodeUpkeep.Try(Run, log);
        return pause;

        void Run()
        {
            var result = host.ToolWithin(s_limit, "notify", "deliver");
            var output = result.OrFail("'mainstay notify deliver'");
            if (result.Error.Length > 0) log.WriteLine(result.Error.TrimEnd());
            if (int.TryParse(output, CultureInfo.InvariantCulture, out var seconds)) pause = TimeSpan.FromSeconds(seconds);
        }
    }
}
