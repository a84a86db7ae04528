using System.Text.Json.Serialization;

namespace Mainstay.Manager.Core;

/// <summary>
/// A message in the agreed order. Every member applies it at the same position with the same result. It is sent as
/// JSON, so a newer node may add properties that an older node ignores.
/// </summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "t")]
[JsonDerivedType(typeof(SyncStartCommand), "sync")]
[JsonDerivedType(typeof(HelloCommand), "hello")]
[JsonDerivedType(typeof(SnapshotCommand), "snap")]
[JsonDerivedType(typeof(QuorumCommand), "quorum")]
[JsonDerivedType(typeof(ConfigureCommand), "cib")]
[JsonDerivedType(typeof(SeenCommand), "seen")]
[JsonDerivedType(typeof(StoredCommand), "stored")]
[JsonDerivedType(typeof(TransitionCommand), "trans")]
[JsonDerivedType(typeof(DispatchCommand), "run")]
[JsonDerivedType(typeof(ResultCommand), "result")]
[JsonDerivedType(typeof(AttributeCommand), "attr")]
[JsonDerivedType(typeof(WriteAttributesCommand), "awrite")]
[JsonDerivedType(typeof(CleanupCommand), "clean")]
[JsonDerivedType(typeof(ClearFailureCommand), "unfail")]
[JsonDerivedType(typeof(PermitShutdownCommand), "permit")]
[JsonDerivedType(typeof(FenceStartCommand), "fence")]
[JsonDerivedType(typeof(FenceOffersCommand), "foffer")]
[JsonDerivedType(typeof(FenceQueryOverCommand), "fquery")]
[JsonDerivedType(typeof(FenceRunCommand), "frun")]
[JsonDerivedType(typeof(FenceDoneCommand), "fdone")]
[JsonDerivedType(typeof(FenceEndCommand), "fend")]
[JsonDerivedType(typeof(FenceConfirmCommand), "fhuman")]
[JsonDerivedType(typeof(ForgetFencingCommand), "fforget")]
[JsonDerivedType(typeof(PulseCommand), "pulse")]
[JsonDerivedType(typeof(DigestCommand), "digest")]
[JsonDerivedType(typeof(DigestReportCommand), "dreport")]
[JsonDerivedType(typeof(RollCallCommand), "roll")]
[JsonDerivedType(typeof(PresentCommand), "here")]
[JsonDerivedType(typeof(AbsentCommand), "absent")]
[JsonDerivedType(typeof(PlanFailedCommand), "noplan")]
[JsonDerivedType(typeof(WaitsCommand), "waits")]
[JsonDerivedType(typeof(ConnectionResultCommand), "rresult")]
[JsonDerivedType(typeof(ConnectionLostCommand), "rlost")]
[JsonDerivedType(typeof(RemoteBackCommand), "rback")]
[JsonDerivedType(typeof(LongerPromiseCommand), "rpromise")]
[JsonDerivedType(typeof(GuestFencedCommand), "rfenced")]
[JsonDerivedType(typeof(RemoteMaintenanceCommand), "rmaint")]
internal abstract record Command
{
    /// <summary>
    /// Milliseconds since 1970 by the sender's clock. Code that applies the command may use no other time.
    /// </summary>
    public long Time { get; init; }

    /// <summary>
    /// The state history that a command of the coordinator belongs to. The command has no effect after a merge has
    /// replaced that history. Null makes the command valid in any history.
    /// </summary>
    public string? Lineage { get; init; }

    /// <summary>
    /// The requesting user, with the groups known on the node that received the request. ACLs are checked when the
    /// command is applied. Null means unrestricted rights.
    /// </summary>
    public RequestUser? User { get; init; }

    [JsonIgnore]
    public long Seconds => Time / 1000;
}

/// <summary>
/// Begins a state exchange after managers have joined. Each member reports its state at this position.
/// </summary>
internal sealed record SyncStartCommand(string Nonce, List<uint>? Absent = null) : Command;

/// <summary>Describes a member's state at the position of the <see cref="SyncStartCommand"/>.</summary>
internal sealed record HelloCommand : Command
{
    /// <summary>
    /// The protocol that managers of this version understand. The first release has 0, and the constants below name the others.
    /// While an upgrade goes from node to node, members of several kinds work together.
    /// </summary>
    public const int CurrentProtocol = Release5Protocol;

    /// <summary>The first protocol with roll calls.</summary>
    public const int RollCallProtocol = 1;

    /// <summary>
    /// The first protocol in which members store each other's watchdog promises and report fenced nodes.
    /// </summary>
    public const int SharedPromisesProtocol = 2;

    /// <summary>The first protocol that knows <see cref="ConfigureCommand.SeesWords"/>.</summary>
    public const int WordsProtocol = 2;

