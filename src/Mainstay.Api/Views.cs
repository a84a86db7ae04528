using System.ComponentModel;
using Mainstay.Reports;

namespace Mainstay.Api;

/// <summary>The cluster as one node sees it. Times are milliseconds since 1970.</summary>
public sealed record ClusterView
{
    /// <summary>The cluster's name; empty where there is none.</summary>
    [Description("The cluster's name; empty where there is none.")]
    public string Name { get; set; } = "";

    /// <summary>The node that answers.</summary>
    [Description("The node that answers.")]
    public string Node { get; set; } = "";

    /// <summary><c>running</c>, <c>down</c> (the rest is what the node knew last), <c>unconfigured</c> or <c>past</c>.</summary>
    [Description("'running', 'down' (the rest is what the node knew last), 'unconfigured' or 'past'.")]
    public string Condition { get; set; } = "";

    /// <summary>The version of the configuration, which a change has to name.</summary>
    [Description("The version of the configuration, which a change has to name.")]
    public string Version { get; set; } = "";

    /// <summary>When it was so.</summary>
    [Description("The time of this state, in milliseconds since 1970.")]
    public long Time { get; set; }

    /// <summary>Whether the node's partition has quorum.</summary>
    [Description("Whether the node's partition has quorum.")]
    public bool HasQuorum { get; set; }

    /// <summary>Whether actions are under way.</summary>
    [Description("Whether actions are under way.")]
    public bool IsBusy { get; set; }

    /// <summary>The actions that have been held back for more than a second; at most 50.</summary>
    [Description("The actions that have been held back for more than a second; at most 50.")]
    public IReadOnlyList<WaitingActionView> WaitingActions { get; set; } = [];

    /// <summary>What is wrong, the gravest first.</summary>
    [Description("What is wrong, the gravest first.")]
    public IReadOnlyList<ApiReport> Problems { get; set; } = [];

    /// <summary>The verdict with all findings. It is null if the cluster is down, and from earlier releases.</summary>
    [Description("The verdict with all findings. It is null if the cluster is down, and from earlier releases.")]
    public HealthReport? Health { get; set; }

    /// <summary>The nodes.</summary>
    [Description("The nodes.")]
    public IReadOnlyList<MemberView> Nodes { get; set; } = [];

    /// <summary>The resources, each container before its members. The instances of a clone are one entry.</summary>
    [Description("The resources, each container before its members. The instances of a clone are one entry.")]
    public IReadOnlyList<ResourceView> Resources { get; set; } = [];

    /// <summary>The fencing history, newest first.</summary>
    [Description("The fencing history, newest first.")]
    public IReadOnlyList<FencingView> Fencing { get; set; } = [];

    /// <summary>The tickets that the cluster knows.</summary>
    [Description("The tickets that the cluster knows.")]
    public IReadOnlyList<TicketView> Tickets { get; set; } = [];

    /// <summary>For a cluster that is down: who has stopped it on this node. It is null if that is unknown.</summary>
    [Description("For a cluster that is down: who has stopped it on this node. It is null if that is unknown.")]
    public OrderlyStop? Stopped { get; set; }
}

/// <summary>An action that is planned, and that the cluster does not begin yet.</summary>
public sealed record WaitingActionView(
    [property: Description("An operation of an agent, or 'probe', 'fence', 'unfence' or 'shutdown'.")] string Operation,
    [property: Description("The resource; null for an action on a whole node.")] string? Resource,
    [property: Description("The node.")] string? Node,
    [property: Description("Why the action waits.")] Message Reason);

/// <summary>A ticket at this site.</summary>
public sealed record TicketView(
    [property: Description("The name of the ticket.")] string Name,
    [property: Description("Whether this site has the ticket.")] bool IsGranted,
    [property: Description("Whether the ticket is in standby.")] bool IsStandby);

/// <summary>Somebody has stopped the cluster on a node with a command.</summary>
public sealed record OrderlyStop(
    [property: Description("The user who stopped the cluster.")] string User,
    [property: Description("The time, in milliseconds since 1970.")] long Time);

