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
    private const long WholePeriodMaxMs = 24 * 3600 * 1000;

    internal static CallKind Kind(LocalHost host, TimeProvider clock) =>
        CallKind.Reading(OwnCalls.Log, RoutePermission.Full, search => Search(host, search, clock.GetLocalNow()));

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

            if (text.Length > LineLengthMax) text = text[..LineLengthMax];
            var prefix = Prefix().Match(text);
            yield return new LogEntry(time, node, daemon, text)
            {
                Severity = SeverityOf(prefix.Groups["level"].Value),
                Body = prefix.Length > 0 ? text[prefix.Length..] : null,
            };
        }
    }

    /// <summary>The text of a line without its time, program and severity. Earlier releases send only the whole text.</summary>
    public static string BodyOf(LogEntry line) => line.Body ?? line.Text[Prefix().Match(line.Text).Length..];

    private static IReadOnlyList<LogEntry> Search(LocalHost host, LogSearch search, DateTimeOffset now)
    {
        var words = search.Words.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var lines = new[] { host.Ring, host.Manager, host.Agent, host.Qdevice, host.Remote }
            .SelectMany(daemon => Read(daemon, host.Paths.Name, Extent(search, now), now))
            .Where(search.Admits)
            .Where(line => Array.TrueForAll(words, word => Mentions(line, word)));
        return [.. lines.OrderBy(line => line.Time).TakeLast(LinesMax + 1)];
    }

    // A short period is found however old it is, and costs a reader who follows the log little.
    private static string[] Extent(LogSearch search, DateTimeOffset now)
    {
        var end = search.To ?? now.ToUnixTimeMilliseconds();
        if (search.From is not { } from || end - from > WholePeriodMaxMs) return [$"--lines={SearchedLinesMax}"];
        return [$"--since=@{from / 1000}", $"--until=@{(end / 1000) + 1}"];
    }

    // The text of the journal has no priorities, so the lines of the two graver ones are read separately.
    private static List<LogEntry> Read(HostService daemon, string node, string[] extent, DateTimeOffset now)
    {
        if (!daemon.IsUnit) return Lines(daemon.Log(SearchedLinesMax));
        var all = Lines(daemon.SearchJournal(extent));
        if (all.Count == 0) return all;
        var errors = Lines(daemon.SearchJournal([.. extent, "--priority=err"])).ToHashSet();
        var warnings = Lines(daemon.SearchJournal([.. extent, "--priority=warning..warning"])).ToHashSet();
        return all.ConvertAll(WithPriority);

        List<LogEntry> Lines(string log) => [.. Parse(log, node, daemon.Name, now)];

        LogEntry WithPriority(LogEntry line)
        {
            if (errors.Contains(line)) return line with { Severity = "error" };
            return warnings.Contains(line) ? line with { Severity = "warning" } : line;
        }
    }

    private static string SeverityOf(string level) => level switch
    {
        "fail" or "crit" or "error" or "critical" => "error",
        "warn" or "warning" => "warning",
        _ => "info",
    };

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

    // The ring writes its program before the level, and the manager writes its category after it.
    [GeneratedRegex(
        @"^(?:\d{4}-\d\d-\d\d[T ][\d:.+Z-]+ )?(?:[\w.-]+\[\d+\] )?"
        + @"(?:(?<level>trce|dbug|debug|info|notice|warn|warning|fail|error|crit|critical): )?(?:[\w.-]+\[\d+\] )?",
        RegexOptions.None,
        matchTimeoutMilliseconds: 1000)]
    private static partial Regex Prefix();
}
