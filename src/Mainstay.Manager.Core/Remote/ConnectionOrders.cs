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

    private static bool FencesOtherRemote(GraphAction? action, string node) =>
        action is { Task: "stonith" } && action.NodeName != node && ActionRoute.MemberId(action) is null;
}
