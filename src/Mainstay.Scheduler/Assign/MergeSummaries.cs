namespace Mainstay.Scheduler;

/// <summary>
/// Keeps what a dependent, and all that depends on it, adds to the scores of a primary (spec/scheduler-placement.md section 8.9).
/// Without that, the first of a chain of n colocations would ask n resources, the second n - 1, and so on. A sum exists only where
/// it does not depend on the primary: with one <see cref="MergeWeight"/> throughout, and without node attributes.
/// </summary>
internal sealed class MergeSummaries
{
    private readonly ClusterState _state;
    private readonly DependentGraph _graph;
    private readonly bool _isPossible;
    private MergeSums _whole;
    private MergeSums _trace;

    public MergeSummaries(ClusterState state)
    {
        _state = state;
        _graph = new DependentGraph(state);
        _isPossible = !state.NodeList.Exists(static node => node.IsBundleNode)
            && state.NodeList.Count(static node => !NodeAttributes.HasName(node)) < 2;
        _whole = new MergeSums(state, _graph, MergeWeight.Whole);
        _trace = new MergeSums(state, _graph, MergeWeight.Trace);
    }

    /// <summary>Whether a colocation passes on the dependent's scores as they are, node by node.</summary>
    public static bool PassesOwnScores(ColocationConstraint constraint, ClusterResource dependent)
    {
        // The later members of a group lend the group's scores to configured colocations.
        bool lendsScores = constraint.IsExplicit && constraint.Dependent == dependent
            && dependent.Parent is { IsGroup: true } group && group.ChildList[0] != dependent;
        return !lendsScores && constraint.NodeAttribute is null;
    }

    /// <summary>Adds a dependent's sum to a table. It returns false, with the table unchanged, if single steps are needed.</summary>
    public bool TryApply(ClusterResource source, ColocationConstraint constraint, NodeTable table, MergeFactor factor)
    {
        if (!_isPossible || !PassesOwnScores(constraint, source) || !(factor.IsOne || factor.IsTrace)) return false;
        var sums = factor.IsOne ? _whole : _trace;
        return sums.Of(source).TryAddTo(_state, table);
    }

    /// <summary>The scores of a resource have changed, so the sums that contain them are forgotten.</summary>
    public void Changed(ClusterResource resource)
    {
        _whole.Forget(resource);
        _trace.Forget(resource);
    }

    /// <summary>Nodes have become available, or have ceased to be.</summary>
    public void NodesChanged()
    {
        _whole = new MergeSums(_state, _graph, MergeWeight.Whole);
        _trace = new MergeSums(_state, _graph, MergeWeight.Trace);
    }
}
