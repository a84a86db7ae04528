using Mainstay.Reports;

namespace Mainstay.Api;

/// <summary>The cluster as one node sees it. Times are milliseconds since 1970.</summary>
public sealed record ClusterView
{
    /// <summary>The cluster's name; empty where there is none.</summary>
    public string Name { get; set; } = "";

    /// <summary>The node that answers.</summary>
    public string Node { get; set; } = "";

    /// <summary><c>running</c>, <c>down</c> (the rest is what the node knew last), <c>unconfigured</c> or <c>past</c>.</summary>
    public string Condition { get; set; } = "";

    /// <summary>The version of the configuration, which a change has to name.</summary>
    public string Version { get; set; } = "";

    /// <summary>When it was so.</summary>
    public long Time { get; set; }

    /// <summary>Whether the node's partition has quorum.</summary>
    public bool HasQuorum { get; set; }

    /// <summary>Whether actions are under way.</summary>
    public bool IsBusy { get; set; }

    /// <summary>What is wrong, the gravest first.</summary>
    public IReadOnlyList<ApiReport> Problems { get; set; } = [];

    /// <summary>The verdict with all findings. It is null if the cluster is down, and from earlier releases.</summary>
    public HealthReport? Health { get; set; }

    /// <summary>The nodes.</summary>
    public IReadOnlyList<MemberView> Nodes { get; set; } = [];

    /// <summary>The resources, each container before its members. The instances of a clone are one entry.</summary>
    public IReadOnlyList<ResourceView> Resources { get; set; } = [];

    /// <summary>The fencing history, newest first.</summary>
    public IReadOnlyList<FencingView> Fencing { get; set; } = [];

    /// <summary>The tickets that the cluster knows.</summary>
    public IReadOnlyList<TicketView> Tickets { get; set; } = [];

    /// <summary>For a cluster that is down: who has stopped it on this node. It is null if that is unknown.</summary>
    public OrderlyStop? Stopped { get; set; }
}

/// <summary>A ticket at this site.</summary>
public sealed record TicketView(string Name, bool IsGranted, bool IsStandby);

/// <summary>Somebody has stopped the cluster on a node with a command.</summary>
public sealed record OrderlyStop(string User, long Time);

/// <summary>A node; its state is <c>online</c>, <c>pending</c>, <c>offline</c>, <c>unclean</c> or <c>unknown</c>.</summary>
public sealed record MemberView(
    string Name, string State, bool IsStandby, bool IsInMaintenance, bool IsCoordinator, int Resources,
    IReadOnlyDictionary<string, string> Attributes, bool IsRemote = false)
{
    /// <summary>Whether the node still takes part in the cluster. An unclean node can be up.</summary>
    public bool IsUp { get; init; }

    /// <summary><c>member</c>, <c>remote</c> or <c>guest</c>.</summary>
    public string Kind { get => field ?? (IsRemote ? "remote" : "member"); init; }

    /// <summary>The member that holds the connection of a remote or guest node; null if there is none.</summary>
    public string? Owner { get; init; }
}

/// <summary>
/// A resource. Kinds: <c>primitive</c>, <c>fence-device</c>, <c>group</c>, <c>clone</c>, <c>promotable</c>, <c>bundle</c>. States:
/// <c>started</c>, <c>partial</c>, <c>pending</c>, <c>stopped</c>, <c>disabled</c>, <c>failed</c>, <c>blocked</c>,
/// <c>unknown</c>.
/// </summary>
public sealed record ResourceView(
    string Id, string Kind, string? Parent, string? Agent, string State, bool IsManaged, IReadOnlyList<string> Nodes,
    IReadOnlyList<string> Promoted)
{
    /// <summary>Those of <see cref="Nodes"/> that are lost and not fenced yet. It may still run there.</summary>
    public IReadOnlyList<string> UnknownOn { get; set; } = [];

    /// <summary>Those of <see cref="Nodes"/> on which an instance or a member has failed.</summary>
    public IReadOnlyList<string> FailedOn { get; set; } = [];
}

/// <summary>An entry of the fencing history. Its moment is the one just before the request.</summary>
public sealed record FencingView(
    string Moment, string Target, string Action, string State, string Client, string? Executor, string? Device, string? Reason,
    long Requested, long Completed)
{
    /// <summary><see cref="Reason"/> with its code and arguments; absent if only the text is known.</summary>
    public Message? ReasonDetail { get; init; }
}

/// <summary>All objects of the configuration; values that are named like secrets are masked.</summary>
public sealed record ConfigurationView(string Version, IReadOnlyList<ConfiguredObject> Objects);

/// <summary>An object: its kind and text in the language of <c>crm configure</c>, and the same taken apart.</summary>
public sealed record ConfiguredObject(
    string Id, string Kind, string Text, IReadOnlyDictionary<string, string> Attributes, IReadOnlyDictionary<string, string> Parameters,
    IReadOnlyDictionary<string, string> Meta, IReadOnlyList<string> Resources, IReadOnlyList<ConfiguredPart> Parts)
{
    /// <summary>The capacity that a node has, or that a resource needs.</summary>
    public IReadOnlyDictionary<string, string> Utilization { get; set; } = new Dictionary<string, string>(StringComparer.Ordinal);
}

