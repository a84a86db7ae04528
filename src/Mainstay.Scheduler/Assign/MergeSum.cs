namespace Mainstay.Scheduler;

/// <summary>The immutable sum that a sequence of dependents adds to the scores of a primary.</summary>
internal sealed class MergeSum
{
    /// <summary>The changes by node index, or null if no node's score changes.</summary>
    private readonly AddedScores[]? _changes;

    private MergeSum(AddedScores[]? changes) => _changes = changes;

    /// <summary>The sum that changes nothing.</summary>
    public static MergeSum Nothing { get; } = new(changes: null);

    /// <summary>Stands for dependents that have to be followed one by one.</summary>
    public static MergeSum Unknown { get; } = new(changes: null);

    /// <summary>Returns the contribution of one resource without its dependents.</summary>
    public static MergeSum Of(ClusterState state, ClusterResource source, MergeWeight weight)
    {
        state.Work.Scores += state.NodeList.Count;
        AddedScores[]? changes = null;
        foreach (var node in state.NodeList)
        {
            int best = node.IsAvailable && source.Table.TryScore(node, out int own) ? own : -Scores.Infinity;
            if (best == 0) continue;
            changes ??= new AddedScores[state.NodesCreated];
            changes[node.Index] = AddedScores.Of(weight == MergeWeight.Trace ? 1 : best);
        }

        return changes is null ? Nothing : new MergeSum(changes);
    }

    public MergeSum Then(ClusterState state, MergeSum next)
    {
        if (this == Unknown || next == Unknown) return Unknown;
        if (_changes is null) return next;
        if (next._changes is null) return this;

        state.Work.Scores += state.NodeList.Count;
        var changes = new AddedScores[_changes.Length];
        for (int i = 0; i < changes.Length; i++) changes[i] = _changes[i].Then(next._changes[i]);
        return new MergeSum(changes);
    }

    /// <summary>Adds the sum to a table. It returns false, with the table unchanged, if single steps might give another result.</summary>
    public bool TryAddTo(ClusterState state, NodeTable table)
    {
        if (_changes is null) return this != Unknown;
        state.Work.Scores += state.NodeList.Count;

        // A step that leaves no usable node is rolled back. That never happens while one node stays usable throughout.
        bool hasUsableNode = false;
        foreach (var node in state.NodeList)
        {
            if (!table.TryScore(node, out int score)) continue;
            var change = _changes[node.Index];
            if (score is < -Scores.Infinity or > Scores.Infinity || change.ApplyTo(score) is null) return false;
            hasUsableNode |= node.IsAvailable && change.KeepsUsable(score);
        }

        if (!hasUsableNode) return false;
        foreach (var node in state.NodeList)
        {
            if (table.TryScore(node, out int score)) table.SetScore(node, _changes[node.Index].ApplyTo(score)!.Value);
        }

        return true;
    }
}

/// <summary>The factors with which the scores of dependents can be summed in advance.</summary>
internal enum MergeWeight
{
    /// <summary>All factors are 1.</summary>
    Whole,

    /// <summary>The factor is so small that every score, whatever its sign, is rounded to 1.</summary>
    Trace,
}