/// <summary>A node; its state is <c>online</c>, <c>pending</c>, <c>offline</c>, <c>unclean</c> or <c>unknown</c>.</summary>
public sealed record MemberView(
    [property: Description("The name of the node.")] string Name,
    [property: Description("The state. An unclean node has to be fenced.")]
    [property: Choices("online", "pending", "offline", "unclean", "unknown")]
    string State,
    [property: Description("Whether the node is in standby.")] bool IsStandby,
    [property: Description("Whether the node is in maintenance.")] bool IsInMaintenance,
    [property: Description("Whether the node makes the plans.")] bool IsCoordinator,
    [property: Description("The number of primitives that are active there.")] int Resources,
    [property: Description("The node attributes, with secrets masked.")]
    IReadOnlyDictionary<string, string> Attributes,
    [property: Description("Whether it is a remote or guest node.")] bool IsRemote = false)
{
    /// <summary>Whether the node still takes part in the cluster. An unclean node can be up.</summary>
    [Description("Whether the node still takes part in the cluster. An unclean node can be up.")]
    public bool IsUp { get; init; }

    /// <summary><c>member</c>, <c>remote</c> or <c>guest</c>.</summary>
    [Description("'member', 'remote' or 'guest'.")]
    public string Kind { get => field ?? (IsRemote ? "remote" : "member"); init; }

    /// <summary>The member that holds the connection of a remote or guest node; null if there is none.</summary>
    [Description("The member that holds the connection of a remote or guest node; null if there is none.")]
    public string? Owner { get; init; }

    /// <summary>The addresses of a member on the ring.</summary>
    [Description("The addresses of a member on the ring. The list is empty for the past, and for other nodes.")]
    public IReadOnlyList<MemberAddress> Addresses { get; set; } = [];
}

/// <summary>The address of a node on one link.</summary>
public sealed record MemberAddress(
    [property: Description("The number of the link.")] int Link,
    [property: Description("The address or host name, as corosync.conf has it.")] string Address);

/// <summary>
/// A resource. Kinds: <c>primitive</c>, <c>fence-device</c>, <c>group</c>, <c>clone</c>, <c>promotable</c>, <c>bundle</c>. States:
/// <c>started</c>, <c>partial</c>, <c>pending</c>, <c>stopped</c>, <c>disabled</c>, <c>failed</c>, <c>blocked</c>,
/// <c>unknown</c>.
/// </summary>
public sealed record ResourceView(
    [property: Description("The id in the configuration.")] string Id,
    [property: Description("The kind of the resource.")]
    [property: Choices("primitive", "fence-device", "group", "clone", "promotable", "bundle")]
    string Kind,
    [property: Description("The group, clone or bundle that contains it.")] string? Parent,
    [property: Description("The agent of a primitive or a fence device.")] string? Agent,
    [property: Description("The state of all its members and instances together.")]
    [property: Choices("started", "partial", "pending", "stopped", "disabled", "failed", "blocked", "unknown")]
    string State,
    [property: Description("Whether the cluster may start and stop it.")] bool IsManaged,
    [property: Description("The nodes on which it is active.")] IReadOnlyList<string> Nodes,
    [property: Description("The nodes on which it is promoted.")] IReadOnlyList<string> Promoted)
{
    /// <summary>Those of <see cref="Nodes"/> that are lost and not fenced yet. It may still run there.</summary>
    [Description("Those of 'nodes' that are lost and not fenced yet. It may still run there.")]
    public IReadOnlyList<string> UnknownOn { get; set; } = [];

    /// <summary>Those of <see cref="Nodes"/> on which an instance or a member has failed.</summary>
    [Description("Those of 'nodes' on which an instance or a member has failed.")]
    public IReadOnlyList<string> FailedOn { get; set; } = [];

    /// <summary>How many members or instances it has.</summary>
    [Description("How many members or instances the resource has. It is 0 for a single primitive.")]
    public int Parts { get; init; }

    /// <summary>How many of <see cref="Parts"/> are known to run.</summary>
    [Description("How many of the members or instances are known to run.")]
    public int RunningParts { get; init; }
}

