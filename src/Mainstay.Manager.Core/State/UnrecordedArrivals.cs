using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// A live migration puts a service on its target before any action runs there, so the target's history still says "stopped". The
/// record of the migration is not stored on disk, and is lost with the last manager that knew of it. After nodes have joined, the
/// members are therefore probed again for each migratable resource that seems to run on none of them.
/// </summary>
internal static class UnrecordedArrivals
{
    /// <summary>Erases the histories that may be out of date, so that the next plan probes before it starts the resource.</summary>
    public static void ForgetStopped(ReplicatedState state, XElement? resources, XElement? defaults)
    {
        var migratable = FindMigratable(resources, defaults);
        if (migratable.Count == 0) return;
        var busy = state.Data.InFlight.Values
            .Where(action => action.Task != "monitor")
            .Select(action => action.ResourceId)
            .ToHashSet(StringComparer.Ordinal);
        var membersByResource = state.Data.Nodes.Values
            .Where(node => node.IsMember)
            .SelectMany(node => node.History.Keys, (node, resource) => (Node: node, Resource: resource))
            .Where(pair => migratable.Contains(InstanceName.Base(pair.Resource)) && !busy.Contains(pair.Resource))
            .ToLookup(pair => pair.Resource, pair => pair.Node, StringComparer.Ordinal);
        foreach (var members in membersByResource)
        {
            var resource = members.Key;
            if (!members.All(node => LocalRest.IsStopped(node.History[resource]))) continue;

            var ends = state.Data.Nodes.Values.SelectMany(source => state.UnfinishedEnds(source, resource)).ToList();
            foreach (var node in members.Except(ends)) ForgetIfStopped(node, resource, node.History[resource]);
        }
    }

    /// <summary>Erases one history that says "stopped", if a probe will replace it.</summary>
    public static void ForgetIfStopped(NodeRecord node, string resource, ResourceHistory history)
    {
        if (node.IsMember && LocalRest.IsStopped(history) && CanForget(node, history)) node.History.Remove(resource);
    }

    /// <summary>A node that shuts down is not probed, and failures and shutdown locks must go on deciding the placement.</summary>
    private static bool CanForget(NodeRecord node, ResourceHistory history) =>
        node is { Remote: null, IsShuttingDown: false }
        && history is { IsConnection: false, ShutdownLock: null or 0, Class: not "stonith" }
        && !history.Entries.Values.Any(IsFailure);

    private static bool IsFailure(OperationRecord entry) =>
        ReplicatedState.IsFailed(entry) && entry is not { Operation: "monitor", IntervalMs: 0, Status: 0, ExitCode: 0 or 7 };

    /// <summary>
    /// Finds the resources that may migrate. Rules and precedence are ignored, because a false match only costs a
    /// probe.
    /// </summary>
    public static HashSet<string> FindMigratable(XElement? resources, XElement? defaults)
    {
        if (resources is null) return [with(StringComparer.Ordinal)];
        var ids = IdIndex.OnDemand(EffectiveResource.ScopeOf(resources));
        bool Allows(XElement owner) => new EffectiveResource(owner, ids).Settings(EffectiveResource.MetaSet)
            .Any(setting => setting.Name == "allow-migrate" && CibBoolean.IsTrue(setting.Value));

        var isDefault = defaults is not null && Allows(defaults);
        return resources.Descendants("primitive")
            .Where(primitive => isDefault || primitive.AncestorsAndSelf().TakeWhile(owner => owner != resources).Any(Allows))
            .Select(primitive => primitive.Id())
            .OfType<string>()
            .ToHashSet(StringComparer.Ordinal);
    }
}