    /// <summary>
    /// The first protocol that has <see cref="PackedCommands"/>. Its cores also send a node its probes in portions, and record
    /// routine events with a cheaper digest.
    /// </summary>
    public const int BatchProtocol = 3;

    /// <summary>The first protocol with remote and guest nodes.</summary>
    public const int RemoteProtocol = 4;

    /// <summary>
    /// The first protocol after 0.3.0. A command that older members would apply differently is sent only when all members speak it.
    /// </summary>
    public const int Release4Protocol = 5;

    /// <summary>The protocol of 0.4.0, and the first that has <see cref="StateSnapshot.OutsiderAttributes"/>.</summary>
    public const int OutsiderProtocol = 6;

    /// <summary>The protocol of 0.5.0. See <see cref="StateSnapshot.AllSpeakRelease5"/>.</summary>
    public const int Release5Protocol = 7;

    /// <summary>The protocol that the sender understands.</summary>
    public int Protocol { get; init; }

    public string Nonce { get; init; } = "";

    public uint NodeId { get; init; }

    public string NodeName { get; init; } = "";

    public string Incarnation { get; init; } = "";

    /// <summary>
    /// Whether the sender has applied commands since its start, and so has more than a configuration from disk.
    /// </summary>
    public bool IsLive { get; init; }

    /// <summary>
    /// The term of the sender's newest configuration, or the lower rank of a <see cref="NewCluster"/>.
    /// </summary>
    public long Term { get; init; }

    /// <summary>The highest term that the sender has taken part in.</summary>
    public long Promised { get; init; }

    /// <summary>Version of the newest configuration it holds, prepared ones included.</summary>
    public int AdminEpoch { get; init; }

    public int Epoch { get; init; }

    public int NumUpdates { get; init; }

    public long Position { get; init; }

    public string Digest { get; init; } = "";

    /// <summary>The resource histories of the sender's executor.</summary>
    public OrdinalMap<ResourceHistory> History { get; init; } = [];

    public List<InFlightAction> Pending { get; init; } = [];

    /// <summary>Its own transient attributes.</summary>
    public OrdinalMap<NodeAttribute> Attributes { get; init; } = [];

    /// <summary>The latest watchdog promise that it knows of each node.</summary>
    public List<WatchdogPromise>? Promises { get; init; }

    /// <summary>By node, the run of a manager that its partition has declared fenced; null for none.</summary>
    public SortedDictionary<uint, string>? Fenced { get; init; }

    /// <summary>More about the declarations; null beside an earlier release, or if there is nothing to say.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DeclarationFacts? Declarations { get; init; }

    /// <summary>Whether resources may be running on the sender's node.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsBusy { get; init; }

    /// <inheritdoc cref="StoredConfiguration.HasLostRevisions"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasLostRevisions { get; init; }

    /// <summary>Its open connections to remote nodes; null for none.</summary>
    public List<HeldConnection>? Connections { get; init; }

    /// <summary>The migrations whose sources may still deliver, according to its last state; null for none.</summary>
    public List<InFlightAction>? Migrations { get; init; }

    /// <summary>The newest entries of its fencing history; null for none.</summary>
    public List<FencingEntry>? FencingHistory { get; init; }

    /// <summary>Its fence devices that have not answered yet; null for none.</summary>
    public List<DeviceRun>? DeviceRuns { get; init; }

    /// <summary>What may run on its node and on its remote nodes; null for nothing, and from earlier releases.</summary>
    public CopyClaims? Copies { get; init; }

    /// <inheritdoc cref="ManagerIdentity.Boot"/>
    public string? Boot { get; init; }
}

/// <summary>The donor's state at the position at which the exchange completed.</summary>
internal sealed record SnapshotCommand(string Nonce, StateSnapshot State) : Command;

/// <summary>Quorum and ring membership as the coordinator's ring reported them.</summary>
internal sealed record QuorumCommand(
    long MembershipCount, bool IsQuorate, List<uint> RingMembers, uint Votes, uint ExpectedVotes, uint Quorum) : Command
{
    /// <summary>
    /// Whether a ring node has no manager yet but may start one soon. It is null while a member of release 0.3.0 or
    /// earlier takes part. That member stores changes only with quorum, and never without the disks of such nodes.
    /// </summary>
    public bool? AwaitsManagers { get; init; }

    /// <summary>The votes in the coordinator's node list. Each member reloads its own list at another time. Null as above.</summary>
    public uint? ListedVotes { get; init; }

    /// <summary>True during a <see cref="FencingRace"/>. Null otherwise, and while a member of an earlier release takes part.</summary>
    public bool? IsContested { get; init; }

    /// <summary>True if the race has ended because all rivals are down. Null as for <see cref="IsContested"/>.</summary>
    public bool? HasWonRace { get; init; }

    /// <summary>True in one report after <see cref="FencingRace.TryWinLate"/>, and otherwise null.</summary>
    public bool? HasWonLate { get; init; }

    /// <summary>
    /// The nodes that count as down, but may have run services with the quorum device's vote while this partition had no quorum.
    /// They must be fenced again. Null for none, and while a member of an earlier release takes part.
    /// </summary>
    public List<uint>? Rivals { get; init; }
}

