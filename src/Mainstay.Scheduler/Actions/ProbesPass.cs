namespace Mainstay.Scheduler;

/// <summary>
/// Pass 13, first part: probes each resource on the nodes where its state is unknown (spec/scheduler-actions.md section
/// 9).
/// </summary>
internal sealed class ProbesPass(ClusterState state, ActionStore actions, OrderStore orders)
{
    private static readonly KeyValuePair<string, string>[] NotRunning = [new("op_target_rc", "7")];
    private static readonly KeyValuePair<string, string>[] Promoted = [new("op_target_rc", "8")];

    // Each resource's current "probes before start" ordering, to which more probes may be added.
    private readonly Ordering?[] _open = new Ordering?[state.AllResources.Count];

    // The number of nodes that can run probes.
    private readonly int _probing = state.NodeList.Count(static n => n is { Online: true, Unclean: false, ProbesAllowed: true });

    // The number of cluster nodes that can run probes. Remote connections are probed only there.
    private readonly int _probingMembers =
        state.NodeList.Count(static n => n is { Online: true, Unclean: false, ProbesAllowed: true, IsRemoteOrGuest: false });

    public void Run()
    {
        var candidates = CandidatesOnRemotes();
        if (state.Options.StartupProbes) state.Actions.EnsureCapacity(state.Actions.Count + EstimateActionCount());
        foreach (var node in state.NodeList)
        {
            if (!node.Online)
            {
                if (node.Kind == NodeKind.Remote && node.Connection is not null
                    && RemoteConnections.StateOf(state, node) == RemoteConnectionState.Failed)
                {
                    Fencing.Fence(state, actions, node, DueTo.ConnectionLost, false);
                }

                continue;
            }

            if (node.Unclean) continue;
            if (node.ProbesAllowed)
            {
                foreach (var resource in candidates[node.Index] ?? state.ResourceList) Probe(resource, node);
            }

            if (node.HasDueProbes) ProbePossibleCopies(node);
        }
    }

    /// <summary>
    /// Adds the probes that the manager needs although the settings leave them out, or although the history has an answer. Of an
    /// anonymous clone, the instance that belongs to the node is probed.
    /// </summary>
    private void ProbePossibleCopies(ClusterNode node)
    {
        var primitives = state.Primitives()
            .Where(resource => !resource.IsRemoved)
            .OrderBy(resource => resource.Active.Contains(node) ? 0 : resource.AssignedNode == node ? 1 : 2);
        foreach (var resource in primitives.ToList())
        {
            if (!node.TakeDueProbe(resource)) continue;
            if (!node.IsGuest || MayProbeGuest(resource, node)) CreateProbe(resource, node);
        }
    }

    /// <summary>
    /// Returns the resources that may need a probe on each remote or guest node, by node index. The entry of a cluster
    /// node is null. With thousands of remote nodes, most resources are connections or have exclusive discovery, and
    /// checking every resource against every node takes seconds.
    /// </summary>
    private List<ClusterResource>?[] CandidatesOnRemotes()
    {
        var candidates = new List<ClusterResource>?[state.NodesCreated];
        var remotes = state.NodeList.FindAll(static node => node is { IsRemoteOrGuest: true, Online: true });
        foreach (var node in remotes) candidates[node.Index] = [];
        foreach (var resource in state.ResourceList)
        {
            if (resource.IsRemoteConnection) continue;
            bool isExclusive = resource is { IsPrimitive: true, HasExclusiveProbes: true };
            var table = resource.Table;
            var nodes = isExclusive ? table.MaybeExclusive() : null;
            foreach (var node in nodes ?? remotes)
            {
                if (isExclusive && (!table.Contains(node) || table.Discovery(node) != DiscoveryMode.Exclusive)) continue;
                candidates[node.Index]?.Add(resource);
            }
        }

        return candidates;
    }

    private bool Probe(ClusterResource resource, ClusterNode node)
    {
        if (!state.Options.StartupProbes) return false;
        if (node.IsRemoteOrGuest)
        {
            if (resource.Settings.IsFenceDevice || resource.IsRemoteConnection) return false;
            if (node.IsGuest && !resource.IsBundle && resource.Primitives().Any(p => p.Launched.Exists(l => l.IsRemoteConnection)))
            {
                return false;
            }
        }

        switch (resource.Variant)
        {
            case ResourceVariant.Group:
                bool any = false;
                foreach (var member in resource.ChildList) any |= Probe(member, node);
                return any;
            case ResourceVariant.Clone:
                return ProbeClone(resource, node);
            case ResourceVariant.Bundle:
                return ProbeBundle(resource, node);
            default:
                return ProbePrimitive(resource, node);
        }
    }

    private bool ProbePrimitive(ClusterResource resource, ClusterNode node)
    {
        if (resource is { Launcher: not null, IsRemoteConnection: false } || resource.IsRemoved || resource.Probed.Contains(node))
        {
            return false;
        }
        var table = resource.Table;
        if (resource.HasExclusiveProbes || resource.Top.HasExclusiveProbes)
        {
            if (!table.Contains(node) || table.Discovery(node) != DiscoveryMode.Exclusive) return false;
        }

        var discovery = table.Contains(node) ? table.Discovery(node) : node.BaseDiscovery;
        if (discovery == DiscoveryMode.Never) return false;
        _ = node.TakeDueProbe(resource);
        if (node.IsGuest && !MayProbeGuest(resource, node)) return false;
        CreateProbe(resource, node);
        return true;
    }

