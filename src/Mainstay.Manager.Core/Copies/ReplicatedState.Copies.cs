using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <content>
/// When a possible copy comes and goes. It comes before an agent can make it, or when an agent has found it. It goes with a
/// successful stop, an empty probe, the end of its host or an administrator's word. While a member of 0.4.0 takes part, each member
/// keeps the table for itself, and no other part of the state depends on it.
/// </content>
internal sealed partial class ReplicatedState
{
    private const string MetaPrefix = "CRM_meta_";

    public PossibleCopies Copies { get; private set; } = new([]);

    /// <summary>
    /// Whether a copy is known only to the table. The scheduler would then take the resource for stopped on that node.
    /// </summary>
    public bool IsUnrecorded(PossibleCopy copy) =>
        Data.Nodes.GetValueOrDefault(copy.NodeId)?.History.GetValueOrDefault(copy.Resource) is not { } history
        || LocalRest.IsStopped(history);

    /// <summary>Whether an action is under way whose result will tell more about a copy.</summary>
    public bool IsBusy(PossibleCopy copy) => Data.InFlight.Values.Any(action =>
        action.ResourceId == copy.Resource
        && action is { IntervalMs: 0, Task: not ("notify" or "cancel") }
        && (action.NodeId == copy.NodeId || action.Task == "migrate_to"));

    /// <summary>The copies that a member's history shows as started and sound, but that the table lacks. There must be none.</summary>
    public IEnumerable<PossibleCopy> FindUnlistedCopies()
    {
        foreach (var node in Data.Nodes.Values.Where(node => node.IsMember))
        {
            foreach (var (resource, history) in node.History)
            {
                var isStarted = EntryOf(node, resource, "last") is { Operation: "start" or "promote" };
                if (!isStarted || !IsService(history) || history.Entries.Values.Any(IsFailed)) continue;
                if (Copies.Find(resource, node.Id) is null) yield return new PossibleCopy(resource, node.Id);
            }
        }
    }

    /// <summary>Whether a history shows a copy that the shared table knows to have ended, as with the machine of its guest.</summary>
    private bool HasOutlivedCopy(NodeRecord node, string resource, ResourceHistory history) =>
        Data.Copies is not null && IsService(history) && ShowsCopy(history) && Copies.Find(resource, node.Id) is null;

    /// <summary>Fence devices and connections are no services: a second copy of them does no harm.</summary>
    private static bool IsService(string? standard, string? provider, string? type) =>
        standard != "stonith" && !RemoteNodeList.IsConnectionAgent(standard, provider, type);

    private static bool IsService(ResourceHistory history) => IsService(history.Class, history.Provider, history.Type);

    private static SmallMap<string> ParametersOf(InFlightAction action)
    {
        var parameters = new SmallMap<string>();
        foreach (var (name, value) in action.Attributes)
        {
            if (!name.StartsWith(MetaPrefix, StringComparison.Ordinal)) parameters[name] = value;
        }

        return parameters;
    }

    /// <summary>Returns the entry of a resource on a node, or a new one that is not in the table yet.</summary>
    private PossibleCopy CopyFor(NodeRecord node, string resource, string? standard, string? provider, string? type) =>
        Copies.Find(resource, node.Id)
        ?? new PossibleCopy(resource, node.Id) { Class = standard, Provider = provider, Type = type, Fate = FateOf(resource, node) };

    /// <summary>Enters the copy that an action may make, before its agent runs.</summary>
    private void NoteCopyOrder(InFlightAction action)
    {
        if (!IsService(action.Class, action.Provider, action.Type) || !Data.Nodes.TryGetValue(action.NodeId, out var node)) return;
        if (action.Task == "migrate_to" && FindNode(action.Attribute("CRM_meta_migrate_target")) is { } target) Enter(target, action);
        if (LocalRest.Begins(action.Task)) Enter(node, action);

        // An entry that was taken from a history has no parameters.
        if (action.Task == "monitor" && Copies.Find(action.ResourceId, node.Id) is { Parameters: null }) Enter(node, action);
    }

    private void Enter(NodeRecord node, InFlightAction action)
    {
        var copy = CopyFor(node, action.ResourceId, action.Class, action.Provider, action.Type);
        var hasNewParameters = copy.Parameters is null || action.Task != "promote";
        Copies.Put(copy with
        {
            Class = action.Class,
            Provider = action.Provider,
            Type = action.Type,
            Parameters = hasNewParameters ? ParametersOf(action) : copy.Parameters,
            IsPromoted = copy.IsPromoted || action.Task == "promote",
        });
    }

