using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <content>
/// Remote and guest nodes (spec/remote.md sections 6 to 8). They have records among those of the members, so histories, attributes and
/// cleanups treat them alike. Only commands of <see cref="HelloCommand.RemoteProtocol"/> create such a record.
/// </content>
internal sealed partial class ReplicatedState
{
    /// <summary>Pacemaker allows this much for the time that a daemon needs to start, and for clocks that differ.</summary>
    private const int UptimeToleranceSeconds = 20;

    /// <summary>
    /// A placeholder, because a departure has no timestamp. The next quorum report supplies the time.
    /// </summary>
    private const long LossTimeUnknown = 0;

    // These are derived from the state, and null until they are needed.
    private Dictionary<string, NodeRecord>? _remotesByName;
    private List<NodeRecord>? _ringNodes;
    private HashSet<string>? _machines;
    private (CibDocument? Configuration, RemoteNodeList? Nodes) _remotesOf;

    /// <summary>The records of remote and guest nodes.</summary>
    public IEnumerable<NodeRecord> RemoteNodes => RemotesByName.Count == 0 ? [] : Data.Nodes.Values.Where(node => node.Remote is not null);

    /// <summary>The records of the other nodes, which are few even in a cluster with thousands of remote nodes.</summary>
    public IReadOnlyList<NodeRecord> RingNodes => _ringNodes ??= [.. Data.Nodes.Values.Where(node => node.Remote is null)];

    private Dictionary<string, NodeRecord> RemotesByName => _remotesByName ??= Data.Nodes.Values
        .Where(node => node.Remote is not null)
        .ToDictionary(node => node.Name, StringComparer.OrdinalIgnoreCase);

    /// <summary>The resources that run guests. The set saves a search of all remote nodes. A stale name only costs time.</summary>
    private HashSet<string> Machines => _machines ??= RemoteNodes
        .Select(node => node.Remote!.Facts?.Container)
        .OfType<string>()
        .ToHashSet(StringComparer.Ordinal);

    public NodeRecord? FindRemote(string? name) => name is null ? null : RemotesByName.GetValueOrDefault(name);

    /// <summary>
    /// The number that a remote node has, or would get. It follows from the name, so partitions that merge agree on it.
    /// </summary>
    public uint RemoteIdOf(string name)
    {
        if (FindRemote(name) is { } known) return known.Id;

        // This is the FNV-1a hash. The top bit keeps it away from the small numbers of ring nodes.
        var hash = 2166136261;
        foreach (var character in name) hash = unchecked((hash ^ char.ToLowerInvariant(character)) * 16777619);
        var id = hash | 0x80000000;
        while (Data.Nodes.ContainsKey(id)) id = unchecked(id + 1) | 0x80000000;
        return id;
    }

    private NodeRecord RemoteFor(string name)
    {
        if (FindRemote(name) is { } known) return known;
        var node = new NodeRecord { Id = RemoteIdOf(name), Name = name, IsExpectedDown = true, Remote = new RemoteRecord() };
        Data.Nodes[node.Id] = node;
        RemotesByName[name] = node;
        return node;
    }

    /// <summary>
    /// A new connection sends the daemon a reset time, and can fail before the daemon's answer arrives. Until the
    /// answer, the cluster must wait for the longer of the two promises. A time of zero ends the promise.
    /// </summary>
    private void ExpectNewPromise(InFlightAction opening, bool followsReferences)
    {
        var connection = opening.ResourceId;
        if (FindRemote(connection)?.Remote is not { Facts: { SelfResetMs: > 0 } facts } remote) return;
        var isUnlisted = followsReferences && !SelfFencing.IsListed(Configuration, connection);
        var askedMs = isUnlisted ? 0 : RemoteResets.PromiseMs(this, connection, opening.Attributes);
        remote.Facts = facts with { SelfResetMs = askedMs == 0 ? 0 : Math.Max(askedMs, facts.SelfResetMs) };
    }

    /// <summary>Whether a member may extend a node's promise. A fencing that has begun waits only for the old time.</summary>
    public bool MayExtendPromise(string node, uint member) =>
        FindRemote(node)?.Remote is { Facts.SelfResetMs: > 0 } remote && remote.Owner == member && !IsBeingFenced(node);

