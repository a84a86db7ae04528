using Mainstay.Client;

namespace Mainstay.Operations.Local;

/// <summary>Describes the problems that keep a cluster from its work. The status and the API share them.</summary>
public static class ProblemMessages
{
    /// <summary>Which members lack the vote of the quorum device.</summary>
    public static Message DescribeMissingVote(IReadOnlyList<string> nodes) => Message.Of(
        "status-device-vote-missing",
        $"The vote of the quorum device is missing on {Message.Join(ListStyle.Commas, nodes):nodes}, so the loss of a "
        + $"node can stop all services: 'mainstay quorum device status' says why");

    /// <summary>Why a node cannot be fenced, and when the cluster tries again.</summary>
    public static Message Describe(FencingProblem problem)
    {
        var what = problem.Action == "on"
            ? Message.Of("status-unfencing-fails", $"{problem.Node:node} cannot be unfenced")
            : Message.Of(
                "status-fencing-fails",
                $"{problem.Node:node} cannot be fenced ({Scheduler.OperationName.Of(problem.Action):action})");
        var next = problem.NextTry is { } time
            ? Message.Of("status-next-attempt-at", $"the next is at {LocalTime.Text(time):time}")
            : Message.Of("status-next-attempt-runs", "the next is under way");
        var reason = problem.ReasonDetail ?? Message.Verbatim(problem.Reason);
        var attempts = problem.Failures == 1 ? "attempt has" : "attempts have";
        return Message.Of(
            "status-fencing-problem",
            $"{what:problem}: {reason:reason}; {problem.Failures:count} {attempts:_} failed, {next:next}");
    }

    /// <summary>Why the cluster has no plan.</summary>
    public static Message Describe(PlanningProblem problem)
    {
        var times = problem.Failures == 1
            ? Message.Of("status-once", "once")
            : Message.Of("status-times", $"{problem.Failures:count} times");
        return Message.Of(
            "status-planning-problem",
            $"Nothing is started, moved or recovered: the scheduler has failed {times:times} since "
            + $"{LocalTime.Text(problem.Since):since}, last on {problem.Node:node}: {problem.Reason:reason}");
    }

    /// <summary>Which action waits, and why.</summary>
    public static Message Describe(WaitingAction wait)
    {
        var (node, reason) = (wait.Node ?? "", wait.Reason);
        var operation = Scheduler.OperationName.Of(wait.Operation);
        return wait.Operation switch
        {
            "fence" => Message.Of("status-fencing-waits", $"The fencing of {node:node} waits: {reason:reason}."),
            "unfence" => Message.Of("status-unfencing-waits", $"The unfencing of {node:node} waits: {reason:reason}."),
            "shutdown" => Message.Of("status-shutdown-waits", $"The shutdown of {node:node} waits: {reason:reason}."),
            _ => Message.Of(
                "status-action-waits", $"The {operation:operation} of {wait.Resource:resource} on {node:node} waits: {reason:reason}."),
        };
    }

    /// <summary>Why a node cannot be fenced, and what to do.</summary>
    public static Message Describe(NodeWatchdog watchdog)
    {
        var reason = watchdog.Reason
            ?? Message.Of("status-watchdog-state", $"its watchdog is {watchdog.Status:status}");
        if (watchdog.IsWithdrawn)
        {
            return Message.Of("status-watchdog-withdrawn", $"No other node can take over from {watchdog.Node:node}: {reason:reason}");
        }

        return Message.Of(
            "status-node-unfenceable",
            $"{watchdog.Node:node} cannot be fenced, so its loss would block failover: {reason:reason}. "
            + $"Create a fence device for it, or see 'mainstay stonith watchdog status {watchdog.Node:_}'");
    }
}
