using Mainstay.Cib;
using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>Where the execution of a plan knows better than its graph when a connection may start, and when it can be used.</summary>
internal static class ConnectionOrders
{
    /// <summary>
    /// A plan starts a connection only after the fencing of other remote nodes, although it can never have run there. Meanwhile
    /// nobody would watch its healthy node, and one with a watchdog would reset itself.
    /// </summary>
    /// <param name="steps">The steps of a plan that has not begun, by their numbers.</param>
    public static void Loosen(IReadOnlyDictionary<int, Step> steps)
    {
        foreach (var step in steps.Values)
        {
            if (step.Action is not { Task: "start", Resource: { } agent }) continue;
            if (!RemoteNodeList.IsConnectionAgent(agent.Class, agent.Provider, agent.Type)) continue;
            step.Inputs = [.. step.Inputs.Where(input => !FencesOtherRemote(steps.GetValueOrDefault(input)?.Action, agent.Id))];
        }
    }

    /// <summary>
    /// Whether an action must wait because its node has no connection, and the cluster is about to deal with that. A probe that failed
    /// there would count as a second copy, so the resource would be restarted wherever it runs well.
    /// </summary>
    public static bool AwaitsConnection(GraphRun run, Step step, ReplicatedState state)
    {
        if (step.Action is not { Task: "monitor" or "start" or "promote", RouterNode: not null }) return false;
        if (state.FindRemote(step.Action.NodeName) is not { Remote: { Owner: 0 } remote } node) return false;
        if (run.Beginnings(node.Name).Any(start => start.State is StepState.Waiting or StepState.Fired)) return true;

        // The last owner is going to report that its monitor has failed. Without a monitor only a failed action shows the loss.
        var history = state.Data.Nodes.GetValueOrDefault(remote.LastOwner)?.History.GetValueOrDefault(node.Name);
        return history?.Entries.Values.Any(entry => entry.IntervalMs > 0) == true;
    }

    private static bool FencesOtherRemote(GraphAction? action, string node) =>
        action is { Task: "stonith" } && action.NodeName != node && ActionRoute.MemberId(action) is null;
}