    private void ApplyLongerPromise(uint sender, LongerPromiseCommand command, List<Effect> effects)
    {
        foreach (var node in command.Nodes.Where(name => MayExtendPromise(name, sender)))
        {
            var remote = FindRemote(node)!.Remote!;
            var isEnding = command.ResetMs == 0 && Data.AllSpeakRelease5;
            remote.Facts = remote.Facts! with { SelfResetMs = isEnding ? 0 : Math.Max(remote.Facts.SelfResetMs, command.ResetMs) };
        }

        effects.Add(new LongerPromiseRecorded(command.Nonce));
    }

    private void ApplyConnectionResult(ConnectionResultCommand command, List<Effect> effects)
    {
        var result = command.Result;
        if (!IsMember(result.NodeId)) return;
        ApplyResult(result, effects);
        if (command.Change != ConnectionChange.TakenOver) ForgetHandOversTo(result.NodeId, result.ResourceId);
        if (command.Facts is not { } facts)
        {
            if (FindRemote(result.ResourceId) is { } closed) Close(closed, result.NodeId, command, effects);
            return;
        }

        var node = RemoteFor(result.ResourceId);
        var remote = node.Remote!;
        if (command.Change == ConnectionChange.TakenOver && remote.Owner != 0)
        {
            remote.FormerOwner = remote.Owner;
            Connect(node, result.NodeId, facts);
            return;
        }

        // A hand-over can end before the loss of its source has got a time.
        var isJustHandedOver = Data.AllSpeakRelease5
            && command.Change == ConnectionChange.TakenOver
            && remote.OwnerLostAt == LossTimeUnknown;
        if (!isJustHandedOver && !HasOutlivedOwner(remote, facts.Daemon, command.Seconds)) ForgetAttributes(node);
        if (facts.Daemon.StartsInStandby is { } isStandby) node.Attributes[StartState.Attribute] = StartState.Value(isStandby);
        Connect(node, result.NodeId, facts);
        ComeUp(node, effects);
        ForgetBrokenConnections(node.Name, result.NodeId, effects);
        AdoptRemoteCopies(node, command.Running ?? [], effects);
    }

    /// <summary>Whether the same daemon has run all the time since the owner was lost, so that its attributes still hold.</summary>
    private static bool HasOutlivedOwner(RemoteRecord remote, RemoteDaemonFacts daemon, long now) =>
        remote.OwnerLostAt is { } lostAt && daemon.UptimeSeconds + UptimeToleranceSeconds >= now - lostAt;

    private void Connect(NodeRecord node, uint owner, ConnectionFacts facts)
    {
        if (facts.Container is { } machine) Machines.Add(machine);
        var remote = node.Remote!;
        remote.Facts = facts;
        remote.Owner = owner;
        remote.LastOwner = owner;
        remote.OwnerLostAt = null;
        remote.Leave = null;
        node.IsMember = true;
        node.IsExpectedDown = false;
    }

    /// <summary>
    /// Marks a remote node as up. It was unmonitored for a while, so all its resources are probed again.
    /// </summary>
    private void ComeUp(NodeRecord node, List<Effect> effects)
    {
        var remote = node.Remote!;
        foreach (var (resource, history) in node.History.ToList())
        {
            if (history.ShutdownLock is null) SetAside(node, resource);
        }

        remote.FormerOwner = 0;
        remote.UpAt = Data.Position;
        remote.HasLeftServices = null;
        remote.FencedAt = 0;
        if (!remote.IsUp) effects.Add(new RemoteNodeChanged(node.Name, remote.Owner, IsUp: true));
        remote.IsUp = true;
        var text = Message.Of("event-remote-connected", $"Node {node.Name:node} is connected to {NodeName(remote.Owner):owner}");
        effects.Add(new Noted(TraceTopic.Node, text, node.Name));
        StatusChanged();
        Trigger();
    }

