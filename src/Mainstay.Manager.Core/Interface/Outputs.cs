using System.Runtime.InteropServices;
using System.Text.Json.Serialization;

namespace Mainstay.Manager.Core;

/// <summary>An instruction from the core to the shell, which carries outputs out in the order given.</summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "t")]
[JsonDerivedType(typeof(Multicast), nameof(Multicast))]
[JsonDerivedType(typeof(StoreRevision), nameof(StoreRevision))]
[JsonDerivedType(typeof(NoteCommitted), nameof(NoteCommitted))]
[JsonDerivedType(typeof(RunAction), nameof(RunAction))]
[JsonDerivedType(typeof(CancelAction), nameof(CancelAction))]
[JsonDerivedType(typeof(ForgetResource), nameof(ForgetResource))]
[JsonDerivedType(typeof(RegisterDevices), nameof(RegisterDevices))]
[JsonDerivedType(typeof(FindDevices), nameof(FindDevices))]
[JsonDerivedType(typeof(RunFence), nameof(RunFence))]
[JsonDerivedType(typeof(FeedWatchdog), nameof(FeedWatchdog))]
[JsonDerivedType(typeof(ReleaseWatchdog), nameof(ReleaseWatchdog))]
[JsonDerivedType(typeof(StorePromises), nameof(StorePromises))]
[JsonDerivedType(typeof(OrderLeases), nameof(OrderLeases))]
[JsonDerivedType(typeof(ResetHost), nameof(ResetHost))]
[JsonDerivedType(typeof(Respond), nameof(Respond))]
[JsonDerivedType(typeof(Trace), nameof(Trace))]
[JsonDerivedType(typeof(EndProcess), nameof(EndProcess))]
[JsonDerivedType(typeof(NodeAlert), nameof(NodeAlert))]
[JsonDerivedType(typeof(FencingAlert), nameof(FencingAlert))]
[JsonDerivedType(typeof(ResourceAlert), nameof(ResourceAlert))]
[JsonDerivedType(typeof(AttributeAlert), nameof(AttributeAlert))]
[JsonDerivedType(typeof(ConfigureAlerts), nameof(ConfigureAlerts))]
[JsonDerivedType(typeof(OpenRemote), nameof(OpenRemote))]
[JsonDerivedType(typeof(AwaitRemote), nameof(AwaitRemote))]
[JsonDerivedType(typeof(CloseRemote), nameof(CloseRemote))]
[JsonDerivedType(typeof(ExtendRemotePromise), nameof(ExtendRemotePromise))]
[JsonDerivedType(typeof(PokeRemote), nameof(PokeRemote))]
[JsonDerivedType(typeof(AnswerRemoteShutdown), nameof(AnswerRemoteShutdown))]
[JsonDerivedType(typeof(RemoteOrder), nameof(RemoteOrder))]
public abstract record CoreOutput;

/// <summary>Multicast to the group in agreed order.</summary>
public sealed record Multicast(ReadOnlyMemory<byte> Payload) : CoreOutput;

/// <summary>
/// Make a revision durable (write, fsync, rename, fsync of the directory), then call <see cref="ManagerCore.HandleStored"/>. A newer ticket
/// may replace one that has not begun.
/// </summary>
/// <param name="Ticket">Identifies the write.</param>
/// <param name="Term">Term to store with it.</param>
/// <param name="Promised">Promise to store with it.</param>
/// <param name="Version">Version triple as text.</param>
/// <param name="Xml">The document without status.</param>
public sealed record StoreRevision(long Ticket, long Term, long Promised, string Version, string Xml) : CoreOutput
{
    /// <summary>
    /// Whether only the promised term is new. The disk keeps its newest revision, which may be later than the core
    /// knows.
    /// </summary>
    [JsonIgnore]
    public bool IsOnlyPromise { get; init; }

    /// <inheritdoc cref="StoredConfiguration.Ancestry"/>
    public Ancestry? Ancestry { get; init; }

    /// <inheritdoc cref="StoredConfiguration.HasLostRevisions"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasLostRevisions { get; init; }
}

/// <summary>Note on the disk that a stored change has taken effect. The core expects no answer.</summary>
public sealed record NoteCommitted(ChangeMark Change) : CoreOutput;

/// <summary>Run a resource action on this node; every result goes to <see cref="ManagerCore.HandleActionResult"/>.</summary>
public sealed record RunAction : CoreOutput
{
    /// <summary>Call number, increasing.</summary>
    public required int CallId { get; init; }

    /// <summary>Identifies the action; echoed in the outcome.</summary>
    public required string TransitionKey { get; init; }

    /// <summary>Resource id, the queueing key.</summary>
    public required string ResourceId { get; init; }

    /// <summary>Agent standard.</summary>
    public required string Class { get; init; }

    /// <summary>Agent provider; null if the standard has none.</summary>
    public string? Provider { get; init; }

    /// <summary>Agent name.</summary>
    public required string Type { get; init; }

    /// <summary>Action name.</summary>
    public required string Name { get; init; }

    /// <summary>0, or milliseconds between runs.</summary>
    public int IntervalMs { get; init; }

    /// <summary>Milliseconds a run may take.</summary>
    public int TimeoutMs { get; init; }

    /// <summary>Milliseconds before the first run.</summary>
    public int StartDelayMs { get; init; }

    /// <summary>How long the action may wait on a busy node.</summary>
    [JsonIgnore]
    public ActionPatience Patience { get; init; }

