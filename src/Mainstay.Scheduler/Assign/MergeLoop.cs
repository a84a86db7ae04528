using System.Numerics;

namespace Mainstay.Scheduler;

/// <summary>
/// The score sums of a colocation loop (spec/scheduler-placement.md section 8.9). Merging one member into a primary
/// merges all members, beginning with that one. A binary tree caches the sums of adjacent members, so neither a query
/// nor an update has to traverse the loop.
/// </summary>
internal sealed class MergeLoop
{
    private readonly ClusterState _state;
    private readonly List<DependentGraph.Vertex> _members;
    private readonly List<int> _stalePlaces;

    // Entry i combines entries 2i and 2i + 1. The members begin at _leaves. A null entry must be recomputed.
    private readonly Stretch?[] _tree;
    private readonly int _leaves;

    /// <summary>The last known member at which the current traversal entered the loop.</summary>
    private int _entry;

    public MergeLoop(ClusterState state, List<DependentGraph.Vertex> members)
    {
        _state = state;
        _members = members;
        _stalePlaces = [.. Enumerable.Range(0, members.Count)];
        _leaves = (int)BitOperations.RoundUpToPowerOf2((uint)members.Count);
        _tree = new Stretch?[2 * _leaves];
        Array.Fill(_tree, Stretch.Empty, _leaves + members.Count, _leaves - members.Count);
    }

    /// <summary>The members whose contribution must be recomputed before the next query.</summary>
    public IEnumerable<DependentGraph.Vertex> StaleMembers => _stalePlaces.Select(place => _members[place]);

    /// <summary>The members whose sum of the whole loop is kept elsewhere.</summary>
    public List<DependentGraph.Vertex> Askers { get; } = [];

    /// <summary>
    /// Invalidates a member's sums after its scores, or those of its dependents outside the loop, have changed.
    /// </summary>
    public void Changed(int place)
    {
        if (_tree[place + _leaves] is not null) _stalePlaces.Add(place);
        for (int i = place + _leaves; i > 0 && _tree[i] is not null; i /= 2) _tree[i] = null;
    }

    public void Refresh(Func<DependentGraph.Vertex, Stretch> partOf)
    {
        foreach (int place in _stalePlaces) _tree[place + _leaves] = partOf(_members[place]);
        _stalePlaces.Clear();
    }

    /// <summary>Returns the sum of all members, beginning with the given member.</summary>
    public MergeSum SumOfAll(int first) => Sum(first, end: first);

    /// <summary>
    /// Returns the sum of the members that the current traversal has not merged yet, beginning with the given member.
    /// </summary>
    public MergeSum SumOfRest(int first)
    {
        if (!IsBeingMerged(Before(first))) return SumOfAll(first);
        if (!IsBeingMerged(_entry) || IsBeingMerged(Before(_entry)))
        {
            _entry = Before(first);
            while (IsBeingMerged(Before(_entry))) _entry = Before(_entry);
        }

        return Sum(first, _entry);
    }

    private int Before(int place) => (place == 0 ? _members.Count : place) - 1;

    private bool IsBeingMerged(int place) => _members[place].Resource.Placement.IsMerging;

    private MergeSum Sum(int first, int end)
    {
        var stretch = first < end ? Range(first, end) : Join(Range(first, _members.Count), Range(0, end));
        return stretch.Outward.Then(_state, stretch.Back);
    }

    private Stretch Range(int first, int end)
    {
        var left = Stretch.Empty;
        var right = Stretch.Empty;
        for (int low = first + _leaves, high = end + _leaves; low < high; low /= 2, high /= 2)
        {
            if (low % 2 == 1) left = Join(left, At(low++));
            if (high % 2 == 1) right = Join(At(--high), right);
        }

        return Join(left, right);
    }

    private Stretch At(int index) => _tree[index] ??= Join(At(2 * index), At((2 * index) + 1));

    private Stretch Join(Stretch earlier, Stretch later) =>
        new(earlier.Outward.Then(_state, later.Outward), later.Back.Then(_state, earlier.Back));

    /// <summary>The scores that a range of adjacent members adds.</summary>
    /// <param name="Outward">The scores that are merged before the rest of the loop.</param>
    /// <param name="Back">The scores of outside dependents that are merged after the rest of the loop.</param>
    internal sealed record Stretch(MergeSum Outward, MergeSum Back)
    {
        public static Stretch Empty { get; } = new(MergeSum.Nothing, MergeSum.Nothing);
    }
}
