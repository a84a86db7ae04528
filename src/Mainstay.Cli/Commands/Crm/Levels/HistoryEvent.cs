using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Mainstay.Cli.Commands.Crm.Levels;

/// <summary>Something that has happened in the cluster.</summary>
/// <param name="Time">When the first node recorded it.</param>
/// <param name="Text">What has happened.</param>
/// <param name="Nodes">The nodes that have recorded it.</param>
internal sealed partial record HistoryEvent(DateTimeOffset Time, string Text, SortedSet<string> Nodes)
{
    // Messages of the ring arrive within a token's rotation. The rest is room for clocks that differ.
    private static readonly TimeSpan s_sameEventWithin = TimeSpan.FromSeconds(10);

    /// <summary>The number of the transition that this event begins, if that has actions; else null.</summary>
    public string? Transition { get; init; }

    /// <summary>The events of the steps that <c>mainstay replay --json</c> lists. Each event comes once.</summary>
    public static List<HistoryEvent> Read(string steps)
    {
        var events = new List<HistoryEvent>();
        var recentByText = new Dictionary<string, List<HistoryEvent>>(StringComparer.Ordinal);
        foreach (var next in steps.Split('\n', StringSplitOptions.RemoveEmptyEntries).SelectMany(ReadStep))
        {
            if (!recentByText.TryGetValue(next.Text, out var recent))
            {
                recent = [];
                recentByText.Add(next.Text, recent);
            }

            // What one node records twice has happened twice.
            recent.RemoveAll(earlier => next.Time - earlier.Time > s_sameEventWithin);
            if (recent.Find(earlier => !earlier.Nodes.Overlaps(next.Nodes)) is { } same)
            {
                same.Nodes.UnionWith(next.Nodes);
                continue;
            }

            recent.Add(next);
            events.Add(next);
        }

        return events;
    }

    /// <summary>The line that <c>history</c> prints.</summary>
    public override string ToString() =>
        string.Create(
            CultureInfo.InvariantCulture, $"{Time:yyyy-MM-dd HH:mm:ss.fff} {string.Join(',', Nodes)}  {Text}");

    [GeneratedRegex(@"^Transition (?<number>\d+) with [1-9]", RegexOptions.NonBacktracking)]
    private static partial Regex TransitionInOldReport();

    private static IEnumerable<HistoryEvent> ReadStep(string line)
    {
        using var document = JsonDocument.Parse(line);
        var step = document.RootElement;

        // The last object counts the steps.
        if (!step.TryGetProperty("time", out var time)) yield break;
        foreach (var output in step.GetProperty("outputs").EnumerateArray().DefaultIfEmpty(step.GetProperty("input")))
        {
            var text = output.GetString()!;
            var nodes = new SortedSet<string>(StringComparer.Ordinal) { step.GetProperty("node").GetString()! };
            yield return new HistoryEvent(time.GetDateTimeOffset(), text, nodes) { Transition = TransitionOf(step, text) };
        }
    }

    private static string? TransitionOf(JsonElement step, string output)
    {
        // The reports of earlier releases have only the texts of their events.
        if (!step.TryGetProperty("events", out var events))
        {
            return TransitionInOldReport().Match(
                output) is { Success: true } match ? match.Groups["number"].Value : null;
        }

        return (
            from happened in events.EnumerateArray()
            where happened.GetProperty("code").ValueEquals("event-transition-begun")
            where happened.GetProperty("text").ValueEquals(output)
            let arguments = happened.GetProperty("arguments")
            where !arguments.GetProperty("count").ValueEquals("0")
            select arguments.GetProperty("id").GetString()).FirstOrDefault();
    }
}
