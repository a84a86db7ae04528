using Mainstay.Cib;

namespace Mainstay.Scheduler;

/// <summary>
/// The cluster as the CIB's configuration and status describe it: nodes, resources, where they run, and what failed.
/// Status tools print from it; the scheduler's passes work on it.
/// </summary>
public sealed partial class ClusterState
{
    private SharedNodeEntries? _initialEntries;
    private readonly Dictionary<string, ClusterResource> _byHistoryId = new(StringComparer.Ordinal);

    /// <summary>Cluster options in force.</summary>
    public SchedulerOptions Options { get; internal set; } = new();

    /// <summary>All nodes in natural order of their names.</summary>
    public IReadOnlyList<ClusterNode> Nodes => NodeList;

    /// <summary>Top-level resources in scheduling order.</summary>
    public IReadOnlyList<ClusterResource> Resources => ResourceList;

    /// <summary>Failed operations in the order in which history showed them, once per operation key and node.</summary>
    public IReadOnlyList<FailedOperation> FailedOperations => FailedList;

    /// <summary>The possible copies that keep their resources from starting or being promoted.</summary>
    public IReadOnlyList<AwaitedCopy> AwaitedCopies => AwaitedCopyList;

    /// <summary>The possible copies on nodes that cannot be probed, including those of unmanaged resources.</summary>
    public IReadOnlyList<AwaitedCopy> UnreachableCopies => UnreachableCopyList;

    /// <summary>Tickets by name.</summary>
    public IReadOnlyDictionary<string, Ticket> Tickets => TicketTable;

    /// <summary>Effective time of the run, seconds since 1970.</summary>
    public long Now { get; internal init; }

    /// <summary>True if the partition has quorum.</summary>
    public bool HasQuorum { get; internal set; }

    /// <summary>The DC, if the CIB names one that is known.</summary>
    public ClusterNode? Dc { get; internal set; }

    /// <summary>Number of resource instances, those disabled by target-role, and those blocked by a failure.</summary>
    public (int Total, int Disabled, int Blocked) InstanceCounts { get; internal set; }

    /// <summary>Configuration errors and warnings met while reading, in order.</summary>
    public IReadOnlyList<CibProblem> Problems => ProblemList;

    /// <summary>When the scheduler has to run again at the latest (seconds since 1970), if it knows.</summary>
    public long? RecheckBy { get; private set; }

    internal List<AwaitedCopy> AwaitedCopyList { get; } = [];

    internal List<AwaitedCopy> UnreachableCopyList { get; } = [];

    /// <summary>Finds a resource by its id.</summary>
    /// <param name="id">Exact id; instances have their number.</param>
    /// <returns>The resource, or null.</returns>
    public ClusterResource? FindResource(string id) => ResourcesById.GetValueOrDefault(id);

    /// <summary>Finds a node by id or name, without regard to case.</summary>
    /// <param name="idOrName">Id or name.</param>
    /// <returns>The node, or null.</returns>
    public ClusterNode? FindNode(string? idOrName)
    {
        if (idOrName is null) return null;
        return NodesById.GetValueOrDefault(idOrName) ?? NodesByName.GetValueOrDefault(idOrName);
    }

    /// <summary>Fail count of a resource on a node (spec/scheduler-history.md section 17.1).</summary>
    /// <param name="resource">A primitive.</param>
    /// <param name="node">The node.</param>
    /// <returns>The recorded sum, 0..1000000, whether expired or not.</returns>
    public int FailCount(ClusterResource resource, ClusterNode node) => FailCounts.Read(this, resource, node).Count;

    /// <summary>The recorded failures of a resource on a node, whether expired or not.</summary>
    /// <param name="resource">A primitive.</param>
    /// <param name="node">The node.</param>
    /// <returns>Their number, 0..1000000, and when the last one happened (seconds since 1970; 0 if that is not recorded).</returns>
    public (int Count, long Last) Failures(ClusterResource resource, ClusterNode node) => FailCounts.Read(this, resource, node);

