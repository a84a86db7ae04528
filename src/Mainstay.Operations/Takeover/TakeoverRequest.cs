namespace Mainstay.Operations.Takeover;

/// <summary>What an administrator asks of a takeover.</summary>
/// <param name="Target">The stack that runs at the end.</param>
/// <param name="Timeout">The limit for each wait and for each command on a node.</param>
public sealed record TakeoverRequest(ClusterStack Target, TimeSpan Timeout)
{
    /// <summary>Whether a resumed takeover ends although services are missing or would be moved.</summary>
    public bool AcceptsChanges { get; init; }

    /// <summary>Whether quorum is enough for the managers to start, even if a vote is missing.</summary>
    public bool MayLackVotes { get; init; }

    /// <summary>Whether the node agent runs only where pcsd ran, and the nodes are not introduced to each other.</summary>
    public bool SkipsNodeAgent { get; init; }

    /// <summary>The nodes that the administrator declares powered off.</summary>
    public IReadOnlyList<string> Without { get; init; } = [];

    /// <summary>The file of Mainstay's package on this host.</summary>
    public string? Package { get; init; }

    /// <summary>The command that is given a node's name and a command line, and runs the line there as root.</summary>
    public string? RemoteShell { get; init; }
}
