using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <content>
/// When all managers end between the halves of a live migration, only the source remembers the service, although it has left.
/// Probes find it on the target, unless that node has <c>resource-discovery=never</c>. Such nodes therefore get a possible copy
/// if a service that may migrate is not found where it was remembered.
/// </content>
internal sealed partial class ReplicatedState
{
    /// <summary>Notes which of these resources may have migrated unseen. The table has just learnt of them from their hosts.</summary>
    private void NoteUntraced(List<string> resources)
    {
        if (!Data.AllSpeakRelease5 || resources.Count == 0) return;
        var unprobed = UnprobedPlaces.Read(_configuration).Select(place => place.Primitive.Id()).ToHashSet(StringComparer.Ordinal);
        if (unprobed.Count == 0) return;
        var migratable = UnrecordedArrivals.FindMigratable(_configuration.Section("resources"), _configuration.Section("rsc_defaults"));
        foreach (var resource in resources.Where(id => unprobed.Contains(id) && migratable.Contains(id)))
        {
            Data.Untraced ??= [];
            if (!Data.Untraced.Contains(resource)) Data.Untraced.Add(resource);
        }
    }

    /// <summary>A start or a probe that finds the service ends the search. After any other probe, the search may go on elsewhere.</summary>
    private void FollowResultInUntraced(ResultCommand command)
    {
        if (Data.Untraced is not { } untraced || !untraced.Contains(command.ResourceId)) return;
        var record = command.Record;
        var isFound = record.Operation == "monitor" && CopyEvidence.Of(record, isIgnored: false) is CopyNews.Unpromoted or CopyNews.Promoted;
        if (!isFound && record.Operation != "start")
        {
            DoubtUnprobedPlaces();
            return;
        }

        untraced.Remove(command.ResourceId);
        if (untraced.Count == 0) Data.Untraced = null;
    }

    private void DoubtUnprobedPlaces()
    {
        if (Data.Untraced is not { } untraced) return;

        // A copy that awaits its probe may still be the service. Until then it keeps all starts from passing the gate.
        var missed = untraced.FindAll(resource => !Copies.OfPrimitive(resource).Any(IsUnrecorded));
        foreach (var place in UnprobedPlaces.Read(_configuration))
        {
            if (missed.Find(resource => resource == place.Primitive.Id()) is not { } resource) continue;
            var nodes = Data.Nodes.Values.Where(node => node is { IsMember: true, IsShuttingDown: false } && place.IsOn(node.Name));
            foreach (var node in nodes.Where(node => !node.History.ContainsKey(resource) && Copies.Find(resource, node.Id) is null))
            {
                Copies.Put(Managed.AsConfigured(resource, node.Id));
                Trigger();
            }
        }
    }
}