    /// <summary>
    /// Erases a history so that the resource is probed again. A remote node keeps a copy in case the probe never
    /// answers.
    /// </summary>
    private void SetAside(NodeRecord node, string resource)
    {
        if (!node.History.Remove(resource, out var history) || LocalRest.IsStopped(history)) return;
        if (node.Remote is { } remote && !HasOutlivedCopy(node, resource, history)) remote.Unconfirmed[resource] = history;
        if (RemotesByName.Count == 0) return;

        // The scheduler would take a guest with active resources for failed while its machine or its connection is unknown.
        var guests = history.IsConnection ? [FindRemote(resource)] : GuestsIn(resource);
        foreach (var guest in guests)
        {
            if (guest?.Remote is { Facts.Container: not null }) SetAllAside(guest);
        }
    }

    private List<NodeRecord?> GuestsIn(string container) =>
        Machines.Contains(container) ? [.. RemoteNodes.Where(guest => guest.Remote!.Facts?.Container == container)] : [];

    private void SetAllAside(NodeRecord guest)
    {
        foreach (var resource in guest.History.Keys.ToList()) SetAside(guest, resource);
        guest.Remote!.Unanswered.Clear();
    }

    private void Close(NodeRecord node, uint member, ConnectionResultCommand command, List<Effect> effects)
    {
        var remote = node.Remote!;

        // If the old owner was not notified of the new owner, they may have reached different daemons, and the host may
        // have rebooted.
        if (remote.FormerOwner == member && command.Change != ConnectionChange.HandedOver) ComeUp(node, effects);
        if (remote.FormerOwner == member) remote.FormerOwner = 0;
        if (remote.Owner != member && remote.Owner != 0) return;
        if (HasNoEarlierRelease && EndsHandOverToLostOwner(remote, command)) return;
        if (node.IsShuttingDown) remote.Leave = new RemoteLeave(Data.Position, command.Seconds);
        if (command.Change == ConnectionChange.Released && remote.Facts is { } facts)
        {
            remote.Facts = facts with { SelfResetMs = 0 };
            if (Data.AllSpeakRelease5) remote.HasLeftServices = true;
        }

        var followsMachine = remote.Owner == member && (HasMachineLeft(remote, member) || ReturnsToMachine(node, member));
        Disconnect(node);
        GoDown(node, effects);

        // A plan made before the connection has started again would take the guest with its active resources for failed.
        if (followsMachine) SetAllAside(node);
        ForgetRemovedRemotes([node]);
    }

    /// <summary>
    /// Whether a member only stops its own end of a connection that a lost successor had taken over. The node must then keep its
    /// attributes, such as promotion scores. The stop after a failed start does show that the node is down.
    /// </summary>
    private bool EndsHandOverToLostOwner(RemoteRecord remote, ConnectionResultCommand command)
    {
        var result = command.Result;
        if (remote.OwnerLostAt is null || remote.LastOwner == result.NodeId || result.Record.Operation != "stop") return false;
        var failure = EntryOf(Data.Nodes[result.NodeId], result.ResourceId, "last_failure");
        return command.Change != ConnectionChange.Released && failure?.Operation != "start";
    }

    /// <summary>
    /// A member was fenced after a machine had migrated from it, and before the guest's connection followed. The guest
    /// is healthy, but a plan would take it for failed while it has active resources and no connection.
    /// </summary>
    private void AwaitMigratedGuests(uint fenced)
    {
        if (!Data.AllSpeakRelease5) return;
        foreach (var guest in RemoteNodes)
        {
            var remote = guest.Remote!;
            if (remote.Owner == 0 && remote.LastOwner == fenced && HasMachineLeft(remote, fenced)) SetAllAside(guest);
        }
    }

    /// <summary>Whether the machine of a guest has migrated live from a member, and runs on the target.</summary>
    private bool HasMachineLeft(RemoteRecord remote, uint member)
    {
        if (remote.Facts?.Container is not { } machine) return false;
        return RingNodes.Any(target =>
            target.Id != member
            && target.History.GetValueOrDefault(machine)?.Entries.GetValueOrDefault($"{machine}_migrate_from_0") is { } arrival
            && !IsFailed(arrival));
    }

