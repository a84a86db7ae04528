using System.ComponentModel;
using Mainstay.Reports;

namespace Mainstay.Api;

/// <summary>What the nodes have recorded of a resource and its members.</summary>
public sealed record ResourceActivity(
    [property: Description("The last result of each operation on each node, the newest first.")]
    IReadOnlyList<OperationOutcome> Operations,
    [property: Description("The failures that still count.")] IReadOnlyList<FailCountView> FailCounts);

/// <summary>The last result of an operation.</summary>
public sealed record OperationOutcome(
    [property: Description("The primitive.")] string Resource,
    [property: Description("The node that ran the operation.")] string Node,
    [property: Description("The action. A monitor that does not recur is a 'probe'.")] string Name,
    [property: Description("The interval; 0 if the operation does not recur.")] long IntervalMs,
    [property: Description("The result, with the agent's reason if it gave one.")] Message Result,
    [property: Description("Whether the cluster counts the result as a failure.")] bool IsFailed,
    [property: Description("When this result first appeared, in milliseconds since 1970.")] long? Time,
    [property: Description("How long the agent ran.")] long? DurationMs);

/// <summary>The failures of a primitive on a node.</summary>
public sealed record FailCountView(
    [property: Description("The primitive.")] string Resource,
    [property: Description("The node.")] string Node,
    [property: Description("A number, or 'INFINITY'.")] string Count,
    [property: Description("The count at which the resource leaves the node.")] string Threshold,
    [property: Description("The time of the last failure, in milliseconds since 1970.")] long? LastFailure);

/// <summary>Where the resources ran. All times are milliseconds since 1970, by the clock of the node that answers.</summary>
public sealed record PlacementHistory(
    [property: Description("The beginning of the recorded time, in milliseconds since 1970.")] long From,
    [property: Description("The end of that time, in milliseconds since 1970.")] long To,
    [property: Description("The times in which a resource served on a node.")] IReadOnlyList<PlacementSpan> Spans,
    [property: Description("The times in which this node recorded nothing.")] IReadOnlyList<UnrecordedSpan> Unknown)
{
    /// <summary>The primitives that were created, or put into their group or clone, while the node recorded.</summary>
    [Description("The primitives that were created, or put into their group or clone, while the node recorded.")]
    public IReadOnlyList<ServiceJoin> Joins { get; init; } = [];
}

/// <summary>The time since which a primitive is a part of its present service.</summary>
public sealed record ServiceJoin(
    [property: Description("The primitive.")] string Resource,
    [property: Description("When it joined its service, in milliseconds since 1970.")] long Time);

/// <summary>A time in which a primitive served on a node. A promoted instance has one span for each role.</summary>
public sealed record PlacementSpan(
    [property: Description("The primitive.")] string Resource,
    [property: Description("The node on which it ran.")] string Node,
    [property: Description("Whether the span is about the promoted role.")] bool IsPromoted,
    [property: Description("The beginning, in milliseconds since 1970.")] long From,
    [property: Description("The end, in milliseconds since 1970.")] long To);

/// <summary>A time about which the recording says nothing.</summary>
public sealed record UnrecordedSpan(
    [property: Description("The beginning, in milliseconds since 1970.")] long From,
    [property: Description("The end, in milliseconds since 1970.")] long To);

/// <summary>The newest matching lines of all nodes' logs, the newest first.</summary>
public sealed record ClusterLog(
    [property: Description("The lines.")] IReadOnlyList<LogEntry> Lines,
    [property: Description("Whether older lines match too.")] bool IsCut,
    [property: Description("A warning for each node that has not answered.")] IReadOnlyList<ApiReport> Reports);

/// <summary>A line of a daemon's log. Its time is in milliseconds since 1970, or null if the log has none.</summary>
public sealed record LogEntry(
    [property: Description("The time, in milliseconds since 1970; null if the log has none.")] long? Time,
    [property: Description("The node whose log has the line.")] string Node,
    [property: Description("The daemon that wrote the line.")] string Daemon,
    [property: Description("The message.")] string Text)
{
    /// <summary><c>error</c>, <c>warning</c> or <c>info</c>; null from a node of an earlier release.</summary>
    [Description("error, warning or info. It is null from a node of an earlier release.")]
    public string? Severity { get; init; }

    /// <summary>The text without the time, the program and the severity at its beginning.</summary>
    [Description("The text without a leading time, program or severity. It is null if the text has none of them.")]
    public string? Body { get; init; }
}
