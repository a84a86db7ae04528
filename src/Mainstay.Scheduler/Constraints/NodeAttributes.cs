namespace Mainstay.Scheduler;

/// <summary>Node attributes as a resource sees them (spec/scheduler-placement.md section 8.5).</summary>
internal static class NodeAttributes
{
    /// <summary>Returns an attribute of the node, or of its container's host if the resource requires that.</summary>
    public static string? Value(ClusterNode node, string name, ClusterResource resource, bool useCurrentHost)
    {
        bool onHost = node.IsBundleNode && resource.IsBundled && !useCurrentHost;
        if (!onHost && node.IsGuest)
        {
            onHost = string.Equals(resource.Meta["container-attribute-target"], "host", StringComparison.OrdinalIgnoreCase);
        }

        if (!onHost) return node.Attributes.GetValueOrDefault(name);
        var container = node.Connection?.Launcher;
        var host = useCurrentHost ? container?.CurrentNode() : container?.AssignedNode;
        return host?.Attributes.GetValueOrDefault(name);
    }

    /// <summary>
    /// Whether a node's name distinguishes it in colocations. A bundle node counts as its container's host. Remote
    /// nodes that have never been seen have no name attribute, so they compare as equal.
    /// </summary>
    public static bool HasName(ClusterNode node) => !node.IsBundleNode && (!node.IsRemoteOrGuest || node.Attributes.ContainsKey("#uname"));

    /// <summary>Whether two nodes are the same as far as a colocation is concerned; undefined equals undefined.</summary>
    public static bool Matches(ColocationConstraint constraint, ClusterNode a, ClusterResource forA, ClusterNode b, ClusterResource forB)
    {
        string attribute = constraint.NodeAttribute ?? "#uname";
        return string.Equals(
            Value(a, attribute, forA, false), Value(b, attribute, forB, false), StringComparison.OrdinalIgnoreCase);
    }
}
