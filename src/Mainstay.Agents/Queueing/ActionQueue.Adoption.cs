namespace Mainstay.Agents.Queueing;

/// <summary>
/// Adopts the runs of an earlier manager. Each action that changes state gets a result with its original tag.
/// </summary>
internal sealed partial class ActionQueue
{
    /// <summary>Actions that an earlier manager began and that will be answered.</summary>
    public IEnumerable<ResourceAction> Adopted =>
        _runs.Values.Where(e => e is { IsAdopted: true, IsCancelled: false }).Select(e => e.Action);

    /// <summary>
    /// Adopts a running action with the remainder of its timeout. No other action of the resource runs until it ends.
    /// An adopted monitor is killed at once and not reported, because the manager that requested it is gone.
    /// </summary>
    /// <returns>The run, to be finished by <see cref="Complete"/>, or null if the resource already has a run.</returns>
    public BeginRun? Adopt(Moment now, ResourceAction action, Moment startedAt, List<QueueEffect> effects)
    {
        var lane = LaneOf(action.ResourceId);
        if (lane.Running is not null) return null;
        var entry = new QueueEntry(action) { IsAdopted = true };
        var begin = Occupy(lane, entry, startedAt, action.Parameters);
        if (!HasLastingEffect(action)) CancelEntry(now, lane, entry, effects);
        return begin;
    }

    /// <summary>
    /// Adopts a run that ended while no manager was running. Returns false if its result is not needed.
    /// </summary>
    public bool Miss(Moment now, ResourceAction action, Moment startedAt, List<QueueEffect> effects)
    {
        var lane = LaneOf(action.ResourceId);
        if (lane.Running is not null || !HasLastingEffect(action)) return false;
        LookWhatCameOfIt(now, lane, new QueueEntry(action) { IsAdopted = true, StartedAt = startedAt }, effects);
        return true;
    }

    /// <summary>Whether the next manager needs the action's result. A monitor can simply be repeated.</summary>
    private static bool HasLastingEffect(ResourceAction action) => !action.IsRecurring && action.Name is not ("monitor" or "status");

    /// <summary>
    /// Runs a monitor before any other action, to find the outcome of an adopted run whose exit status is lost.
    /// </summary>
    private void LookWhatCameOfIt(Moment now, ResourceLane lane, QueueEntry entry, List<QueueEffect> effects)
    {
        // A start may have succeeded, so a later stop must use its parameters.
        memory.Presume(entry.Action);
        entry.Look = entry.Action with { Name = "monitor", OnFailBlock = false };
        var startedAt = entry.StartedAt;
        effects.Add(Occupy(lane, entry, now, entry.Action.Parameters));
        entry.StartedAt = startedAt;
    }

    /// <summary>Derives the result of the adopted action from the monitor's result.</summary>
    private static RunOutcome Conclude(ResourceAction action, RunOutcome seen)
    {
        const string lost = "The result was lost with the manager that began the action";
        if (seen.Status != ExecutionStatus.Done) return seen with { ExitReason = $"{lost}; a monitor after it failed: {seen.ExitReason}" };
        var isDone = (action.Name, seen.ExitCode) switch
        {
            ("stop" or "migrate_to", OcfExitCode.NotRunning) => true,
            ("promote", OcfExitCode.RunningPromoted or OcfExitCode.DegradedPromoted) => true,
            ("start" or "reload" or "reload-agent" or "migrate_from" or "demote", OcfExitCode.Success or OcfExitCode.Degraded) => true,
            ("reload" or "reload-agent", OcfExitCode.RunningPromoted or OcfExitCode.DegradedPromoted) => true,
            _ => false,
        };
        return isDone
            ? seen with { ExitCode = OcfExitCode.Success, ExitReason = string.Empty }
            : seen with { ExitCode = OcfExitCode.Generic, ExitReason = $"{lost}; a monitor after it returned {seen.ExitCode}" };
    }
}
