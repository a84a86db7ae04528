namespace Mainstay.Manager.Core;

/// <summary>
/// A manager that is started again to finish the stop of a whole cluster has never seen the nodes that stopped before it.
/// Fencing them would protect nothing, because no resource starts any more.
/// </summary>
internal static class FinalShutdown
{
    /// <summary>Whether a plan may go on without fencing a node. The node stays unclean for every later plan.</summary>
    public static bool Spares(string target, GraphRun run, ReplicatedState state) =>
        state.FindNode(target) is null
        && state.Data.Nodes.Values.All(node => !node.IsMember || node.IsShuttingDown)
        && !run.Steps.Any(step => LocalRest.Begins(step.Action.Task));
}
