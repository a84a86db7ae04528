using Mainstay.Manager.Core;

namespace Mainstay.Simulator.Manager;

/// <summary>Puts old rules about fencing back, by hiding the facts that the new rules look at.</summary>
internal static class FencingMutations
{
    /// <summary>Changes the state for one turn of the coordinator.</summary>
    /// <returns>What undoes the change; null where nothing was changed.</returns>
    public static Action? Mislead(ManagerMutation mutation, ReplicatedState? state) => mutation switch
    {
        ManagerMutation.FencingUnderWayIgnored when state is not null => HideEarlierFencing(state),
        ManagerMutation.UnfencedBeforeJoining when state is not null => AdmitBootingNodes(state),
        ManagerMutation.BusyConnectionMoves when state is not null => RemoteMutations.HideRouters(state),
        ManagerMutation.RemoteResetAwaitedTooBriefly when state is not null => RemoteMutations.ShortenPromises(state),
        _ => null,
    };

    private static Action HideEarlierFencing(ReplicatedState state)
    {
        var hidden = state.Data.Fencing.Values
            .Where(operation => operation.Running is not null)
            .Where(operation => !state.IsCurrent(operation.Target, operation.Incarnation))
            .ToList();
        hidden.ForEach(operation => state.Data.Fencing.Remove(operation.Id));
        return () => hidden.ForEach(operation => state.Data.Fencing[operation.Id] = operation);
    }

    private static Action AdmitBootingNodes(ReplicatedState state)
    {
        var booting = state.Data.Nodes.Values
            .Where(node => node is { IsMember: false, IsExpectedDown: true, RingSince: > 0 })
            .ToList();
        booting.ForEach(node => node.IsMember = true);
        return () => booting.ForEach(node => node.IsMember = false);
    }
}
