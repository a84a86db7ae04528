using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>A result in the words that administrators search their logs for (spec/manager.md section 22).</summary>
internal static class OperationResultText
{
    private static readonly Message s_notRunning = Message.Of("op-result-not-running", "not running");

    /// <summary>The event that an operation has ended.</summary>
    public static Message Of(ResultCommand command, string node)
    {
        var record = command.Record;
        var result = Status(record);
        if (record.ExitReason.Length > 0)
        {
            var reason = command.IsLost ? Lost(node) : Message.Verbatim(record.ExitReason);
            result = Message.Of("op-result-with-reason", $"{result:result} ({reason:reason})");
        }

        return Of(record.Operation, command.ResourceId, node, result);
    }

    /// <summary>The event of a probe that has found nothing, and has given no reason.</summary>
    public static Trace EmptyProbe(string node, string resource) =>
        new(TraceTopic.Resource, Of("monitor", resource, node, s_notRunning), node, resource) { IsRoutine = true };

    /// <summary>Whether <see cref="EmptyProbe"/> makes this event from its node and its subject.</summary>
    public static bool IsEmptyProbe(Trace trace) =>
        trace is { IsRoutine: true, Detail.Arguments: [.., var result] } && result.Message == s_notRunning;

    /// <summary>The exit reason of an operation that the coordinator has given up.</summary>
    public static Message Lost(string node) =>
        Message.Of("op-result-lost", $"Manager on {node:node} did not return result in time");

    private static Message Of(string operation, string resource, string node, Message result) => Message.Of(
        "event-operation-result",
        $"Result of {OperationName.Of(operation):operation} operation "
        + $"for {resource:resource} on {node:node}: {result:result}");

    private static Message Status(OperationRecord record) => record.Status switch
    {
        0 => ExitCode(record.ExitCode),
        1 => Message.Of("op-result-cancelled", "cancelled"),
        2 => Message.Of("op-result-timed-out", "timed out"),
        3 => Message.Of("op-result-not-supported", "not supported"),
        7 => Message.Of("op-result-not-installed", "not installed"),
        4 => Message.Of("op-result-error", "error"),
        5 or 6 or (>= 8 and <= 11) => Message.Of("op-result-not-executed", $"error ({ResultText.ExecutionMessage(record.Status):reason})"),
        _ => Message.Of("op-result-execution-error", $"error (execution status {record.Status:status})"),
    };

    private static Message ExitCode(int code) => code switch
    {
        0 => Message.Of("op-result-ok", "ok"),
        1 => Message.Of("op-result-error", "error"),
        2 => Message.Of("op-result-invalid-parameter", "invalid parameter"),
        3 => Message.Of("op-result-unimplemented-feature", "unimplemented feature"),
        4 => Message.Of("op-result-insufficient-privileges", "insufficient privileges"),
        5 => Message.Of("op-result-not-installed", "not installed"),
        6 => Message.Of("op-result-not-configured", "not configured"),
        7 => s_notRunning,
        8 => Message.Of("op-result-promoted", "promoted"),
        9 => Message.Of("op-result-promoted-failed", "promoted (failed)"),
        190 => Message.Of("op-result-ok-degraded", "ok (degraded)"),
        191 => Message.Of("op-result-promoted-degraded", "promoted (degraded)"),
        _ => Message.Of("op-result-unknown", $"unknown result {code:code}"),
    };
}
