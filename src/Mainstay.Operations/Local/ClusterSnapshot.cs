using System.Xml.Linq;
using Mainstay.Scheduler;
using CibDocument = Mainstay.Cib.CibDocument;
using CibUpgrade = Mainstay.Cib.CibUpgrade;

namespace Mainstay.Operations.Local;

/// <summary>What the status is printed from: the CIB and the state that the scheduler reads out of it.</summary>
public sealed class ClusterSnapshot
{
    private readonly Dictionary<string, XElement> _nodeStates;

    private ClusterSnapshot(XDocument cib, ClusterState state)
    {
        Cib = cib;
        State = state;
        _nodeStates = (cib.Root?.Element("status")?.Elements("node_state") ?? [])
            .GroupBy(s => s.Text("uname") ?? s.Id(), StringComparer.OrdinalIgnoreCase)
            .ToDictionary(g => g.Key, g => g.First(), StringComparer.OrdinalIgnoreCase);
    }

    /// <summary>The document.</summary>
    public XDocument Cib { get; }

    /// <summary>Nodes, resources and failures.</summary>
    public ClusterState State { get; }

    /// <summary>Whether the CIB is that of a running cluster.</summary>
    public bool IsLive { get; init; }

    /// <summary>The fencing history; empty for a file.</summary>
    public IReadOnlyList<Client.FencingEvent> Fencing { get; init; } = [];

    /// <summary>Nodes that the cluster cannot fence; empty for a file.</summary>
    public IReadOnlyList<Client.FencingProblem> FencingProblems { get; init; } = [];

    /// <summary>Why the cluster has no plan; null where it has one, and for a file.</summary>
    public Client.PlanningProblem? PlanningProblem { get; init; }

    /// <summary>The actions that the coordinator holds back; empty for a file.</summary>
    public IReadOnlyList<Client.WaitingAction> WaitingActions { get; init; } = [];

    /// <summary>Members that lack the vote of the quorum device; empty for a file.</summary>
    public IReadOnlyList<string> WithoutDeviceVote { get; set; } = [];

    /// <summary>What each node can promise with its watchdog; empty without self-fencing.</summary>
    public IReadOnlyList<NodeWatchdog> Watchdogs { get; init; } = [];

    /// <summary>Reads a state out of a CIB.</summary>
    /// <param name="cib">The CIB; upgraded in memory where it is of an older schema.</param>
    /// <param name="now">Seconds since 1970.</param>
    /// <param name="isLive">Whether the CIB is that of a running cluster.</param>
    /// <param name="fencing">The fencing history.</param>
    /// <param name="status">What the manager says of its work.</param>
    /// <param name="withConstraints">Whether bans and the tickets of constraints are wanted.</param>
    public static ClusterSnapshot Read(
        XDocument cib,
        long now,
        bool isLive = false,
        IReadOnlyList<Client.FencingEvent>? fencing = null,
        Client.ManagerStatus? status = null,
        bool withConstraints = true)
    {
        var document = CibDocument.FromRoot(new XElement(cib.Root!));
        var upgraded = CibUpgrade.Upgrade(document).Document;
        return Read(cib, upgraded, now, isLive, fencing, status, withConstraints);
    }

    /// <summary>Reads the state of a running cluster. The snapshot's <see cref="Cib"/> may lack the operations.</summary>
    internal static ClusterSnapshot ReadPacked(
        CibDocument packed, long now, IReadOnlyList<Client.FencingEvent> fencing, Client.ManagerStatus? status, bool withConstraints)
    {
        var cib = new XDocument(new XElement(packed.PackedRoot));
        return Read(cib, CibUpgrade.UpgradeInPlace(packed).Document, now, isLive: true, fencing, status, withConstraints);
    }

    private static ClusterSnapshot Read(
        XDocument cib,
        CibDocument upgraded,
        long now,
        bool isLive,
        IReadOnlyList<Client.FencingEvent>? fencing,
        Client.ManagerStatus? status,
        bool withConstraints)
    {
        var state = Planner.ReadState(upgraded, new PlannerOptions { Now = now, ReadsConstraints = withConstraints });
        return new ClusterSnapshot(cib, state)
        {
            Watchdogs = NodeWatchdog.Read(upgraded, state, now),
            IsLive = isLive,
            Fencing = fencing ?? [],
            FencingProblems = status?.FencingProblems ?? [],
            PlanningProblem = status?.PlanningProblem,
            WaitingActions = status?.Transition.WaitingActions ?? [],
        };
    }

    /// <summary>A state that was read before.</summary>
    /// <param name="cib">The CIB.</param>
    /// <param name="state">What the scheduler read out of it.</param>
    public static ClusterSnapshot Of(XDocument cib, ClusterState state) => new(cib, state);

    /// <summary>The status entry of a node, or <see langword="null"/>.</summary>
    public XElement? NodeState(string name) => _nodeStates.GetValueOrDefault(name);

    /// <summary>All status entries, in document order.</summary>
    public IEnumerable<XElement> NodeStates => Cib.Root?.Element("status")?.Elements("node_state") ?? [];

    /// <summary>Whether members run different versions of the cluster's software.</summary>
    public bool HasMixedVersions => State.Nodes.Select(FeatureSet).OfType<string>().Distinct(StringComparer.Ordinal).Count() > 1;

    /// <summary>Whether a cluster option is in force and true.</summary>
    public bool IsTrue(string option) => Mainstay.Cib.CibBoolean.IsTrue(State.Options.Text(option, "false"));

    /// <summary>The feature set of a member. Mainstay's nodes have that of the CIB, and Pacemaker's name theirs since 3.15.1.</summary>
    public string? FeatureSet(ClusterNode node)
    {
        if (node is not { Online: true, ExpectedUp: true, Kind: NodeKind.Cluster }) return null;
        if (node.Attributes.TryGetValue("#feature-set", out var named)) return named;
        var isMainstay = IsLive || State.Options.Text("dc-version", "").EndsWith("-mainstay", StringComparison.Ordinal);
        return isMainstay ? Cib.Root!.Text("crm_feature_set") ?? Mainstay.Cib.CibSchema.FeatureSet : "<3.15.1";
    }
}
