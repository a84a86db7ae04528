namespace Mainstay.Manager.Core;

/// <summary>
/// The state of the core at the start of a recording. It lets a replay begin in the same state as the live core.
/// </summary>
public sealed record FlightStart
{
    /// <summary>Version of the core that runs here.</summary>
    public static string PresentVersion { get; } = typeof(FlightStart).Assembly.GetName().Version?.ToString(3) ?? "0.0.0";

    /// <summary>Version of Mainstay that made the recording; another one may decide differently.</summary>
    public required string Version { get; init; }

    /// <summary>The protocol that the core spoke with the other managers; null in recordings of release 0.2.0.</summary>
    public int? Protocol { get; init; }

    /// <summary>The identity of the recorded manager.</summary>
    public required ManagerIdentity Identity { get; init; }

    /// <summary>The ring's node list.</summary>
    public required IReadOnlyList<ListedNode> Nodes { get; init; }

    /// <summary>The configuration on the node's disk; null if there was none.</summary>
    public StoredConfiguration? Stored { get; init; }

    /// <summary>Milliseconds since 1970 (UTC).</summary>
    public long WallMs { get; init; }

    /// <summary>Inputs handled by this core before.</summary>
    public long Position { get; init; }

    /// <summary>The number of earlier inputs that were not recorded, because the disk was too slow or failed.</summary>
    public long Lost { get; init; }

    /// <summary>The saved fields of the core (<see cref="Checkpoint"/>); null for a new core.</summary>
    public IDictionary<string, string[]>? Fields { get; init; }
}
