using Mainstay.Operations.Cluster;

namespace Mainstay.Operations.Guided;

/// <summary>What <c>cluster create</c> is asked for.</summary>
public sealed record ClusterWish(SetupPlan Plan, SetupChoices Choices)
{
    /// <summary>A further host that decides a tie, or null.</summary>
    public string? Arbiter { get; init; }

    /// <summary>Whether the invitations of other hosts are fetched through ssh.</summary>
    public bool UsesSsh { get; init; } = true;

    /// <summary>Whether the command asks for the password of hacluster before it asks for invitations.</summary>
    public bool AsksForPassword { get; init; }

    /// <summary>The shell command that replaces <c>ssh</c>, or null.</summary>
    public string? RemoteShell { get; init; }
}
