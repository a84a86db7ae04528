using Vertex = Mainstay.Scheduler.DependentGraph.Vertex;

namespace Mainstay.Scheduler;

/// <summary>The sums of one weight that are known. Each is computed when it is first needed, and again after a change.</summary>
internal sealed class MergeSums(ClusterState state, DependentGraph graph, MergeWeight weight)
{
    private readonly Dictionary<ClusterResource, KnownSum> _known = [];
    private readonly Dictionary<ClusterResource, (MergeLoop Sums, int Place)> _loops = [];
    private readonly Stack<Vertex> _wanted = [];
    private readonly Stack<ClusterResource> _changed = [];

    /// <summary>
    /// Returns the sum of a resource and its dependents, except those that the current traversal has already merged.
    /// </summary>
    public MergeSum Of(ClusterResource source)
    {
        var vertex = graph[source];
        Compute(vertex);
        return vertex.Loop is null ? _known[source].Sum : LoopOf(vertex).SumOfRest(vertex.Place);
    }

    /// <summary>Forgets all sums that contain the scores of a resource.</summary>
    public void Forget(ClusterResource resource)
    {
        _changed.Push(resource);
        while (_changed.TryPop(out var changed))
        {
            if (!_loops.TryGetValue(changed, out var loop))
            {
                Drop(changed);
                continue;
            }

            loop.Sums.Changed(loop.Place);
            foreach (var asker in loop.Sums.Askers) Drop(asker.Resource);
            loop.Sums.Askers.Clear();
        }
    }

    private void Drop(ClusterResource resource)
    {
        if (!_known.Remove(resource, out var known)) return;
        foreach (var user in known.Users) _changed.Push(user);
    }

    /// <summary>Computes the sums of the dependents first. It has a stack of its own, because chains are long.</summary>
    private void Compute(Vertex root)
    {
        _wanted.Push(root);
        while (_wanted.TryPeek(out var vertex))
        {
            if (_known.ContainsKey(vertex.Resource))
            {
                _wanted.Pop();
            }
            else if (!PushMissingDependents(vertex))
            {
                _known[vertex.Resource] = new KnownSum(vertex.Loop is null ? PartOf(vertex).Outward : SumOfLoop(vertex), []);
            }
        }
    }

    /// <summary>Pushes the dependents whose sums are missing. Returns false if there are none.</summary>
    private bool PushMissingDependents(Vertex vertex)
    {
        int before = _wanted.Count;
        foreach (var member in vertex.Loop is null ? [vertex] : LoopOf(vertex).StaleMembers)
        {
            if (!HasSum(member)) continue;
            foreach (var edge in member.Edges)
            {
                var dependent = graph[edge.Dependent];
                if (!AreInOneLoop(member, dependent) && !_known.ContainsKey(edge.Dependent)) _wanted.Push(dependent);
            }
        }

        return _wanted.Count > before;
    }

    private MergeSum SumOfLoop(Vertex member)
    {
        var loop = LoopOf(member);
        loop.Refresh(PartOf);
        loop.Askers.Add(member);
        return loop.SumOfAll(member.Place);
    }

    /// <summary>
    /// Returns the contribution of a resource and of its dependents outside its loop. Their sums must be known.
    /// </summary>
    private MergeLoop.Stretch PartOf(Vertex vertex)
    {
        if (!HasSum(vertex)) return new MergeLoop.Stretch(MergeSum.Unknown, MergeSum.Nothing);
        var outward = MergeSum.Of(state, vertex.Resource, weight);
        MergeSum? back = null;
        foreach (var edge in vertex.Edges)
        {
            if (AreInOneLoop(vertex, graph[edge.Dependent]))
            {
                back = MergeSum.Nothing;
                continue;
            }

            var known = _known[edge.Dependent];
            known.Users.Add(vertex.Resource);
            if (back is null) outward = outward.Then(state, known.Sum);
            else back = back.Then(state, known.Sum);
        }

        return new MergeLoop.Stretch(outward, back ?? MergeSum.Nothing);
    }

    private bool HasSum(Vertex vertex) => vertex.CanBeSummed && vertex.Edges.TrueForAll(KeepsWeight);

    private bool KeepsWeight(DependentGraph.Edge edge) =>
        (weight == MergeWeight.Whole ? edge.Constraint.Score == Scores.Infinity : edge.Constraint.Score > 0)
        && MergeSummaries.PassesOwnScores(edge.Constraint, edge.Dependent);

    private static bool AreInOneLoop(Vertex one, Vertex other) => one.Loop is not null && one.Loop == other.Loop;

    private MergeLoop LoopOf(Vertex member)
    {
        if (_loops.TryGetValue(member.Resource, out var known)) return known.Sums;
        var loop = new MergeLoop(state, member.Loop!);
        foreach (var each in member.Loop!) _loops[each.Resource] = (loop, each.Place);
        return loop;
    }

    /// <summary>A sum, and the resources whose sums contain it.</summary>
    private sealed record KnownSum(MergeSum Sum, List<ClusterResource> Users);
}
