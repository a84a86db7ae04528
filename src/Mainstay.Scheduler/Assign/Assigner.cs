namespace Mainstay.Scheduler;

/// <summary>Pass 12: assigns resources to nodes (spec/scheduler-placement.md section 9). Partial files follow the variants.</summary>
internal sealed partial class Assigner(ClusterState state, OrderStore orders)
{
    /// <summary>Whether the score lines are recorded.</summary>
    public bool RecordsScores { get; init; }

    /// <summary>
    /// Whether cached sums of the dependents' scores are used. Tests check that the plan is the same either way.
    /// </summary>
    public bool UsesSummaries { get; init; } = true;

    /// <summary>Whether node capacities and their use are recorded.</summary>
    public bool RecordsUtilization { get; init; }

    public void Run()
    {
        RecordCapacities("Original");
        AssignAll();
        RecordCapacities("Remaining");
    }

    private void RecordCapacities(string comment)
    {
        if (!RecordsUtilization) return;
        foreach (var node in state.NodeList)
        {
            state.PlacementRecords.Add(new PlacementRecord.Capacity(comment, node.Name, [.. node.Utilization]));
        }
    }

    private void AssignAll()
    {
        if (state.Options.Placement != PlacementStrategy.Default) SortByPlacement();
        foreach (var resource in state.ResourceList)
        {
            if (resource.IsRemoteConnection) Assign(resource, resource.MigrationTarget, true);
        }

        foreach (var resource in state.ResourceList)
        {
            if (!resource.IsRemoteConnection) Assign(resource, null, true);
        }
    }

    /// <summary>Assigns a resource unless it is already assigned. Returns its node if it has exactly one.</summary>
    public ClusterNode? Assign(ClusterResource resource, ClusterNode? preferred, bool stopIfFail) => resource.Variant switch
    {
        ResourceVariant.Primitive => AssignPrimitive(resource, preferred, stopIfFail),
        ResourceVariant.Group => AssignGroup(resource, preferred, stopIfFail),
        ResourceVariant.Clone => AssignClone(resource, preferred, stopIfFail),
        _ => AssignBundle(resource, stopIfFail),
    };

    private void Dump(ClusterResource resource, string phase, bool withChildren)
    {
        if (!RecordsScores || resource.IsRemoved) return;
        foreach (var node in state.NodeList)
        {
            if (!resource.Table.Contains(node)) continue;
            state.PlacementRecords.Add(new PlacementRecord.Allocation(phase, resource.Id, node.Name, resource.Table.Score(node)));
        }

        if (!withChildren) return;
        foreach (var child in resource.ChildList) Dump(child, phase, true);
    }

    /// <summary>A migration is finished only when the resource has also been stopped on its source.</summary>
    private static ClusterNode? UnfinishedMigrationTarget(ClusterResource resource) => resource switch
    {
        { IsRemoteConnection: true } or { Parent.Variant: not ResourceVariant.Group } or { Parent.Parent: not null } => null,
        { DanglingSources.Count: > 0, IsFailed: false, Active: [var target] } => target,
        _ => resource.MigrationTarget,
    };

    /// <summary>Chooses the node for a primitive (section 9.2.1).</summary>
    private void Choose(ClusterResource resource, ClusterNode? preferred, bool stopIfFail)
    {
        var mostCapable = LimitByUtilization(resource);
        preferred ??= mostCapable;
        var table = resource.Table;
        var current = resource.CurrentNode();
        var best = BestNode(resource, preferred, current);
        if (best is null)
        {
            Finalize(resource, null, stopIfFail, force: false);
            return;
        }

        // Any other node would restart the resource. It can migrate there once it has arrived.
        if (state.Deviations.FinishesMigrations && UnfinishedMigrationTarget(resource) is { } target
            && table.Contains(target) && NodeOrder.IsUsable(table, target))
        {
            Finalize(resource, target, stopIfFail, force: false);
            return;
        }

        if (preferred is not null && table.Contains(preferred) && table.Score(preferred) >= table.Score(best)
            && NodeOrder.IsUsable(table, preferred))
        {
            Finalize(resource, AvoidQuarantine(resource, preferred, current), stopIfFail, force: false);
            return;
        }

        // Prefer the current node if it ties with the best node, because the sort breaks ties by load.
        bool isUniqueInstance = resource.Parent is { IsClone: true, IsUnique: true };
        if (!isUniqueInstance && table.Score(best) > 0 && best.IsAvailable && current is { IsAvailable: true, BaseScore: >= 0 }
            && table.TryScore(current, out int score) && score == table.Score(best))
        {
            best = current;
        }

        Finalize(resource, AvoidQuarantine(resource, best, current), stopIfFail, force: false);
    }

    private ClusterNode? BestNode(ClusterResource resource, ClusterNode? preferred, ClusterNode? current)
    {
        state.Work.Scores += state.NodeList.Count;
        if (state.Reasons is null && state.Options.Placement != PlacementStrategy.Balanced)
        {
            return NodeOrder.Best(state, resource.Table, current);
        }

        var nodes = NodeOrder.Sorted(state, resource.Table, current);
        state.Reasons?.Ranked(resource, preferred, nodes);
        return nodes.Count == 0 ? null : nodes[0];
    }

