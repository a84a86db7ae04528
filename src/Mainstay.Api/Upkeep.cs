using System.ComponentModel;
using System.Text.Json.Serialization;
using Mainstay.Reports;

namespace Mainstay.Api;

/// <summary>The latest rolling work or drill.</summary>
public sealed record RoutineProgress(
    [property: Description("The command that began it.")] string Command,
    [property: Description("'running', 'aborting', 'stopped', 'interrupted', 'finished', 'aborted' or 'unknown'.")]
    string State,
    [property: Description("When the work began, in milliseconds since 1970.")] long Began,
    [property: Description("The nodes, in their order.")] IReadOnlyList<string> Nodes,
    [property: Description("The steps on each node.")] IReadOnlyList<Message> Steps,
    [property: Description("How many nodes are done.")] int NodesDone,
    [property: Description("How many steps are done on the next node.")] int StepsDone,
    [property: Description("What a drill has measured.")] IReadOnlyList<Message> Results,
    [property: Description("Why the work has stopped.")] string? Problem);

/// <summary>A backup to be made.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record BackupRequest(
    [property: Description("The passphrase that encrypts it.")] string Passphrase,
    [property: Description("Further files and folders to save from each node.")] IReadOnlyList<string>? Include = null)
{
    /// <summary>Whether to leave out the nodes that do not answer.</summary>
    [Description("Whether to leave out the nodes that do not answer.")]
    public bool? SkipOffline { get; init; }
}

/// <summary>A file that the node has made for the caller. The node keeps no copy.</summary>
public sealed record ArchiveView(
    [property: Description("A name for it.")] string FileName,
    [property: Description("Its bytes in base64.")] string Content,
    [property: Description("Warnings about what it lacks.")] IReadOnlyList<ApiReport> Reports);

/// <summary>What every node must have for a planned service.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record HostCheckRequest(
    [property: Description("What every node must have.")] IReadOnlyList<HostNeed> Needs);

/// <summary>One thing that a node must have.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record HostNeed(
    [property: Description("What the subject is.")] HostNeedKind Kind,
    [property: Description("The path, programs, address, unit or mount point.")] string Subject);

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
public sealed record HostCheckResult(
    [property: Description("The node.")] string Node,
    [property: Description("Whether the node has what it needs; null if that is unknown.")] bool? IsMet,
    [property: Description("What the node has found.")] Message Finding);

/// <summary>Somebody has taken note of an incident, or of all incidents up to a time.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record IncidentAcknowledgement(
    [property: Description("The node in whose list the incident was.")] string Observer,
    [property: Description("The incident's time in that list.")] long Detected,
    [property: Description("The incident's node. Null stands for all incidents up to that time.")] string? Node = null)
{
    /// <summary>How many days after an incident its acknowledgement is forgotten.</summary>
    public const int LifetimeDays = 90;

    // Each node notices a failure at its own moment, and by its own clock.
    private const long OtherObserverToleranceMs = 3000;

    /// <summary>Who has acknowledged it. A request leaves this out.</summary>
    [Description("Who has acknowledged it. A request leaves this out.")]
    public string? User { get; init; }

    /// <summary>Whether this covers an incident in the list of a node.</summary>
    public bool Covers(IncidentView incident, string observer)
    {
        var tolerance = observer == Observer ? 0 : OtherObserverToleranceMs;
        if (Node is null) return incident.Detected <= Detected + tolerance;
        return incident.Node == Node && Math.Abs(incident.Detected - Detected) <= tolerance;
    }
}