    /// <summary>The resource that the history knows under a name: instances of clones may have another number there, or none.</summary>
    /// <param name="id">Id in the history.</param>
    public ClusterResource? FindByHistory(string id) =>
        FindResource(id) ?? FindByHistoryId(id) ?? FindResource(ClusterResource.WithoutInstanceNumber(id) + ":0");

    /// <summary>
    /// The node scores of location constraints, last constraint first. Empty unless
    /// <see cref="PlannerOptions.ReadsConstraints"/> is set.
    /// </summary>
    public IEnumerable<LocationScore> LocationScores => Locations.AsEnumerable().Reverse()
        .SelectMany(c => c.Nodes.AsEnumerable().Reverse()
            .Select(n => new LocationScore(c.RuleId ?? c.Id, c.Resource, c.RoleFilter, n.Node, n.Score)));

    internal List<ClusterNode> NodeList { get; } = [];

    internal List<ClusterResource> ResourceList { get; private set; } = [];

    internal List<FailedOperation> FailedList { get; } = [];

    internal HashSet<(string Key, ClusterNode Node)> FailedKeys { get; } = [];

    internal List<CibProblem> ProblemList { get; } = [];

    internal Dictionary<string, ClusterNode> NodesById { get; } = new(StringComparer.OrdinalIgnoreCase);

    internal Dictionary<string, ClusterNode> NodesByName { get; } = new(StringComparer.OrdinalIgnoreCase);

    internal Dictionary<string, ClusterResource> ResourcesById { get; } = new(StringComparer.Ordinal);

    internal SortedDictionary<string, Ticket> TicketTable => field ??= new(StringComparer.Ordinal);

    internal List<ClusterResource> AllResources { get; } = [];

    /// <summary>All primitives, in the order of their top-level resources.</summary>
    internal IEnumerable<ClusterResource> Primitives()
    {
        foreach (var resource in ResourceList)
        {
            if (resource.IsPrimitive)
            {
                yield return resource;
                continue;
            }

            foreach (var primitive in resource.Primitives()) yield return primitive;
        }
    }

    internal TaskNames Tasks { get; } = new();

    internal List<PlanAction> Actions { get; } = [];

    internal Dictionary<string, PlanAction> ActionsByFixedKey { get; } = new(StringComparer.Ordinal);

    internal List<Ordering> Orderings { get; } = [];

    internal List<LocationConstraint> Locations { get; } = [];

    internal List<PlacementRecord> PlacementRecords { get; } = [];

    internal WorkCounter Work { get; } = new();

    /// <summary>Keeps the reasons of all decisions; null unless asked for.</summary>
    internal ReasonRecorder? Reasons { get; set; }

    /// <summary>The lines that Pacemaker prints while scheduling (changed private parameters, unfencing).</summary>
    internal List<string> Notices { get; } = [];

    /// <summary>Bundle connections whose parameters can be checked only after placement.</summary>
    internal List<DeferredCheck> DeferredChecks { get; } = [];

    internal bool IsUnfencingUsed { get; set; }

    internal bool HasFenceDevice { get; set; }

    /// <summary>Whether the placement has refused a node to some resource for lack of capacity.</summary>
    internal bool HasFullNode { get; set; }

    /// <summary>True if inputs may lack private parameters, so that only secure digests can be compared.</summary>
    internal bool IsSanitized { get; init; }

    internal ManagerDeviations Deviations { get; init; }

    /// <summary>The first resource, in list order, whose history was found under a name.</summary>
    internal ClusterResource? FindByHistoryId(string id) => _byHistoryId.GetValueOrDefault(id);

    /// <summary>Notes the name under which history was found, if it differs from the resource's.</summary>
    internal void SetHistoryId(ClusterResource resource, string? id)
    {
        string? previous = resource.HistoryId;
        resource.HistoryId = id;
        if (previous is not null && _byHistoryId.GetValueOrDefault(previous) == resource)
        {
            _byHistoryId.Remove(previous);
            if (AllResources.Find(r => r.HistoryId == previous) is { } next) _byHistoryId.Add(previous, next);
        }

        if (id is null) return;
        if (!_byHistoryId.TryGetValue(id, out var known) || resource.Index < known.Index) _byHistoryId[id] = resource;
    }

