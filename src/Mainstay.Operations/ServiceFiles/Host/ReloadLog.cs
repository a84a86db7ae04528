using System.Text.RegularExpressions;

namespace Mainstay.Operations.ServiceFiles.Host;

/// <summary>Reads what a server has logged about a reload. One that is told by a signal can refuse its files in no other way.</summary>
internal static partial class ReloadLog
{
    [GeneratedRegex(@"\b(?:err|error|failed|invalid|fatal|emerg)\b", RegexOptions.IgnoreCase | RegexOptions.NonBacktracking)]
    private static partial Regex Failure { get; }

    [GeneratedRegex(@"reload|config|\bpars|syntax", RegexOptions.IgnoreCase | RegexOptions.NonBacktracking)]
    private static partial Regex Subject { get; }

    /// <summary>The first complaint of some units about their configuration since a moment, or null. It shows no secret.</summary>
    public static string? FindComplaint(IEnumerable<string> units, DateTimeOffset since)
    {
        // On a busy host, the journal is seconds behind.
        HostProgram.Run("journalctl", ["--sync"]);
        var start = FormattableString.Invariant($"--since=@{since.ToUnixTimeMilliseconds() / 1000.0:0.000}");
        string[] arguments = ["-o", "cat", "--lines=200", start, .. units.Select(unit => $"--unit={unit}")];
        return FindComplaint(HostProgram.Run("journalctl", arguments).Output);
    }

    public static string? FindComplaint(string log) =>
        log.Split('\n').Where(line => Failure.IsMatch(line) && Subject.IsMatch(line)).Select(ShownText.Hide).FirstOrDefault();
}
