using System.Xml.Linq;

namespace Mainstay.Manager.Core;

/// <summary>
/// Live migrations that are half done. A new plan may prefer another node, as when the load changes or the source leaves standby. It
/// would have to restart the service to get it there. After the migration has ended, the service can migrate again instead.
/// </summary>
internal static class BegunMigrations
{
    /// <summary>This outweighs ordinary preferences and stickiness, but no ban and no mandatory constraint.</summary>
    private const string TargetScore = "100000";

    /// <summary>Makes each service prefer its target, in the scheduler's input.</summary>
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
                new XAttribute("score", TargetScore)));
        }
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
