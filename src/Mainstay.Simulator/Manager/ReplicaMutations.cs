namespace Mainstay.Simulator.Manager;

/// <summary>Breaks the rules about the replicated state, by changing it without a command.</summary>
internal static class ReplicaMutations
{
    public static void Damage(SimCluster cluster, SimNode node)
    {
        if (cluster.Mutation is not (ManagerMutation.TermLowered or ManagerMutation.ReplicaDrifts)) return;
        if (node != cluster.Nodes[^1] || node.Core.State is not { IsIdle: true, Data.MemberOrder.Count: > 1 } state) return;
        if (cluster.Mutation == ManagerMutation.TermLowered) state.Data.Durability.Term = 0;
        else state.Data.Nodes[node.Id].RingSince = 1;
    }
}
