using Mainstay.Cib;
using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>Whether the cluster may fence now.</summary>
internal enum FencingVerdict
{
    /// <summary>Fencing may begin.</summary>
    Go,

    /// <summary>Fencing must wait for a grace period, an earlier fencing of the node, or a migration to it.</summary>
    Hold,

    /// <summary>
    /// Fencing is not tried in this transition. A new transition begins when the pause is over or the node has joined.
    /// </summary>
    GivenUp,
}

/// <summary>
/// Limits the actions that the engine fires, by load (spec/agents.md section 6.6). Planned fencing waits if the node
/// has not been seen since this cluster's state began (dc-deadtime), or if the node is still on the ring and only its
/// manager is gone. A node that is being fenced gets no action until the device has answered.
/// </summary>
internal sealed class FiringPolicy
{
    /// <summary>
    /// How long a manager may take to come back on a node that never left the ring. Its services run on meanwhile. The restart
    /// takes little more than a second on an idle host, and has taken four on an overloaded one.
    /// </summary>
    public const int ManagerReturnMs = 8000;

    /// <summary>
    /// Probes that a node gets at one time. An action's time runs from its dispatch, so a node that got thousands at once
    /// would let the last ones time out. Every member also keeps each action in memory until its result arrives.
    /// </summary>
    public const int ProbesPerNodeMax = 200;

    /// <summary>The most actions that a remote node gets at one time, unless a limit is configured.</summary>
    public const int ActionsPerRemoteMax = 16;

    private readonly int _batchLimit;
    private readonly int _nodeActionLimit;
    private readonly int _migrationLimit;
    private readonly SortedSet<uint> _recentlyLostManagers;
    private readonly SortedSet<string> _pausing;
    private readonly bool _isStartGrace;
    private readonly SortedDictionary<uint, int> _load = [];
    private readonly SortedDictionary<uint, int> _remoteLoad = [];
    private readonly SortedDictionary<uint, int> _probes = [];
    private readonly OrdinalMap<int> _migrations = [];
    private readonly HashSet<(uint Node, string Resource)> _busy = [];

    /// <summary>The remote nodes on which actions are under way.</summary>
    private readonly HashSet<string> _workingRemotes = new(StringComparer.Ordinal);

    /// <summary>The remote nodes whose connections are being started, moved or stopped.</summary>
    private readonly HashSet<string> _changingConnections = new(StringComparer.Ordinal);

    private int _total;
    private bool _isCounted;

    /// <summary>Creates the policy for one round of firing.</summary>
    /// <param name="options">The cluster's options.</param>
    /// <param name="isStartGrace">Whether the cluster has just started, so that unseen nodes may still join.</param>
    /// <param name="recentlyLostManagers">Nodes whose managers may be about to return.</param>
    /// <param name="pausing">
    /// The fencing operations that are in a retry pause, by <see cref="FencingBackOff.Key"/>.
    /// </param>
    public FiringPolicy(
        ClusterOptionValues options, bool isStartGrace, SortedSet<uint> recentlyLostManagers, SortedSet<string> pausing)
    {
        _batchLimit = options.Integer("batch-limit");
        _nodeActionLimit = options.Integer("node-action-limit");
        _migrationLimit = options.Integer("migration-limit");
        _isStartGrace = isStartGrace;
        _recentlyLostManagers = recentlyLostManagers;
        _pausing = pausing;
    }

    /// <summary>Whether other nodes rely on the coordinator's watchdog.</summary>
    public bool HasPromisedReset { get; init; }

    /// <summary>Whether all members know remote nodes.</summary>
    public bool RunsRemotes { get; init; }

    /// <summary>See <see cref="TwoNodeDelay"/>.</summary>
    public int TwoNodeDelayMs { get; init; } = TwoNodeDelay.DelayMs;

    /// <summary>The number of the coordinator's processors, if it is known.</summary>
    public int? Processors { get; init; }

    /// <summary>
    /// A remote daemon starts every action at once and does not report its processor count. Timeouts that were enough
    /// under Pacemaker allow for two actions for each processor of a member.
    /// </summary>
    private int ActionsPerRemote => Processors is { } count ? Math.Min(2 * count, ActionsPerRemoteMax) : ActionsPerRemoteMax;

