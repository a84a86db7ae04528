namespace Mainstay.Scheduler;

/// <summary>Finds the cause why a service does not run, or is not promoted, from the last plan.</summary>
internal static class LossReason
{
    public static (LossCause Cause, Message Text) Of(
        ClusterState state, List<ClusterResource> instances, ServiceLoss loss, List<ClusterNode> lost, LiveFacts live)
    {
        var resource = instances.Find(r => r.AssignedNode is null) ?? instances.FirstOrDefault();
        if (resource is null)
        {
            return (LossCause.NotManaged, Message.Of("loss-not-configured", "it is not configured any more"));
        }

        if (NoQuorum(state) is { } noQuorum) return (LossCause.NoQuorum, noQuorum);
        if (IsPaused(state) && NotManaged(resource) is { } paused) return (LossCause.NotManaged, paused);
        if (Unfenced(state, lost) is { } unfenced) return (LossCause.FencingImpossible, unfenced);
        if (!state.NodeList.Exists(n => n.IsAvailable))
        {
            return (LossCause.NoNode, Message.Of("loss-no-node", "no node is left that may run resources"));
        }

        if (NotManaged(resource) is { } notManaged) return (LossCause.NotManaged, notManaged);
        if (resource.AssignedNode is { } node)
        {
            if (loss != ServiceLoss.NotPromoted) return (LossCause.Dependency, Waiting(resource, node));
            return (LossCause.Forbidden, Message.Of(
                "loss-no-promotion",
                "no instance may be promoted: see the promotion scores and the constraints of that role"));
        }

        if (Dependency(resource) is { } dependency) return (LossCause.Dependency, dependency);
        if (Capacity(state, resource) is { } capacity) return (LossCause.Capacity, capacity);
        return (LossCause.Forbidden, Forbidden(state, resource, live));
    }

    // The scheduler then asks for no fencing, although a device would work. A lack of devices also makes all resources unmanaged.
    private static bool IsPaused(ClusterState state) => state.Options.MaintenanceMode
        || (Fencing.IsPossible(state) && state.ResourceList.SelectMany(r => r.Primitives()).All(p => !p.IsManaged && !p.IsBlocked));

    private static Message? NoQuorum(ClusterState state)
    {
        if (state.HasQuorum || state.Options.QuorumPolicy == QuorumPolicy.Ignore) return null;
        string policy = state.Options.QuorumPolicy.ToString().ToLowerInvariant();
        return Message.Of(
            "loss-no-quorum", $"the nodes that are left have no quorum (no-quorum-policy={policy:policy})");
    }

    private static Message? Unfenced(ClusterState state, List<ClusterNode> lost)
    {
        if (!state.Options.FencingEnabled) return null;
        var unclean = state.NodeList.Find(n => n.Unclean && lost.Exists(l => l.Id == n.Id));
        if (unclean is null) return null;
        if (Fencing.IsPossible(state))
        {
            return Message.Of(
                "loss-not-fenced", $"{unclean:node} cannot be fenced, so nobody knows whether it still runs there");
        }

        return Message.Of(
            "loss-no-fence-device", $"{unclean:node} cannot be fenced, because no fence device is configured");
    }

    private static Message? NotManaged(ClusterResource resource)
    {
        if (resource.IsBlocked) return Message.Of("loss-blocked", "a failure blocks it");
        return resource.IsManaged ? null : Message.Of("loss-unmanaged", "the cluster does not manage it");
    }

    private static Message Waiting(ClusterResource resource, ClusterNode node)
    {
        var start = resource.Transition.Actions.Find(a => a.Task == TaskKind.Start && !a.IsRunnable);
        var input = start?.Before.Find(r => r.Action is { IsRunnable: false, IsOptional: false, Resource: not null });
        return input?.Action.Resource is { } blocking
            ? Message.Of("loss-starts-after", $"it starts after {blocking:resource}, which does not run")
            : Message.Of("loss-start-blocked", $"its start on {node:node} cannot be carried out");
    }

