using Mainstay.Operations.Cluster;

namespace Mainstay.Operations.Guided;

/// <summary>What <c>cluster create</c> is asked for.</summary>
public sealed record ClusterWish(SetupPlan Plan, SetupChoices Choices)
{
    /// <summary>A further host that decides a tie, or null.</summary>
    public string? Arbiter { get; init; }

    /// <summary>How the other hosts are introduced.</summary>
    public HostAccess Access { get; init; } = new();
}
