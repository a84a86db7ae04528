using System.Xml.Linq;

namespace Mainstay.Manager.Core;

/// <summary>
/// Live migrations that are half done. Among nodes of equal score the scheduler takes the one with the fewest resources. If that count
/// changes during a migration, a new plan would choose another target, and would restart the service to get it there.
/// </summary>
internal static class BegunMigrations
{
    /// <summary>Gives each target the least score that breaks a tie, in the scheduler's input.</summary>
    public static void PreferTargets(XElement? constraints, ReplicatedState state)
    {
        foreach (var migration in state.Data.Nodes.Values.SelectMany(HalfDone))
        {
            // A constraint cannot name the instance of a clone, and a connection keeps its target without one.
            if (migration.IsConnection || migration.Attribute("CRM_meta_clone") is not null) continue;
            if (migration.Attribute("CRM_meta_migrate_target") is not { } target) continue;
            constraints?.Add(new XElement(
                "rsc_location",
                new XAttribute("id", $"mainstay-migration-{migration.ResourceId}-{target}"),
                new XAttribute("rsc", migration.ResourceId),
                new XAttribute("node", target),
                new XAttribute("score", "1")));
        }
    }

    /// <summary>
    /// Whether a monitor on the source must wait for the probe on the target. After a refresh, the scheduler takes the service to
    /// run on the source until that probe has answered. The monitor would fail there, and the failure would restart the service.
    /// </summary>
    public static bool Delay(GraphRun run, Step step, uint nodeId, ReplicatedState state)
    {
        if (!run.HasOpenProbes || step.Action.Task != "monitor" || step.IsProbe || step.Resource is not { } resource) return false;
        if (!state.Data.Nodes.TryGetValue(nodeId, out var source)) return false;
        if (source.OpenMigrations?.GetValueOrDefault(resource) is not { } migration) return false;
        if (!IsSourcesLastSuccess(source, migration)) return false;
        var target = migration.Attribute("CRM_meta_migrate_target");
        return run.Steps.Any(probe =>
            probe is { IsProbe: true, IsOpen: true } && probe.Resource == resource && probe.Action.NodeName == target);
    }

    private static IEnumerable<InFlightAction> HalfDone(NodeRecord source) =>
        source.OpenMigrations?.Values.Where(migration => IsSourcesLastSuccess(source, migration)) ?? [];

    /// <summary>A migration whose target was lost stays open long after the service has been recovered.</summary>
    private static bool IsSourcesLastSuccess(NodeRecord source, InFlightAction migration)
    {
        var departure = ReplicatedState.EntryOf(source, migration.ResourceId, "migrate_to");
        if (departure?.TransitionKey != migration.TransitionKey || ReplicatedState.IsFailed(departure)) return false;
        var last = ReplicatedState.EntryOf(source, migration.ResourceId, "last");
        return last is null || last.CallId < departure.CallId;
    }
}