    /// <summary>Parameters and meta-attributes by name.</summary>
    public required IReadOnlyDictionary<string, string> Parameters { get; init; }

    /// <summary>The operation's <c>on-fail</c> is <c>block</c>.</summary>
    public bool OnFailBlock { get; init; }
}

/// <summary>Cancel a recurring action on this node.</summary>
public sealed record CancelAction(string ResourceId, string Name, int IntervalMs) : CoreOutput;

/// <summary>
/// Forget a resource on this node. This cancels its recurring and queued actions and drops its stored parameters.
/// </summary>
public sealed record ForgetResource(string ResourceId) : CoreOutput
{
    /// <summary>Whether the resource is still a possible copy, which the next manager must inherit until a probe has answered.</summary>
    [JsonIgnore]
    public bool MayStillRun { get; init; }
}

/// <summary>A fence device this node may use.</summary>
public sealed record DeviceConfiguration(string Id, string Agent, IReadOnlyDictionary<string, string> Parameters);

/// <summary>The devices this node may use now, all of them, by id.</summary>
public sealed record RegisterDevices(IReadOnlyList<DeviceConfiguration> Devices) : CoreOutput;

/// <summary>
/// Find the local devices that can act on a target; answer with <see cref="ManagerCore.HandleFenceOffers"/>. With
/// AllowSelf, this node is the target. It fences itself only if no other node can.
/// </summary>
public sealed record FindDevices(string FenceId, string Target, string Action, int TimeoutMs, bool AllowSelf) : CoreOutput;

/// <summary>Run a device; answer with <see cref="ManagerCore.HandleFenceResult"/>.</summary>
public sealed record RunFence(
    string FenceId, int Attempt, string Device, string Action, string Target, int TimeoutMs, int DelayMs) : CoreOutput;

/// <summary>Answer a request.</summary>
public sealed record Respond(long RequestId, RequestAnswer Answer) : CoreOutput;

/// <summary>An event for the log and for subscribers.</summary>
/// <param name="Kind">Kind of event.</param>
/// <param name="Detail">A sentence with its code and arguments.</param>
/// <param name="Node">Node concerned, by name.</param>
/// <param name="Subject">Resource, attribute, version or action concerned.</param>
public sealed record Trace(
    TraceTopic Kind,
    [property: JsonIgnore] Message Detail,
    string? Node = null,
    string? Subject = null) : CoreOutput
{
    /// <summary>The sentence in English.</summary>
    public string Text => Detail.Text;

    /// <summary>How important it is.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public TraceLevel Level { get; init; }

    /// <summary>Whether only the node concerned needs it in its log. It is true for a probe that has found nothing.</summary>
    [JsonIgnore]
    public bool IsRoutine { get; init; }

    /// <summary><see cref="Kind"/> as logs and events name it.</summary>
    [JsonIgnore]
    public string KindName => Kind.ToString().ToLowerInvariant();

    /// <summary><see cref="Level"/> as events name it.</summary>
    [JsonIgnore]
    public string SeverityName => Level switch
    {
        TraceLevel.Error => "error",
        TraceLevel.Warning => "warning",
        _ => "info",
    };
}

/// <summary>How important a <see cref="Trace"/> is.</summary>
public enum TraceLevel
{
    /// <summary>Normal operation.</summary>
    Information,

    /// <summary>Something was lost or has failed; the cluster deals with it.</summary>
    Warning,

    /// <summary>The cluster cannot do its work and needs an administrator.</summary>
    Error,
}

/// <summary>Leave the group and end the process.</summary>
/// <param name="ExitCode">0 after an orderly shutdown, 100 when it must stay down.</param>
/// <param name="Reason">A sentence for the log.</param>
public sealed record EndProcess(int ExitCode, string Reason) : CoreOutput;

/// <summary>Kinds of <see cref="Trace"/>. Recordings store their numbers, so a new kind goes to the end.</summary>
public enum TraceTopic
{
    /// <summary>The configuration changed.</summary>
    Cib,

    /// <summary>A node joined, left or changed its state.</summary>
    Node,

    /// <summary>Quorum was gained or lost.</summary>
    Quorum,

    /// <summary>Another member coordinates.</summary>
    Coordinator,

    /// <summary>A transition began or ended.</summary>
    Transition,

    /// <summary>An action was begun or ended.</summary>
    Resource,

    /// <summary>A fencing operation began or ended.</summary>
    Fencing,

    /// <summary>A node attribute changed.</summary>
    Attribute,

    /// <summary>Disk writes have failed or work again.</summary>
    Storage,

    /// <summary>Replication: state transfer, digest check, undecodable message.</summary>
    Replication,
}

/// <summary>Receives the outputs of one step, in order.</summary>
public sealed class CoreOutbox
{
    private readonly List<CoreOutput> _items = [];

    /// <summary>The outputs so far.</summary>
    public IReadOnlyList<CoreOutput> Items => _items;

    /// <summary>
    /// The outputs added after a given count, such as those of one step. The span is valid until the next change.
    /// </summary>
    /// <param name="count">The number of outputs to skip.</param>
    public ReadOnlySpan<CoreOutput> After(int count) => CollectionsMarshal.AsSpan(_items)[count..];

    /// <summary>Appends an output.</summary>
    public void Add(CoreOutput output) => _items.Add(output);

    /// <summary>Forgets all outputs; the shell does so once it has carried them out.</summary>
    public void Clear() => _items.Clear();
}