    private void Finalize(ClusterResource resource, ClusterNode? node, bool stopIfFail, bool force)
    {
        if (!force && node is not null && !node.IsGuest && !NodeOrder.IsUsable(resource.Table, node)) node = null;
        if (!force && node is { IsGuest: true } && resource.Table.Score(node) < 0) node = null;
        state.Reasons?.Placed(resource, node);
        Undo(resource);
        resource.Placement.IsUnassigned = false;
        if (node is null)
        {
            if (stopIfFail) StopBecauseUnassigned(resource);
            return;
        }

        resource.AssignedNode = node;
        resource.Placement.AssignedScore = resource.IsManaged && resource.Table.TryScore(node, out int score) ? score : node.BaseScore;
        node.AssignedCount++;
        Consume(node, resource, -1);
        if (RecordsUtilization && !resource.IsRemoved)
        {
            state.PlacementRecords.Add(new PlacementRecord.Utilization(resource.Id, node.Name, [.. resource.Settings.Utilization]));
        }
    }

    private static void StopBecauseUnassigned(ClusterResource resource)
    {
        resource.NextRole = Role.Stopped;
        foreach (var action in resource.Transition.Actions)
        {
            if (action.Task == TaskKind.Stop)
            {
                action.Clear(ActionFlags.Optional);
            }
            else if (action.Task == TaskKind.Start)
            {
                action.Clear(ActionFlags.Runnable);
            }
            else if (action.Key.IntervalMs > 0 && action.Meta.GetValueOrDefault("op_target_rc") != "7")
            {
                action.Clear(ActionFlags.Runnable);
            }
        }
    }

    /// <summary>Assigns to no node and stops what is planned (used by interleaved clones).</summary>
    public bool AssignNowhere(ClusterResource resource)
    {
        bool changed = false;
        if (resource.ChildList.Count > 0)
        {
            foreach (var child in resource.ChildList) changed |= AssignNowhere(child);
            return changed;
        }

        changed = resource.AssignedNode is not null;
        Finalize(resource, null, stopIfFail: true, force: true);
        return changed;
    }

    public static void Undo(ClusterResource resource)
    {
        if (resource.AssignedNode is not { } node) return;
        node.AssignedCount--;
        Consume(node, resource, 1);
        resource.AssignedNode = null;
        resource.Placement.IsUnassigned = true;
    }

    private static void Consume(ClusterNode node, ClusterResource resource, int sign)
    {
        foreach (var (name, amount) in resource.Settings.Utilization)
        {
            if (node.Utilization.TryGetValue(name, out int left)) node.Utilization[name] = left + (sign * amount);
        }
    }

    /// <summary>
    /// Marks a remote node as online if its connection will run, and otherwise as shutting down (section 6.5).
    /// </summary>
    private void UpdateRemoteNode(ClusterResource connection)
    {
        if (connection.RemoteNode is not { } remote) return;
        if (state.Deviations.AvoidsAbsentRemotes && IsAbsent(remote))
        {
            // The host may stay down, and every start would wait for its probes. The manager plans again when it has connected.
            remote.Online = false;
            remote.ShuttingDown = true;
        }
        else if (connection.AssignedNode is not null && connection.NextRole != Role.Stopped)
        {
            remote.Online = true;
            // A node that was unclean only because its connection was lost needs no fencing if it is reconnected.
            if (!remote.Seen) remote.Unclean = false;
        }
        else
        {
            remote.ShuttingDown = true;
        }

        _summaries.NodesChanged();
    }

    /// <summary>A node that was never connected is not absent, because nobody knows what runs there.</summary>
    private static bool IsAbsent(ClusterNode remote) =>
        remote is { IsGuest: false, Unclean: false, ActiveResources.Count: 0 }
            and ({ RemoteFenced: true } or { RemoteLeft: true, HasFailedToConnect: true, Online: false });

    private ClusterNode? AssignGroup(ClusterResource group, ClusterNode? preferred, bool stopIfFail)
    {
        if (!group.Placement.IsUnassigned)
        {
            return group.Settings.IsColocatedGroup ? group.ChildList.Find(m => m.AssignedNode is not null)?.AssignedNode : null;
        }

        if (group.Placement.IsAssigning || group.ChildList.Count == 0) return null;
        group.Placement.IsAssigning = true;
        group.CurrentRole = group.ChildList[0].CurrentRole;
        Dump(group, "pcmk__group_assign", true);
        ClusterNode? chosen = null;
        foreach (var member in group.ChildList)
        {
            var node = Assign(member, preferred, stopIfFail);
            chosen ??= node;
        }

        group.NextRole = group.ChildList[0].NextRole;
        group.Placement.IsAssigning = false;
        group.Placement.IsUnassigned = false;
        return group.Settings.IsColocatedGroup ? chosen : null;
    }
}
