using Mainstay.Cib;
using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>
/// Limits the actions that the engine fires, by load (spec/agents.md section 6.6). Planned fencing waits if the node
/// has not been seen since this cluster's state began (dc-deadtime), or if the node is still on the ring and only its
/// manager is gone. A node that is being fenced gets no action until the device has answered.
/// </summary>
internal sealed class FiringPolicy
{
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
    private readonly SortedSet<uint> _awaitedManagers;
    private readonly SortedSet<string> _pausing;
    private readonly bool _isStartGrace;
    private readonly SortedDictionary<uint, int> _load = [];
    private readonly SortedDictionary<uint, int> _remoteLoad = [];
    private readonly SortedDictionary<uint, int> _probes = [];
    private readonly OrdinalMap<int> _migrations = [];
    private readonly Dictionary<(uint Node, string Resource), string> _runningTasks = [];

    /// <summary>The remote nodes on which actions are under way.</summary>
    private readonly HashSet<string> _workingRemotes = new(StringComparer.Ordinal);

    /// <summary>The remote nodes whose connections are being started, moved or stopped.</summary>
    private readonly HashSet<string> _changingConnections = new(StringComparer.Ordinal);

    private int _total;
    private bool _isCounted;

    /// <summary>Creates the policy for one round of firing.</summary>
    /// <param name="options">The cluster's options.</param>
    /// <param name="isStartGrace">Whether the cluster has just started, so that unseen nodes may still join.</param>
    /// <param name="awaitedManagers">Nodes whose managers may be about to return (<see cref="ManagerGrace"/>).</param>
    /// <param name="pausing">
    /// The fencing operations that are in a retry pause, by <see cref="FencingBackOff.Key"/>.
    /// </param>
    public FiringPolicy(
        ClusterOptionValues options, bool isStartGrace, SortedSet<uint> awaitedManagers, SortedSet<string> pausing)
    {
        _batchLimit = options.Integer("batch-limit");
        _nodeActionLimit = options.Integer("node-action-limit");
        _migrationLimit = options.Integer("migration-limit");
        _isStartGrace = isStartGrace;
        _awaitedManagers = awaitedManagers;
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
    /// Why a node may not shut down now; null if it may. The plan stops nothing that is unmanaged, so it does not wait
    /// for a start that began before the maintenance did. If the node left, the cluster would never learn that the
    /// service runs.
    /// </summary>
    public static Wait? FindShutdownWait(ReplicatedState state, GraphAction shutdown)
    {
        if (state.FindNode(shutdown.NodeName ?? "") is not { } node) return null;
        var running = state.Data.InFlight.Values
            .FirstOrDefault(action => (action.RouterId ?? action.NodeId) == node.Id && action.IntervalMs == 0);
        return running is null ? BegunMigrations.FindShutdownWait(node, state) : Wait.ForAction(running, state);
    }

    /// <summary>The number of further probes that a node may be given now.</summary>
    public int RoomForProbes(ReplicatedState state, uint node)
    {
        CountInFlight(state);
        return ProbesPerNodeMax - _probes.GetValueOrDefault(node);
    }

    /// <summary>Why a node may not be given one more action now; null if it may.</summary>
    public Wait? FindLimit(ReplicatedState state, ActionRoute route, Step step)
    {
        var action = step.Action;
        var node = action.NodeName ?? "";
        if (step.IsProbe && RoomForProbes(state, route.NodeId) <= 0) return Wait.ForLimit(WaitKind.ProbeLimit, ProbesPerNodeMax, node);
        if (FindFencedNode(state, route.NodeId, action) is { } fenced) return Wait.ForFencing(fenced);
        if (route.RouterId is { } router && FindFencedNode(state, router, action) is { } owner) return Wait.ForFencing(owner);
        if (_isStartGrace && action.Task != "monitor" && UnseenManagers.AreAwaited(state, HasPromisedReset)) return Wait.ForUnseenNodes();
        CountInFlight(state);
        if (IsRemoteFull(state, route) && !IsProbe(action.Task, action.IntervalMs))
        {
            return Wait.ForLimit(WaitKind.RemoteLimit, ActionsPerRemote, node);
        }

        if (route.RouterId is not null && _changingConnections.Contains(node)) return Wait.ForConnectionChange(node);
        if (RunsRemotes && ChangesConnection(action) && FindConnectionWait(state, action) is { } connection) return connection;

        // A plan may have two notifications of different events ready at once. The agent must get them in sequence.
        var resource = action.Resource?.Id ?? "";
        if (IsExclusive(action.Task, action.IntervalMs) && _runningTasks.TryGetValue((route.NodeId, resource), out var task))
        {
            return Wait.ForAction(resource, task, node);
        }

        return FindConfiguredLimit(state, route, action);
    }

    /// <summary>Counts an action that is fired in this round, after <see cref="FindLimit"/> has found room for it.</summary>
    public void CountFired(ReplicatedState state, ActionRoute route, GraphAction action)
    {
        var resource = action.Resource?.Id ?? "";
        Count(state, route, resource, action.Task, action.IntervalMs, Ends(action.Task, action.Attribute));
        if (route.RouterId is not null && action.NodeName is { } remote) _workingRemotes.Add(remote);
        if (RunsRemotes && ChangesConnection(action)) _changingConnections.Add(resource);
    }

    /// <summary>
    /// Whether a fencing, or an unfencing if the action is <c>on</c>, is not tried in this transition. A new transition
    /// begins when the pause is over or the node has joined.
    /// </summary>
    public bool GivesUpFencing(ReplicatedState state, string target, string action)
    {
        if (_pausing.Contains(FencingBackOff.Key(target, action))) return true;

        // The scheduler asks for an unfencing as soon as the node is on the ring. But the result is kept in attributes, which
        // only a member has, so the node would be unfenced again when its manager joins. And a fenced node stays a member
        // until the ring notices its loss. A plan from before its fencing must not unfence it.
        return action == "on" && state.FindNode(target) is not { IsMember: true, IsFenced: false };
    }

    /// <summary>Why a node may not be fenced now, or unfenced if the action is <c>on</c>; null if it may.</summary>
    public Wait? FindFencingWait(ReplicatedState state, string target, string action)
    {
        // An "off" that the device carries out after the "on" would leave the node without its storage.
        if (action == "on") return state.IsBeingFenced(target) ? Wait.ForFencing(target) : null;

        // A second request would queue behind the first, and could hit the node when it has joined again. If the node boots
        // faster than the device answers, each such hit causes the next request.
        if (state.HasOperationAgainst(target)) return Wait.ForFencing(target);
        if (state.FindNode(target) is not { } node)
        {
            if (_isStartGrace) return Wait.ForUnseenNodes();
            return _awaitedManagers.Any(id => state.NodeName(id) == target) ? Wait.ForManager(target) : null;
        }

        if (FindAwaitedManager(node) is { } awaited) return Wait.ForManager(state.NodeName(awaited));
        return state.MustAwaitMigrationTo(node) ? Wait.ForArrival(target) : null;
    }

    /// <summary>
    /// The node whose manager may make the fencing of this node needless by its return. Any such manager may be the only one
    /// that can connect to a remote node which has lost its owner.
    /// </summary>
    private uint? FindAwaitedManager(NodeRecord node)
    {
        if (node.Remote is not { Owner: 0 } remote) return _awaitedManagers.Contains(node.Id) ? node.Id : null;
        if (_awaitedManagers.Contains(remote.LastOwner)) return remote.LastOwner;
        return remote.OwnerLostAt is not null && _awaitedManagers.Count > 0 ? _awaitedManagers.Min : null;
    }

    private Wait? FindConfiguredLimit(ReplicatedState state, ActionRoute route, GraphAction action)
    {
        if (_batchLimit > 0 && _total >= _batchLimit) return Wait.ForLimit(WaitKind.BatchLimit, _batchLimit);
        if (_nodeActionLimit > 0 && _load.GetValueOrDefault(route.Member) >= _nodeActionLimit)
        {
            return Wait.ForLimit(WaitKind.NodeLimit, _nodeActionLimit, state.NodeName(route.Member));
        }

        if (_migrationLimit <= 0) return null;
        var full = Array.Find(Ends(action.Task, action.Attribute), end => _migrations.GetValueOrDefault(end) >= _migrationLimit);
        return full is null ? null : Wait.ForLimit(WaitKind.MigrationLimit, _migrationLimit, full);
    }

    private static bool ChangesConnection(GraphAction action) =>
        action.Resource is { } agent
        && RemoteNodeList.IsConnectionAgent(agent.Class, agent.Provider, agent.Type)
        && IsConnectionChange(action.Task);

    private static bool IsConnectionChange(string task) => task is "start" or "stop" or "migrate_to" or "migrate_from";

    /// <summary>
    /// Why a connection must stay as it is for now. Its owner would lose the results of the actions behind it, or would wait
    /// for them without the connection's monitor. And a node that is connected during its fencing could be given resources that the
    /// fence device then takes down.
    /// </summary>
    private Wait? FindConnectionWait(ReplicatedState state, GraphAction action)
    {
        var node = action.Resource!.Id;
        if (_workingRemotes.Contains(node)) return Wait.ForConnectionInUse(node);
        return action.Task != "stop" && state.IsBeingFenced(node) ? Wait.ForFencing(node) : null;
    }

    /// <summary>
    /// The node whose fencing an action must wait for. Without quorum a node still stops its resources at once, because
    /// others may take them over.
    /// </summary>
    private static string? FindFencedNode(ReplicatedState state, uint node, GraphAction action)
    {
        // A fenced node stays a member until the ring notices its loss. A plan from before its fencing must start nothing there.
        if (LocalRest.Begins(action.Task) && state.Data.Nodes.GetValueOrDefault(node) is { IsFenced: true } fenced) return fenced.Name;
        var target = action.Task == "migrate_to" ? action.Attribute("CRM_meta_migrate_target") : null;
        if (target is not null && state.FindNode(target) is { IsFenced: true }) return target;
        if (!state.HasFencingUnderWay) return null;
        if (!state.Data.Quorum.IsQuorate && !LocalRest.Begins(action.Task)) return null;
        var name = state.NodeName(node);
        if (state.IsBeingFenced(name)) return name;

        // A live migration puts the service on its target, although the agent runs on the source.
        return target is not null && state.IsBeingFenced(target) ? target : null;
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
        if (IsExclusive(task, intervalMs)) _runningTasks[(node, resource)] = task;
    }
}