/// <summary>An entry of the fencing history. Its moment is the one just before the request.</summary>
public sealed record FencingView(
    [property: Description("The value of 'at' for the state just before the request.")] string Moment,
    [property: Description("The node to be fenced.")] string Target,
    [property: Description("'reboot', 'off' or 'on'.")] string Action,
    [property: Description("Whether the fencing is pending, or how it has ended.")] string State,
    [property: Description("The program that asked for it.")] string Client,
    [property: Description("The node that carried it out.")] string? Executor,
    [property: Description("The fence device that was used.")] string? Device,
    [property: Description("The reason for the result, in English.")] string? Reason,
    [property: Description("The time of the request, in milliseconds since 1970.")] long Requested,
    [property: Description("The end, in milliseconds since 1970; 0 while it is pending.")] long Completed)
{
    /// <summary><see cref="Reason"/> with its code and arguments; absent if only the text is known.</summary>
    [Description("'reason' with its code and arguments; absent if only the text is known.")]
    public Message? ReasonDetail { get; init; }
}

/// <summary>All objects of the configuration; values that are named like secrets are masked.</summary>
public sealed record ConfigurationView(
    [property: Description("The version of the configuration.")] string Version,
    [property: Description("All objects, with secrets masked.")] IReadOnlyList<ConfiguredObject> Objects);

/// <summary>An object: its kind and text in the language of <c>crm configure</c>, and the same taken apart.</summary>
public sealed record ConfiguredObject(
    [property: Description("The id, or the name of a node.")] string Id,
    [property: Description("The word that defines it in the language of crm.")] string Kind,
    [property: Description("The definition in that language.")] string Text,
    [property: Description("The attributes of its XML element.")] IReadOnlyDictionary<string, string> Attributes,
    [property: Description("Its parameters.")] IReadOnlyDictionary<string, string> Parameters,
    [property: Description("Its meta attributes.")] IReadOnlyDictionary<string, string> Meta,
    [property: Description("The resources that it contains or names.")] IReadOnlyList<string> Resources,
    [property: Description("Its operations, rules, sets and other parts.")] IReadOnlyList<ConfiguredPart> Parts)
{
    /// <summary>The capacity that a node has, or that a resource needs.</summary>
    [Description("The capacity that a node has, or that a resource needs.")]
    public IReadOnlyDictionary<string, string> Utilization { get; set; } = new Dictionary<string, string>(StringComparer.Ordinal);
}

/// <summary>An operation, rule, set, permission, recipient or fencing level, by its element. A rule has its <c>expression</c>.</summary>
public sealed record ConfiguredPart(
    [property: Description("The name of its XML element.")] string Kind,
    [property: Description("The attributes of that element. A rule also has 'expression'.")]
    IReadOnlyDictionary<string, string> Attributes)
{
    /// <summary>The resources of a set.</summary>
    [Description("The resources of a set.")]
    public IReadOnlyList<string> Resources { get; set; } = [];
}

/// <summary>An option of the cluster or a parameter of an agent, with its help. Without a value it is not set.</summary>
public sealed record SettingView(
    [property: Description("The name of the setting.")] string Name,
    [property: Description("The type of its values.")] string Type,
    [property: Description("The value that holds if none is set.")] string? Default,
    [property: Description("The configured value; null if none is set.")] string? Value,
    [property: Description("The allowed values, if they are a list.")] IReadOnlyList<string> Choices,
    [property: Description("Whether it must be set.")] bool IsRequired,
    [property: Description("Whether answers mask its value.")] bool IsSecret,
    [property: Description("A short description.")] string Help)
{
    /// <summary>The long description that an agent gives of its parameter.</summary>
    [Description("The long description that an agent gives of its parameter.")]
    public string? Description { get; init; }
}