    internal Ticket GetTicket(string id)
    {
        if (!TicketTable.TryGetValue(id, out var ticket)) TicketTable.Add(id, ticket = new Ticket(id));
        return ticket;
    }

    internal void UpdateRecheck(long at)
    {
        if (at > Now && (RecheckBy is null || at < RecheckBy)) RecheckBy = at;
    }

    /// <summary>See <see cref="TransitionGraph.ReconnectBy"/>.</summary>
    internal long? ReconnectBy { get; private set; }

    internal void UpdateReconnect(long at)
    {
        if (at > Now && (ReconnectBy is null || at < ReconnectBy)) ReconnectBy = at;
    }

    internal void ReplaceResources(List<ClusterResource> sorted) => ResourceList = sorted;

    internal ClusterNode AddNode(string id, string name, NodeKind kind, int score)
    {
        var node = new ClusterNode(NodesCreated++, id, name, kind) { BaseScore = score };
        NodeList.Insert(PositionOf(name), node);
        _initialEntries = null;
        NodesById.TryAdd(id, node);
        NodesByName.TryAdd(name, node);
        return node;
    }

    internal int NodesCreated { get; private set; }

    /// <summary>The table with which a resource begins, as the nodes are now.</summary>
    internal SharedNodeEntries InitialEntries => _initialEntries ??= SharedNodeEntries.Initial(this);

    /// <summary>Changes what a node's entry is in the tables that are made from now on.</summary>
    internal void SetBase(ClusterNode node, int score, DiscoveryMode discovery)
    {
        node.BaseScore = score;
        node.BaseDiscovery = discovery;
        _initialEntries = null;
    }

    /// <summary>The place of the first node whose name does not come before the given one.</summary>
    private int PositionOf(string name)
    {
        var (low, high) = (0, NodeList.Count);
        while (low < high)
        {
            int middle = (low + high) / 2;
            if (NaturalOrder.Comparer.Compare(NodeList[middle].Name, name) >= 0) high = middle;
            else low = middle + 1;
        }

        return low;
    }
}

/// <summary>The score that a location constraint gives a node after its rules are evaluated.</summary>
/// <param name="ConstraintId">The constraint, or the rule in it that gave the score.</param>
/// <param name="Resource">The resource it is about.</param>
/// <param name="Role">The role it is limited to, or Unknown.</param>
/// <param name="Node">The node.</param>
/// <param name="Score">The score, -1000000 to 1000000.</param>
public sealed record LocationScore(string ConstraintId, ClusterResource Resource, Role Role, ClusterNode Node, int Score);

/// <summary>One entry of the list of failed operations (spec/scheduler-history.md section 22).</summary>
/// <param name="Key">Operation key.</param>
/// <param name="ResourceId">Resource the history names.</param>
/// <param name="Node">Where it failed.</param>
/// <param name="Task">Operation name.</param>
/// <param name="IntervalMs">Interval in milliseconds.</param>
/// <param name="ExitStatus">Recorded exit status of the agent.</param>
/// <param name="ExecutionStatus">Recorded execution status, -2..11.</param>
/// <param name="CallId">Recorded call number.</param>
/// <param name="ExitReason">Agent's explanation, or null.</param>
/// <param name="LastChange">When the result first appeared (seconds since 1970), or null.</param>
/// <param name="ExecTime">Run time in milliseconds as recorded, or null.</param>
/// <param name="QueueTime">Time in the queue in milliseconds as recorded, or null.</param>
public sealed record FailedOperation(
    string Key,
    string ResourceId,
    ClusterNode Node,
    string Task,
    long IntervalMs,
    int ExitStatus,
    int ExecutionStatus,
    int CallId,
    string? ExitReason,
    long? LastChange,
    string? ExecTime,
    string? QueueTime)
{
    /// <summary>True for probes that found the agent not installed or not configured, which count as "not running".</summary>
    public bool IsMaskableProbe => IntervalMs == 0 && Task == "monitor" && (ExitStatus is 5 or 2 || ExecutionStatus == 7);
}
