namespace Mainstay.Manager.Core;

/// <summary>What the cluster knows of a remote or guest node beside its history and attributes (spec/remote.md section 7).</summary>
internal sealed class RemoteRecord
{
    /// <summary>What was known of the last connection; null if there has been none.</summary>
    public ConnectionFacts? Facts { get; set; }

    /// <summary>The member that holds the connection; 0 if none does.</summary>
    public uint Owner { get; set; }

    /// <summary>The member that has handed the connection over and has not stopped its own yet; otherwise 0.</summary>
    public uint FormerOwner { get; set; }

    /// <summary>The member that has held the connection last.</summary>
    public uint LastOwner { get; set; }

    /// <summary>The members that were lost while they may have stood in for the owner, and are not fenced; null for none.</summary>
    public SortedSet<uint>? LostStandIns { get; set; }

    /// <summary>The node was connected, and has been neither stopped nor fenced since. This outlasts the loss of its owner.</summary>
    public bool IsUp { get; set; }

    /// <summary>The position at which the node has come up last.</summary>
    public long UpAt { get; set; }

    /// <summary>When the owner was lost (seconds since 1970); null if the connection has ended in another way.</summary>
    public long? OwnerLostAt { get; set; }

    /// <summary>When the node was fenced (seconds since 1970); 0 once it is connected, and null before either.</summary>
    public long? FencedAt { get; set; }

    /// <summary>Whether a plan has put the node into maintenance; null if no plan has set this yet.</summary>
    public bool? IsInMaintenance { get; set; }

    /// <summary>True if the daemon has stopped during a maintenance, and so has left its services running; otherwise null.</summary>
    public bool? HasLeftServices { get; set; }

    /// <summary>The orderly shutdown that has ended the last connection; otherwise null.</summary>
    public RemoteLeave? Leave { get; set; }

    /// <summary>
    /// The histories of active resources that were erased so that they are probed again. If the connection ends before a probe has
    /// answered, they come back: without them the cluster would start a second copy.
    /// </summary>
    public OrdinalMap<ResourceHistory> Unconfirmed { get; set; } = [];

    /// <summary>Starts and promotions whose router was lost before they ended, by resource. They stay pending.</summary>
    public OrdinalMap<InFlightAction> Unanswered { get; set; } = [];
}

/// <summary>The point at which a remote node shut down cleanly.</summary>
/// <param name="Position">The position in the agreed order.</param>
/// <param name="Seconds">Seconds since 1970.</param>
internal sealed record RemoteLeave(long Position, long Seconds);
