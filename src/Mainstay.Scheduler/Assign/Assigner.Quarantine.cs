namespace Mainstay.Scheduler;

/// <content>
/// Keeps new work off quarantined nodes. It changes no score, so it cannot leave a resource without a node, and it
/// takes nothing away from such a node. A node that refuses starts is avoided in the same way.
/// </content>
internal sealed partial class Assigner
{
    /// <summary>The best other node if the chosen one is quarantined and does not run the resource yet.</summary>
    private ClusterNode AvoidQuarantine(ClusterResource resource, ClusterNode chosen, ClusterNode? current)
    {
        if (!chosen.IsLastResort || chosen == current || chosen == resource.MigrationTarget) return chosen;
        var followers = FollowersOf(resource);
        if (followers.Resources.Exists(follower => follower.Active.Contains(chosen))) return chosen;
        var table = resource.Table;
        var others = NodeOrder.Sorted(state, table, current)
            .FindAll(node => NodeOrder.IsUsable(table, node) && (!node.IsLastResort || node == current))
            .FindAll(node => node == current || !WouldDisplace(followers, node));
        if (others.Count == 0) return chosen;
        var mayStay = current is not null && others.Contains(current) && table.Score(current) == table.Score(others[0]);
        return mayStay ? current! : others[0];
    }

    /// <summary>The resource, and those that must run with it, directly or through others.</summary>
    private static ResourceList FollowersOf(ClusterResource resource)
    {
        var followers = new ResourceList();
        followers.Add(resource);
        for (var index = 0; index < followers.Resources.Count; index++)
        {
            var constraints = Colocations.WithThis(followers.Resources[index]).FindAll(constraint => constraint.Score >= Scores.Infinity);
            foreach (var dependent in constraints.SelectMany(DependentsOf)) followers.Add(dependent);
        }

        return followers;
    }

    private static IEnumerable<ClusterResource> DependentsOf(ColocationConstraint constraint) =>
        ResourceStatus.Primitives(constraint.Dependent)
            .Where(primitive => constraint.DependentRole != Role.Promoted || primitive.State(true) == Role.Promoted);

    /// <summary>Whether a resource that runs on a node would have to leave it if others arrived.</summary>
    private bool WouldDisplace(ResourceList arriving, ClusterNode node)
    {
        var rivals = arriving.Resources.SelectMany(Colocations.WithThis).Where(constraint => constraint.Score < 0).SelectMany(DependentsOf);
        if (rivals.Any(rival => rival.Active.Contains(node))) return true;
        if (state.Options.Placement == PlacementStrategy.Default) return false;
        var together = new ResourceList();
        foreach (var resource in arriving.Resources.Concat(node.Running)) together.Add(resource);
        return !CanHold(node, Need(together));
    }

    /// <summary>Lets other instances pass one on a quarantined node in the order of promotion.</summary>
    private void DeferQuarantinedInstances(ClusterResource clone)
    {
        var waiting = clone.ChildList.FindAll(
            instance => instance.AssignedLocation() is { QuarantinedUntil: not null } && instance.State(true) != Role.Promoted);
        foreach (var instance in waiting)
        {
            var index = clone.ChildList.IndexOf(instance);
            var rest = clone.ChildList[index..];
            var passing = rest.FindAll(other => !waiting.Contains(other) && MayPass(other, instance));
            rest.RemoveAll(passing.Contains);
            clone.ChildList = [.. clone.ChildList[..index], .. passing, .. rest];
        }
    }

    // The agent's score says whose data is newest. A quarantine overrides only the administrator's preferences.
    private bool MayPass(ClusterResource other, ClusterResource quarantined) =>
        other.AssignedLocation() is { } node
        && other.Placement.PromotionPriority >= 0
        && PromotionScore(other, node, out _) >= PromotionScore(quarantined, quarantined.AssignedLocation()!, out _);
}