/// <summary>Asks all managers to reply, because the sender has waited too long for another manager.</summary>
internal sealed record RollCallCommand(string Nonce) : Command;

/// <summary>A manager's answer to a roll call, or to a <see cref="LongerPromiseCommand"/>.</summary>
internal sealed record PresentCommand(string Nonce) : Command;

/// <summary>
/// Reports that a manager has missed the roll call. It is ignored if that manager's reply was delivered first.
/// </summary>
internal sealed record AbsentCommand(string Nonce, uint NodeId) : Command;

/// <summary>The coordinator's scheduler failed on the state at this position: another member is to try.</summary>
internal sealed record PlanFailedCommand(long Base, string Reason) : Command;

/// <summary>The actions that wait now (<see cref="WaitBoard"/>). It is sent only if all members can read it.</summary>
internal sealed record WaitsCommand(List<WaitView> Waits) : Command;

/// <summary>A change of the configuration (or of the status, by tools).</summary>
internal sealed record ConfigureCommand(string Request, string Origin, List<CibChange> Changes) : Command
{
    /// <summary>
    /// The changes apply to the status as tools see it (<see cref="NodePresence"/>). Null while a member of an earlier
    /// release takes part: it applies them to a status with times, and all members must come to the same result.
    /// </summary>
    public bool? SeesWords { get; init; }

    /// <summary>
    /// An edit of the status keeps the results that pending actions hide from tools. Null for other changes, and while
    /// a member of an earlier release would drop those results.
    /// </summary>
    public bool? KeepsHiddenResults { get; init; }

    /// <summary>The changes may add remote and guest nodes. Null while a member of an earlier release would refuse them.</summary>
    public bool? AllowsRemoteNodes { get; init; }
}

/// <summary>Reports that the sender has the <see cref="Proposal"/> of this position.</summary>
internal sealed record SeenCommand(long Position) : Command;

/// <summary>Reports that a member has stored the requested revision, or has failed to store it.</summary>
internal sealed record StoredCommand(uint NodeId, long Goal, long Term, string? Error) : Command
{
    /// <summary>
    /// A change of a fence device's template or shared settings also ends the pause after a failed fencing. Null if no
    /// fencing has failed, or while a member of an earlier release takes part.
    /// </summary>
    public bool? FollowsReferences { get; init; }

    /// <summary>True if the member acknowledges a change during a <see cref="FencingRace"/>. Null otherwise.</summary>
    public bool? HasUrgentChange { get; init; }
}

/// <summary>The coordinator has planned (from the state at position Base), or finished.</summary>
internal sealed record TransitionCommand(
    long Id, long Base, bool IsRunning, int ActionCount, string? Summary = null) : Command
{
    /// <summary>
    /// The content of <see cref="Summary"/> as structured data. Earlier releases neither send nor read it.
    /// </summary>
    public TransitionOutline? Outline { get; init; }
}

/// <summary>Actions that nodes are to run.</summary>
internal sealed record DispatchCommand(List<InFlightAction> Actions) : Command
{
    /// <summary>
    /// A new connection also ends the promise of a remote node that the host list of a template leaves out. Null if the
    /// actions concern no such node, or while a member of an earlier release takes part.
    /// </summary>
    public bool? FollowsReferences { get; init; }
}

/// <summary>An action ended, or a recurring one changed its result.</summary>
internal sealed record ResultCommand : Command
{
    /// <summary>True for a demote after which the service still runs with earlier parameters, whose digests the record has.</summary>
    public bool? HasOldParameters { get; init; }

    public uint NodeId { get; init; }

    public string ResourceId { get; init; } = "";

    public string? Class { get; init; }

    public string? Provider { get; init; }

    public string? Type { get; init; }

    public OperationRecord Record { get; init; } = new();

    public string OnFail { get; init; } = "";

    /// <summary>Whether a recurring action was cancelled. Its history entry is then removed.</summary>
    public bool IsCancelled { get; init; }

    /// <summary>The coordinator has sent this result, because the node did not answer in time.</summary>
    public bool IsLost { get; init; }

    public long? ShutdownLock { get; init; }
}

/// <summary>Several results of one node. Each is applied as a command of its own. This command exists only in packed form.</summary>
internal sealed record ResultsCommand(List<ResultCommand> Results) : Command;

/// <summary>Changes node attributes.</summary>
internal sealed record AttributeCommand(string Request, AttributeChange Change, long? DampeningMs = null) : Command;