    private static Message? Dependency(ClusterResource resource)
    {
        foreach (var constraint in Colocations.ThisWith(resource))
        {
            var primary = constraint.Primary;
            if (constraint.Score < Scores.Infinity || IsAssigned(primary)) continue;
            if (constraint.IsExplicit)
            {
                return Message.Of(
                    "loss-colocated",
                    $"it has to run with {primary:resource}, which does not run (constraint "
                    + $"{constraint.Id:constraint})");
            }

            return Message.Of(
                "loss-group-member", $"it runs only after {primary:resource} in its group, which does not run");
        }

        return null;
    }

    private static bool IsAssigned(ClusterResource resource) => resource.Primitives().Any(p => p.AssignedNode is not null);

    private static Message? Capacity(ClusterState state, ClusterResource resource)
    {
        if (state.Options.Placement == PlacementStrategy.Default || resource.Settings.Utilization.Count == 0) return null;
        foreach (var (name, amount) in resource.Settings.Utilization)
        {
            var available = state.NodeList.FindAll(n => n.IsAvailable);
            if (available.Count == 0 || available.Exists(n => n.Utilization.GetValueOrDefault(name) >= amount)) continue;
            var most = available.MaxBy(n => n.Utilization.GetValueOrDefault(name))!;
            int left = most.Utilization.GetValueOrDefault(name);
            return Message.Of(
                "loss-capacity",
                $"it needs {amount:amount} {name:attribute}, and no node has that left (the most: {left:left} on "
                + $"{most:node})");
        }

        return null;
    }

    private static Message Forbidden(ClusterState state, ClusterResource resource, LiveFacts live)
    {
        var bans = state.NodeList.Where(node => node.IsAvailable)
            .Select(node => live.DefectOf(resource.BaseName, node.Name) is { NamesNode: true } defect
                ? defect.Reason
                : Message.Of("loss-ban", $"{node:node}: {Ban(state, resource, node, live):reason}"));
        return Message.Of(
            "loss-forbidden", $"no node that is left may run it ({Message.Join(ListStyle.Clauses, bans):bans})");
    }

    private static Message Ban(ClusterState state, ClusterResource resource, ClusterNode node, LiveFacts live)
    {
        if (live.DefectOf(resource.BaseName, node.Name) is { } defect) return defect.Reason;
        if ((LocationBan(state, resource, node) ?? ColocationBan(resource, node)) is { } ban) return ban;
        if (!state.Options.Symmetric && !resource.Table.Contains(node))
        {
            return Message.Of("loss-ban-opt-in", "no constraint allows it (symmetric-cluster=false)");
        }

        return resource.Table.Contains(node) && resource.Table.Score(node) < 0
            ? Message.Of("loss-ban-score", $"score {Scores.Text(resource.Table.Score(node)):score}")
            : Message.Of("loss-not-chosen", "not chosen");
    }

    private static Message? LocationBan(ClusterState state, ClusterResource resource, ClusterNode node)
    {
        for (var level = resource; level is not null; level = level.Parent)
        {
            foreach (var constraint in level.Constraints.Locations)
            {
                if (!constraint.Nodes.Exists(n => n.Node == node && n.Score <= -Scores.Infinity)) continue;
                return Message.Of("loss-ban-constraint", $"constraint {constraint.Id:constraint}");
            }

            if (level.IsPrimitive && FailureThreshold.IsReached(state, level, node, out _))
            {
                return Message.Of("loss-ban-failures", "too many failures there");
            }
        }

        return null;
    }

    private static Message? ColocationBan(ClusterResource resource, ClusterNode node)
    {
        foreach (var constraint in Colocations.ThisWith(resource))
        {
            var primary = constraint.Primary;
            bool isElsewhere = primary.Primitives().All(p => p.AssignedNode is { } other && other != node);
            if (constraint.Score >= Scores.Infinity && isElsewhere)
            {
                return Message.Of("loss-ban-primary-elsewhere", $"{primary:resource} runs elsewhere");
            }

            if (constraint.Score <= -Scores.Infinity && primary.Primitives().Any(p => p.AssignedNode == node))
            {
                return Message.Of(
                    "loss-ban-apart", $"not beside {primary:resource} (constraint {constraint.Id:constraint})");
            }
        }

        return null;
    }
}
