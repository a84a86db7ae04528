namespace Mainstay.Manager.Core;

/// <summary>
/// The ring can have quorum before all its nodes have a manager. Without start-up fencing, a plan takes the resources of such a node
/// for stopped, although they run on if its manager has crashed. The first managers therefore wait for up to <c>dc-deadtime</c>.
/// </summary>
internal static class UnseenManagers
{
    /// <summary>Whether a node is on the ring whose manager has never joined, and nothing more urgent has happened.</summary>
    public static bool AreAwaited(ReplicatedState state)
    {
        var data = state.Data;
        if (!data.Quorum.IsQuorate || data.Quorum.RingMembers.All(data.Nodes.ContainsKey)) return false;
        return data.Nodes.Values.All(node => node.Remote is not null || node is { IsMember: true, IsShuttingDown: false });
    }
}
