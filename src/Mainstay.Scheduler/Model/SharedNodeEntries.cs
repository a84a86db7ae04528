namespace Mainstay.Scheduler;

/// <summary>One node's entry in a node table.</summary>
internal struct NodeEntry
{
    public int Score;
    public DiscoveryMode Discovery;
    public bool IsPresent;
}

/// <summary>
/// Entries that many tables have in common. They never change. With thousands of remote nodes, a full table for each resource would
/// take gigabytes, although most tables differ in a few nodes only.
/// </summary>
internal sealed class SharedNodeEntries
{
    private readonly ClusterNode[] _nodes;
    private SharedNodeEntries? _withAllBanned;
    private SharedNodeEntries? _withRemotesBanned;

    private SharedNodeEntries(ClusterNode[] nodes, NodeEntry[] entries)
    {
        _nodes = nodes;
        Entries = entries;
    }

    /// <summary>The entries by the numbers of their nodes. Callers must not write to them.</summary>
    public NodeEntry[] Entries { get; }

    /// <summary>The nodes whose scores are above -INFINITY.</summary>
    public ClusterNode[] NotBanned => field ??= Array.FindAll(_nodes, node => Entries[node.Index].Score > -Scores.Infinity);

    /// <summary>The entries with which a resource of a symmetric cluster begins (spec/scheduler-placement.md section 2).</summary>
    public static SharedNodeEntries Initial(ClusterState state)
    {
        ClusterNode[] nodes = [.. state.NodeList.Where(node => node.BaseDiscovery != DiscoveryMode.Never)];
        var entries = new NodeEntry[state.NodesCreated];
        foreach (var node in nodes)
        {
            entries[node.Index] = new NodeEntry { IsPresent = true, Score = node.BaseScore, Discovery = node.BaseDiscovery };
        }

        return new SharedNodeEntries(nodes, entries);
    }

    /// <summary>Whether a ban is for a node.</summary>
    public static bool Hits(NodeBan ban, ClusterNode node, NodeEntry entry) => entry.IsPresent && ban switch
    {
        NodeBan.Remotes => node is { IsRemoteOrGuest: true, Connection: not null },
        _ => entry.Discovery != DiscoveryMode.Exclusive,
    };

    /// <summary>The same entries after a ban. They are made once, because the kinds of nodes are settled before any ban.</summary>
    public SharedNodeEntries With(NodeBan ban) =>
        ban == NodeBan.Remotes ? _withRemotesBanned ??= Apply(ban) : _withAllBanned ??= Apply(ban);

    private SharedNodeEntries Apply(NodeBan ban)
    {
        var entries = (NodeEntry[])Entries.Clone();
        foreach (var node in _nodes)
        {
            if (Hits(ban, node, entries[node.Index])) entries[node.Index].Score = -Scores.Infinity;
        }

        return new SharedNodeEntries(_nodes, entries);
    }
}

/// <summary>Sets of nodes from which a resource can be banned in one step.</summary>
internal enum NodeBan
{
    /// <summary>Remote and guest nodes, which run neither connections nor fence devices.</summary>
    Remotes,

    /// <summary>The nodes that no constraint with exclusive discovery names.</summary>
    NotExclusive,
}
