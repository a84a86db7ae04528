using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <content>Chooses why a ready step is not fired. A new rule is one line here, with a kind of <see cref="Wait"/>.</content>
internal sealed partial class TransitionEngine
{
    /// <summary>The waits of the last plan that ended without their actions. They hold until the next plan.</summary>
    private readonly List<WaitView> _leftOver = [];

    /// <summary>Whether <see cref="ListWaits"/> may find anything. It takes no time that grows with the plan.</summary>
    public bool HasWaits => _run is { } run ? run.HasReadySteps || run.HasStuckSteps : _leftOver.Count > 0;

    /// <summary>The actions that wait, up to the size of an announcement.</summary>
    public List<WaitView> ListWaits()
    {
        if (_run is null) return [.. _leftOver];
        var waiting = _run.Steps
            .Where(step => step is { State: StepState.Waiting, Wait: not null, Action.Kind: not GraphActionKind.PseudoEvent })
            .ToLookup(step => step.Wait!.Value.IsForLimit);

        // The end of a line waits longest.
        var listed = waiting[false].Concat(waiting[true].TakeLast(WaitBoard.LimitedMax)).Take(WaitBoard.ActionsMax);
        return [.. listed.Select(step => WaitText.Describe(step, step.Wait!.Value))];
    }

    /// <summary>Why an agent may not be run now; null if it may.</summary>
    private Wait? FindWait(GraphRun run, Step step, ActionRoute route, Firing firing)
    {
        var (action, state, nodeId) = (step.Action, firing.State, route.NodeId);
        if (ConnectionOrders.FindOwnerToFence(run, action, state) is { } owner) return Wait.ForFencing(owner);
        if (ConnectionOrders.FindNodeToKeepFailed(run, step, state) is { } failed) return Wait.ForArrival(failed);
        if (ConnectionOrders.FindLostMember(run, action, state) is { } lost) return Wait.ForFencing(lost);
        if (Connecting.FindLostMember(run, step, state) is { } dialling) return Wait.ForFencing(dialling);
        if (firing.Gate.FindRival(action, nodeId) is { } rival) return Wait.ForCopy(rival, action.Task, state);
        if (firing.Refused.FindRival(run, step, _families) is { } later) return Wait.ForCopy(later, "start", state);
        if (ConnectionOrders.AwaitsConnection(run, step, state)) return Wait.ForConnection(action.NodeName);
        if (run.UnseenGuests.Delay(step, nodeId, state)) return Wait.ForUnseenGuest();
        if (UnseenGuests.FindUnseenReplica(step, nodeId, state) is { } replica) return Wait.ForConnection(replica);
        if (run.UnaskedRemotes.FindAwaited(step, nodeId, state) is { } unasked) return Wait.ForConnection(unasked);
        if (AwaitedProbes.Delay(run, step, nodeId, state, _families)) return Wait.ForProbe(step.AwaitedProbe!);
        if (BegunMigrations.FindWait(run, step, nodeId, state) is { } migration) return migration;

        // A notification that is not sent again needs no room.
        return _notified.IsExhausted(step) ? null : firing.Policy.FindLimit(state, route, step);
    }

    /// <summary>Leaves a step to a later plan.</summary>
    private void Skip(GraphRun run, Step step, ActionRoute route, Firing firing)
    {
        run.Skip(step);
        var rival = firing.Gate.FindRival(step.Action, route.NodeId) ?? firing.Refused.FindRival(run, step, _families);
        if (rival is not null) Rivals.Add(rival, firing.State);
    }

    /// <summary>Why the current plan must leave the resource of a step alone; null if it is free.</summary>
    private Wait? FindHold(GraphRun run, Step step, ReplicatedState state)
    {
        if (FindFamilyHold(step, state) is { } hold) return hold;
        if (FindHeldMachine(run, step, state) is { } machine) return Wait.ForMachine(machine);
        return null;
    }

    private Wait? FindFamilyHold(Step step, ReplicatedState state)
    {
        if (step.Resource is not { } resource || !IsHeld(resource)) return null;
        var family = _families.Find(resource);
        if (!step.IsAwaitedByShutdown) return _busy.TryGetValue(family, out var cause) ? cause : Wait.ForNextPlan();

        // A long start on another node does not change what this probe finds, so it must not delay the shutdown.
        var node = state.FindNode(step.Action.NodeName ?? "");
        var running = state.Data.InFlight.Values
            .Where(action => action.NodeId == node?.Id || action.Task is "migrate_to" or "migrate_from")
            .FirstOrDefault(action => _families.Find(action.ResourceId) == family);
        return running is null ? null : Wait.ForAction(running, state);
    }

    /// <summary>
    /// A plan that is made during the last stop of a live migration wants to restart the machine and all that runs in its guest.
    /// The machine is held and will be planned again, so the guest's services wait for that plan too.
    /// </summary>
    private string? FindHeldMachine(GraphRun run, Step step, ReplicatedState state)
    {
        if (step.Action is not { Task: "stop" or "demote", RouterNode: not null } || !state.Data.Quorum.IsQuorate) return null;
        if (state.FindRemote(step.Action.NodeName)?.Remote is not { Owner: not 0, Facts.Container: { } machine }) return null;
        return IsHeld(machine) && run.Beginnings(machine).Any() ? machine : null;
    }
}