/// <summary>The cluster's properties, and the defaults of resources and operations.</summary>
public sealed record OptionsView(
    [property: Description("The version of the configuration.")] string Version,
    [property: Description("The cluster properties.")] IReadOnlyList<SettingView> Properties,
    [property: Description("The defaults of resources.")] IReadOnlyList<SettingView> ResourceDefaults,
    [property: Description("The defaults of operations.")] IReadOnlyList<SettingView> OperationDefaults);

/// <summary>An agent that is installed on the node.</summary>
public sealed record AgentView(
    [property: Description("The full name of the agent.")] string Name,
    [property: Description("A short description.")] string Help,
    [property: Description("The parameters that it takes.")] IReadOnlyList<SettingView> Parameters)
{
    /// <summary>The long description that the agent gives of itself.</summary>
    [Description("The long description that the agent gives of itself.")]
    public string? Description { get; init; }

    /// <summary>The operations that the agent advises.</summary>
    [Description("The operations that the agent advises.")]
    public IReadOnlyList<AdvisedOperation> Operations { get; set; } = [];
}

/// <summary>An operation with the times that its agent advises. The role is <c>promoted</c>, <c>unpromoted</c> or null.</summary>
public sealed record AdvisedOperation(
    [property: Description("The action.")] string Name,
    [property: Description("The advised interval of a monitor.")] string? Interval,
    [property: Description("The advised timeout.")] string? Timeout,
    [property: Description("'promoted' or 'unpromoted'; null for any role.")] string? Role);

/// <summary>Quorum and links as the node's ring sees them.</summary>
public sealed record NetworkView(
    [property: Description("The transport of the ring, such as 'knet'.")] string Transport,
    [property: Description("Whether the node's partition has quorum.")] bool HasQuorum,
    [property: Description("The votes that the partition has.")] uint Votes,
    [property: Description("The votes that quorum needs.")] uint VotesNeeded,
    [property: Description("The votes of the whole cluster.")] uint VotesExpected,
    [property: Description("The members and the quorum device.")] IReadOnlyList<VoterView> Voters,
    [property: Description("The links from this node to the others.")] IReadOnlyList<LinkView> Links)
{
    /// <summary>Whether <c>wait_for_all</c> withholds quorum.</summary>
    [Description("Whether the ring withholds quorum until it has seen all nodes (wait_for_all).")]
    public bool IsWaitingForAll { get; init; }
}

/// <summary>A member or the quorum device, with the votes that it casts now.</summary>
public sealed record VoterView(
    [property: Description("The name of the member or the device.")] string Name,
    [property: Description("The votes that it casts now.")] uint Votes,
    [property: Description("Whether it is the quorum device.")] bool IsDevice);

/// <summary>A link to another node. Only knet measures; pings and their answers are counted since the ring's start.</summary>
public sealed record LinkView(
    [property: Description("The other node.")] string Peer,
    [property: Description("The number of the link.")] int Link,
    [property: Description("The other node's address on this link.")] string Address,
    [property: Description("Whether the link is up.")] bool IsConnected,
    [property: Description("The largest packet, in bytes.")] int Mtu,
    [property: Description("The measured latency. Only knet measures.")] long? LatencyMicroseconds,
    [property: Description("The pings since the ring's start.")] long? Pings,
    [property: Description("The pings that got no answer.")] long? PingsLost,
    [property: Description("How often the link went down.")] long? Downs);

/// <summary>Something that has happened. The severity is <c>info</c>, <c>warning</c> or <c>error</c>.</summary>
public sealed record EventView(
    [property: Description("The time, in milliseconds since 1970.")] long Time,
    [property: Description("The topic, such as 'fencing' or 'attribute'.")] string Kind,
    [property: Description("'info', 'warning' or 'error'.")] string Severity,
    [property: Description("The English text.")] string Text,
    [property: Description("The node that the event is about.")] string? Node,
    [property: Description("What else it is about, such as a resource.")] string? Subject)
{
    /// <summary>The text with its code and arguments.</summary>
    [Description("The text with its code and arguments.")]
    public Message? Detail { get; init; }
}

