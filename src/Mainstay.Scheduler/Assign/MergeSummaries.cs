namespace Mainstay.Scheduler;

/// <summary>
/// Caches the scores that a dependent and its own dependents add to a primary (spec/scheduler-placement.md section
/// 8.9). Without the cache, the first resource in a chain of n colocations would visit n resources, the second n - 1,
/// and so on. A sum is cached only if it is independent of the primary, which requires the same
/// <see cref="MergeWeight"/> throughout and no node attributes.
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
        // In an explicit colocation, a group member other than the first also passes on the group's scores.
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

    /// <summary>Discards all sums after the availability of a node has changed.</summary>
    public void NodesChanged()
    {
        _whole = new MergeSums(_state, _graph, MergeWeight.Whole);
        _trace = new MergeSums(_state, _graph, MergeWeight.Trace);
    }
}
