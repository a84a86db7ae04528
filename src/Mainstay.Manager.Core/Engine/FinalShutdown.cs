namespace Mainstay.Manager.Core;

/// <summary>The fencings that a shutdown need not wait for, because their targets have stopped before.</summary>
internal static class FinalShutdown
{
    /// <summary>
    /// A node that has left its services running may have no means to be fenced. That must not keep other nodes from leaving.
    /// </summary>
    public static void Loosen(IReadOnlyDictionary<int, Step> steps, ReplicatedState state)
    {
        foreach (var shutdown in steps.Values.Where(step => step.Action.Task == "do_shutdown"))
        {
            shutdown.Inputs = [.. shutdown.Inputs.Where(input => !FencesStoppedNode(steps.GetValueOrDefault(input)))];
        }

        bool FencesStoppedNode(Step? step) =>
            step is { TakesNodeDown: true } && state.FindNode(step.Action.NodeName) is { IsMember: false, IsExpectedDown: true };
    }

    /// <summary>
    /// Whether a plan may go on without fencing a node. A manager that is started again to finish the stop of a whole cluster has
    /// never seen the nodes that stopped before it, and no resource starts any more. The node stays unclean for every later plan.
    /// </summary>
    public static bool Spares(string target, GraphRun run, ReplicatedState state) =>
        state.FindNode(target) is null
        && state.Data.Nodes.Values.All(node => !node.IsMember || node.IsShuttingDown)
        && !run.Steps.Any(step => LocalRest.Begins(step.Action.Task));
}
