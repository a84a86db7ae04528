using System.ComponentModel;
using System.Text.Json.Serialization;
using Mainstay.Reports;

namespace Mainstay.Api;

/// <summary>The answer to a question about a service.</summary>
[JsonConverter(typeof(KebabCaseEnumConverter<VerdictAnswer>))]
public enum VerdictAnswer
{
    /// <summary>A fact is missing, too old or not being watched.</summary>
    Unknown,

    /// <summary>All facts hold.</summary>
    Yes,

    /// <summary>A fact speaks against it.</summary>
    No,
}

/// <summary>What a fact is about.</summary>
[JsonConverter(typeof(KebabCaseEnumConverter<FactKind>))]
public enum FactKind
{
    /// <summary>The answering node has a current view of the cluster.</summary>
    View,

    /// <summary>A resource is active on a node, in the role that the service needs.</summary>
    Active,

    /// <summary>A monitor would notice a failure.</summary>
    Monitor,

    /// <summary>The state of a systemd unit follows the service's processes.</summary>
    Unit,

    /// <summary>A database or a volume has a primary that accepts writes.</summary>
    Primary,

    /// <summary>The service runs now, which its survival presupposes.</summary>
    Runs,

    /// <summary>The cluster may recover the service.</summary>
    Managed,

    /// <summary>The service's node can be fenced.</summary>
    Fencing,

    /// <summary>The service runs again after a simulated loss of its node.</summary>
    Recovery,

    /// <summary>The node that would take over is ready for the service.</summary>
    Readiness,

    /// <summary>Another node has all data of the service.</summary>
    Data,

    /// <summary>The node that would take over has the service's files.</summary>
    Files,
}

/// <summary>Whether a fact supports a "yes".</summary>
[JsonConverter(typeof(KebabCaseEnumConverter<FactState>))]
public enum FactState
{
    /// <summary>Nobody has established it. The answer is at best unknown.</summary>
    Missing,

    /// <summary>It holds.</summary>
    Holds,

    /// <summary>The opposite holds. The answer is no.</summary>
    Fails,

    /// <summary>It held, but too long ago or in another situation. The answer is at best unknown.</summary>
    Outdated,

    /// <summary>Nothing would notice its end. The answer is at best unknown.</summary>
    Unwatched,
}

/// <summary>Who has established a fact.</summary>
[JsonConverter(typeof(KebabCaseEnumConverter<FactSource>))]
public enum FactSource
{
    /// <summary>The manager of the answering node.</summary>
    Manager,

    /// <summary>The configuration.</summary>
    Configuration,

    /// <summary>The agent of a resource, by an operation.</summary>
    Agent,

    /// <summary>The inspection of a host.</summary>
    Inspection,

    /// <summary>The scheduler, by a simulation.</summary>
    Simulation,

    /// <summary>The servers of a replicated database.</summary>
    Database,

    /// <summary>The keepers of a replicated volume.</summary>
    Volume,
}

/// <summary>One of the facts on which an answer rests.</summary>
public sealed record VerdictFact(
    [property: Description("What the fact is about.")] FactKind Kind,
    [property: Description("Whether it supports a yes.")] FactState State,
    [property: Description("Who has established it.")] FactSource Source,
    [property: Description("The fact as a sentence.")] Message Summary)
{
    /// <summary>The node that it is about.</summary>
    [Description("The node that it is about.")]
    public string? Node { get; init; }

    /// <summary>The resource that it is about.</summary>
    [Description("The resource that it is about.")]
    public string? Resource { get; init; }

    /// <summary>The greatest age that the observation can have, in milliseconds. It is null if there is no observation.</summary>
    [Description("The greatest age that the observation can have, in milliseconds. It is absent if there is no observation.")]
    public long? AgeMs { get; init; }
}

