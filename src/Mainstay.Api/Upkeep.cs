using System.Text.Json.Serialization;
using Mainstay.Reports;

namespace Mainstay.Api;

/// <summary>The latest rolling work or drill.</summary>
/// <param name="Command">The command that began it.</param>
/// <param name="State">
/// <c>running</c>, <c>aborting</c>, <c>stopped</c>, <c>interrupted</c>, <c>finished</c>, <c>aborted</c> or <c>unknown</c>.
/// </param>
/// <param name="Began">In milliseconds since 1970.</param>
/// <param name="Nodes">The nodes, in their order.</param>
/// <param name="Steps">The steps on each node.</param>
/// <param name="NodesDone">How many nodes are done.</param>
/// <param name="StepsDone">How many steps are done on the next node.</param>
/// <param name="Results">What a drill has measured.</param>
/// <param name="Problem">Why the work has stopped.</param>
public sealed record RoutineProgress(
    string Command,
    string State,
    long Began,
    IReadOnlyList<string> Nodes,
    IReadOnlyList<Message> Steps,
    int NodesDone,
    int StepsDone,
    IReadOnlyList<Message> Results,
    string? Problem);

/// <summary>A backup to be made.</summary>
/// <param name="Passphrase">The passphrase that encrypts it.</param>
/// <param name="Include">Further files and folders to save from each node.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record BackupRequest(string Passphrase, IReadOnlyList<string>? Include = null)
{
    /// <summary>Whether to leave out the nodes that do not answer.</summary>
    public bool? SkipOffline { get; init; }
}

/// <summary>A file that the node has made for the caller. The node keeps no copy.</summary>
/// <param name="FileName">A name for it.</param>
/// <param name="Content">Its bytes in base64.</param>
/// <param name="Reports">Warnings about what it lacks.</param>
public sealed record ArchiveView(string FileName, string Content, IReadOnlyList<ApiReport> Reports);

/// <summary>What every node must have for a planned service.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record HostCheckRequest(IReadOnlyList<HostNeed> Needs);

/// <summary>One thing that a node must have.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record HostNeed(HostNeedKind Kind, string Subject);

/// <summary>What the subject of a <see cref="HostNeed"/> is.</summary>
[JsonConverter(typeof(KebabCaseEnumConverter<HostNeedKind>))]
public enum HostNeedKind
{
    /// <summary>A file, folder or device that must exist.</summary>
    Path,

    /// <summary>Programs, separated by blanks, of which one must be installed.</summary>
    Program,

    /// <summary>An address that must lie in one of the node's networks, and that the node must not have yet.</summary>
    FreeAddress,

    /// <summary>A systemd unit that must not start at boot.</summary>
    NotAtBoot,

    /// <summary>A mount point that must not be in /etc/fstab.</summary>
    NotInFstab,
}

/// <summary>Whether a node has what it needs. That is null if the node cannot tell, or does not answer.</summary>
public sealed record HostCheckResult(string Node, bool? IsMet, Message Finding);

/// <summary>Somebody has taken note of an incident, or of all incidents up to a time.</summary>
/// <param name="Observer">The node in whose list the incident was.</param>
/// <param name="Detected">The incident's time in that list.</param>
/// <param name="Node">The incident's node. Null stands for all incidents up to that time.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record IncidentAcknowledgement(string Observer, long Detected, string? Node = null)
{
    /// <summary>How many days after an incident its acknowledgement is forgotten.</summary>
    public const int LifetimeDays = 90;

    // Each node notices a failure at its own moment, and by its own clock.
    private const long OtherObserverToleranceMs = 3000;

    /// <summary>Who has acknowledged it. A request leaves this out.</summary>
    public string? User { get; init; }

    /// <summary>Whether this covers an incident in the list of a node.</summary>
    public bool Covers(IncidentView incident, string observer)
    {
        var tolerance = observer == Observer ? 0 : OtherObserverToleranceMs;
        if (Node is null) return incident.Detected <= Detected + tolerance;
        return incident.Node == Node && Math.Abs(incident.Detected - Detected) <= tolerance;
    }
}
