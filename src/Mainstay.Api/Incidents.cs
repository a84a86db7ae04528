using Mainstay.Reports;

namespace Mainstay.Api;

/// <summary>The failures that one node has recorded. All times are milliseconds since 1970, by its clock.</summary>
/// <param name="Cluster">The name of the cluster.</param>
/// <param name="Node">The node whose recording was read.</param>
/// <param name="Since">The beginning of the time that was searched.</param>
/// <param name="Incidents">The incidents, the newest first.</param>
/// <param name="Reports">Warnings about times for which the recording cannot tell.</param>
public sealed record IncidentList(
    string Cluster, string Node, long Since, IReadOnlyList<IncidentView> Incidents, IReadOnlyList<ApiReport> Reports);

/// <summary>One failure, and what the cluster did about it.</summary>
/// <param name="Kind">One of <see cref="IncidentKinds"/>.</param>
/// <param name="State">One of <see cref="IncidentStates"/>.</param>
/// <param name="Node">The node that failed, or on which a resource failed.</param>
/// <param name="Cause">The event with which the cluster noticed the failure.</param>
/// <param name="Detected">The time of that event. No recording has the time of the failure itself.</param>
/// <param name="LastHeard">For a lost node, the time of its manager's last message; otherwise null.</param>
/// <param name="Fencing">The attempts to fence.</param>
/// <param name="Outages">The resources that were interrupted.</param>
/// <param name="Setbacks">Further failures during the recovery. Each is listed once.</param>
public sealed record IncidentView(
    string Kind,
    string State,
    string Node,
    Message Cause,
    long Detected,
    long? LastHeard,
    IReadOnlyList<IncidentFencing> Fencing,
    IReadOnlyList<ServiceOutage> Outages,
    IReadOnlyList<Message> Setbacks);

/// <summary>An attempt to fence a node.</summary>
/// <param name="Requested">When it was asked for; null if the recording has no request.</param>
/// <param name="Ended">When it ended; null if the recording has no end.</param>
/// <param name="Outcome"><c>succeeded</c>, <c>failed</c>, <c>withdrawn</c> or <c>unknown</c>.</param>
/// <param name="Detail">Its last event.</param>
public sealed record IncidentFencing(long? Requested, long? Ended, string Outcome, Message Detail);

/// <summary>The time in which a resource was not known to run on any node.</summary>
/// <param name="Resource">The primitive.</param>
/// <param name="IsPromoted">Whether it is about the promoted role only.</param>
/// <param name="From">The node on which it ran or failed.</param>
/// <param name="Began">When the cluster noticed the failure, or had stopped the resource.</param>
/// <param name="To">The node on which it runs again; null if the recording has none.</param>
/// <param name="DurationMs">The time until it ran again; null if it does not, or if the recording cannot tell.</param>
public sealed record ServiceOutage(
    string Resource, bool IsPromoted, string From, long Began, string? To, long? DurationMs)
{
    /// <summary>Whether the resource was deleted before it ran again.</summary>
    public bool IsDeleted { get; init; }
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

    /// <summary>An interrupted resource was deleted. All others ran again.</summary>
    public const string Closed = "closed";

    /// <summary>At the end of the recording, the cluster was still at work or a resource did not run.</summary>
    public const string Open = "open";

    /// <summary>The node did not see the end.</summary>
    public const string Unknown = "unknown";
}
