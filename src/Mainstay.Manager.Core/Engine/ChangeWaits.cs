using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// Resources that wait for actions which were running when the configuration changed. The new configuration may no longer show
/// that they belong together: a group is deleted while it stops, or a service is created again under another name.
/// </summary>
internal sealed class ChangeWaits
{
    private readonly List<Hold> _waits = [];

    /// <summary>Records which resources must wait because of a change.</summary>
    /// <param name="state">The state with the new configuration.</param>
    /// <param name="before">The configuration of the last plan; null if the engine has been reset since.</param>
    /// <param name="oldFamilies">The families of <paramref name="before"/>.</param>
    /// <param name="families">The families of the new configuration.</param>
    public void Note(ReplicatedState state, CibDocument? before, ResourceFamilies oldFamilies, ResourceFamilies families)
    {
        var running = state.Data.InFlight.Values.Where(action => action.Task != "monitor" && action.Class != "stonith").ToList();
        if (running.Count == 0) return;
        HoldSplitFamilies(running, before, oldFamilies, families);
        HoldSuccessors(running, before, state);
    }

    /// <summary>The resources that still wait.</summary>
    public IEnumerable<string> Waiting(ReplicatedState state)
    {
        _waits.RemoveAll(wait => !wait.Actions.Exists(action => state.Data.InFlight.ContainsKey(action.TransitionKey)));
        return _waits.SelectMany(wait => wait.Resources);
    }

    private static IEnumerable<string> Primitives(XElement? parent) =>
        parent?.DescendantsAndSelf("primitive").Select(primitive => primitive.Id()).OfType<string>() ?? [];

    private static HashSet<string> ResourcesWith(ReplicatedState state, Func<ResourceHistory, bool> isMeant) => state.Data.Nodes.Values
        .SelectMany(node => node.History)
        .Where(pair => isMeant(pair.Value))
        .Select(pair => InstanceName.Base(pair.Key))
        .ToHashSet(StringComparer.Ordinal);

    private void HoldSplitFamilies(
        List<InFlightAction> running, CibDocument? before, ResourceFamilies oldFamilies, ResourceFamilies families)
    {
        var relatives = Primitives(before?.Section("resources")).ToLookup(oldFamilies.Find, StringComparer.Ordinal);
        foreach (var actions in running.GroupBy(action => oldFamilies.Find(action.ResourceId), StringComparer.Ordinal))
        {
            var members = relatives[actions.Key].ToList();
            var isSplit = members.Exists(member => families.Find(member) != families.Find(members[0]));
            if (isSplit) _waits.Add(new Hold([.. actions], members));
        }
    }

    /// <summary>
    /// Holds stopped resources that may replace a stopping or deleted resource, or may need its capacity.
    /// </summary>
    private void HoldSuccessors(List<InFlightAction> running, CibDocument? before, ReplicatedState state)
    {
        var resources = state.Configuration.Section("resources");
        var deleted = Primitives(before?.Section("resources")).ToHashSet(StringComparer.Ordinal);
        deleted.ExceptWith(Primitives(resources));
        var ofDeleted = running.FindAll(action => deleted.Contains(InstanceName.Base(action.ResourceId)));
        var leaving = running.Where(action => action.Task is "stop" or "demote").Concat(ofDeleted).ToList();
        if (leaving.Count == 0) return;

        // Without the earlier configuration, only a resource that was never probed is known to be new.
        var exempt = ResourcesWith(state, history => before is null || !LocalRest.IsStopped(history));
        var old = Resolved(before?.Section("resources")).ToLookup(top => top.Id(), StringComparer.Ordinal);
        var successors = new List<string>();
        foreach (var top in Resolved(resources))
        {
            var isChanged = !XNode.DeepEquals(top, old[top.Id()].FirstOrDefault());
            var mayNeedRoom = ofDeleted.Count > 0 && top.Descendants("utilization").Any();
            if (isChanged || mayNeedRoom) successors.AddRange(Primitives(top).Where(id => !exempt.Contains(id)));
        }

        if (successors.Count > 0) _waits.Add(new Hold(leaving, successors));
    }

    private static IEnumerable<XElement> Resolved(XElement? resources)
    {
        if (resources is null) return [];
        var ids = IdIndex.OnDemand(EffectiveResource.ScopeOf(resources));
        return resources.Elements()
            .Select(top => new EffectiveResource(top, ids))
            .Select(top => top.HasReferences ? top.ToXml() : top.Element);
    }

    private sealed record Hold(List<InFlightAction> Actions, List<string> Resources);
}
