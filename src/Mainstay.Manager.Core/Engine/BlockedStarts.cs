using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>
/// A plan cannot start a resource that is unknown on a node without a manager, so it stops that resource's dependents.
/// A probe on another node may still find the resource running. Blocked actions are not in the graph, so this class
/// finds them in the plan's changes.
/// </summary>
internal sealed class BlockedStarts
{
    private readonly HashSet<string> _wanted;
    private readonly List<Step> _probes;

    public BlockedStarts(PlannedChanges? planned, IEnumerable<Step> steps)
    {
        var changes = planned?.Resources ?? [];
        var blocked = NamesOf(changes.Where(change => change is { Origin: null, IsBlocked: true }));
        _wanted = NamesOf(changes.Where(change => change is { Origin: not null, KeepsRole: true }));
        _probes = [.. steps.Where(step => step is { IsProbe: true, Resource: { } id } && blocked.Contains(InstanceName.Base(id)))];
    }

    /// <summary>The probes that may let an active resource run on. A resource that is meant to stop has none.</summary>
    public IEnumerable<Step> ProbesThatMaySpare(string resource) => _wanted.Contains(InstanceName.Base(resource)) ? _probes : [];

    private static HashSet<string> NamesOf(IEnumerable<PlannedResourceChange> changes) =>
        changes.Select(change => InstanceName.Base(change.Resource)).ToHashSet(StringComparer.Ordinal);
}
