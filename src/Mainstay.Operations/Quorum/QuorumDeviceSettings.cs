namespace Mainstay.Operations.Quorum;

/// <summary>Options of a quorum device, by the names in corosync.conf. An empty value removes its option.</summary>
public sealed record QuorumDeviceSettings
{
    /// <summary>The options that every model has.</summary>
    public Dictionary<string, string> Generic { get; init; } = new(StringComparer.Ordinal);

    /// <summary>The options of the model.</summary>
    public Dictionary<string, string> Model { get; init; } = new(StringComparer.Ordinal);

    /// <summary>The options of the heuristics.</summary>
    public Dictionary<string, string> Heuristics { get; init; } = new(StringComparer.Ordinal);
}