    /// <summary>
    /// Whether a node may be permitted to shut down now. The plan stops nothing that is unmanaged, so it does not wait
    /// for a start that began before the maintenance did. If the node left, the cluster would never learn that the
    /// service runs.
    /// </summary>
    public bool MayShutDown(ReplicatedState state, GraphAction shutdown)
    {
        if (state.FindNode(shutdown.NodeName ?? "") is not { } node) return true;
        return !state.Data.InFlight.Values.Any(action => (action.RouterId ?? action.NodeId) == node.Id && action.IntervalMs == 0);
    }

    /// <summary>The number of further probes that a node may be given now.</summary>
    public int RoomForProbes(ReplicatedState state, uint node)
    {
        CountInFlight(state);
        return ProbesPerNodeMax - _probes.GetValueOrDefault(node);
    }

    /// <summary>Whether a node may be given one more action now; counts it, if so.</summary>
    public bool TryDispatch(ReplicatedState state, ActionRoute route, GraphAction action)
    {
        var node = route.NodeId;
        if (AwaitsFencing(state, node, action) || (route.RouterId is { } router && AwaitsFencing(state, router, action))) return false;
        if (_isStartGrace && action.Task != "monitor" && UnseenManagers.AreAwaited(state, HasPromisedReset)) return false;
        CountInFlight(state);
        if (IsRemoteFull(state, route) && !IsProbe(action.Task, action.IntervalMs)) return false;
        var remote = route.RouterId is null ? null : action.NodeName;
        var isConnectionChange = RunsRemotes && ChangesConnection(action);
        if (remote is not null && _changingConnections.Contains(remote)) return false;
        if (isConnectionChange && MustLeaveConnection(state, action)) return false;

        var resource = action.Resource?.Id ?? "";

        // A plan may have two notifications of different events ready at once. The agent must get them in sequence.
        if (IsExclusive(action.Task, action.IntervalMs) && _busy.Contains((node, resource))) return false;
        var ends = Ends(action.Task, action.Attribute);
        if (_batchLimit > 0 && _total >= _batchLimit) return false;
        if (_nodeActionLimit > 0 && _load.GetValueOrDefault(route.Member) >= _nodeActionLimit) return false;
        if (_migrationLimit > 0 && ends.Any(end => _migrations.GetValueOrDefault(end) >= _migrationLimit)) return false;
        Count(state, route, resource, action.Task, action.IntervalMs, ends);
        if (remote is not null) _workingRemotes.Add(remote);
        if (isConnectionChange) _changingConnections.Add(resource);
        return true;
    }

    /// <summary>Decides whether a node may be fenced now, or unfenced if the action is <c>on</c>.</summary>
    public FencingVerdict JudgeFencing(ReplicatedState state, string target, string action = "reboot")
    {
        if (_pausing.Contains(FencingBackOff.Key(target, action))) return FencingVerdict.GivenUp;
        var node = state.FindNode(target);
        if (action == "on")
        {
            // The scheduler asks as soon as the node is on the ring. But the result is kept in attributes, which only
            // a member has, so the node would be unfenced again when its manager joins.
            if (node is not { IsMember: true }) return FencingVerdict.GivenUp;

            // A fenced node stays a member until the ring notices its loss. A plan from before its fencing must not
            // unfence it.
            if (node.IsFenced) return FencingVerdict.GivenUp;

            // An "off" that the device carries out after the "on" would leave the node without its storage.
            return state.IsBeingFenced(target) ? FencingVerdict.Hold : FencingVerdict.Go;
        }

        // A second request would queue behind the first, and could hit the node when it has joined again. If the node boots
        // faster than the device answers, each such hit causes the next request.
        if (state.HasOperationAgainst(target)) return FencingVerdict.Hold;

        // The manager that is about to return may be the only one that can connect to this remote node again.
        if (node?.Remote is { Owner: 0 } remote && _recentlyLostManagers.Contains(remote.LastOwner)) return FencingVerdict.Hold;
        if (node is null) return _isStartGrace ? FencingVerdict.Hold : FencingVerdict.Go;
        if (state.MustAwaitMigrationTo(node)) return FencingVerdict.Hold;
        return node is { IsManagerLost: true, RingSince: > 0 } && _recentlyLostManagers.Contains(node.Id)
            ? FencingVerdict.Hold
            : FencingVerdict.Go;
    }

