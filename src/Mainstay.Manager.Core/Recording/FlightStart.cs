namespace Mainstay.Manager.Core;

/// <summary>
/// Where a recording begins, and all that the core's future depends on there beside the inputs: a replay starts from the same state as the
/// live core had.
/// </summary>
public sealed record FlightStart
{
    /// <summary>Version of the core that runs here.</summary>
    public static string PresentVersion { get; } = typeof(FlightStart).Assembly.GetName().Version?.ToString(3) ?? "0.0.0";

    /// <summary>Version of Mainstay that made the recording; another one may decide differently.</summary>
    public required string Version { get; init; }

    /// <summary>The protocol that the core spoke with the other managers; null in recordings of release 0.2.0.</summary>
    public int? Protocol { get; init; }

    /// <summary>Who the core is.</summary>
    public required ManagerIdentity Identity { get; init; }

    /// <summary>The ring's node list.</summary>
    public required IReadOnlyList<ListedNode> Nodes { get; init; }

    /// <summary>What was on the node's disk; null where there was nothing.</summary>
    public StoredConfiguration? Stored { get; init; }

    /// <summary>Milliseconds since 1970 (UTC).</summary>
    public long WallMs { get; init; }

    /// <summary>Inputs handled by this core before.</summary>
    public long Position { get; init; }

    /// <summary>Inputs before this place that are in no recording, because the disk did not keep up or refused them.</summary>
    public long Lost { get; init; }

    /// <summary>What the core has come to know since it was made (<see cref="Checkpoint"/>); null for a new one.</summary>
    public IDictionary<string, string[]>? Fields { get; init; }
}
