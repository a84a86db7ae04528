using Mainstay.Reports;

namespace Mainstay.Api;

/// <summary>What the nodes have recorded of a resource and its members.</summary>
/// <param name="Operations">The last result of each operation on each node, the newest first.</param>
/// <param name="FailCounts">The failures that still count.</param>
public sealed record ResourceActivity(IReadOnlyList<OperationOutcome> Operations, IReadOnlyList<FailCountView> FailCounts);

/// <summary>The last result of an operation.</summary>
/// <param name="Resource">The primitive.</param>
/// <param name="Node">The node that ran the operation.</param>
/// <param name="Name">The action. A monitor that does not recur is a <c>probe</c>.</param>
/// <param name="IntervalMs">The interval; 0 if the operation does not recur.</param>
/// <param name="Result">The result, with the agent's reason if it gave one.</param>
/// <param name="IsFailed">Whether the cluster counts the result as a failure.</param>
/// <param name="Time">When this result first appeared, in milliseconds since 1970.</param>
/// <param name="DurationMs">How long the agent ran.</param>
public sealed record OperationOutcome(
    string Resource, string Node, string Name, long IntervalMs, Message Result, bool IsFailed, long? Time, long? DurationMs);

/// <summary>The failures of a primitive on a node.</summary>
/// <param name="Resource">The primitive.</param>
/// <param name="Node">The node.</param>
/// <param name="Count">A number, or <c>INFINITY</c>.</param>
/// <param name="Threshold">The count at which the resource leaves the node.</param>
/// <param name="LastFailure">In milliseconds since 1970.</param>
public sealed record FailCountView(string Resource, string Node, string Count, string Threshold, long? LastFailure);

/// <summary>Where the resources ran. All times are milliseconds since 1970, by the clock of the node that answers.</summary>
/// <param name="From">The beginning of the time that the recording covers.</param>
/// <param name="To">Its end.</param>
/// <param name="Spans">The times in which a resource served on a node.</param>
/// <param name="Unknown">The times in which this node recorded nothing.</param>
public sealed record PlacementHistory(long From, long To, IReadOnlyList<PlacementSpan> Spans, IReadOnlyList<UnrecordedSpan> Unknown)
{
    /// <summary>The primitives that were created, or put into their group or clone, while the node recorded.</summary>
    public IReadOnlyList<ServiceJoin> Joins { get; init; } = [];
}

/// <summary>The time since which a primitive is a part of its present service.</summary>
public sealed record ServiceJoin(string Resource, long Time);

/// <summary>A time in which a primitive served on a node. A promoted instance has one span for each role.</summary>
public sealed record PlacementSpan(string Resource, string Node, bool IsPromoted, long From, long To);

/// <summary>A time about which the recording says nothing.</summary>
public sealed record UnrecordedSpan(long From, long To);

/// <summary>The newest matching lines of all nodes' logs, the newest first.</summary>
/// <param name="Lines">The lines.</param>
/// <param name="IsCut">Whether older lines match too.</param>
/// <param name="Reports">A warning for each node that has not answered.</param>
public sealed record ClusterLog(IReadOnlyList<LogEntry> Lines, bool IsCut, IReadOnlyList<ApiReport> Reports);

/// <summary>A line of a daemon's log. Its time is in milliseconds since 1970, or null if the log has none.</summary>
public sealed record LogEntry(long? Time, string Node, string Daemon, string Text);
