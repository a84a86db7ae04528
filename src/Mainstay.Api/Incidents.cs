using System.ComponentModel;
using Mainstay.Reports;

namespace Mainstay.Api;

/// <summary>The failures that one node has recorded. All times are milliseconds since 1970, by its clock.</summary>
public sealed record IncidentList(
    [property: Description("The name of the cluster.")] string Cluster,
    [property: Description("The node whose recording was read.")] string Node,
    [property: Description("The beginning of the time that was searched.")] long Since,
    [property: Description("The incidents, the newest first.")] IReadOnlyList<IncidentView> Incidents,
    [property: Description("Warnings about times for which the recording cannot tell.")]
    IReadOnlyList<ApiReport> Reports);

/// <summary>One failure, and what the cluster did about it.</summary>
public sealed record IncidentView(
    [property: Description("'node-lost', 'manager-lost', 'resource-failed', 'fencing' or 'quorum-lost'.")] string Kind,
    [property: Description("'recovered', 'closed', 'open' or 'unknown'.")] string State,
    [property: Description("The node that failed, or on which a resource failed.")] string Node,
    [property: Description("The event with which the cluster noticed the failure.")] Message Cause,
    [property: Description("When the cluster noticed the failure, in milliseconds since 1970.")] long Detected,
    [property: Description("For a lost node, the time of its manager's last message; otherwise null.")]
    long? LastHeard,
    [property: Description("The attempts to fence.")] IReadOnlyList<IncidentFencing> Fencing,
    [property: Description("The resources that were interrupted.")] IReadOnlyList<ServiceOutage> Outages,
    [property: Description("Further failures during the recovery. Each is listed once.")]
    IReadOnlyList<Message> Setbacks)
{
    /// <summary>The failures of a resource that has failed repeatedly. The other members describe the latest.</summary>
    [Description("The failures of a resource that has failed repeatedly; otherwise null. The other members describe the latest.")]
    public IncidentRepeats? Repeats { get; init; }
}

/// <summary>The failures of one resource that have followed each other within an hour.</summary>
public sealed record IncidentRepeats(
    [property: Description("How often the resource has failed.")] int Count,
    [property: Description("When the cluster noticed the first failure, in milliseconds since 1970.")] long FirstDetected,
    [property: Description("Each failure by itself, the newest first.")] IReadOnlyList<IncidentView> Failures);

/// <summary>An attempt to fence a node.</summary>
public sealed record IncidentFencing(
    [property: Description("When it was asked for; null if the recording has no request.")] long? Requested,
    [property: Description("When it ended; null if the recording has no end.")] long? Ended,
    [property: Description("'succeeded', 'failed', 'withdrawn' or 'unknown'.")] string Outcome,
    [property: Description("Its last event.")] Message Detail)
{
    /// <summary>Who has declared the node to be off; null for a real fencing.</summary>
    [Description("Who declared the node to be off: a program, or api: and a user. It is null for a real fencing.")]
    public string? ConfirmedBy => Detail.Arguments.Any(argument => argument.Message?.Code == "event-fencing-by-human")
        ? Detail.ValueOf("client")
        : null;
}

/// <summary>The time in which a resource was not known to run on any node.</summary>
public sealed record ServiceOutage(
    [property: Description("The primitive.")] string Resource,
    [property: Description("Whether it is about the promoted role only.")] bool IsPromoted,
    [property: Description("The node on which it ran or failed.")] string From,
    [property: Description("When the cluster noticed the failure, or had stopped the resource.")] long Began,
    [property: Description("The node on which it runs again; null if the recording has none.")] string? To,
    [property: Description("The time until it ran again; null if it does not, or if the recording cannot tell.")]
    long? DurationMs)
{
    /// <summary>Whether the resource was deleted before it ran again.</summary>
    [Description("Whether the resource was deleted before it ran again.")]
    public bool IsDeleted { get; init; }

    /// <summary>Whether the resource was disabled before it ran again.</summary>
    [Description("Whether an administrator disabled the resource before it ran again.")]
    public bool IsDisabled { get; init; }
}

/// <summary>The values of <see cref="IncidentView.Kind"/>.</summary>
public static class IncidentKinds
{
    /// <summary>A node left the ring unexpectedly.</summary>
    public const string NodeLost = "node-lost";

    /// <summary>The manager of a node ended, or lost its ring daemon.</summary>
    public const string ManagerLost = "manager-lost";

    /// <summary>An operation of a resource failed.</summary>
    public const string ResourceFailed = "resource-failed";

    /// <summary>A node was fenced without an earlier failure, for example by an administrator.</summary>
    public const string Fencing = "fencing";

    /// <summary>The partition lost its quorum, although no node had left.</summary>
    public const string QuorumLost = "quorum-lost";
}

/// <summary>The values of <see cref="IncidentView.State"/>.</summary>
public static class IncidentStates
{
    /// <summary>All interrupted resources ran again.</summary>
    public const string Recovered = "recovered";

    /// <summary>An interrupted resource was deleted or disabled. All others ran again.</summary>
    public const string Closed = "closed";

    /// <summary>At the end of the recording, the cluster was still at work or a resource did not run.</summary>
    public const string Open = "open";

    /// <summary>The node did not see the end.</summary>
    public const string Unknown = "unknown";
}
