using Mainstay.Api;
using Mainstay.Cib.Secrets;
using Mainstay.Operations.Health;
using Mainstay.Operations.History;
using Mainstay.Operations.Local;
using Mainstay.Operations.Sessions;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Views;

/// <summary>The state of the cluster: now, in the past, or the last known one if the manager is down.</summary>
internal static class ClusterViews
{
    /// <summary>The state at a moment; without one, now.</summary>
    /// <param name="session">The caller.</param>
    /// <param name="moment">The moment.</param>
    /// <param name="lastSeen">The state to show if the manager is down. Without it, the recording is replayed.</param>
    public static ClusterView At(ApiSession session, string? moment, ClusterView? lastSeen = null)
    {
        if (moment is not null) return Of(session, session.Recording.At(moment), "past", live: null);
        if (!session.Source.IsLive) return Of(session, session.CibAt(moment: null), "running", live: null);
        try
        {
            var live = ClusterFacts.ReadLive(session.Context, isBrief: true);
            var present = new CibMoment(live.Cib, live.Time, [.. live.Fencing.Select(RecordedPast.Fencing)]);
            return Of(session, present, "running", live);
        }
        catch (CommandFailure failure) when (failure.ExitCode == NativeExit.Disconnected)
        {
            return Down(session, lastSeen);
        }
    }

    /// <summary>A state that is read out of a CIB.</summary>
    public static ClusterView Of(ApiSession session, CibMoment cib, string condition, ClusterFacts? live)
    {
        var status = live?.Status;
        var state = Planner.ReadState(cib.Upgraded, cib.Planning);
        var resources = new List<ResourceView>();
        foreach (var resource in state.Resources)
        {
            if (!resource.IsRemoved || ResourceStatus.IsActive(resource)) Add(resources, [resource], parent: null);
        }

        var nodes = state.Nodes.Where(node => !node.IsBundleNode).DistinctBy(node => node.Name, StringComparer.Ordinal);
        var facts = live ?? new ClusterFacts(cib.Upgraded, cib.Time) { IsBrief = true };
        var health = ClusterHealth.Read(session.Context, facts);
        var waits = status?.Transition.WaitingActions ?? [];
        var conf = condition == "past" ? null : TryReadConf(session);
        return new ClusterView
        {
            Name = status?.ClusterName is { Length: > 0 } name ? name : state.Options.Text("cluster-name", ""),
            Node = status?.Node ?? session.Paths.Name,
            Condition = condition,
            Version = ApiSession.VersionOf(cib.Document.PackedRoot),
            Time = cib.Time,
            HasQuorum = state.HasQuorum,
            IsBusy = status?.Transition.IsRunning ?? false,
            WaitingActions = [.. waits.Select(wait => new WaitingActionView(wait.Operation, wait.Resource, wait.Node, wait.Reason))],
            Problems = ClusterProblems.Of(health),
            Health = health,
            Nodes = [.. nodes.Select(node => Node(node) with { Addresses = AddressesOf(node.Name, conf) })],
            Resources = resources,
            Fencing = cib.Fencing,
            Tickets = [.. state.Tickets.Select(ticket => new TicketView(ticket.Key, ticket.Value.IsGranted, ticket.Value.IsStandby))],
        };
    }

    private static ClusterView Down(ApiSession session, ClusterView? lastSeen)
    {
        var name = session.Paths.Name;
        var problems = new List<ApiReport>();
        CorosyncConf? conf = null;
        try
        {
            conf = session.Paths.ReadConf();
            if (conf is null) return new ClusterView { Node = name, Condition = "unconfigured", Time = session.Now };
        }
        catch (HostException error)
        {
            problems.Add(ApiReport.Of("error", "ring-configuration-invalid", Message.Verbatim(error.Message)));
        }

        // Only a running manager can apply access control lists, so a limited user sees neither log nor state.
        var isHidden = session.IsUnderAcls;
        problems.Insert(0, DaemonDown(session, showsLog: !isHidden && session.SeesSecrets));
        var view = isHidden ? new ClusterView() : lastSeen ?? LastKnown(session);
        return view with
        {
            Name = conf?.ClusterName ?? view.Name,
            Node = name,
            Condition = "down",
            HasQuorum = false,
            IsBusy = false,
            Problems = problems,
            Stopped = StopAfter(session, view.Time),
            Health = null,
            Nodes = view.Nodes.Count > 0 ? view.Nodes : [.. (conf?.NodeNames ?? []).Select(UnknownNode)],
        };
    }

    // If a daemon has run since the note was written, something else has ended the cluster.
    private static OrderlyStop? StopAfter(ApiSession session, long lastKnownAt)
    {
        if (new LocalHost(session.Paths).Ring.IsRunning || new StopNote(session.Paths).Read() is not { } stop) return null;
        return lastKnownAt > stop.Time ? null : stop;
    }

    private static ApiReport DaemonDown(ApiSession session, bool showsLog)
    {
        var host = new LocalHost(session.Paths);
        var daemon = host.Ring.IsRunning ? host.Manager : host.Ring;
        var name = session.Paths.Name;
        var down = ApiReport.Of("error", ApiCodes.ClusterDown, Message.Of(
            "state-daemon-down",
            $"{daemon.Name:daemon} does not answer on {name:node}: start the cluster there, or ask another node"));
        return down.WithParameter("log", showsLog ? daemon.Log(5).Trim() : "");
    }

