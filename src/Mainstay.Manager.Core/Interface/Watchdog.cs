using System.Text.Json.Serialization;

namespace Mainstay.Manager.Core;

/// <summary>The state of this node's watchdog device.</summary>
public enum WatchdogState
{
    /// <summary>The node has no watchdog device.</summary>
    None,

    /// <summary>The node has a device that this manager has not opened.</summary>
    Available,

    /// <summary>This manager has opened the device: it resets the node when it is not fed.</summary>
    Armed,

    /// <summary>
    /// An sbd daemon feeds the device even if this manager hangs, so the node cannot promise a reset.
    /// </summary>
    Foreign,

    /// <summary>The device could not be opened. The shell tries again for as long as it gets orders to feed.</summary>
    Failed,
}

/// <summary>Whether a second process keeps the watchdog open, so that the end of the manager does not feed it.</summary>
public enum WatchdogHolding
{
    /// <summary>The manager has no such process, as in release 0.4.0.</summary>
    None,

    /// <summary>That process runs, or starts when the device is opened.</summary>
    Held,

    /// <summary>That process cannot be kept running.</summary>
    Lost,
}

/// <summary>The node's watchdog as the shell sees it.</summary>
/// <param name="State">Whether there is one.</param>
/// <param name="TimeoutMs">The device resets the node no sooner than this after the last feeding.</param>
/// <param name="HeldForMs">How long the manager that ran before could have fed the device; null: it had made no promise.</param>
/// <param name="WasIdle">Whether the previous manager had no resources running.</param>
public sealed record WatchdogFacts(WatchdogState State, int TimeoutMs, long? HeldForMs = null, bool WasIdle = false)
{
    /// <summary>No watchdog.</summary>
    public static WatchdogFacts None { get; } = new(WatchdogState.None, 0);

    /// <summary>
    /// The device resets the node no later than this after the last feeding.
    /// Null: the driver is not known, and twice the timeout is assumed.
    /// </summary>
    public int? LatestResetMs { get; init; }

    /// <summary>Whether a second process keeps the device open.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public WatchdogHolding Holding { get; init; }

    /// <summary>Nothing shows that the device resets this host, so the node promises nothing with it.</summary>
    public bool IsUnverified { get; init; }

    /// <summary>Readable text that names the device and explains why it is trusted or not.</summary>
    public string? Detail { get; init; }

    /// <summary><see cref="Detail"/> with its code and arguments. Recordings of earlier releases lack it.</summary>
    public Message? Reason { get; init; }
}

/// <summary>The timeouts that the ring uses now, as its daemon reports them.</summary>
/// <param name="TokenMs"><c>runtime.config.totem.token</c>, which includes the share of each node.</param>
/// <param name="ConsensusMs"><c>runtime.config.totem.consensus</c>.</param>
/// <param name="DeviceTimeoutMs"><c>quorum.device.timeout</c>; 0 without a quorum device.</param>
/// <param name="DeviceSyncTimeoutMs"><c>quorum.device.sync_timeout</c>; 0 without a quorum device.</param>
public sealed record RingTimings(long TokenMs, long ConsensusMs, long DeviceTimeoutMs = 0, long DeviceSyncTimeoutMs = 0)
{
    /// <summary><c>mainstay.two_node_delay</c>; null for <see cref="TwoNodeDelay.DelayMs"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? TwoNodeDelayMs { get; init; }

    /// <summary><c>quorum.device.net.host</c>; null without a quorum device.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Arbiter { get; init; }

    /// <summary>Whether an option such as <c>auto_tie_breaker</c> can give quorum to less than a majority.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasQuorumOptions { get; init; }

    /// <summary>Corosync's defaults for two nodes.</summary>
    public static RingTimings Default { get; } = new(3000, 3600);
}

/// <summary>Whether a node can be fenced by its watchdog.</summary>
public enum WatchdogStatus
{
    /// <summary>The cluster does not use self-fencing.</summary>
    Off,

    /// <summary>The node has promised to reset itself.</summary>
    Armed,

    /// <summary>The node has a device that is not known to reset it.</summary>
    Unverified,

    /// <summary>The node has no device, or cannot open it.</summary>
    Unavailable,

    /// <summary>An sbd daemon has the device.</summary>
    Sbd,

    /// <summary>A part of the cluster would go on without a majority, so no reset can be counted on.</summary>
    Unsafe,
}

