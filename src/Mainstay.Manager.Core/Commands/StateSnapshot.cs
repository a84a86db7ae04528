using System.Text.Json.Serialization;

namespace Mainstay.Manager.Core;

/// <summary>The whole replicated state as it is sent to a joining member and digested. Maps iterate in a defined order.</summary>
internal sealed class StateSnapshot
{
    public string Lineage { get; set; } = "";

    public long Position { get; set; }

    public long LastTrigger { get; set; }

    /// <summary>The committed configuration, compact XML without status.</summary>
    public string Configuration { get; set; } = "";

    /// <summary>Changes of the status since the configuration's version.</summary>
    public int NumUpdates { get; set; }

    public List<string> Tickets { get; set; } = [];

    public SortedDictionary<uint, NodeRecord> Nodes { get; set; } = [];

    /// <summary>Attributes whose changes wait for further ones, by name.</summary>
    public OrdinalMap<Dampening> Dampenings { get; set; } = [];

    /// <summary>The attributes of hosts that are no nodes. It is null while a member with an earlier protocol takes part.</summary>
    public List<AttributeView>? OutsiderAttributes { get; set; }

    /// <summary>
    /// Whether all members of the last exchange speak <see cref="HelloCommand.Release5Protocol"/>. Until then the state
    /// follows the rules of 0.4.0 and has none of the newer fields, because the digests of all members must agree.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AllSpeakRelease5 { get; set; }

    public List<uint> MemberOrder { get; set; } = [];

    /// <summary>The number of membership changes so far. It ties a quorum report to a membership.</summary>
    public long MembershipCount { get; set; }

    public QuorumState Quorum { get; set; } = new();

    public OrdinalMap<InFlightAction> InFlight { get; set; } = [];

    /// <summary>The table of <see cref="PossibleCopies"/>; null unless <see cref="AllSpeakRelease5"/>.</summary>
    public OrdinalMap<List<PossibleCopy>>? Copies { get; set; }

    /// <summary>The set of services that may have migrated to a node that is never probed; null for none.</summary>
    public OrdinalMap<bool>? Untraced { get; set; }

    /// <summary>The unfinished live migrations; null for none, and without <see cref="AllSpeakRelease5"/>.</summary>
    public List<Migration>? Migrations { get; set; }

    public TransitionState Transition { get; set; } = new();

    /// <summary>The scheduler failed, and has made no plan since; null otherwise.</summary>
    public PlanFailure? PlanFailure { get; set; }

    public DurabilityState Durability { get; set; } = new();

    public OrdinalMap<FencingOperation> Fencing { get; set; } = [];

    public List<FencingEntry> FencingHistory { get; set; } = [];

    /// <summary>The entries that other partitions have brought along (<see cref="FencingHistories"/>); null for none.</summary>
    public List<FencingEntry>? MergedFencingHistory { get; set; }

    /// <summary>The devices that still work for an operation which the state no longer has; null for none.</summary>
    public List<DeviceRun>? OrphanedDeviceRuns { get; set; }

    /// <summary>The current fencing failures, by <see cref="FencingBackOff.Key"/>.</summary>
    public OrdinalMap<FencingFailure> FencingTroubles { get; set; } = [];
}

/// <summary>Quorum as agreed on.</summary>
internal sealed class QuorumState
{
    /// <summary>Valid for the present membership; false between a membership change and the coordinator's report.</summary>
    public bool IsCurrent { get; set; }

    public bool IsQuorate { get; set; }

    /// <summary>The cluster has been quorate since its state began (<c>no-quorum-panic</c>).</summary>
    public bool WasQuorate { get; set; }

    public List<uint> RingMembers { get; set; } = [];

    public uint Votes { get; set; }

    public uint ExpectedVotes { get; set; }

    public uint Needed { get; set; }

    /// <inheritdoc cref="QuorumCommand.AwaitsManagers"/>
    public bool? AwaitsManagers { get; set; }

    /// <inheritdoc cref="QuorumCommand.ListedVotes"/>
    public uint? ListedVotes { get; set; }

