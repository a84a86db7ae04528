namespace Mainstay.Manager.Core;

/// <summary>
/// Transient attributes end with their node's manager, but a primary runs on, and would be demoted without its promotion score.
/// The others therefore keep that score for the node's next manager. They drop it as soon as another copy may have been promoted,
/// because the old primary could then lack data. The score of an unpromoted copy is never kept, for the same reason.
/// </summary>
internal static class PrimaryScores
{
    private const string Prefix = "master-";

    /// <summary>The scores to keep for a node whose manager is lost; null for none.</summary>
    public static OrdinalMap<NodeAttribute>? Of(NodeRecord node)
    {
        var scores = node.KeptScores;
        foreach (var (resource, history) in node.History)
        {
            if (!node.Attributes.TryGetValue(Prefix + resource, out var score) || !ReloadResults.IsPromoted(resource, history)) continue;
            scores ??= [];
            scores[Prefix + resource] = score;
        }

        return scores;
    }

    /// <summary>A copy of this resource is about to be promoted.</summary>
    public static void ForgetResource(ReplicatedState state, string resource)
    {
        var clone = InstanceName.Base(Prefix + resource);
        foreach (var scores in state.RingNodes.Select(node => node.KeptScores).OfType<OrdinalMap<NodeAttribute>>())
        {
            foreach (var name in scores.Keys.Where(name => InstanceName.Base(name) == clone).ToList()) scores.Remove(name);
        }
    }

    /// <summary>A node that has left the ring may have rebooted. Without quorum here, another partition may promote a copy.</summary>
    public static void FollowQuorum(ReplicatedState state)
    {
        foreach (var node in state.RingNodes)
        {
            if (node.RingSince == 0 || !state.Data.Quorum.IsQuorate) node.KeptScores = null;
        }
    }

    /// <summary>A member of an earlier release has joined, whose state cannot hold the scores.</summary>
    public static void ForgetAll(ReplicatedState state)
    {
        foreach (var node in state.RingNodes) node.KeptScores = null;
    }
}
