using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>The events of a fencing operation.</summary>
internal static class FencingEventText
{
    /// <summary>The delegate of a fencing that an administrator has confirmed.</summary>
    public static Message Human { get; } = Message.Of("event-fencing-by-human", "a human");

    /// <summary>The delegate of a fencing that a person has confirmed. Members compare this value, so it must never be reworded.</summary>
    public const string HumanDelegate = "a human";

    public static Message Requested(FencingOperation operation)
    {
        var request = Message.Of(
            "event-fencing-requested",
            $"Requesting fencing ({OperationName.Of(operation.Action):action}) of {operation.Target:node} "
            + $"for {operation.Client:client}@{operation.Origin:origin}");
        if (operation.DelayMs <= 0) return request;
        return Message.Of(
            "event-fencing-requested-with-delay",
            $"{request:request}, after a delay of {operation.DelayMs / 1000:seconds} s");
    }

    public static Message Paused(FencingFailure failure)
    {
        var reason = failure.ReasonDetail ?? Message.Verbatim(failure.Reason);
        return Message.Of(
            "event-fencing-paused",
            $"Fencing ({OperationName.Of(failure.Action):action}) of {failure.Target:node} "
            + $"has failed {failure.Count:count} times: {reason:reason}. "
            + $"The next attempt is in {failure.PauseMs / 1000:seconds} s");
    }

    public static Message Withdrawn(FencingOperation operation) => Message.Of(
        "event-fencing-withdrawn",
        $"Fencing ({OperationName.Of(operation.Action):action}) of {operation.Target:node} "
        + $"is not needed any more: it has joined");

    public static Message HistoryCleaned(string? target) => target is null
        ? Message.Of("event-fencing-history-cleaned", "The fencing history of all nodes is cleaned up")
        : Message.Of("event-node-fencing-history-cleaned", $"The fencing history of {target:node} is cleaned up");

    public static Message Ended(FencingEntry entry)
    {
        var by = entry.Delegate is null
            ? Message.Of("event-fencing-by-unknown", "unknown node")
            : Message.Verbatim(entry.Delegate);
        return Result(entry, by);
    }

    public static Message Confirmed(FencingEntry entry) => Result(entry, Human);

    private static Message Result(FencingEntry entry, Message by)
    {
        var action = OperationName.Of(entry.Action);
        if (entry.State == "success")
        {
            return Message.Of(
                "event-fencing-succeeded",
                $"Operation {action:action} of {entry.Target:node} by {by:delegate} "
                + $"for {entry.Client:client}@{entry.Origin:origin}: OK");
        }

        var reason = entry.ReasonDetail ?? Message.Verbatim(entry.Reason ?? "");
        return Message.Of(
            "event-fencing-failed",
            $"Operation {action:action} of {entry.Target:node} by {by:delegate} "
            + $"for {entry.Client:client}@{entry.Origin:origin}: {reason:reason}");
    }
}
