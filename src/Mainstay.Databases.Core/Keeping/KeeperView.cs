namespace Mainstay.Databases.Core.Keeping;

/// <summary>All that a keeper knows at one moment.</summary>
/// <param name="Now">The monotonic time in milliseconds.</param>
/// <param name="Node">This node.</param>
/// <param name="Policy">The settings of the resource.</param>
/// <param name="Record">The record; null unless it is known to be current.</param>
/// <param name="Peers">The other nodes, in the order of their names.</param>
/// <param name="Server">This node's server. It must be observed after the record was read.</param>
public sealed record KeeperView(
    long Now, string Node, DatabasePolicy Policy, DatabaseRecord? Record, IReadOnlyList<KeeperPeer> Peers, ServerFacts Server)
{
    /// <summary>Whether the manager has given this node the promoted role.</summary>
    public bool IsPromoted { get; init; }

    /// <summary>Whether the resource is unmanaged or in maintenance, so that an administrator may be working on the server.</summary>
    public bool IsUnmanaged { get; init; }

    /// <summary>The state of this node's data.</summary>
    public CopyState Copy { get; init; }

    /// <summary>How often the server was started since it last accepted writes. Null if it has replicated since, or nobody knows.</summary>
    public int? StartsSinceRole { get; init; }

    /// <summary>Whether somebody may have run the server without a keeper since it last accepted writes.</summary>
    public bool MayHaveRunOutside { get; init; }

    /// <summary>The number that the seal of this node's data has on the disk; null until this run of the server has got one.</summary>
    public long? Seal { get; init; }

    /// <summary>This node's promotions that have failed one after the other; null if the last one has not.</summary>
    public FailedPromotions? FailedPromotions { get; init; }

    /// <summary>The last survey of this node's server; null if there is no recent one.</summary>
    public ServerSurvey? Survey { get; init; }

    /// <summary>What the keeper's <see cref="DataWatch"/> says.</summary>
    internal bool IsDataWatched { get; init; }

    /// <summary>The report of the recorded primary, if that is another node and accepts writes.</summary>
    public KeeperReport? ServingPrimary =>
        Record is { Candidate: null } record && ReportOf(record.Primary) is { Phase: KeeperPhase.Primary } report ? report : null;

    /// <summary>The report of another node, or null.</summary>
    public KeeperReport? ReportOf(string node) => Peers.FirstOrDefault(peer => peer.Node == node)?.Report;

    /// <summary>Whether another node was fenced, or has left in order.</summary>
    public bool IsDown(string node) => Peers.All(peer => peer.Node != node || peer.IsDown);
}

/// <summary>Another node. It has a report only while it is online, and it is down once it was fenced or has left in order.</summary>
public sealed record KeeperPeer(string Node, KeeperReport? Report, bool IsDown);

/// <summary>What a node has noted on its disk about its data.</summary>
public enum CopyState
{
    /// <summary>Nobody has given this host's data to the cluster, so the keeper must leave it alone.</summary>
    Unprepared,

    /// <summary>The data folder has a whole copy.</summary>
    Complete,

    /// <summary>The data folder is empty, half built, or has another database.</summary>
    Missing,

    /// <summary>The copy has changes that the primary lacks, and no failover explains them.</summary>
    Diverged,

    /// <summary>The data is not what the keeper has left there, so the numbers of its changes prove nothing.</summary>
    Replaced,
}
