using Mainstay.Operations.Records;

namespace Mainstay.Operations.Routines;

/// <summary>What an administrator asks for.</summary>
/// <param name="Kind">What happens to each node.</param>
/// <param name="Nodes">The nodes; none means all.</param>
public sealed record RoutineRequest(RoutineKind Kind, IReadOnlyList<string> Nodes)
{
    /// <summary>The shell command of <see cref="RoutineKind.Run"/>.</summary>
    public string? Command { get; init; }

    /// <summary>How long one wait may take; null means 30 minutes.</summary>
    public TimeSpan? Limit { get; init; }

    /// <summary>Whether services move back after each node.</summary>
    public bool ReturnsServices { get; init; }

    /// <summary>Whether critical findings and predicted outages are accepted. The loss of quorum never is.</summary>
    public bool Force { get; init; }

    /// <summary>Whether nobody would read a warning, so that a minor finding is a refusal too.</summary>
    public bool IsUnattended { get; init; }

    /// <summary>The service of a failover drill.</summary>
    public string? Service { get; init; }

    /// <summary>The address and TCP port that a failover drill probes.</summary>
    public string? Probe { get; init; }
}
