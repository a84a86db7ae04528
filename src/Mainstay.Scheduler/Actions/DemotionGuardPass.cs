namespace Mainstay.Scheduler;

/// <summary>
/// Blocks a promotion while the copy that must make room for it cannot be demoted. The usual order between the two is optional,
/// so a second primary would run beside the first. Assignment leaves the role with the copies that it knows to be stuck. Only the
/// orders show the others, such as a copy on a remote node whose connection cannot start yet.
/// </summary>
internal sealed class DemotionGuardPass(ClusterState state)
{
    private const OrderFlags Blocks = OrderFlags.UnrunnableFirstBlocks;

    private readonly List<(PlanAction Demotion, PlanAction Promotion)> _added = [];

    public void Run()
    {
        if (!state.Deviations.CountsStuckPrimaries) return;
        foreach (var resource in state.AllResources)
        {
            if (resource is { IsClone: true, Clone: { RolesStarted: true } settings }) Guard(resource, settings.PromotedMax);
        }
    }

    /// <summary>The clone's own actions already order a demotion that can run, so the graph stays the same as Pacemaker's.</summary>
    public void DropUnneeded()
    {
        foreach (var (demotion, promotion) in _added.Where(pair => pair.Demotion.IsRunnable))
        {
            foreach (ref var input in promotion.Before.AsSpan())
            {
                if (input.Action == demotion && input.Flags == Blocks) input.Flags = OrderFlags.None;
            }
        }
    }

    private void Guard(ClusterResource clone, int promotedMax)
    {
        // The copies of each member of a cloned group count by themselves.
        var copiesByMember = clone.Primitives()
            .Where(copy => copy.CurrentRole == Role.Promoted || copy.NextRole == Role.Promoted)
            .GroupBy(copy => copy.BaseName, StringComparer.Ordinal);
        foreach (var copies in copiesByMember.Where(copies => copies.Skip(promotedMax).Any()))
        {
            var demotions = copies.Where(copy => copy.NextRole != Role.Promoted)
                .SelectMany(copy => ActionStore.All(copy, TaskKind.Demote, node: null))
                .Where(MustRun)
                .ToList();

            // The copies are sorted by their scores, so the best ones take the places that need no demotion.
            int kept = copies.Count(copy => copy is { CurrentRole: Role.Promoted, NextRole: Role.Promoted });
            var promotions = copies.Where(copy => copy.CurrentRole != Role.Promoted)
                .Skip(promotedMax - kept - demotions.Count)
                .SelectMany(copy => ActionStore.All(copy, TaskKind.Promote, node: null))
                .ToList();

            // Each promotion needs only one place. Primaries beyond the limit must be demoted before any place is free.
            int surplus = Math.Max(0, kept + demotions.Count - promotedMax);
            foreach (var (index, promotion) in promotions.Index())
            {
                var needed = demotions.Where((_, place) => place < surplus || place == surplus + index);
                foreach (var demotion in needed)
                {
                    if (RelationStore.Relate(demotion, promotion, Blocks)) _added.Add((demotion, promotion));
                }
            }
        }
    }

    /// <summary>A fencing implies the demotion. Without fencing, the cluster takes an offline node for stopped.</summary>
    private bool MustRun(PlanAction demotion) => !demotion.IsPseudo && (state.Options.FencingEnabled || demotion.Node is { Online: true });
}
