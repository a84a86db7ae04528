using System.Xml.Linq;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Changes;

/// <summary>
/// The resources that an edit makes the cluster act on. The edit is planned on the status from before it, because the
/// cluster may have acted already.
/// </summary>
internal sealed class ChangeReach(XDocument before, PlannerOptions planning)
{
    /// <summary>The state before the change.</summary>
    public ClusterState StateBefore => field ??= Planner.ReadState(PlannedFuture.Upgraded(before), planning);

    /// <summary>The resources with an action that the cluster would not have planned without the edit.</summary>
    public HashSet<string> Affected { get; } = new(StringComparer.Ordinal);

    /// <summary>The resources that the edit creates or enables, and for which the cluster plans no start.</summary>
    public List<string> Unplaced { get; } = [];

    private HashSet<Work> EarlierWork => field ??= WorkOf(Forecast(before));

    /// <summary>The primitives that a change has created or enabled, and of which no instance runs.</summary>
    public static IEnumerable<ClusterResource> WantedInVain(ClusterState earlier, ClusterState end)
    {
        var wantedEarlier = Wanted(earlier);
        return Wanted(end)
            .Where(instances => !wantedEarlier.Contains(instances.Key) && !instances.Any(ResourceStatus.IsActive))
            .Select(instances => instances.First());
    }

    /// <summary>Finds the resources for a written configuration and the requests that have led to it.</summary>
    public void Find(XDocument written, IReadOnlyList<StepRequest> done)
    {
        var after = PlannedFuture.WithStatusOf(written, before);
        foreach (var cleanup in done.OfType<CleanupStep>())
        {
            FailureCleanup.Apply(after, cleanup.Scope, planning);
        }

        var forecast = Forecast(after);
        var work = WorkOf(forecast);
        if (StopBeforeRemoval.ToStop(before, after) is { Count: > 0 } removed)
        {
            work.UnionWith(WorkOf(Forecast(StopBeforeRemoval.Disabled(before, removed))));
        }

        if (work.Count > 0) work.ExceptWith(EarlierWork);
        Affected.UnionWith(work.Select(item => item.Resource));
        var down = WantedInVain(StateBefore, forecast.State).Select(instance => ResourceStatus.BaseId(instance.Id));
        Unplaced.AddRange(down.Except(Affected, StringComparer.Ordinal));
    }

    /// <summary>Whether the cluster could not begin an action before the change either.</summary>
    public bool WasBlocked(PlannedResourceChange change) => EarlierWork.Contains(Work.Of(change));

    /// <summary>Whether the resource had the role earlier that a start or a promotion would give it.</summary>
    public bool HadRole(PlannedResourceChange change)
    {
        var copies = ResourceStatus.Copies(ResourceStatus.Find(StateBefore, ResourceStatus.BaseId(change.Resource)));
        return change.Change switch
        {
            "Start" => copies.Any(),
            "Promote" => copies.Any(copy => copy.IsPromoted),
            _ => false,
        };
    }

    private static ILookup<string, ClusterResource> Wanted(ClusterState state) =>
        state.Resources.SelectMany(ResourceStatus.Primitives)
            .Where(instance => !instance.IsRemoved && !ResourceStatus.IsDisabled(instance))
            .ToLookup(instance => ResourceStatus.BaseId(instance.Id), StringComparer.Ordinal);

    private static HashSet<Work> WorkOf(ClusterForecast forecast) =>
        [.. forecast.Transitions.SelectMany(transition => transition.Changes.Resources).Select(Work.Of)];

    private ClusterForecast Forecast(XDocument cib) =>
        ClusterForecast.Of(PlannedFuture.Upgraded(cib), new ForecastOptions(planning, Live: null));

    private sealed record Work(string Resource, string Change, string? Node, bool IsBlocked)
    {
        // An action that stays blocked is no new work, even if it is now meant for another node.
        public static Work Of(PlannedResourceChange change) => new(
            ResourceStatus.BaseId(change.Resource),
            change.Change,
            change.IsBlocked ? null : change.Destination,
            change.IsBlocked);
    }
}
