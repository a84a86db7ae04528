namespace Mainstay.Manager.Core;

/// <content>
/// When all managers end between the halves of a live migration, only the source remembers the service, although it has left.
/// Probes find it on the target, unless that node has <c>resource-discovery=never</c>. Such nodes therefore get a possible copy
/// if a service that may migrate is not found where it was remembered.
/// </content>
internal sealed partial class ReplicatedState
{
    /// <summary>Notes which of these resources may have migrated unseen, before the table learns of them from their hosts.</summary>
    private void NoteUntraced(IEnumerable<string> resources)
    {
        if (!Data.AllSpeakRelease5) return;
        foreach (var resource in resources.Where(id => Copies.OfPrimitive(id).Count == 0 && Managed.UnprobedTargets.Contains(id)))
        {
            Data.Untraced ??= [];
            Data.Untraced[resource] = true;
        }
    }

    /// <summary>A node has joined, which may be the target of any untraced service.</summary>
    private void LookForAllUntraced()
    {
        foreach (var resource in Data.Untraced?.Keys.ToList() ?? []) LookForUntraced(resource);
    }

    private void LookForUntraced(string resource)
    {
        if (Data.Untraced is not { } untraced || !untraced.ContainsKey(resource)) return;
        var copies = Copies.OfPrimitive(resource);
        var places = Managed.UnprobedTargets[resource].ToList();
        if (places.Count == 0 || copies.Any(IsFound))
        {
            untraced.Remove(resource);
            if (untraced.Count == 0) Data.Untraced = null;
            return;
        }

        // A copy that awaits its probe may still be the service. Until then it keeps all starts from passing the gate.
        if (copies.Any(IsUnrecorded)) return;
        var members = Data.Nodes.Values.Where(node => node is { IsMember: true, IsShuttingDown: false });
        foreach (var node in members.Where(node => places.Exists(place => place.IsOn(node.Name))))
        {
            if (node.History.ContainsKey(resource)) continue;
            Copies.Put(Managed.AsConfigured(resource, node.Id));
            Trigger();
        }

        bool IsFound(PossibleCopy copy) => !IsUnrecorded(copy) && ShowsCopy(Data.Nodes[copy.NodeId].History[copy.Resource]);
    }
}
