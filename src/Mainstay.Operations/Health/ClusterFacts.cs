using Mainstay.Client;
using Mainstay.Operations.Databases;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Operations.Health.Verdicts;
using Mainstay.Operations.Local;
using Mainstay.Operations.Volumes;
using Mainstay.Scheduler;
using CibDocument = Mainstay.Cib.CibDocument;
using CibUpgrade = Mainstay.Cib.CibUpgrade;
using CibVersion = Mainstay.Cib.CibVersion;

namespace Mainstay.Operations.Health;

/// <summary>What one node knows of the cluster without asking another host.</summary>
/// <param name="cib">The CIB in the form that the scheduler reads.</param>
/// <param name="time">The moment, in milliseconds since 1970.</param>
public sealed class ClusterFacts(CibDocument cib, long time)
{
    private readonly Dictionary<string, List<EnabledFenceDevice>> _devices = new(StringComparer.Ordinal);

    /// <summary>The CIB.</summary>
    public CibDocument Cib => cib;

    /// <summary>The moment, in milliseconds since 1970.</summary>
    public long Time => time;

    /// <summary>What the manager says of its work. It is null for a file and for the past.</summary>
    public ManagerStatus? Status { get; init; }

    /// <summary>The fencing history.</summary>
    public IReadOnlyList<FencingEvent> Fencing { get; init; } = [];

    /// <summary>The replicated databases of a running cluster.</summary>
    public IReadOnlyList<DatabaseFacts> Databases { get; init; } = [];

    /// <summary>The replicated volumes of a running cluster.</summary>
    public IReadOnlyList<VolumeFacts> Volumes { get; init; } = [];

    /// <summary>Where the cluster sends notifications. It is null for a file, and for a user who may not read that.</summary>
    public IReadOnlyList<Mainstay.Api.DestinationView>? Destinations { get; init; }

    /// <summary>The votes and the links.</summary>
    public RingFacts Ring { get; init; } = new(Votes: null, BrokenLinks: null, Problem: null);

    /// <summary>Whether corosync.conf has a quorum device.</summary>
    public bool HasQuorumDevice { get; init; }

    /// <summary>Whether access control lists may hide parts of the CIB from the caller.</summary>
    public bool IsLimitedByAcls { get; init; }

    /// <summary>Whether the CIB may lack the probes that found nothing, which makes it unfit for a plan.</summary>
    public bool IsBrief { get; init; }

    /// <summary>The nodes and resources, with their constraints.</summary>
    public ClusterState State => field ??= Planner.ReadState(cib, Planning with { ReadsConstraints = true });

    /// <summary>A digest of the facts that decide what the loss of a node would do.</summary>
    public string Situation =>
        field ??= HostInspector.DigestOf(string.Join('\n', SituationParts().Order(StringComparer.Ordinal)));

    internal PlannerOptions Planning => PlanningInput.ManagerOptions(time / 1000);

    internal FencingMeans Means => field ??= new FencingMeans(cib, time / 1000);

    internal List<Prerequisite> Prerequisites => field ??= Prerequisite.AllOf(this);

    internal AllowedNodes AllowedNodes => field ??= new AllowedNodes(State);

    internal ResourceDefinitionReader Definitions => field ??= new ResourceDefinitionReader(cib, Planning);

    internal List<DrbdMirror> Mirrors => field ??= DrbdMirror.AllOf(this);

    internal TicketWaits Tickets => field ??= new TicketWaits(this);

    /// <summary>Whether actions are under way.</summary>
    internal bool IsBusy => Status is { Transition.IsRunning: true };

    internal AcceptedFindings Acceptances => field ??= new AcceptedFindings(cib.Section("crm_config"), time);

    /// <summary>The cluster nodes that are online.</summary>
    internal List<ClusterNode> Members =>
        field ??= [.. State.Nodes.Where(node => node is { Kind: NodeKind.Cluster, Online: true, Unclean: false })];

    /// <summary>The cluster nodes that are not on this node's ring; none if the ring is unknown.</summary>
    internal List<string> MissingFromRing => Ring.Votes is { } votes
        ? [.. State.Nodes.Where(node => node.Kind == NodeKind.Cluster && !votes.Members.ContainsKey(node.Name)).Select(node => node.Name)]
        : [];

