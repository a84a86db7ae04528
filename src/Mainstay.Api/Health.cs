using System.ComponentModel;
using System.Text.Json.Serialization;
using Mainstay.Reports;

namespace Mainstay.Api;

/// <summary>How grave a finding is.</summary>
[JsonConverter(typeof(KebabCaseEnumConverter<HealthSeverity>))]
public enum HealthSeverity
{
    /// <summary>Everything was checked, and nothing is wrong. Only a verdict has this value.</summary>
    Ok,

    /// <summary>The administrator should know it. It does not change the verdict.</summary>
    Notice,

    /// <summary>The services run, but they might not survive a failure.</summary>
    Warning,

    /// <summary>Something could not be checked.</summary>
    Unknown,

    /// <summary>A service is down, or the cluster cannot do its work.</summary>
    Critical,
}

/// <summary>The part of the cluster that a finding is about.</summary>
[JsonConverter(typeof(KebabCaseEnumConverter<HealthArea>))]
public enum HealthArea
{
    /// <summary>The cluster as a whole: quorum, the scheduler and the cluster properties.</summary>
    Cluster,

    /// <summary>The state of a node.</summary>
    Node,

    /// <summary>The state of a resource.</summary>
    Service,

    /// <summary>What the loss of a node would do.</summary>
    Resilience,

    /// <summary>The quorum device and its arbiter.</summary>
    QuorumDevice,

    /// <summary>The links of the ring.</summary>
    Link,

    /// <summary>Fence devices and watchdogs.</summary>
    Fencing,

    /// <summary>Agents, systemd units and secrets.</summary>
    Agent,

    /// <summary>Mainstay's daemons on a host.</summary>
    Daemon,

    /// <summary>The installed versions.</summary>
    Version,

    /// <summary>corosync.conf and the key of the ring.</summary>
    Configuration,

    /// <summary>Disk space.</summary>
    Disk,

    /// <summary>The clocks of the hosts.</summary>
    Clock,

    /// <summary>The certificates of the node agents.</summary>
    Certificate,

    /// <summary>The inspection of the hosts.</summary>
    Inspection,
}

/// <summary>Something that is wrong with the cluster, or that could not be checked.</summary>
public sealed record HealthFinding(
    [property: Description("The kind of the finding.")] string Code,
    [property: Description("How grave the finding is.")] HealthSeverity Severity,
    [property: Description("The part of the cluster that it is about.")] HealthArea Area,
    [property: Description("What is wrong.")] Message Summary)
{
    /// <summary>The node that it is about.</summary>
    [Description("The node that it is about.")]
    public string? Node { get; init; }

    /// <summary>The resource or fence device that it is about.</summary>
    [Description("The resource or fence device that it is about.")]
    public string? Resource { get; init; }

    /// <summary>What else it is about, such as a link, an agent or a folder.</summary>
    [Description("What else the finding is about, such as a link, an agent or a folder.")]
    public string? Subject { get; init; }

    /// <summary>The facts behind the summary.</summary>
    [Description("The facts behind the summary.")]
    public IReadOnlyList<Message> Evidence { get; set; } = [];

    /// <summary>The earliest time at which it is known to have held, in milliseconds since 1970.</summary>
    [Description("The earliest time at which the finding is known to have held, in milliseconds since 1970.")]
    public long? Since { get; init; }

    /// <summary>The command that fixes it, or that shows its cause.</summary>
    [Description("The command that fixes the finding, or that shows its cause. Capitals stand for your own values.")]
    public required string Command { get; init; }

    /// <summary>The command as a step of a change. It is null unless the API can run the command as it stands.</summary>
    [Description("The command as a step of a change. It is absent unless the API can run the command as it stands.")]
    public ChangeStep? Step { get; init; }

    /// <summary>Why and how long the finding is accepted. An accepted finding is a notice.</summary>
    [Description("Why and how long an administrator has accepted the finding. An accepted finding is a notice.")]
    public FindingAcceptance? Accepted { get; init; }

    /// <summary>The same finding has the same key in every report.</summary>
    [Description("The same finding has the same key in every report.")]
    public string Key => $"{Code}/{Node}/{Resource}/{Subject}";
}

/// <summary>How a node would be fenced now.</summary>
public sealed record NodeFencingView(
    [property: Description("The node.")] string Node,
    [property: Description("Null if that is unknown.")] bool? CanBeFenced,
    [property: Description("The ids of the devices, or 'watchdog'.")] IReadOnlyList<string> Means,
    [property: Description("The last real fencing, in milliseconds since 1970.")] long? ProvenAt)
{
    /// <summary>The devices that this fencing has proven; null if they are unknown.</summary>
    [Description("The devices that the last real fencing has proven, or 'watchdog'. It is absent if they are unknown.")]
    public IReadOnlyList<string>? ProvenBy { get; init; }
}

/// <summary>The health of a cluster.</summary>
public sealed record HealthReport(
    [property: Description("Critical, else warning, else unknown, else ok.")] HealthSeverity Verdict,
    [property: Description("The findings, the gravest first.")] IReadOnlyList<HealthFinding> Findings,
    [property: Description("One entry for each node that is online, if fencing is enabled.")]
    IReadOnlyList<NodeFencingView> Fencing,
    [property: Description("When the hosts were inspected, in milliseconds since 1970.")] long? InspectedAt)
{
    /// <summary>How long a failover would take. It is null for a file, a single node, or without an inspection.</summary>
    [Description("How long a failover would take. It is absent for a single node, and without a current inspection.")]
    public FailoverEstimate? Failover { get; init; }

    /// <summary>The root cause, its consequence and the ways out. It is null unless the verdict is critical.</summary>
    [Description("The root cause, its consequence and the ways out. It is absent unless the verdict is critical.")]
    public Emergency? Emergency { get; init; }

    /// <summary>One entry for each enabled primitive and each node that may have to run it.</summary>
    [Description("One entry for each enabled primitive and each node that may have to run it.")]
    public IReadOnlyList<ReadinessView> Readiness { get; set; } = [];

    /// <summary>The replicated databases. It is null if there is none.</summary>
    [Description("The replicated databases. It is absent if there is none.")]
    public IReadOnlyList<DatabaseView>? Databases { get; init; }

    /// <summary>The replicated volumes. It is null if there is none.</summary>
    [Description("The replicated volumes. It is absent if there is none.")]
    public IReadOnlyList<VolumeView>? Volumes { get; init; }

    /// <summary>Whether all services run that are not switched off. It is null from earlier releases.</summary>
    [Description("Whether all services run that are not switched off. It is absent from earlier releases.")]
    public Conclusion? Runs { get; init; }

    /// <summary>Whether they would survive the loss of any one node. It is null from earlier releases.</summary>
    [Description("Whether they would survive the loss of any one node, with their data. It is absent from earlier releases.")]
    public Conclusion? Survives { get; init; }

    /// <summary>The two answers for each service, in the order of the configuration.</summary>
    [Description("The two answers for each service, in the order of the configuration.")]
    public IReadOnlyList<ServiceVerdict> Services { get; set; } = [];

    /// <summary>What the verdict does not cover. Each entry is a phrase for a list.</summary>
    [Description("What the verdict does not cover. Each entry is a phrase for a list.")]
    public IReadOnlyList<Message> NotChecked { get; set; } = [];
}
