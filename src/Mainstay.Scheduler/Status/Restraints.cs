using Mainstay.Cib;

namespace Mainstay.Scheduler;

/// <summary>What keeps a resource from being started, promoted or touched at all (spec/cli-crm.md section 5, "why").</summary>
public sealed record Restraints
{
    private Restraints()
    {
    }

    /// <summary><c>target-role</c> keeps it stopped.</summary>
    public bool RemainsStopped { get; private init; }

    /// <summary><c>target-role</c> keeps it from being promoted.</summary>
    public bool IsNotPromoted { get; private init; }

    /// <summary>The cluster leaves it alone.</summary>
    public bool IsUnmanaged { get; private init; }

    /// <summary>The node to which a shutdown lock ties the resource, or null.</summary>
    public ClusterNode? LockedTo { get; private init; }

    /// <summary>Whether the health of the given node bans the resource.</summary>
    public bool IsUnhealthy { get; private init; }

    /// <summary>Determines the restraints of a resource.</summary>
    /// <param name="state">The cluster.</param>
    /// <param name="resource">Any resource.</param>
    /// <param name="node">The node whose health counts too, if any.</param>
    public static Restraints Of(ClusterState state, ClusterResource resource, ClusterNode? node)
    {
        var target = ConfigReader.ParseRole(resource.Meta["target-role"]);
        return new Restraints
        {
            RemainsStopped = target == Role.Stopped,
            IsNotPromoted = target == Role.Unpromoted && resource.Top.IsPromotable,
            IsUnmanaged = !resource.IsManaged,
            LockedTo = resource.Primitives().Select(p => p.LockNode).FirstOrDefault(locked => locked is not null),
            IsUnhealthy = node is not null && !resource.Settings.AllowsUnhealthyNodes
                && CriteriaPass.HealthOf(state, node) <= -Score.InfinityValue,
        };
    }
}