    /// <inheritdoc cref="QuorumCommand.IsContested"/>
    public bool? IsContested { get; set; }
}

/// <summary>The progress of the latest transition.</summary>
internal sealed class TransitionState
{
    public long Id { get; set; } = -1;

    public long Base { get; set; } = -1;

    public bool IsRunning { get; set; }
}

/// <summary>A failure of the scheduler.</summary>
/// <param name="Node">The node on which the scheduler failed last.</param>
/// <param name="Reason">Its message.</param>
/// <param name="Since">When it began (seconds since 1970).</param>
/// <param name="Count">The number of consecutive failures across all members.</param>
/// <param name="Base">Position of the state that could not be planned from.</param>
internal sealed record PlanFailure(string Node, string Reason, long Since, int Count, long Base);

/// <summary>Progress of the configuration towards the disks; see <see cref="ReplicatedState"/>.</summary>
internal sealed class DurabilityState
{
    /// <summary>Rises with every membership that may write.</summary>
    public long Term { get; set; }

    /// <summary>
    /// The term of the configuration that members hold or are storing. A revision with a higher term is newer.
    /// </summary>
    public long ConfigurationTerm { get; set; }

    /// <summary>Enough members have promised the term durably: no other membership can use it. Revisions may be stored in it.</summary>
    public bool IsPromised { get; set; }

    /// <summary>Number of the revision that members are storing now.</summary>
    public long Goal { get; set; }

    /// <summary>The term is on enough disks: changes may be prepared.</summary>
    public bool IsActive { get; set; }

    /// <summary>Members that have the goal on disk, ascending.</summary>
    public List<uint> Stored { get; set; } = [];

    /// <summary>Members that cannot store it, ascending.</summary>
    public List<uint> Failed { get; set; } = [];

    /// <summary>The changes that are being stored as one revision; null if there are none.</summary>
    public PreparedChange? Prepared { get; set; }

    /// <summary>The changes that are prepared next; null if there are none, and while others are prepared.</summary>
    public Proposal? Proposal { get; set; }

    /// <summary>The revision that is prepared or proposed; null if there is none.</summary>
    [JsonIgnore]
    public PreparedChange? Uncommitted => Prepared ?? Proposal?.Change;

    /// <summary>The requests that wait until enough disks have noted the newest commit; null if no note is due.</summary>
    public List<PreparedRequest>? Unnoted { get; set; }

    /// <summary>Changes that wait for the disk.</summary>
    public List<ConfigureCommand> Queue { get; set; } = [];

    /// <summary>This membership has begun no term, and will try to when a change is requested.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsTermDeferred { get; set; }

    /// <summary>The members whose disks have lost revisions, until a revision is committed; null for none.</summary>
    public List<uint>? Damaged { get; set; }

    /// <summary>The ancestry of the committed configuration; null if it is not known.</summary>
    public Ancestry? Ancestry { get; set; }
}

/// <summary>A revision that is complete but not yet on enough disks.</summary>
internal sealed class PreparedChange
{
    public string Configuration { get; set; } = "";

    /// <summary>Requests in it, with the versions to answer.</summary>
    public List<PreparedRequest> Requests { get; set; } = [];

    /// <summary>The ancestry of this revision; null while a member of an earlier release takes part.</summary>
    public Ancestry? Ancestry { get; set; }
}

/// <summary>A revision that no member may store or offer in an exchange, until enough members have seen it.</summary>
/// <param name="Change">The revision. It gets its ancestry when it is prepared.</param>
/// <param name="Term">The term of the proposal. A later term proposes the revision again.</param>
/// <param name="Position">Its position in the agreed order.</param>
/// <param name="Seen">The members that have seen it, ascending.</param>
internal sealed record Proposal(PreparedChange Change, long Term, long Position, List<uint> Seen);

/// <summary>A request within a prepared revision.</summary>
internal sealed record PreparedRequest(string Request, string Origin, string Version, bool IsChanged);
