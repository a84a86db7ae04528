using System.Globalization;
using System.Text.RegularExpressions;
using Mainstay.Api;
using Mainstay.Hosts.Trust;

namespace Mainstay.Hosts.Calls;

/// <summary>The call that searches the logs of this host's daemons.</summary>
public static partial class LogCall
{
    /// <summary>The most lines in an answer of the API. A host sends one more, which shows that there are more.</summary>
    public const int LinesMax = 1000;

    private const int SearchedLinesMax = 20_000;
    private const int LineLengthMax = 2000;

    internal static CallKind Kind(LocalHost host, TimeProvider clock) =>
        CallKind.Reading(OwnCalls.Log, RoutePermission.Full, words => Search(host, words, clock.GetLocalNow()));

    /// <summary>The lines of a log, the oldest first. A line without a time has that of the line before it.</summary>
    public static IEnumerable<LogEntry> Parse(string log, string node, string daemon, DateTimeOffset now)
    {
        long? time = null;
        foreach (var line in log.Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            var stamp = Stamp().Match(line);
            var text = line;
            if (stamp.Success && TimeOf(stamp, now) is { } parsed)
            {
                time = parsed.ToUnixTimeMilliseconds();
                text = line[stamp.Length..];
            }

            yield return new LogEntry(time, node, daemon, text.Length > LineLengthMax ? text[..LineLengthMax] : text);
        }
    }

    private static IReadOnlyList<LogEntry> Search(LocalHost host, string search, DateTimeOffset now)
    {
        var words = search.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var lines = new[] { host.Ring, host.Manager, host.Agent, host.Qdevice }
            .SelectMany(daemon => Parse(daemon.Log(SearchedLinesMax), host.Paths.Name, daemon.Name, now))
            .Where(line => Array.TrueForAll(words, word => Mentions(line, word)));
        return [.. lines.OrderBy(line => line.Time).TakeLast(LinesMax + 1)];
    }

    private static bool Mentions(LogEntry line, string word) =>
        line.Text.Contains(word, StringComparison.OrdinalIgnoreCase) || line.Daemon == word;

    private static DateTimeOffset? TimeOf(Match stamp, DateTimeOffset now)
    {
        if (stamp.Groups["full"].Success) return ParseTime(stamp.Groups["full"].Value);

        // The ring's own format has no year, and no line comes from the future.
        var dayAndTime = stamp.Groups["short"].Value;
        var thisYear = ParseTime($"{now.Year} {dayAndTime}");
        return thisYear > now.AddDays(1) ? ParseTime($"{now.Year - 1} {dayAndTime}") : thisYear;
    }

    private static DateTimeOffset? ParseTime(string text) =>
        DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeLocal, out var time) ? time : null;

    // The formats are those of the journal with its host and process, of the manager's file and of the ring's file.
    [GeneratedRegex(
        @"^(?:(?<full>\d{4}-\d\d-\d\dT[\d:.]+[+-][\d:]+) (?:\S+ \S+: )?|(?<full>\d{4}-\d\d-\d\d [\d:.]+) |(?<short>\w{3} \d\d [\d:.]+) )",
        RegexOptions.None,
        matchTimeoutMilliseconds: 1000)]
    private static partial Regex Stamp();
}