    private static ClusterView LastKnown(ApiSession session)
    {
        var last = session.Recording.Last();
        if (last is null && session.Stored is { } stored) last = new CibMoment(stored, Time: 0, []);
        return last is null ? new ClusterView() : Of(session, last, "", live: null);
    }

    private static CorosyncConf? TryReadConf(ApiSession session)
    {
        try
        {
            return session.Paths.ReadConf();
        }
        catch (HostException)
        {
            // A damaged file does not affect the running cluster, whose state must still be shown.
            return null;
        }
    }

    private static List<MemberAddress> AddressesOf(string node, CorosyncConf? conf)
    {
        var addresses = conf?.Nodes.FirstOrDefault(entry => entry.NodeName == node)?.Addresses ?? [];
        return [.. addresses.Select(link => new MemberAddress(link.Link, link.Address))];
    }

    private static MemberView UnknownNode(string name) =>
        new(name, "unknown", false, false, false, 0, new Dictionary<string, string>(StringComparer.Ordinal));

    private static MemberView Node(ClusterNode node) => new(
        node.Name,
        State(node),
        node.Standby,
        node.Maintenance,
        node.IsDc,
        node.ActiveResources.Count(resource => resource.Variant == ResourceVariant.Primitive),
        node.Attributes.Where(pair => pair.Key is not ['#', ..]).ToDictionary(
            pair => pair.Key, pair => SecretMask.Hide(pair.Key, pair.Value), StringComparer.Ordinal),
        node.Kind != NodeKind.Cluster)
    {
        IsUp = node.Online,
        Kind = NodeConnections.KindOf(node),
        Owner = NodeConnections.OwnerOf(node),
    };

    private static string State(ClusterNode node) => node switch
    {
        { Unclean: true } => "unclean",
        { Pending: true } => "pending",
        { Online: true } => "online",
        _ => "offline",
    };

    /// <summary>Adds one view for all instances of a resource, and then the views of its members.</summary>
    private static void Add(List<ResourceView> views, List<ClusterResource> instances, string? parent)
    {
        var first = instances[0];
        var id = ResourceStatus.BaseId(first.Id);
        var primitives = instances.SelectMany(ResourceStatus.Primitives)
            .Where(primitive => !primitive.IsRemoved || primitive.ActiveNodes.Count > 0)
            .ToList();
        var parts = instances.Where(instance => !instance.IsRemoved).ToList();
        if (parts.Count <= 1) parts = [.. first.Children.Where(child => !child.IsRemoved)];
        views.Add(new ResourceView(
            id,
            Kind(first),
            parent,
            first.Variant == ResourceVariant.Primitive ? ResourceStatus.Agent(first) : null,
            State(primitives),
            primitives.TrueForAll(primitive => primitive.IsManaged),
            Nodes(primitives),
            Nodes(primitives.Where(primitive => primitive.CurrentRole == Role.Promoted)))
        {
            Parts = parts.Count,
            RunningParts = parts.Count(Runs),
            UnknownOn = LostNodes(primitives),
            FailedOn = Nodes(primitives.Where(primitive => primitive.IsFailed && !primitive.ActiveNodes.Any(IsLost))),
        });
        var members = instances.SelectMany(instance => instance.Children)
            .GroupBy(member => ResourceStatus.BaseId(member.Id), StringComparer.Ordinal);
        foreach (var member in members) Add(views, [.. member], id);
    }

    private static bool Runs(ClusterResource resource) => ResourceStatus.Primitives(resource)
        .All(primitive => !primitive.IsFailed && primitive.ActiveNodes.Any(node => !IsLost(node)));

    private static string Kind(ClusterResource resource) => resource switch
    {
        { AgentClass: "stonith" } => "fence-device",
        { Variant: ResourceVariant.Clone, IsPromotable: true } => "promotable",
        _ => resource.Variant.ToString().ToLowerInvariant(),
    };

    private static List<string> Nodes(IEnumerable<ClusterResource> primitives)
    {
        var names = primitives.SelectMany(primitive => primitive.ActiveNodes).Select(node => node.Name);
        return [.. names.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
    }

    private static List<string> LostNodes(List<ClusterResource> primitives)
    {
        var names = primitives.SelectMany(primitive => primitive.ActiveNodes).Where(IsLost).Select(node => node.Name);
        return [.. names.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
    }

    private static string State(List<ClusterResource> primitives)
    {
        // Nobody knows whether a resource on a lost node still runs, so it counts neither as active nor as failed.
        var known = primitives.FindAll(primitive => !primitive.ActiveNodes.Any(IsLost));
        if (known.Exists(primitive => primitive.IsBlocked)) return "blocked";
        if (known.Exists(primitive => primitive.IsFailed)) return "failed";
        if (known.Exists(primitive => primitive.PendingTask is not (null or "monitor"))) return "pending";
        var activeCount = known.Count(primitive => primitive.ActiveNodes.Count > 0);
        if (activeCount > 0) return activeCount == primitives.Count ? "started" : "partial";
        if (known.Count < primitives.Count) return "unknown";
        return primitives.Exists(ResourceStatus.IsDisabled) ? "disabled" : "stopped";
    }

    // A node that is online and has to be fenced still reports on its resources.
    private static bool IsLost(ClusterNode node) => node is { Unclean: true, Online: false };
}
