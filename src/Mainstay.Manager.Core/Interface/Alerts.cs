namespace Mainstay.Manager.Core;

/// <summary>
/// An event for alert agents (spec/manager.md section 19). All members report node and fencing events. A resource event
/// is reported by the node that ran the action, and an attribute event by the node that wrote it to the CIB.
/// </summary>
public abstract record Alert : CoreOutput;

/// <summary>A node joined or left the ring.</summary>
/// <param name="NodeId">Its id; 0 for a remote or guest node.</param>
/// <param name="Node">Its name.</param>
/// <param name="IsMember">Whether the node joined.</param>
public sealed record NodeAlert(uint NodeId, string Node, bool IsMember) : Alert;

/// <summary>A fencing operation ended.</summary>
public sealed record FencingAlert(FencingEntry Entry) : Alert;

/// <summary>An action of a resource ended on this node, or a recurring one has a new result.</summary>
public sealed record ResourceAlert : Alert
{
    /// <summary>This node, or the remote node on which the action ran.</summary>
    public required string Node { get; init; }

    /// <summary>Resource id.</summary>
    public required string Resource { get; init; }

    /// <summary>Action name.</summary>
    public required string Task { get; init; }

    /// <summary>0, or milliseconds between runs.</summary>
    public long IntervalMs { get; init; }

    /// <summary>OCF exit code; of a cancelled recurring action the last one it had.</summary>
    public int ExitCode { get; init; }

    /// <summary>The exit code the cluster expected.</summary>
    public int ExpectedCode { get; init; }

    /// <summary>Execution status (the numbers of <c>op-status</c>).</summary>
    public int Status { get; init; }

    /// <summary>Run time in milliseconds.</summary>
    public int ExecTimeMs { get; init; }
}

/// <summary>The CIB shows a new value of a node attribute.</summary>
/// <param name="NodeId">Id of the attribute's node.</param>
/// <param name="Node">Its name.</param>
/// <param name="Name">Attribute name.</param>
/// <param name="Value">Its value; null if it was deleted.</param>
public sealed record AttributeAlert(uint NodeId, string Node, string Name, string? Value) : Alert;

/// <summary>The alerts to follow from now on.</summary>
/// <param name="Configuration">
/// The whole configuration, because alerts may refer to any part of it; null if it has no alerts.
/// </param>
public sealed record ConfigureAlerts(string? Configuration) : CoreOutput;