    private static bool ChangesConnection(GraphAction action) =>
        action.Resource is { } agent
        && RemoteNodeList.IsConnectionAgent(agent.Class, agent.Provider, agent.Type)
        && IsConnectionChange(action.Task);

    private static bool IsConnectionChange(string task) => task is "start" or "stop" or "migrate_to" or "migrate_from";

    /// <summary>
    /// Whether a connection must stay as it is for now. Its owner would lose the results of the actions behind it, or would wait
    /// for them without the connection's monitor. And a node that is connected during its fencing could be given resources that the
    /// fence device then takes down.
    /// </summary>
    private bool MustLeaveConnection(ReplicatedState state, GraphAction action)
    {
        var node = action.Resource!.Id;
        return _workingRemotes.Contains(node) || (action.Task != "stop" && state.IsBeingFenced(node));
    }

    /// <summary>Without quorum a node still stops its resources at once, because others may take them over.</summary>
    private static bool AwaitsFencing(ReplicatedState state, uint node, GraphAction action)
    {
        if (!state.HasFencingUnderWay) return false;
        if (!state.Data.Quorum.IsQuorate && !LocalRest.Begins(action.Task)) return false;
        if (state.IsBeingFenced(state.NodeName(node))) return true;

        // A live migration puts the service on its target, although the agent runs on the source.
        return action.Task == "migrate_to" && state.IsBeingFenced(action.Attribute("CRM_meta_migrate_target") ?? "");
    }

    /// <summary>
    /// The source and target of a live migration. Both count as loaded, whichever node runs the agent.
    /// </summary>
    private static string[] Ends(string task, Func<string, string?> attribute) => task is "migrate_to" or "migrate_from"
        ? [attribute("CRM_meta_migrate_source") ?? "", attribute("CRM_meta_migrate_target") ?? ""]
        : [];

    private static bool IsExclusive(string task, long intervalMs) => intervalMs == 0 && task != "cancel";

    private static bool IsProbe(string task, long intervalMs) => task == "monitor" && intervalMs == 0;

    /// <summary>The host that does the work of an action. Guests and containers share the member that carries them.</summary>
    private static uint HostOf(ReplicatedState state, ActionRoute route) =>
        state.Data.Nodes.GetValueOrDefault(route.NodeId)?.Remote?.Facts?.Container is null ? route.NodeId : route.Member;

    /// <summary>Without quorum, the stops must not wait, because the member's watchdog may be running out.</summary>
    private bool IsRemoteFull(ReplicatedState state, ActionRoute route) =>
        route.RouterId is not null
        && _nodeActionLimit == 0
        && state.Data.Quorum.IsQuorate
        && _remoteLoad.GetValueOrDefault(HostOf(state, route)) >= ActionsPerRemote;

    private void CountInFlight(ReplicatedState state)
    {
        if (_isCounted) return;
        _isCounted = true;
        foreach (var action in state.Data.InFlight.Values)
        {
            var route = new ActionRoute(action.NodeId, action.RouterId);
            Count(state, route, action.ResourceId, action.Task, action.IntervalMs, Ends(action.Task, action.Attribute));
            if (action.RouterId is not null) _workingRemotes.Add(action.RemoteName);
            if (action.IsConnection && IsConnectionChange(action.Task)) _changingConnections.Add(action.ResourceId);
        }
    }

    private void Count(ReplicatedState state, ActionRoute route, string resource, string task, long intervalMs, string[] ends)
    {
        var node = route.NodeId;
        var host = HostOf(state, route);
        _load[route.Member] = _load.GetValueOrDefault(route.Member) + 1;
        if (IsProbe(task, intervalMs)) _probes[node] = _probes.GetValueOrDefault(node) + 1;
        else if (route.RouterId is not null) _remoteLoad[host] = _remoteLoad.GetValueOrDefault(host) + 1;
        foreach (var end in ends) _migrations[end] = _migrations.GetValueOrDefault(end) + 1;
        _total++;
        if (IsExclusive(task, intervalMs)) _busy.Add((node, resource));
    }
}