/// <summary>A node's latest report about its watchdog.</summary>
/// <param name="NodeId">The node's id on the ring.</param>
/// <param name="Node">Its name.</param>
/// <param name="Generation">Rises with every change. Of two reports of one node, the higher one holds.</param>
/// <param name="Status">Whether it resets itself.</param>
/// <param name="DownWithinMs">
/// The node runs no resources this long after its last confirmed pulse; 0 unless it is armed. With a
/// <see cref="Lease"/> it is <see cref="NeverMs"/>, so that an earlier release does not take over by pulses alone.
/// </param>
/// <param name="Detail">Readable text that names the device or the reason.</param>
public sealed record WatchdogPromise(
    uint NodeId, string Node, long Generation, WatchdogStatus Status, int DownWithinMs, string? Detail)
{
    /// <summary>The longest time that a promise can name, which is twelve days.</summary>
    public const int NeverMs = int.MaxValue / 2;

    /// <summary>The times of a node that may also feed its watchdog by a lease; null if it heeds only pulses.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public PromisedLease? Lease { get; init; }

    /// <summary>How long a confirmed pulse keeps services on the node; 0 unless it is armed.</summary>
    [JsonIgnore]
    public int AfterPulseMs => Lease?.AfterPulseMs ?? DownWithinMs;

    /// <summary>How long services can run on the node after it was cut off from all others.</summary>
    [JsonIgnore]
    public int AfterLossMs => Math.Max(AfterPulseMs, Lease?.Terms.DownWithinMs ?? 0);

    /// <summary>
    /// <see cref="Detail"/> with its code and arguments. A manager of an earlier release neither sends nor keeps it.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Message? Reason { get; init; }

    /// <summary>
    /// Whether the promise has ended because the node may have stopped with services running. The status is then
    /// <see cref="WatchdogStatus.Unavailable"/>, which earlier releases understand.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsWithdrawn { get; init; }
}

/// <summary>What a node keeps on its disk about self-fencing.</summary>
/// <param name="Nodes">The latest promise of each node, this one included.</param>
/// <param name="BindingMs">The shortest promise of this node that another node may still count on; 0 for none.</param>
public sealed record StoredPromises(IReadOnlyList<WatchdogPromise> Nodes, int BindingMs)
{
    /// <summary>The lease by which this node may feed its watchdog; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public LeaseTerms? Lease { get; init; }

    /// <summary>By node id, the run of a manager that was declared fenced and has not joined since; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyDictionary<uint, string>? Fenced { get; init; }

    /// <summary>By node id, the run of the manager that has joined last; null in a cluster without armed watchdogs.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyDictionary<uint, string>? LastRuns { get; init; }

    /// <summary>By node id, when the fencing in <see cref="Fenced"/> was ordered (seconds since 1970); null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyDictionary<uint, long>? FencedAt { get; init; }

    /// <summary>When the last fencing was ordered after which this node has joined again (seconds since 1970); 0 for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long Outlived { get; init; }
}

/// <summary>See <see cref="ManagerCore.HandleWatchdog"/>.</summary>
public sealed record WatchdogInput(WatchdogFacts Facts) : CoreInput;

/// <summary>The ring's timeouts: before the first membership, and after each change.</summary>
public sealed record RingTimingsInput(RingTimings Timings) : CoreInput;

/// <summary>
/// The data that an earlier manager stored by <see cref="StorePromises"/>. It comes before the first membership.
/// </summary>
public sealed record PromisesLoadedInput(StoredPromises Promises) : CoreInput;

/// <summary>The answer to <see cref="StorePromises"/>.</summary>
/// <param name="Ticket">The write.</param>
/// <param name="Error">Null if the disk no longer holds older promises; otherwise the reason why it still may.</param>
public sealed record PromisesStoredInput(long Ticket, string? Error) : CoreInput
{
    /// <summary>Whether the disk has refused the write, so that it holds no promises at all.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsRemoved { get; init; }
}

/// <summary>
/// Feed the watchdog until the given time and no longer, opening the device if necessary. This replaces the previous
/// order.
/// </summary>
/// <param name="UntilMs">On the monotonic scale of the core.</param>
/// <param name="IsIdle">Nothing runs here that another node must not run too.</param>
public sealed record FeedWatchdog(long UntilMs, bool IsIdle) : CoreOutput
{
    /// <summary>The lease that allows further feeding; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public LeaseFeeding? Lease { get; init; }
}

/// <summary>Disarm the watchdog, so that it does not reset the node even after this process has ended.</summary>
public sealed record ReleaseWatchdog : CoreOutput;

/// <summary>
/// Store the promises durably, off the core's thread, and answer with <see cref="PromisesStoredInput"/>. If the write
/// fails, remove the older promises, because missing promises are safe and outdated promises are not. Then keep the new
/// ones for the managers of this boot, if that is possible. Only one write is pending at a time.
/// </summary>
public sealed record StorePromises(long Ticket, StoredPromises Promises) : CoreOutput;

/// <summary>Reset this host at once, without stopping anything. An <see cref="EndProcess"/> follows in case that fails.</summary>
/// <param name="Reason">A sentence for the log.</param>
public sealed record ResetHost(string Reason) : CoreOutput;