    /// <summary>Whether the facts were read on a remote or guest node, which has no ring and cannot ask the members' agents.</summary>
    internal bool IsSeenFromRemoteNode => Status is { } status && State.FindNode(status.Node) is { IsRemoteOrGuest: true };

    internal bool IsFencingNeeded =>
        State.Nodes.Any(node => node.Unclean) || Fencing.Any(entry => entry.State == "pending");

    /// <summary>Asks the daemons of this host.</summary>
    /// <exception cref="CommandFailure">The manager does not answer.</exception>
    public static ClusterFacts ReadLive(OperationContext context, bool isBrief, ManagerReading? manager = null)
    {
        manager ??= new ManagerReading(context, isBrief);

        // The status comes first, because only that request has a time limit.
        var status = manager.Status;
        var fencing = manager.Fencing;
        var upgraded = CibUpgrade.UpgradeInPlace(manager.ParseCib()).Document;
        return new ClusterFacts(upgraded, context.Now.ToUnixTimeMilliseconds())
        {
            Status = status,
            Fencing = fencing,
            Databases = DatabaseFacts.ReadAll(context, upgraded),
            Volumes = VolumeFacts.ReadAll(context, upgraded),
            Destinations = new Notifications.DestinationStore(context).TryViews(),
            IsBrief = isBrief,
            Ring = RingFacts.Read(context),
            HasQuorumDevice = LiveVotes.IsDeviceConfigured(context),
            IsLimitedByAcls = UserAcls.ApplyTo(context, context.Environment("CIB_user")),
        };
    }

    /// <summary>The devices with which a node may have to fence another node.</summary>
    internal List<EnabledFenceDevice> DevicesOf(string node)
    {
        if (_devices.TryGetValue(node, out var known)) return known;

        // A host often cannot reach its own BMC, and it is the others that have to fence it.
        var targets = State.Nodes.Where(target => target.Name != node && !target.IsGuest).ToList();
        var devices = DeviceCatalog.For(cib, node, time / 1000)
            .Where(device => Means.IsEnabled && Means.Devices.Any(real => real.Id == device.Id))
            .Where(device => targets.Exists(target => device.Covers(target.Name) != false))
            .ToList();
        _devices[node] = devices;
        return devices;
    }

    private IEnumerable<string> SituationParts()
    {
        var version = CibVersion.Of(cib.PackedRoot);
        yield return $"{version.AdminEpoch}.{version.Epoch} {State.HasQuorum} {Acceptances.Keys.Count()}";
        yield return $"{Ring.Votes?.Needed} {Ring.Votes?.Members.Values.Sum()} {Ring.Votes?.DeviceVotesFor.Count}";
        foreach (var node in State.Nodes)
        {
            yield return $"{node.Name} {node.Online} {node.Unclean} {node.Standby} {node.Maintenance} {node.Health}";
            yield return $"{node.Name} {Means.ResetsItself(node.Name)} {node.QuarantinedUntil}";

            // Only the sign of a promotion score decides whether an instance can take over.
            var promotable = node.Attributes.Where(pair => pair.Key.StartsWith("master-", StringComparison.Ordinal));
            foreach (var (name, score) in promotable) yield return $"{node.Name} {name} {score.StartsWith('-')}";
        }

        // A brief CIB can give the instances of a clone other numbers.
        foreach (var primitive in State.Resources.SelectMany(ResourceStatus.Primitives))
        {
            var id = ResourceFamily.ConfiguredId(primitive);
            foreach (var node in primitive.ActiveNodes) yield return $"{id} {primitive.CurrentRole} {node}";
        }

        foreach (var failure in State.FailedOperations.Where(failure => !failure.IsMaskableProbe))
        {
            yield return $"{failure.Key} {failure.Node} {failure.LastChange}";
        }

        foreach (var rule in State.LocationScores.Where(rule => rule.Score < 0))
        {
            yield return $"{rule.ConstraintId} {rule.Node}";
        }
    }
}