    /// <summary>
    /// Whether a working connection leaves a member for the one that runs its machine. A failed start can have driven it away from there.
    /// </summary>
    private bool ReturnsToMachine(NodeRecord guest, uint member)
    {
        if (!Data.AllSpeakRelease5 || guest.Remote!.Facts?.Container is not { } machine) return false;
        if (HasFailed(Data.Nodes[member], guest.Name)) return false;
        return RingNodes.Any(host => host.Id != member && host.IsMember && MayRun(host) && !HasFailed(host, machine));

        // After a refresh, only the table knows where the machine has gone.
        bool MayRun(NodeRecord host) => host.History.ContainsKey(machine) ? Runs(host) : Copies.Find(machine, host.Id) is not null;

        bool Runs(NodeRecord host) => EntryOf(host, machine, "last") is { Operation: "start" } or { Operation: "monitor", ExitCode: 0 };

        // A probe that finds the resource running, as after a refresh, is recorded like a failure.
        static bool HasFailed(NodeRecord node, string resource) =>
            EntryOf(node, resource, "last_failure") is not (null or { Operation: "monitor", IntervalMs: 0, ExitCode: 0 });
    }

    /// <summary>Records that no member is connected to the node. Its resources keep their last known state.</summary>
    private void Disconnect(NodeRecord node)
    {
        var remote = node.Remote!;
        remote.Owner = 0;
        remote.FormerOwner = 0;
        node.IsMember = false;
        foreach (var (resource, history) in remote.Unconfirmed)
        {
            if (!HasOutlivedCopy(node, resource, history) && node.History.TryAdd(resource, history)) Trigger();
        }

        remote.Unconfirmed.Clear();
        ForgetMigrated();
        DoubtMigrationsFrom(node);
        StatusChanged();
    }

    private void GoDown(NodeRecord node, List<Effect> effects)
    {
        var remote = node.Remote!;
        remote.OwnerLostAt = null;
        node.IsExpectedDown = true;
        ForgetAttributes(node);
        if (!remote.IsUp) return;
        remote.IsUp = false;
        effects.Add(new RemoteNodeChanged(node.Name, remote.LastOwner, IsUp: false));
        effects.Add(new Noted(TraceTopic.Node, Message.Of("event-remote-offline", $"Node {node.Name:node} is offline"), node.Name));
    }

    private void ApplyConnectionLost(ConnectionLostCommand command, List<Effect> effects)
    {
        if (FindRemote(command.Node) is not { Remote: { } remote } node) return;

        // A daemon cancels all monitors when its last client goes, which may have been before the takeover.
        if (remote.FormerOwner == command.Owner) ComeUp(node, effects);
        else if (remote.Owner == command.Owner) Disconnect(node);
    }

    /// <summary>Drops the connections and routed actions of a member that is gone or has rejoined.</summary>
    private void LoseOwner(uint member, List<Effect> effects)
    {
        if (RemotesByName.Count == 0) return;
        NoteLostStandIn(member);
        foreach (var action in Data.InFlight.Values.Where(action => action.RouterId == member).ToList())
        {
            Abandon(action, effects);
            if (!LocalRest.Begins(action.Task) || !Data.Nodes.TryGetValue(action.NodeId, out var target)) continue;
            target.Remote?.Unanswered[action.ResourceId] = action;
        }

        foreach (var node in RemoteNodes)
        {
            var remote = node.Remote!;
            if (remote.FormerOwner == member) ComeUp(node, effects);
            DropOrphanedShutdown(node, member);
            if (remote.Owner != member) continue;
            remote.OwnerLostAt = LossTimeUnknown;
            if (remote.FormerOwner != 0) effects.Add(new SuccessorLost(node.Name, remote.FormerOwner));

            // No stop of this connection will ever end the request, and the node would never be connected again.
            node.Attributes.Remove("shutdown");
            Disconnect(node);
        }
    }

    /// <summary>
    /// Ends the shutdown of a node whose connection is lost, when its last owner will not stop that connection any more.
    /// The request would otherwise keep the node offline for ever.
    /// </summary>
    private void DropOrphanedShutdown(NodeRecord? node, uint member)
    {
        if (!HasNoEarlierRelease || node?.Remote is not { Owner: 0 } remote || remote.LastOwner != member) return;
        if (node.Attributes.Remove("shutdown")) Trigger();
    }

    private void DateOwnerLosses(long seconds)
    {
        foreach (var node in RemoteNodes)
        {
            if (node.Remote is { OwnerLostAt: LossTimeUnknown } remote) remote.OwnerLostAt = seconds;
        }
    }

