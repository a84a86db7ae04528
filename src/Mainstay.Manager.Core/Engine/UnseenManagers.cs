namespace Mainstay.Manager.Core;

/// <summary>
/// Resources run on while the daemons of all nodes restart, and the nodes do not come back at the same moment. A first node without
/// quorum would stop its resources. Without start-up fencing, a majority would start those of a late node a second time. The first
/// managers therefore wait for the others, for up to <c>dc-deadtime</c>.
/// </summary>
internal static class UnseenManagers
{
    /// <summary>Whether the manager of a node has never joined, and nothing more urgent has happened.</summary>
    /// <param name="state">The state of the cluster.</param>
    /// <param name="hasPromisedReset">Whether other nodes rely on this node's watchdog.</param>
    public static bool AreAwaited(ReplicatedState state, bool hasPromisedReset)
    {
        var data = state.Data;

        // Only prompt stops save this host from its watchdog.
        if (hasPromisedReset && !data.Quorum.IsQuorate) return false;
        if (state.Directory.Keys.Concat(data.Quorum.RingMembers).All(data.Nodes.ContainsKey)) return false;
        return data.Nodes.Values.All(node => node.Remote is not null || node is { IsMember: true, IsShuttingDown: false });
    }
}
