using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>A transition in one line of the log: which actions it has and why, and how it ended.</summary>
internal static class TransitionText
{
    private const int CycleKeysMax = 12;

    /// <summary>
    /// The event that a transition begins. A coordinator of an earlier release sends only English text.
    /// </summary>
    public static Message Begun(TransitionCommand command)
    {
        var steps = command.Outline is { } outline ? Of(outline) : Message.Verbatim(command.Summary ?? "");
        return Message.Of(
            "event-transition-begun",
            $"Transition {command.Id:id} with {command.ActionCount:count} actions: {steps:steps}");
    }

    /// <summary>The steps of a transition.</summary>
    public static Message Of(TransitionOutline outline)
    {
        var steps = outline.Steps.ConvertAll(Of);
        if (outline.More > 0) steps.Add(Message.Of("step-more", $"{outline.More:count} more"));
        return Message.Join(ListStyle.Clauses, steps);
    }

    /// <summary>How a transition ended, in the words that administrators search their logs for.</summary>
    public static Message Outcome(long id, int complete, int failed, int incomplete)
    {
        var counts = Message.Of(
            "event-transition-counts",
            $"Complete={complete:complete}, Failed={failed:failed}, Incomplete={incomplete:incomplete}");
        return incomplete == 0
            ? Message.Of("event-transition-executed", $"Transition {id:id} ({counts:counts}): Complete")
            : Message.Of("event-transition-terminated", $"Transition {id:id} ({counts:counts}): Terminated");
    }

    /// <summary>The warning that some steps of a plan wait for each other; null if none do.</summary>
    public static Message? Cycle(long id, IEnumerable<Step> steps)
    {
        var keys = steps.Select(step => step.Action.Key).Distinct(StringComparer.Ordinal).Take(CycleKeysMax).ToList();
        if (keys.Count == 0) return null;
        return Message.Of(
            "event-transition-cycle",
            $"Transition {id:id} cannot be completed, because these actions wait for each other: "
            + $"{Message.Join(ListStyle.Commas, keys):actions}. Check the order constraints of their resources");
    }

    private static Message Of(OutlineStep step) => step.Kind switch
    {
        OutlineStep.FencingKind => Fencing(step),
        OutlineStep.ChangeKind => Change(step),
        _ => Operation(step),
    };

    private static Message Fencing(OutlineStep step)
    {
        var action = OperationName.Of(step.Name);
        return step.Resource is null
            ? Message.Of("step-fence", $"Fence ({action:action}) {step.Place:node}, {step.Cause:cause}")
            : Message.Of(
                "step-fence-guest",
                $"Fence ({action:action}) {step.Place:node} (resource: {step.Resource:resource}), {step.Cause:cause}");
    }

    private static Message Change(OutlineStep step)
    {
        var change = Message.Of(
            "step-change", $"{ChangeName(step.Name):change} {step.Resource:resource} ({step.Place:place})");
        var isBlocked = step.IsBlocked == true;
        if (step.Cause is not { } cause)
        {
            return isBlocked ? Message.Of("step-blocked", $"{change:step} blocked") : change;
        }

        return isBlocked
            ? Message.Of("step-blocked-due-to", $"{change:step} due to {cause:cause} (blocked)")
            : Message.Of("step-due-to", $"{change:step} due to {cause:cause}");
    }

    private static Message Operation(OutlineStep step)
    {
        var operation = OperationName.Of(step.Name);
        return step.Resource is null
            ? Message.Of("step-node-operation", $"{operation:operation} on {step.Place:nodes}")
            : Message.Of("step-operation", $"{operation:operation} {step.Resource:resource} on {step.Place:nodes}");
    }

    private static Message ChangeName(string change) => change switch
    {
        "Start" => Message.Of("step-start", "Start"),
        "Stop" => Message.Of("step-stop", "Stop"),
        "Move" => Message.Of("step-move", "Move"),
        "Migrate" => Message.Of("step-migrate", "Migrate"),
        "Recover" => Message.Of("step-recover", "Recover"),
        "Restart" => Message.Of("step-restart", "Restart"),
        "Reload" => Message.Of("step-reload", "Reload"),
        "Promote" => Message.Of("step-promote", "Promote"),
        "Demote" => Message.Of("step-demote", "Demote"),
        "Re-promote" => Message.Of("step-re-promote", "Re-promote"),
        "Leave" => Message.Of("step-leave", "Leave"),
        _ => Message.Verbatim(change),
    };
}