/// <summary>An operation, rule, set, permission, recipient or fencing level, by its element. A rule has its <c>expression</c>.</summary>
public sealed record ConfiguredPart(string Kind, IReadOnlyDictionary<string, string> Attributes)
{
    /// <summary>The resources of a set.</summary>
    public IReadOnlyList<string> Resources { get; set; } = [];
}

/// <summary>An option of the cluster or a parameter of an agent, with its help. Without a value it is not set.</summary>
public sealed record SettingView(
    string Name, string Type, string? Default, string? Value, IReadOnlyList<string> Choices, bool IsRequired, bool IsSecret, string Help)
{
    /// <summary>The long description that an agent gives of its parameter.</summary>
    public string? Description { get; init; }
}

/// <summary>The cluster's properties, and the defaults of resources and operations.</summary>
public sealed record OptionsView(
    string Version, IReadOnlyList<SettingView> Properties, IReadOnlyList<SettingView> ResourceDefaults,
    IReadOnlyList<SettingView> OperationDefaults);

/// <summary>An agent that is installed on the node.</summary>
public sealed record AgentView(string Name, string Help, IReadOnlyList<SettingView> Parameters)
{
    /// <summary>The long description that the agent gives of itself.</summary>
    public string? Description { get; init; }

    /// <summary>The operations that the agent advises.</summary>
    public IReadOnlyList<AdvisedOperation> Operations { get; set; } = [];
}

/// <summary>An operation with the times that its agent advises. The role is <c>promoted</c>, <c>unpromoted</c> or null.</summary>
public sealed record AdvisedOperation(string Name, string? Interval, string? Timeout, string? Role);

/// <summary>Quorum and links as the node's ring sees them.</summary>
public sealed record NetworkView(
    string Transport, bool HasQuorum, uint Votes, uint VotesNeeded, uint VotesExpected, IReadOnlyList<VoterView> Voters,
    IReadOnlyList<LinkView> Links);

/// <summary>A member or the quorum device, with the votes that it casts now.</summary>
public sealed record VoterView(string Name, uint Votes, bool IsDevice);

/// <summary>A link to another node. Only knet measures; pings and their answers are counted since the ring's start.</summary>
public sealed record LinkView(
    string Peer, int Link, string Address, bool IsConnected, int Mtu, long? LatencyMicroseconds, long? Pings, long? PingsLost, long? Downs);

/// <summary>Something that has happened. The severity is <c>info</c>, <c>warning</c> or <c>error</c>.</summary>
public sealed record EventView(long Time, string Kind, string Severity, string Text, string? Node, string? Subject)
{
    /// <summary>The text with its code and arguments.</summary>
    public Message? Detail { get; init; }
}

/// <summary>The newest events of a span, oldest first, and since when anything is recorded.</summary>
public sealed record HistoryView(long RecordedSince, bool IsCut, IReadOnlyList<EventView> Events);

/// <summary>What differs between two moments: nodes and resources, and the lines of the configuration.</summary>
public sealed record DifferenceView(IReadOnlyList<StateDifference> States, string Configuration);

/// <summary>A node or resource before and after; without a side it did not exist then.</summary>
public sealed record StateDifference(string Kind, string Name, string? Before, string? After);

/// <summary>The answer of <c>mainstay explain</c>.</summary>
public sealed record WhyView(
    IReadOnlyList<string> Summary, IReadOnlyList<string> Why, IReadOnlyList<string> Changes, IReadOnlyList<ScoreView> Scores)
{
    /// <summary><see cref="Summary"/> with codes and arguments.</summary>
    public IReadOnlyList<Message> SummaryDetail { get; set; } = [];

    /// <summary><see cref="Why"/> with codes and arguments.</summary>
    public IReadOnlyList<Message> WhyDetail { get; set; } = [];

    /// <summary><see cref="Changes"/> with codes and arguments.</summary>
    public IReadOnlyList<Message> ChangesDetail { get; set; } = [];
}

/// <summary>The score of a resource on a node, and how it adds up.</summary>
public sealed record ScoreView(
    string Resource, string Kind, string Node, string? Score, bool IsChosen, string? Unavailable, IReadOnlyList<ScorePart> Parts)
{
    /// <summary><see cref="Unavailable"/> with its code and arguments.</summary>
    public Message? UnavailableDetail { get; init; }
}

/// <summary>One contribution to a score; its code and the id of its cause are for programs.</summary>
public sealed record ScorePart(string Change, string Code, string? Id, string Text)
{
    /// <summary><see cref="Change"/> with its code and arguments.</summary>
    public Message? ChangeDetail { get; init; }

    /// <summary><see cref="Text"/> with its code and arguments.</summary>
    public Message? Detail { get; init; }
}

/// <summary>Whether a rule holds for a node now.</summary>
public sealed record RuleMatch(string Node, bool Matches);