/// <summary>The newest events of a span, oldest first, and since when anything is recorded.</summary>
public sealed record HistoryView(
    [property: Description("The beginning of the recording, in milliseconds since 1970.")] long RecordedSince,
    [property: Description("Whether older events of the period were left out.")] bool IsCut,
    [property: Description("The events, the oldest first.")] IReadOnlyList<EventView> Events);

/// <summary>What differs between two moments: nodes and resources, and the lines of the configuration.</summary>
public sealed record DifferenceView(
    [property: Description("The nodes and resources whose state differs.")] IReadOnlyList<StateDifference> States,
    [property: Description("The lines of the configuration that differ.")] string Configuration);

/// <summary>A node or resource before and after; without a side it did not exist then.</summary>
public sealed record StateDifference(
    [property: Description("Whether it is a node or a resource.")] string Kind,
    [property: Description("Its name.")] string Name,
    [property: Description("The earlier state; null if it did not exist.")] string? Before,
    [property: Description("The later state; null if it did not exist.")] string? After);

/// <summary>The answer of <c>mainstay explain</c>.</summary>
public sealed record WhyView(
    [property: Description("The state and the plan, in English.")] IReadOnlyList<string> Summary,
    [property: Description("The reasons, in English.")] IReadOnlyList<string> Why,
    [property: Description("What would change the outcome, in English.")] IReadOnlyList<string> Changes,
    [property: Description("The scores on each node.")] IReadOnlyList<ScoreView> Scores)
{
    /// <summary><see cref="Summary"/> with codes and arguments.</summary>
    [Description("'summary' with codes and arguments.")]
    public IReadOnlyList<Message> SummaryDetail { get; set; } = [];

    /// <summary><see cref="Why"/> with codes and arguments.</summary>
    [Description("'why' with codes and arguments.")]
    public IReadOnlyList<Message> WhyDetail { get; set; } = [];

    /// <summary><see cref="Changes"/> with codes and arguments.</summary>
    [Description("'changes' with codes and arguments.")]
    public IReadOnlyList<Message> ChangesDetail { get; set; } = [];
}

/// <summary>The score of a resource on a node, and how it adds up.</summary>
public sealed record ScoreView(
    [property: Description("The resource.")] string Resource,
    [property: Description("The decision that the score is for.")] string Kind,
    [property: Description("The node.")] string Node,
    [property: Description("The total, which may be INFINITY or -INFINITY.")] string? Score,
    [property: Description("Whether the scheduler has chosen this node.")] bool IsChosen,
    [property: Description("Why the node cannot be chosen, in English.")] string? Unavailable,
    [property: Description("The contributions to the total.")] IReadOnlyList<ScorePart> Parts)
{
    /// <summary><see cref="Unavailable"/> with its code and arguments.</summary>
    [Description("'unavailable' with its code and arguments.")]
    public Message? UnavailableDetail { get; init; }
}

/// <summary>One contribution to a score; its code and the id of its cause are for programs.</summary>
public sealed record ScorePart(
    [property: Description("What it does to the score.")] string Change,
    [property: Description("The kind of its cause.")] string Code,
    [property: Description("The id of its cause, such as a constraint.")] string? Id,
    [property: Description("The cause in English.")] string Text)
{
    /// <summary><see cref="Change"/> with its code and arguments.</summary>
    [Description("'change' with its code and arguments.")]
    public Message? ChangeDetail { get; init; }

    /// <summary><see cref="Text"/> with its code and arguments.</summary>
    [Description("'text' with its code and arguments.")]
    public Message? Detail { get; init; }
}

/// <summary>Whether a rule holds for a node now.</summary>
public sealed record RuleMatch(
    [property: Description("The node.")] string Node,
    [property: Description("Whether the rule holds for that node now.")] bool Matches);