    private bool MayProbeGuest(ClusterResource resource, ClusterNode node)
    {
        if (node.Connection?.Launcher is not { } container) return true;
        var top = resource.Top;
        if (container.CurrentRole == Role.Stopped)
        {
            if (container.AssignedNode is { } host && !container.Probed.Contains(host))
            {
                orders.Add(container, TaskKind.Monitor, top, TaskKind.Start, OrderFlags.Ordered);
                Close(top);
            }

            return false;
        }

        bool willStop = node.RemoteReset || node.Unclean || container.IsFailed || container.NextRole == Role.Stopped
            || (container.AssignedNode is { } next && !container.Active.Contains(next));
        if (!willStop) return true;
        orders.Add(container, TaskKind.Stop, top, TaskKind.Start, OrderFlags.Ordered);
        Close(top);
        return false;
    }

    private void CreateProbe(ClusterResource resource, ClusterNode node)
    {
        // Unmanaged resources are probed too.
        var top = resource.Top;
        if (!top.IsClone) top = resource;
        if (!top.IsClone && !resource.Transition.Actions.MayHaveTask(TaskKind.Monitor))
        {
            resource.Transition.Actions.Reserve(new ActionKey(TaskKind.Monitor), Expected(resource));
        }

        var probe = actions.Custom(resource, TaskKind.Monitor, node, false);
        probe.Clear(ActionFlags.Optional);
        Unfencing.OrderAfter(state, actions, orders, resource, node, probe, OrderFlags.Ordered);
        if (!resource.Active.Contains(node)) probe.Meta.SetOwn(NotRunning);
        else if (resource.CurrentRole == Role.Promoted) probe.Meta.SetOwn(Promoted);
        var flags = OrderFlags.Ordered;
        if (!probe.IsRunnable && !top.IsActiveAnywhere) flags |= OrderFlags.UnrunnableFirstBlocks;
        ref var open = ref _open[top.Index];
        if (open is null || open.Flags != flags) open = orders.AddProbes(top, flags, top.IsClone ? 1 : Expected(resource));
        open.Probes!.Add(probe);
    }

    /// <summary>Estimates the maximum number of probes of a resource.</summary>
    private int Expected(ClusterResource resource)
    {
        if (resource.HasExclusiveProbes || resource.Top.HasExclusiveProbes) return 1;
        return Math.Max(1, (resource.IsRemoteConnection ? _probingMembers : _probing) - resource.Probed.Count);
    }

    // Estimates the number of actions as the probes, a start, a stop and a monitor per primitive.
    private int EstimateActionCount()
    {
        const int Others = 3;
        int count = 0;
        foreach (var resource in state.AllResources)
        {
            if (resource.IsPrimitive && !resource.IsRemoved) count += Expected(resource) + Others;
        }

        return count;
    }

    /// <summary>
    /// Makes later probes of the resource begin a new ordering. Orderings are applied oldest first, so an ordering that
    /// was added between two probes must keep its position.
    /// </summary>
    private void Close(ClusterResource resource) => _open[resource.Index] = null;

    private bool ProbeClone(ClusterResource clone, ClusterNode node)
    {
        if (clone.HasExclusiveProbes)
        {
            if (clone.Table.Contains(node) && clone.Table.Discovery(node) != DiscoveryMode.Exclusive)
            {
                clone.Table.Remove(node);
                return false;
            }
        }

        SortByNumber(clone);
        if (clone.IsUnique)
        {
            bool any = false;
            foreach (var instance in clone.ChildList) any |= Probe(instance, node);
            return any;
        }

        var chosen = clone.ChildList.Find(i => i.IsProbedBelow(node))
            ?? clone.ChildList.Find(i => i.AssignedLocation() == node)
            ?? clone.ChildList[0];
        return Probe(chosen, node);
    }

    private static void SortByNumber(ClusterResource clone)
    {
        // The list is already sorted once the first node has been probed.
        for (int i = 1; i < clone.ChildList.Count; i++)
        {
            if (clone.ChildList[i].InstanceNumber >= clone.ChildList[i - 1].InstanceNumber) continue;
            clone.ChildList = MergeSort.Sort(clone.ChildList, (a, b) => a.InstanceNumber.CompareTo(b.InstanceNumber));
            return;
        }
    }

    private bool ProbeBundle(ClusterResource bundle, ClusterNode node)
    {
        bool any = false;
        var settings = bundle.Bundle!;
        foreach (var replica in settings.Replicas)
        {
            if (replica.Ip is { } ip) any |= Probe(ip, node);
            if (replica.Child is { } child && replica.Node == node) any |= Probe(child, node);
            if (Probe(replica.Container, node))
            {
                any = true;
                OrderOtherContainers(settings, replica, node);
            }

            if (replica.Connection is { } connection && Probe(connection, node))
            {
                any = true;
                var probe = ActionStore.First(connection, new ActionKey(TaskKind.Monitor), node);
                if (probe is null) continue;
                orders.Add(replica.Container, TaskKind.Start, probe, OrderFlags.NestedRemoteProbe);
                Close(replica.Container);
            }
        }

        return any;
    }

    private void OrderOtherContainers(BundleSettings settings, BundleReplica replica, ClusterNode node)
    {
        if (settings.ReplicasPerHost > 1) return;
        var probe = ActionStore.First(replica.Container, new ActionKey(TaskKind.Monitor), node);
        if (probe is null) return;
        foreach (var other in settings.Replicas)
        {
            if (other == replica) continue;
            orders.Add(probe, other.Container, TaskKind.Start, OrderFlags.Ordered | OrderFlags.IfOnSameNode);
            Close(other.Container);
        }
    }
}