    private void Abandon(InFlightAction action, List<Effect> effects)
    {
        Data.InFlight.Remove(action.TransitionKey);
        effects.Add(new ActionEnded(action, IsSuccess: false));
    }

    private bool IsRemote(uint id) => Data.Nodes.GetValueOrDefault(id)?.Remote is not null;

    /// <summary>Whether an unrequested result is new, and comes from a member that is connected to the node.</summary>
    private bool IsRemoteNews(NodeRecord node, ResultCommand command)
    {
        var remote = node.Remote!;
        var record = command.Record;
        var reporter = FindNode(record.Node)?.Id;
        if (reporter is null || (reporter != remote.Owner && reporter != remote.FormerOwner)) return false;
        if (remote.FormerOwner == 0) return true;

        // During a takeover the daemon reports to both members, and each stamps the result with its own clock.
        var failure = EntryOf(node, command.ResourceId, "last_failure");
        return failure?.TransitionKey != record.TransitionKey || failure.ExitCode != record.ExitCode;
    }

    /// <summary>Drops the unconfirmed records of a resource after its agent has returned a result.</summary>
    private void Confirm(NodeRecord node, ResultCommand command)
    {
        if (node.Remote is not { } remote || command.Record.Status != 0 || !IsOneOffOnResource(command.Record)) return;

        // The plan may have skipped a start because of this resource.
        if (remote.Unconfirmed.Remove(command.ResourceId)) Trigger();
        remote.Unanswered.Remove(command.ResourceId);
    }

    /// <summary>
    /// Marks a remote node as fenced. Its owner must close the connection, because a host without power cannot.
    /// </summary>
    private void MarkRemoteFenced(NodeRecord node, long seconds, List<Effect> effects)
    {
        var remote = node.Remote!;
        remote.Unconfirmed.Clear();
        remote.Unanswered.Clear();
        if (remote.Facts?.Container is null) remote.FencedAt = seconds;
        node.History.Clear();
        EndCopiesOn(node);
        foreach (var action in Data.InFlight.Values.Where(action => action.NodeId == node.Id).ToList()) Abandon(action, effects);
        Disconnect(node);
        node.OpenMigrations = null;
        GoDown(node, effects);
        effects.Add(new RemoteNodeFenced(node.Name));
    }

    private void ApplyGuestFenced(GuestFencedCommand command, List<Effect> effects)
    {
        if (FindRemote(command.Node) is not { } node || node.Remote!.UpAt > command.Base) return;
        FollowFencingInMigrations(node.Name, $"guest {command.Base}", device: null);
        MarkRemoteFenced(node, command.Seconds, effects);
    }

    private void ApplyRemoteMaintenance(RemoteMaintenanceCommand command)
    {
        foreach (var name in command.Entering) RemoteFor(name).Remote!.IsInMaintenance = true;
        foreach (var name in command.Leaving) RemoteFor(name).Remote!.IsInMaintenance = false;
        StatusChanged();
    }

    private void ApplyRemoteBack(RemoteBackCommand command)
    {
        if (FindRemote(command.Node)?.Remote is not { Leave: not null } remote) return;
        remote.Leave = null;
        Trigger();
    }

    /// <summary>Drops the records of nodes that are no longer configured, unless something may still run there.</summary>
    private void ForgetRemovedRemotes(IEnumerable<NodeRecord> candidates)
    {
        foreach (var node in candidates.Where(IsRemovable).ToList())
        {
            EndCopiesOn(node);
            Data.Nodes.Remove(node.Id);
            RemotesByName.Remove(node.Name);
        }

        bool IsRemovable(NodeRecord node) =>
            node.Remote is { IsUp: false, Unanswered.Count: 0 }
            && !ConfiguredRemotes.Contains(node.Name)
            && node.History.Values.All(LocalRest.IsStopped)
            && !IsBeingFenced(node.Name);
    }

    /// <summary>The remote and guest nodes of the committed configuration.</summary>
    public RemoteNodeList ConfiguredRemotes
    {
        get
        {
            if (!ReferenceEquals(_remotesOf.Configuration, _configuration))
            {
                _remotesOf = (_configuration, RemoteNodeList.Read(_configuration.Section("resources")));
            }

            return _remotesOf.Nodes!;
        }
    }
}
