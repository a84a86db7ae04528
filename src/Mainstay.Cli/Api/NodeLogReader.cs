using System.Text.RegularExpressions;
using Mainstay.Api;
using Mainstay.Hosts.Calls;

namespace Mainstay.Cli.Api;

/// <summary>What is new in the log of a node.</summary>
/// <param name="Lines">The lines, the oldest first.</param>
/// <param name="Problem">Why the node has not sent its log, or null.</param>
/// <param name="CutAt">The time before which the node has left out lines, or null.</param>
internal sealed record NodeLog(List<LogEntry> Lines, string? Problem, long? CutAt);

/// <summary>Reads the log of one node, and returns each line once. It keeps its place by that node's clock.</summary>
/// <param name="cluster">The cluster.</param>
/// <param name="node">The node.</param>
/// <param name="search">The period and the severity.</param>
/// <param name="resources">The resources of which a line must name one; none for all lines.</param>
/// <param name="clock">The clock of this host.</param>
internal sealed class NodeLogReader(
    IHistorySource cluster, string node, LogSearch search, IReadOnlyList<string> resources, TimeProvider clock)
{
    // A node reads the logs of its daemons one after the other, so a line can arrive after a newer one.
    private const long OverlapMs = 10_000;

    // A node without recent lines must not search its whole journal again. This much its clock may be behind.
    private const long SkewMaxMs = 3_600_000;

    // The id may begin the key of an operation, and may follow the prefix of an attribute. It must not be part of another id.
    private readonly Regex _mention = new(
        $@"(?<=^|[^\w.-]|fail-count-|last-failure-|master-)(?:{string.Join('|', resources.Select(Regex.Escape))})"
        + @"(?:_(?:[a-z-]+|migrate_to|migrate_from)_\d+)?(?![\w-]|\.\w)",
        RegexOptions.None,
        TimeSpan.FromSeconds(10));

    private readonly HashSet<(long? Time, string Daemon, string Text, int Repeat)> _seen = [];
    private long? _newest;
    private long? _answeredAt;

    /// <summary>The node.</summary>
    public string Node => node;

    /// <summary>Returns the lines that no earlier call has returned.</summary>
    public NodeLog Read()
    {
        var known = _newest;
        long?[] bounds = [search.From, known - OverlapMs, _answeredAt - SkewMaxMs];
        var period = search with { From = bounds.Max() };
        _seen.RemoveWhere(line => line.Time < period.From);
        var logs = new List<ClusterLog>();
        foreach (var word in resources.DefaultIfEmpty(""))
        {
            logs.Add(cluster.Log(node, period with { Words = word }));
            if (logs[^1] is { Lines: [], Reports: [var silence, ..] }) return new NodeLog([], silence.Message, CutAt: null);
        }

        _answeredAt = clock.GetUtcNow().ToUnixTimeMilliseconds();
        var lines = logs.SelectMany(log => TakeUnseen(log.Lines.Reverse().Where(period.Admits))).ToList();
        _newest = lines.Select(line => line.Time).Append(known).Max();
        var cutAt = logs.Where(log => log.IsCut).Max(log => log.Lines[^1].Time);
        return new NodeLog(
            [.. lines.Where(line => resources.Count == 0 || _mention.IsMatch(line.Text)).OrderBy(line => line.Time)],
            logs.SelectMany(log => log.Reports).FirstOrDefault()?.Message,
            cutAt < known ? null : cutAt);
    }

    // A daemon can write the same line twice in a moment, so equal lines are counted.
    private IEnumerable<LogEntry> TakeUnseen(IEnumerable<LogEntry> lines)
    {
        var repeats = new Dictionary<LogEntry, int>();
        foreach (var line in lines)
        {
            repeats[line] = repeats.GetValueOrDefault(line) + 1;
            if (_seen.Add((line.Time, line.Daemon, line.Text, repeats[line]))) yield return line;
        }
    }
}