/// <summary>
/// Writes the current attribute values to the CIB. With a name, it ends the dampening of that attribute only, unless
/// the attribute has changed since the given position.
/// </summary>
internal sealed record WriteAttributesCommand(string Request, string? Name, long ChangedAt) : Command;

/// <summary>Forgets failures or histories.</summary>
internal sealed record CleanupCommand(
    string Request, string? Resource, string? Node, string? Operation, long? IntervalMs, bool IsRefresh, bool IsHistoryOnly) : Command
{
    /// <summary>The cluster keeps its record of a resource that a node has left running when it shut down.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool KeepsLeftRunning { get; init; }

    /// <inheritdoc cref="CleanUp.ConfirmsStopped"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool ConfirmsStopped { get; init; }
}

/// <summary>Erases fail counts of a resource (cluster action <c>clear_failcount</c>).</summary>
internal sealed record ClearFailureCommand(uint NodeId, string Resource, string? Operation, long? IntervalMs) : Command;

/// <summary>A node may leave now.</summary>
internal sealed record PermitShutdownCommand(uint NodeId) : Command;

/// <summary>Begins (or joins) a fencing operation.</summary>
internal sealed record FenceStartCommand(
    string Id,
    string? Request,
    string Target,
    string Action,
    string Origin,
    string Client,
    int TimeoutMs,
    int ToleranceMs,
    int DelayMs) : Command
{
    /// <summary>Digests of the unfencing devices, for an <c>on</c> that the scheduler wants.</summary>
    public string? DigestsAll { get; init; }

    /// <summary>The device digests without private parameters.</summary>
    public string? DigestsSecure { get; init; }

    /// <summary>True if the target is a remote node, of which the state may know nothing yet; otherwise null.</summary>
    public bool? IsRemote { get; init; }
}

/// <summary>Devices of a member for a fencing operation.</summary>
internal sealed record FenceOffersCommand(string Id, uint NodeId, List<DeviceOffer> Offers) : Command;

/// <summary>Ends the wait for members that have not answered a device query.</summary>
internal sealed record FenceQueryOverCommand(string Id) : Command;

/// <summary>A member is to run a device.</summary>
internal sealed record FenceRunCommand(string Id, FenceAttempt Attempt) : Command;

/// <summary>The device run ended.</summary>
internal sealed record FenceDoneCommand(string Id, int Attempt, bool IsSuccess, bool IsUnanswered, string Reason) : Command
{
    /// <summary>True if the device was not called, because the operation was no longer wanted; otherwise null.</summary>
    public bool? IsCancelled { get; init; }
}

/// <summary>The operation ended; known to all members at this position.</summary>
internal sealed record FenceEndCommand(
    string Id, bool IsSuccess, string? Delegate, string? Device, string? Reason, bool IsNoDevice) : Command
{
    /// <summary><see cref="Reason"/> with its code and arguments. Earlier releases neither send nor read it.</summary>
    public Message? ReasonDetail { get; init; }
}

/// <summary>An administrator confirms that a node is down.</summary>
internal sealed record FenceConfirmCommand(string Id, string Request, string Target, string Origin, string Client) : Command
{
    /// <inheritdoc cref="FenceStartCommand.IsRemote"/>
    public bool? IsRemote { get; init; }
}

/// <summary>Removes finished operations from the fencing history, for one node or for all.</summary>
internal sealed record ForgetFencingCommand(string Request, string? Target) : Command;

/// <summary>
/// Carries a node's promise to self-fence, and acknowledges the pulses of other nodes (<see cref="SelfFencing"/>).
/// </summary>
/// <param name="Number">Rises with every pulse of the node.</param>
/// <param name="DownWithinMs">
/// Unless a majority replies, the sender runs no resources this long after sending. It is 0 without a watchdog.
/// </param>
/// <param name="Heard">Number of the last pulse heard, by node.</param>
/// <param name="IsAsking">The sender needs an answer soon.</param>
internal sealed record PulseCommand(long Number, int DownWithinMs, SortedDictionary<uint, long> Heard, bool IsAsking) : Command
{
    /// <summary>
    /// Whether the sender depends on replies: for its watchdog, even if it has just withdrawn its promise, or to end a wait.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsBound { get; init; }

    /// <summary>The sender's promise, if it has changed.</summary>
    public WatchdogPromise? Promise { get; init; }

    /// <summary>By node, the generation of its promise that is on the sender's disk; null from earlier releases.</summary>
    public SortedDictionary<uint, long>? Stored { get; init; }
}

/// <summary>Asks every member to report the digest of its state at this position.</summary>
internal sealed record DigestCommand(long Round) : Command;

/// <summary>A member's digest.</summary>
internal sealed record DigestReportCommand(long Round, uint NodeId, string Digest) : Command;
