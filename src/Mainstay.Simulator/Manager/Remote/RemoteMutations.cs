using Mainstay.Manager.Core;

namespace Mainstay.Simulator.Manager;

/// <summary>Breaks rules about remote nodes, by hiding the facts that they look at.</summary>
internal static class RemoteMutations
{
    /// <summary>Erases for good what a core without the rule would not have kept.</summary>
    public static void Forget(ManagerMutation mutation, ReplicatedState? state)
    {
        if (mutation is not (ManagerMutation.UnconfirmedHistoriesForgotten or ManagerMutation.UnansweredStartsForgotten)) return;
        foreach (var node in state?.RemoteNodes ?? [])
        {
            if (mutation == ManagerMutation.UnconfirmedHistoriesForgotten) node.Remote!.Unconfirmed.Clear();
            else node.Remote!.Unanswered.Clear();
        }
    }

    /// <summary>Hides for one turn of the coordinator that actions run behind a connection. The result undoes that.</summary>
    public static Action HideRouters(ReplicatedState state)
    {
        var routed = state.Data.InFlight.Values.Where(action => action.RouterId is not null).ToList();
        routed.ForEach(action => state.Data.InFlight[action.TransitionKey] = action with { RouterId = null });
        return () => routed.ForEach(action => state.Data.InFlight[action.TransitionKey] = action);
    }

    /// <summary>Halves the times that remote nodes have promised, for one turn of the coordinator. The result undoes that.</summary>
    public static Action ShortenPromises(ReplicatedState state)
    {
        var promises = state.RemoteNodes.Select(node => (Record: node.Remote!, node.Remote!.Facts)).ToList();
        foreach (var (record, facts) in promises)
        {
            if (facts is not null) record.Facts = facts with { SelfResetMs = facts.SelfResetMs / 2 };
        }

        return () => promises.ForEach(promise => promise.Record.Facts = promise.Facts);
    }
}
