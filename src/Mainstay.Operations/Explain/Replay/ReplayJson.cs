using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using Mainstay.Api;
using Mainstay.Manager.Core;

namespace Mainstay.Operations.Explain.Replay;

/// <summary>
/// The format in which a report stores steps: one JSON object for each step, and a last one with the totals. It is also
/// the output of <c>mainstay replay --json</c>.
/// </summary>
public static class ReplayJson
{
    private static readonly ReplayJsonContext s_readable = new(new JsonSerializerOptions
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    });

    /// <summary>Returns the line of a step, with its line feed.</summary>
    public static string Line(ReplayLine step)
    {
        var reasons = step.Reasons.Count > 0 ? step.Reasons : null;
        var events = step.Events.Count > 0 ? step.Events : null;
        var json = new ReplayedStepJson(
            step.Timestamp, step.Node, step.Input, step.Outputs, reasons, step.Difference, events);
        return JsonSerializer.Serialize(json, s_readable.ReplayedStepJson) + "\n";
    }

    /// <summary>Returns the line of the totals, with its line feed.</summary>
    public static string Line(ReplayResult result)
    {
        var json = new ReplayTotalsJson(result.Inputs, result.Outputs, result.Differences);
        return JsonSerializer.Serialize(json, s_readable.ReplayTotalsJson) + "\n";
    }

    /// <summary>Reads a line. The result is null if the line is valid JSON, but no step.</summary>
    internal static ReplayLine? ParseStep(string line)
    {
        if (JsonBound.CheckEachValue(line) is { } excess) throw new JsonException(excess.Text);
        var step = JsonSerializer.Deserialize(line, ReplayJsonContext.Default.ReplayedStepJson);
        if (step is not { Node: not null, Input: not null, Outputs: not null }) return null;
        var time = new CoreTime(0, step.Time.ToUnixTimeMilliseconds(), (int)step.Time.Offset.TotalSeconds);

        // The report of an earlier release has no events.
        return new ReplayLine(step.Node, time, step.Input, step.Outputs, [], step.Difference)
        {
            Events = step.Events ?? [],
        };
    }
}

/// <summary>The stored form of a step.</summary>
internal sealed record ReplayedStepJson(
    DateTimeOffset Time,
    string Node,
    string Input,
    IReadOnlyList<string> Outputs,
    IReadOnlyList<string>? Reasons,
    ReplayDifference? Difference,
    IReadOnlyList<ReplayEvent>? Events);

/// <summary>The stored form of the totals.</summary>
internal sealed record ReplayTotalsJson(long Inputs, long Outputs, long Differences);

/// <summary>Serialises the stored forms without reflection.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(ReplayedStepJson))]
[JsonSerializable(typeof(ReplayTotalsJson))]
internal sealed partial class ReplayJsonContext : JsonSerializerContext;
