using System.ComponentModel;
using System.Text.Json.Serialization;
using Mainstay.Reports;

namespace Mainstay.Api;

/// <summary>Whether a database works, and whether it would survive the loss of its primary.</summary>
[JsonConverter(typeof(KebabCaseEnumConverter<DatabaseCondition>))]
public enum DatabaseCondition
{
    /// <summary>The state cannot be read.</summary>
    Unknown,

    /// <summary>The primary accepts writes, and a standby could take over.</summary>
    Protected,

    /// <summary>The primary accepts writes, but no standby could take over.</summary>
    Degraded,

    /// <summary>The commits of the primary wait, because no standby can store them.</summary>
    Blocked,

    /// <summary>A node with a complete copy can be promoted, or is being promoted.</summary>
    Electing,

    /// <summary>No present copy is known to be complete, so nobody is promoted.</summary>
    Waiting,

    /// <summary>The resource is disabled.</summary>
    Disabled,
}

/// <summary>What a node does with its copy of a database.</summary>
[JsonConverter(typeof(KebabCaseEnumConverter<CopyActivity>))]
public enum CopyActivity
{
    /// <summary>The node is not online.</summary>
    Offline,

    /// <summary>The server does not run.</summary>
    Stopped,

    /// <summary>The server starts or recovers.</summary>
    Starting,

    /// <summary>The server is read-only, and is not connected to a primary.</summary>
    Waiting,

    /// <summary>The server replicates, and its lag is above the limit.</summary>
    CatchingUp,

    /// <summary>The server replicates, and has caught up.</summary>
    Replicating,

    /// <summary>The node is being promoted.</summary>
    Promoting,

    /// <summary>The server accepts writes.</summary>
    Serving,

    /// <summary>The copy waits for a rewind or a replacement.</summary>
    Queued,

    /// <summary>The node undoes changes that the primary lacks.</summary>
    Rewinding,

    /// <summary>The node copies the primary's data.</summary>
    Copying,

    /// <summary>The copy waits for an administrator's decision.</summary>
    Held,

    /// <summary>The server does not start, or does not answer.</summary>
    Failing,
}

/// <summary>A replicated database of Mainstay's own agents.</summary>
public sealed record DatabaseView(
    [property: Description("The name of the database, which is the id of its primitive.")] string Name,
    [property: Description("PostgreSQL, MariaDB or MySQL.")] string Engine,
    [property: Description("synchronous, strict or asynchronous.")] string Replication,
    [property: Description("Whether it works, and whether a failover is possible.")] DatabaseCondition Condition,
    [property: Description("The condition with its reason, and what a failover could lose.")] Message Verdict,
    [property: Description("One entry for each node that may run it.")] IReadOnlyList<DatabaseCopyView> Copies)
{
    /// <summary>The node that accepts writes.</summary>
    [Description("The node that accepts writes. It is absent if there is none.")]
    public string? Primary { get; init; }

    /// <summary>The nodes whose return would end the condition <c>waiting</c>.</summary>
    [Description("The nodes for which the cluster waits before it promotes one.")]
    public IReadOnlyList<string> WaitsFor { get; set; } = [];

    /// <summary>Whether a failover would keep each acknowledged commit.</summary>
    [Description("Whether a failover would keep each acknowledged commit. It is absent if that is unknown, or no failover is possible.")]
    public bool? LosesNoCommit { get; init; }

    /// <summary>The timeline of PostgreSQL's primary.</summary>
    [Description("The timeline of PostgreSQL's primary.")]
    public long? Timeline { get; init; }

    /// <summary>Whether a standby could take over now.</summary>
    [Description("Whether a standby could take over now.")]
    public bool CanFailOver => Condition == DatabaseCondition.Protected;
}

/// <summary>One node's copy of a database.</summary>
public sealed record DatabaseCopyView(
    [property: Description("The name of the node.")] string Node,
    [property: Description("What the node does with its copy.")] CopyActivity Activity,
    [property: Description("Whether the node is a standby that may be promoted by a failover.")] bool IsCandidate)
{
    /// <summary>The age of the oldest change that the standby has not applied.</summary>
    [Description("The age of the oldest change that the standby has not applied, rounded down to 0, 3, 10, 30, 60 seconds and so on.")]
    public int? LagSeconds { get; init; }

    /// <summary>How many bytes of log the standby has not applied.</summary>
    [Description("How many bytes of log the standby had not applied at the last check, which is about ten seconds old at most.")]
    public long? LagBytes { get; init; }

    /// <summary>What the last check of the server has found.</summary>
    [Description("What the last check of the server has found, such as an unsafe table or a failing archiver.")]
    public IReadOnlyList<Message> Concerns { get; set; } = [];

    /// <summary>Why the server has to be restarted.</summary>
    [Description("Why the server has to be restarted. It is absent if no restart is pending.")]
    public Message? PendingRestart { get; init; }

    /// <summary>Whether the node has data with which a forced promotion could succeed.</summary>
    [Description("Whether the node has a running copy, so that 'database promote --accept-data-loss' could help.")]
    public bool CanBeForced => Activity
        is not (CopyActivity.Offline or CopyActivity.Stopped or CopyActivity.Failing or CopyActivity.Copying or CopyActivity.Rewinding);

    /// <summary>How much of a new copy has arrived.</summary>
    [Description("How much of a new copy has arrived.")]
    public int? Percent { get; init; }

    /// <summary>Why the node does not get on.</summary>
    [Description("Why the node does not get on.")]
    public Message? Problem { get; init; }

    /// <summary>How often the server has recently ended unexpectedly.</summary>
    [Description("How often the server has ended unexpectedly. The count ends after ten minutes without a crash.")]
    public int Crashes { get; init; }
}
