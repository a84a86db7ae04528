using System.Globalization;
using Mainstay.Api;
using Mainstay.Hosts.Calls;

namespace Mainstay.Cli.Api;

/// <summary>Prints the logs of several nodes in the order of their times, and names the nodes whose lines are missing.</summary>
internal sealed class MergedLog(ToolContext context, IReadOnlyList<NodeLogReader> readers, bool printsJson)
{
    private const int Incomplete = 2;
    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(1);
    private readonly HashSet<string> _silent = new(StringComparer.Ordinal);
    private readonly Dictionary<NodeLogReader, Task<NodeLog>> _asked = [];

    /// <summary>Prints the newest lines, and returns the exit code.</summary>
    public int Print(int limit)
    {
        if (PrintRound(Timeout.InfiniteTimeSpan, limit) == 0 && _silent.Count < readers.Count)
        {
            context.Emit(Report.Info("logs-empty", "No line matches."));
        }

        return _silent.Count > 0 ? Incomplete : 0;
    }

    /// <summary>Prints the newest lines, and then all new ones until a signal arrives.</summary>
    public int Follow(int limit)
    {
        var waiter = context.Waiter;
        PrintRound(Timeout.InfiniteTimeSpan, limit);

        // The question to a dead node stays open for several rounds, and must not hold up the lines about its recovery.
        while (waiter.Pause(s_pause)) PrintRound(patience: s_pause, int.MaxValue);
        return 0;
    }

    private static string TimeOf(long? time) => time is { } known
        ? LocalTime.Of(known / 1000).AddMilliseconds(known % 1000).ToString("yyyy-MM-dd HH:mm:ss.fff", CultureInfo.InvariantCulture)
        : "-";

    private static string TextOf(LogEntry line)
    {
        var severity = line.Severity is "warning" or "error" ? line.Severity + ": " : "";
        var text = $"{TimeOf(line.Time)} {line.Node} {line.Daemon}: {severity}{LogCall.BodyOf(line)}";

        // The output of an agent must not control the reader's terminal.
        return string.Concat(text.Select(character => char.IsControl(character) ? ' ' : character));
    }

    /// <summary>Returns the number of lines that have arrived.</summary>
    private int PrintRound(TimeSpan patience, int limit)
    {
        var answers = Ask(patience);
        var lines = answers.SelectMany(answer => answer.Log.Lines).OrderBy(line => line.Time).ToList();
        var shown = lines.TakeLast(limit).ToList();
        context.Out.Write(string.Concat(shown.Select(line => (printsJson ? ContractJson.Write(line) : TextOf(line)) + "\n")));
        foreach (var (node, log) in answers)
        {
            ReportSilence(node, log.Problem);
            var leavesGap = lines.Count < limit || log.CutAt > shown.FirstOrDefault()?.Time;
            if (log.CutAt is null || !leavesGap) continue;
            context.Emit(Report.Warning(
                "logs-cut", $"{node:node} has more lines before {TimeOf(log.CutAt):time}: read them with --from and --to"));
        }

        return lines.Count;
    }

    private List<(string Node, NodeLog Log)> Ask(TimeSpan patience)
    {
        foreach (var reader in readers.Where(reader => !_asked.ContainsKey(reader)))
        {
            _asked[reader] = Task.Factory.StartNew(
                reader.Read, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        }

        Task.WaitAny([Task.WhenAll(_asked.Values)], patience);
        var answers = new List<(string, NodeLog)>();
        foreach (var reader in readers.Where(reader => _asked[reader].IsCompleted))
        {
            answers.Add((reader.Node, _asked[reader].GetAwaiter().GetResult()));
            _asked.Remove(reader);
        }

        return answers;
    }

    private void ReportSilence(string node, string? problem)
    {
        if (problem is not null && _silent.Add(node)) context.Emit(new Report(ReportSeverity.Warning, Message.Verbatim(problem)));
        if (problem is null && _silent.Remove(node)) context.Emit(Report.Info("logs-node-back", $"{node:node} answers again."));
    }
}