    /// <summary>Follows the result of an action.</summary>
    /// <param name="node">The node on which the agent has run.</param>
    /// <param name="command">The result.</param>
    /// <param name="action">The action; null if no plan has waited for this result.</param>
    /// <param name="effects">Receives the effects.</param>
    private void NoteCopyResult(NodeRecord node, ResultCommand command, InFlightAction? action, List<Effect> effects)
    {
        if (!IsService(command.Class, command.Provider, command.Type)) return;
        var record = command.Record;
        var copy = CopyFor(node, command.ResourceId, command.Class, command.Provider, command.Type);
        switch (CopyEvidence.Of(record, IsIgnored(command)))
        {
            case CopyNews.Gone when TryProbeAgain(copy, action, record.LastChange, effects):
                return;

            // A machine that was moved by hand is missed on one node before it is found on the other.
            case CopyNews.Gone when record.Operation == "monitor" && GuestsIn(copy.Resource).Exists(guest => guest!.IsMember):
                Copies.Remove(copy.Resource, copy.NodeId);
                break;
            case CopyNews.Gone:
                EndCopy(copy);
                break;
            case CopyNews.Unpromoted:
                Copies.Put(copy with { IsPromoted = copy.IsPromoted && record.IntervalMs > 0 && IsBusy(copy) });
                break;
            case CopyNews.Promoted:
                Copies.Put(copy with { IsPromoted = true });
                break;
            case CopyNews.MayBeActive:
                Copies.Put(copy);
                break;
            default:
                return;
        }

        if (record is { Operation: "monitor", IntervalMs: 0 } && Copies.Find(copy.Resource, node.Id) is not null) NoteFound(node, action);

        // A probe of the target may have ended its entry before the service arrived.
        if (record.Operation == "migrate_to" && !IsFailed(record) && FindNode(record.MigrateTarget) is { } target)
        {
            Copies.Put(CopyFor(target, copy.Resource, copy.Class, copy.Provider, copy.Type) with { Parameters = copy.Parameters });
        }
    }

    private void NoteFound(NodeRecord node, InFlightAction? probe)
    {
        if (probe is null) return;
        Enter(node, probe);
        EndRenaming(node, InstanceName.Base(probe.ResourceId));
    }

    /// <summary>Removes an entry. All that runs in a guest ends with the last copy of its machine.</summary>
    private void EndCopy(PossibleCopy copy)
    {
        if (!Copies.Remove(copy.Resource, copy.NodeId) || !Machines.Contains(copy.Resource)) return;
        if (Copies.OfPrimitive(copy.Resource).Count > 0) return;
        foreach (var guest in GuestsIn(copy.Resource)) EndCopiesOn(guest!);
    }

    /// <summary>Removes the entries of a node that was fenced, or that no longer belongs to the cluster.</summary>
    private void EndCopiesOn(NodeRecord node)
    {
        foreach (var copy in Copies.All.Where(copy => copy.NodeId == node.Id).ToList()) EndCopy(copy);
    }

    /// <summary>
    /// An administrator who switches fencing off has said that a lost node counts as down. That does not hold for a node
    /// that is still on the ring, nor for one that has left in order with its services running.
    /// </summary>
    private void EndCopiesWithoutFencing()
    {
        var lost = RingNodes.Where(node => node is { IsMember: false, IsExpectedDown: false, RingSince: 0 }).ToList();
        if (lost.Count > 0 && !TimelessOptions.Boolean("fencing-enabled")) lost.ForEach(EndCopiesOn);
    }

    /// <summary>An administrator says that resources do not run on a node. Null stands for all resources.</summary>
    private void ConfirmStopped(NodeRecord node, HashSet<string>? resources, List<Effect> effects)
    {
        bool IsNamed(string id) => resources is null || resources.Contains(id) || resources.Contains(InstanceName.Base(id));

        var confirmed = Copies.All
            .Where(copy => copy.NodeId == node.Id)
            .Where(copy => IsNamed(copy.Resource) || copy.RenamedTo?.Exists(IsNamed) == true);
        foreach (var copy in confirmed.ToList())
        {
            EndCopy(copy);
            effects.Add(new CopyReleased(copy, IsConfirmed: true));
            var text = Message.Of(
                "event-copy-confirmed", $"An administrator has confirmed that {copy.Resource:resource} does not run on {node.Name:node}");
            effects.Add(new Noted(TraceTopic.Resource, text, node.Name, copy.Resource) { Level = TraceLevel.Warning });
        }
    }
}
