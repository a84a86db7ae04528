namespace Mainstay.Scheduler;

/// <summary>
/// The allowed nodes of a resource with their scores (spec/scheduler-placement.md section 0). A node that is not in the table is
/// something else than a node with score 0. A table begins as shared entries with a few changes of its own. After more changes it
/// becomes an array of its own, indexed by the dense number of the node.
/// </summary>
internal sealed class NodeTable
{
    private const int ChangesMax = 8;

    // While _shared is set, _entries belongs to it, and _changes overrides it.
    private SharedNodeEntries? _shared;
    private (ClusterNode Node, NodeEntry Entry)[] _changes = [];
    private NodeEntry[] _entries;

    // Only the tables of collectives count instances.
    private int[] _counts = [];

    public NodeTable(int capacity) => _entries = capacity == 0 ? [] : new NodeEntry[capacity];

    public NodeTable(SharedNodeEntries shared)
    {
        _shared = shared;
        _entries = shared.Entries;
    }

    /// <summary>True if no node is in the table.</summary>
    public bool IsEmpty
    {
        get
        {
            if (_changes.Length > 0) Unshare();
            return Array.TrueForAll(_entries, entry => !entry.IsPresent);
        }
    }

    /// <summary>Whether the table has never had a node.</summary>
    public bool IsNew => _entries.Length == 0 && _shared is null;

    public bool Contains(ClusterNode node) => Read(node).IsPresent;

    public int Score(ClusterNode node) => Read(node).Score;

    public bool TryScore(ClusterNode node, out int score)
    {
        var entry = Read(node);
        score = entry.IsPresent ? entry.Score : 0;
        return entry.IsPresent;
    }

    /// <summary>
    /// Returns an unordered superset of the nodes with a score above -INFINITY, or null if the caller must check every
    /// node.
    /// </summary>
    public IEnumerable<ClusterNode>? NotBanned() => _shared?.NotBanned.Concat(ChangedNodes());

    /// <summary>
    /// Returns an unordered superset of the nodes with exclusive discovery, or null if the caller must check every
    /// node.
    /// </summary>
    public IEnumerable<ClusterNode>? MaybeExclusive() => _shared is null ? null : ChangedNodes();

    /// <summary>Inserts a node, or replaces its entry.</summary>
    public void Put(ClusterNode node, int score, DiscoveryMode discovery)
    {
        Write(node) = new NodeEntry { IsPresent = true, Score = score, Discovery = discovery };
        ClearCount(node);
    }

    /// <summary>Makes room for so many nodes at once.</summary>
    public void Reserve(int capacity)
    {
        if (_shared is null && _entries.Length < capacity) Array.Resize(ref _entries, capacity);
    }

    public void Remove(ClusterNode node)
    {
        if (Contains(node)) Write(node) = default;
        ClearCount(node);
    }

    public void SetScore(ClusterNode node, int score) => Write(node).Score = score;

    public void AddScore(ClusterNode node, int score)
    {
        ref var entry = ref Write(node);
        entry.Score = Scores.Add(entry.Score, score);
    }

    /// <summary>Gives -INFINITY to those nodes of the table that a ban is for.</summary>
    public void Ban(ClusterState state, NodeBan ban)
    {
        if (_shared is not null)
        {
            _shared = _shared.With(ban);
            _entries = _shared.Entries;
        }

        foreach (var node in _shared is null ? state.NodeList : ChangedNodes())
        {
            if (IsHitBy(ban, node)) SetScore(node, -Scores.Infinity);
        }
    }

    public bool IsHitBy(NodeBan ban, ClusterNode node) => SharedNodeEntries.Hits(ban, node, Read(node));

    public DiscoveryMode Discovery(ClusterNode node) => Read(node).Discovery;

    public void SetDiscovery(ClusterNode node, DiscoveryMode mode) => Write(node).Discovery = mode;

    /// <summary>Number of instances assigned to the node (meaningful in the tables of collectives).</summary>
    public int Count(ClusterNode node) => node.Index < _counts.Length ? _counts[node.Index] : 0;

    public void AddCount(ClusterNode node, int delta)
    {
        if (!Contains(node)) return;
        if (node.Index >= _counts.Length) Array.Resize(ref _counts, Math.Max(node.Index + 1, _entries.Length));
        _counts[node.Index] += delta;
    }

    public void ClearCounts() => Array.Clear(_counts);

    public void Clear()
    {
        Unshare();
        Array.Clear(_entries);
        ClearCounts();
    }

    public NodeTable Copy() => new(0)
    {
        _shared = _shared,
        _changes = [.. _changes],
        _entries = _shared is null ? [.. _entries] : _entries,
        _counts = [.. _counts],
    };

    private List<ClusterNode> ChangedNodes() => [.. _changes.Select(change => change.Node)];

    private NodeEntry Read(ClusterNode node)
    {
        foreach (var change in _changes)
        {
            if (change.Node == node) return change.Entry;
        }

        return node.Index < _entries.Length ? _entries[node.Index] : default;
    }

    private ref NodeEntry Write(ClusterNode node)
    {
        for (int i = 0; i < _changes.Length; i++)
        {
            if (_changes[i].Node == node) return ref _changes[i].Entry;
        }

        // A small table is cheaper to copy than to keep changes for.
        if (_shared is not null && _changes.Length < Math.Min(ChangesMax, _entries.Length / 2))
        {
            _changes = [.. _changes, (node, Read(node))];
            return ref _changes[^1].Entry;
        }

        Unshare();
        if (node.Index >= _entries.Length) Array.Resize(ref _entries, Math.Max(node.Index + 4, _entries.Length * 2));
        return ref _entries[node.Index];
    }

    private void Unshare()
    {
        if (_shared is null) return;
        var changes = _changes;
        _shared = null;
        _changes = [];
        _entries = [.. _entries];
        foreach (var (node, entry) in changes) Write(node) = entry;
    }

    private void ClearCount(ClusterNode node)
    {
        if (node.Index < _counts.Length) _counts[node.Index] = 0;
    }
}

/// <summary>Arithmetic of scores (spec/cib-model.md sections 1.1 and 1.2).</summary>
internal static class Scores
{
    public const int Infinity = 1_000_000;

    /// <summary>Saturating sum in which -INFINITY beats everything.</summary>
    public static int Add(int a, int b)
    {
        if (a <= -Infinity || b <= -Infinity) return -Infinity;
        if (a >= Infinity || b >= Infinity) return Infinity;
        return Math.Clamp(a + b, -Infinity, Infinity);
    }

    public static string Text(int score) => score switch
    {
        >= Infinity => "INFINITY",
        <= -Infinity => "-INFINITY",
        _ => score.ToString(System.Globalization.CultureInfo.InvariantCulture),
    };
}
