using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Scheduler;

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
    /// Tells the scheduler which remote nodes are connected. Like Pacemaker's, it otherwise takes a remote target for lost. It would
    /// restart the service after a successful <c>migrate_to</c>, and would not stop it on the target after a failed one.
    /// </summary>
    public static void MarkConnectedRemotes(XElement? status, ReplicatedState state)
    {
        var connected = state.RemoteNodes
            .Where(node => node.Remote is { IsUp: true, Owner: not 0 })
            .Select(node => node.CibId)
            .ToHashSet(StringComparer.Ordinal);
        if (connected.Count == 0) return;
        foreach (var node in status?.Elements("node_state") ?? [])
        {
            if (connected.Contains(node.Id() ?? "")) node.SetAttributeValue(ClusterNode.ConnectedAttribute, "true");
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
        var probes = run.Steps.Where(probe => probe is { IsProbe: true, State: StepState.Waiting or StepState.Fired }).ToList();
        if (probes.Exists(probe => probe.IsOpen && probe.Resource == resource && probe.Action.NodeName == target)) return true;

        // That probe may wait for a connection or an unfencing. In a guest, it is not even planned until the machine has been probed.
        return run.WithUnfinishedInputs(probes).Any(awaited => awaited != step && awaited is { IsOpen: true, IsSkipped: false });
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
