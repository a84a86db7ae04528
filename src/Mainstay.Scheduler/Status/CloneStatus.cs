namespace Mainstay.Scheduler;

/// <summary>
/// Groups the instances of a clone for display. Unique instances and those in an unusual state get their own line, and
/// the others appear in lists of nodes (spec/scheduler-output.md section 5.2).
/// </summary>
public sealed class CloneStatus
{
    private readonly ClusterState _state;
    private readonly bool _withPending;

    private CloneStatus(ClusterState state, ClusterResource clone, bool withPending)
    {
        _state = state;
        _withPending = withPending;
        Clone = clone;
    }

    /// <summary>The clone.</summary>
    public ClusterResource Clone { get; }

    /// <summary>The instances that get their own line, in order.</summary>
    public IReadOnlyList<ClusterResource> Single { get; private set; } = [];

    /// <summary>Titles with the nodes below them, in the order in which they are shown.</summary>
    public IReadOnlyList<KeyValuePair<string, IReadOnlyList<ClusterNode>>> Lists { get; private set; } = [];

    /// <summary>Sorts the instances of a clone.</summary>
    /// <param name="state">The cluster.</param>
    /// <param name="clone">The clone.</param>
    /// <param name="options">What is asked for.</param>
    public static CloneStatus Of(ClusterState state, ClusterResource clone, CloneStatusOptions options)
    {
        var status = new CloneStatus(state, clone, options.WithPending);
        status.Sort(options);
        return status;
    }

    private void Sort(CloneStatusOptions options)
    {
        var single = new List<ClusterResource>();
        var promoted = new List<ClusterNode>();
        var started = new List<ClusterNode>();
        int collected = 0;
        foreach (var instance in Clone.ChildList)
        {
            if (options.Shows?.Invoke(instance) == false) continue;
            bool isPartlyActive = ResourceStatus.IsActive(instance);
            if (instance.IsRemoved && !isPartlyActive && !options.OneByOne) continue;
            if (options.OneByOne || IsSingle(instance, isPartlyActive))
            {
                single.Add(instance);
                continue;
            }

            if (!isPartlyActive || CommonNode(instance) is not { } node) continue;
            collected++;
            if (instance.State(true) > Role.Unpromoted) promoted.Add(node);
            else started.Add(node);
        }

        Single = single;
        var lists = new List<KeyValuePair<string, IReadOnlyList<ClusterNode>>>();
        Add(lists, "Promoted", promoted);
        bool isUnpromotedWanted = Clone.IsPromotable && ConfigReader.ParseRole(Clone.Meta["target-role"]) == Role.Unpromoted;
        Add(lists, !Clone.IsPromotable ? "Started" : isUnpromotedWanted ? "Unpromoted (target-role)" : "Unpromoted", started);
        if (options.WithStopped && !options.OneByOne && !Clone.IsUnique && Clone.Clone!.Max > collected) AddStopped(lists);
        Lists = lists;
    }

    private bool IsSingle(ClusterResource instance, bool isPartlyActive)
    {
        if (Clone.IsUnique) return true;
        if (_withPending && instance.PendingTask is not null) return true;
        if (!isPartlyActive) return false;
        if (instance.SelfAndDescendants().Any(r => r.IsRemoved || !r.IsManaged || r.IsFailed)) return true;
        if (instance.Primitives().Any(p => p.IsFailureIgnored && p.IsBlocked)) return true;
        return CommonNode(instance) is not { } node || (!node.Online && node.Unclean) || !instance.Primitives()
            .All(p => p.IsActiveAnywhere);
    }

    /// <summary>
    /// The node on which all active primitives of the instance run, or null if there is no single node.
    /// </summary>
    private static ClusterNode? CommonNode(ClusterResource instance)
    {
        ClusterNode? common = null;
        foreach (var node in instance.Primitives().SelectMany(p => p.Active))
        {
            if (common is not null && common != node) return null;
            common = node;
        }

        return common;
    }

    private void Add(List<KeyValuePair<string, IReadOnlyList<ClusterNode>>> lists, string title, List<ClusterNode> nodes)
    {
        if (nodes.Count > 0) lists.Add(new(title, _state.NodeList.FindAll(nodes.Contains)));
    }

    private void AddStopped(List<KeyValuePair<string, IReadOnlyList<ClusterNode>>> lists)
    {
        var byStatus = new SortedDictionary<string, List<ClusterNode>>(StringComparer.Ordinal);
        var nodes = _state.NodeList.FindAll(Clone.Table.IsEmpty ? Clone.Probed.Contains : Clone.Table.Contains);
        foreach (var node in nodes)
        {
            if (Clone.Primitives().Any(p => p.Active.Contains(node))) continue;
            string status = "Stopped";
            if (ResourceStatus.IsDisabled(Clone.Meta["target-role"] is null && Clone.ChildList is [var first, ..] ? first : Clone))
            {
                status = "Stopped (disabled)";
            }
            else if (Clone.Primitives().Select(p => ResourceStatus.FailedProbe(_state, p, node)).FirstOrDefault(p => p is not null)
                is { } probe)
            {
                status = $"Stopped ({probe})";
            }

            if (!byStatus.TryGetValue(status, out var list)) byStatus.Add(status, list = []);
            list.Add(node);
        }

        foreach (var (status, list) in byStatus) Add(lists, status, list);
    }
}

/// <summary>Which instances of a clone are shown, and how.</summary>
public sealed record CloneStatusOptions
{
    /// <summary>Whether pending actions are shown.</summary>
    public bool WithPending { get; init; }

    /// <summary>Whether the nodes without an instance are listed.</summary>
    public bool WithStopped { get; init; } = true;

    /// <summary>Whether every instance is shown by itself.</summary>
    public bool OneByOne { get; init; }

    /// <summary>Which instances are shown; <see langword="null"/>: all.</summary>
    public Func<ClusterResource, bool>? Shows { get; init; }
}
