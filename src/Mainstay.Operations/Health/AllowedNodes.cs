using Mainstay.Scheduler;

namespace Mainstay.Operations.Health;

/// <summary>Says on which nodes the location constraints let a resource run.</summary>
internal sealed class AllowedNodes(ClusterState state)
{
    private readonly bool _isSymmetric = state.Options.Values!.Boolean("symmetric-cluster");

    private readonly ILookup<(ClusterResource, ClusterNode), int> _scores = state.LocationScores
        .Where(score => score.Role != Role.Promoted)
        .ToLookup(score => (ResourceFamily.TopOf(score.Resource), score.Node), score => score.Score);

    /// <summary>Only a member can run the connection or the machine of a remote or guest node.</summary>
    private readonly HashSet<string?> _behindNodes = state.Nodes
        .Where(node => node is { IsRemoteOrGuest: true, IsBundleNode: false })
        .SelectMany(node => new[] { node.Connection?.Id, node.Connection?.Meta["container"] })
        .ToHashSet(StringComparer.Ordinal);

    public bool Includes(ClusterResource primitive, ClusterNode node)
    {
        var needsMember = primitive.AgentClass == "stonith" || _behindNodes.Contains(primitive.Id);
        if (node.IsBundleNode || (node.IsRemoteOrGuest && needsMember)) return false;
        var scores = _scores[(ResourceFamily.TopOf(primitive), node)].ToList();
        return scores.Count == 0 ? _isSymmetric : scores.Min() > -Mainstay.Cib.Score.InfinityValue;
    }
}
