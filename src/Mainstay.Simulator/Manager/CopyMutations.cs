using Mainstay.Manager.Core;

namespace Mainstay.Simulator.Manager;

/// <summary>Breaks the rules about possible copies, by erasing entries of the table.</summary>
internal static class CopyMutations
{
    public static void Forget(ManagerMutation mutation, ReplicatedState? state)
    {
        if (state is null) return;
        Func<PossibleCopy, bool>? isForgotten = mutation switch
        {
            ManagerMutation.CopiesNotEntered => _ => true,

            // The table would make up for what the other mutants forget, so they lose it too.
            ManagerMutation.CopiesEndWithHistory
                or ManagerMutation.UnconfirmedHistoriesForgotten
                or ManagerMutation.UnansweredStartsForgotten
                or ManagerMutation.PendingForgotten => copy => state.IsUnrecorded(copy) && !state.IsBusy(copy),
            _ => null,
        };
        if (isForgotten is null) return;
        foreach (var copy in state.Copies.All.Where(isForgotten).ToList()) state.Copies.Remove(copy.Resource, copy.NodeId);
    }
}