/// <summary>An answer, with its reason and its facts.</summary>
public sealed record Conclusion(
    [property: Description("No if a fact fails, else unknown if a fact does not hold, else yes.")] VerdictAnswer Answer,
    [property: Description("The deciding fact, or for a yes a summary of the facts.")] Message Reason)
{
    /// <summary>The facts. Those that hold are listed only on request.</summary>
    [Description("The facts. Those that hold are listed only on request.")]
    public IReadOnlyList<VerdictFact> Facts { get; set; } = [];
}

/// <summary>What keeps a service from running. Each kind can cause those after it.</summary>
[JsonConverter(typeof(KebabCaseEnumConverter<BlockerKind>))]
public enum BlockerKind
{
    /// <summary>The partition has no quorum.</summary>
    Quorum,

    /// <summary>The scheduler makes no plan.</summary>
    Planning,

    /// <summary>The cluster, a node or the service is in maintenance, or the service is unmanaged.</summary>
    Maintenance,

    /// <summary>The property stop-all-resources is set.</summary>
    AllStopped,

    /// <summary>A node has to be fenced first.</summary>
    Fencing,

    /// <summary>A failed operation has blocked a resource.</summary>
    Blocked,

    /// <summary>The service may still run where the cluster cannot look.</summary>
    PossibleCopy,

    /// <summary>The nodes that could run the service are in standby.</summary>
    Standby,

    /// <summary>No running copy of a database is known to be complete, or no standby stores its commits.</summary>
    DatabaseCopy,

    /// <summary>No present copy of a volume is known to be complete, or its writes wait.</summary>
    VolumeCopy,

    /// <summary>An operation of the service has failed.</summary>
    Failure,

    /// <summary>A constraint bans the service from the nodes that are online.</summary>
    Ban,

    /// <summary>The nodes that could run the service are offline.</summary>
    NodeOffline,

    /// <summary>The service needs a resource that is disabled.</summary>
    Dependency,

    /// <summary>The cluster is still at work.</summary>
    Starting,

    /// <summary>The cause is none of the others. <c>mainstay explain</c> finds it.</summary>
    Other,
}

/// <summary>Something that keeps a service from running.</summary>
public sealed record Blocker(
    [property: Description("The kind of the cause.")] BlockerKind Kind,
    [property: Description("The cause as a sentence.")] Message Summary,
    [property: Description("What an administrator can do, the safest first.")] IReadOnlyList<WayOut> WaysOut);

/// <summary>Whether a service runs, and whether it would survive the loss of its node with its data.</summary>
public sealed record ServiceVerdict(
    [property: Description("The id of the outermost resource, or the name of a replicated database or volume.")] string Name,
    [property: Description("The outermost resources of the service. A database has its clone first, and then its addresses.")]
    IReadOnlyList<string> Resources,
    [property: Description("Does it run?")] Conclusion Runs,
    [property: Description("Would it survive the loss of its node, with its data?")] Conclusion Survives)
{
    /// <summary>Whether the service is meant to be stopped. It then does not count for the cluster's answers.</summary>
    [Description("Whether the service is disabled, or waits for a ticket. It then does not count for the cluster's answers.")]
    public bool IsSwitchedOff { get; init; }

    /// <summary>The nodes that serve its clients: those of the promoted instances, or else of all.</summary>
    [Description("The nodes that serve its clients: those of the promoted instances, or else of all. A yes names only watched ones.")]
    public IReadOnlyList<string> Nodes { get; set; } = [];

    /// <summary>The IP addresses that move with it.</summary>
    [Description("The IP addresses that move with it.")]
    public IReadOnlyList<string> Addresses { get; set; } = [];

    /// <summary>What keeps it from running, the root cause first.</summary>
    [Description("What keeps it from running, the root cause first. The list is empty unless the service is down or on a lost node.")]
    public IReadOnlyList<Blocker> Blockers { get; set; } = [];

    /// <summary>Since when it is known to have been down, in milliseconds since 1970.</summary>
    [Description("Since when it is known to have been down, in milliseconds since 1970.")]
    public long? DownSince { get; init; }

    /// <summary>Whether an id is one of its <see cref="Resources"/>.</summary>
    public bool Includes(string? resource) => Resources.Contains(resource, StringComparer.Ordinal);
}
