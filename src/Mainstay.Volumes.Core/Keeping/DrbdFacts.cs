namespace Mainstay.Volumes.Core.Keeping;

/// <summary>What DRBD says about this node's copy.</summary>
/// <param name="Disk">The state of the disk. It is diskless too if DRBD does not know the resource.</param>
/// <param name="Link">The state of the connection.</param>
public sealed record DrbdFacts(DiskState Disk, DrbdLink Link)
{
    /// <summary>Whether this node has the primary role.</summary>
    public bool IsPrimary { get; init; }

    /// <summary>Whether the writes of a primary wait for the fence handler.</summary>
    public bool IsFrozen { get; init; }

    /// <summary>The state of the other disk; unknown unless the nodes are connected.</summary>
    public DiskState PeerDisk { get; init; }

    /// <summary>Whether the connected peer has the primary role.</summary>
    public bool IsPeerPrimary { get; init; }

    /// <summary>What goes on over the connection.</summary>
    public DrbdActivity Activity { get; init; }

    /// <summary>The identifiers of the disk; null if it is not attached.</summary>
    public DataGeneration? Generation { get; init; }

    /// <summary>The size of the volume.</summary>
    public long Bytes { get; init; }

    /// <summary>How much the bitmap marks as different from the other copy.</summary>
    public long OutOfSyncBytes { get; init; }

    /// <summary>How much of a resync or a comparison is done, from 0 to 100.</summary>
    public double DonePercent { get; init; }

    /// <summary>How often the disk has become unusable or outdated. It reveals a state that has passed between two looks.</summary>
    public long DiskChanges { get; init; }

    /// <summary>How often the state of the connection has changed.</summary>
    public long LinkChanges { get; init; }

    /// <summary>A number that changes when the disk completes a request; null while no request waits for it.</summary>
    public long? BusyDiskProgress { get; init; }

    internal bool IsConnected => Link == DrbdLink.Connected;

    internal bool AreBothUpToDate => IsConnected && Disk == DiskState.UpToDate && PeerDisk == DiskState.UpToDate;
}

/// <summary>The states of DRBD's connection.</summary>
public enum DrbdLink
{
    /// <summary>The node neither connects nor accepts a connection.</summary>
    StandAlone,

    /// <summary>The node tries to connect.</summary>
    Connecting,

    /// <summary>The nodes are connected.</summary>
    Connected,
}

/// <summary>What two connected nodes do beside mirroring.</summary>
public enum DrbdActivity
{
    /// <summary>Nothing.</summary>
    None,

    /// <summary>They prepare a resync.</summary>
    Negotiating,

    /// <summary>This node is the source of a resync.</summary>
    Sending,

    /// <summary>This node is the target of a resync.</summary>
    Receiving,

    /// <summary>They compare their copies.</summary>
    Verifying,
}
