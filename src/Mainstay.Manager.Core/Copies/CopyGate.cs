using System.Globalization;
using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>
/// The one gate for starts and promotions, for one round of firing. It lets none pass beyond the number of copies that the
/// resource allows, whatever the histories and the plan say.
/// </summary>
internal sealed class CopyGate(ReplicatedState state)
{
    /// <summary>The copies of clones that this round has ordered. The table gets them when the ring has delivered the order.</summary>
    private readonly PossibleCopies _ordered = new([]);
    private ILookup<string, PossibleCopy>? _byNewName;

    /// <summary>
    /// Whether a copy keeps others from starting. The exceptions are those that the administrator has made.
    /// </summary>
    /// <param name="state">The state.</param>
    /// <param name="copy">The copy.</param>
    /// <param name="needsFencing">Whether the resource waits for the fencing of a lost node, as its <c>requires</c> says.</param>
    public static bool Counts(ReplicatedState state, PossibleCopy copy, bool needsFencing) =>
        state.Data.Nodes.GetValueOrDefault(copy.NodeId) switch
        {
            null => false,
            { IsMember: true } => true,
            { Remote: { } remote } node =>
                state.ConfiguredRemotes.Contains(node.Name)
                && (needsFencing || remote.Facts?.Container is not null || remote.HasLeftServices == true),
            var node => !state.IsRemoved(node) && (needsFencing || node.IsExpectedDown || node.RingSince > 0),
        };

    /// <summary>The copy that keeps an action from running on a node; null if there is none.</summary>
    public PossibleCopy? FindRival(GraphAction action, uint nodeId)
    {
        if (action is not { Task: "start" or "promote", Resource: { } resource }) return null;
        var others = state.Copies.OfPrimitive(resource.Id)
            .Concat(_ordered.OfPrimitive(resource.Id))
            .Where(copy => copy.NodeId != nodeId || copy.Resource != resource.Id)
            .Where(copy => Counts(state, copy, action.NeedsFencing));
        if (action.Task == "promote") return Beyond(Number(action, "CRM_meta_promoted_max"), others.Where(copy => copy.IsPromoted));

        // The instances of an anonymous clone share one id.
        var isShared = action.Attribute("CRM_meta_clone") is not null && InstanceName.Base(resource.Id) == resource.Id;
        var allowed = isShared ? Number(action, "CRM_meta_clone_max") : 1;
        return Beyond(allowed, others.Where(copy => copy.Resource == resource.Id)) ?? FindOldName(action, nodeId, isShared);
    }

    /// <summary>Counts an action that is fired.</summary>
    public void CountFired(GraphAction action, uint nodeId)
    {
        if (action is not { Task: "start" or "promote", Resource: { } resource } || action.Attribute("CRM_meta_clone") is null) return;
        _ordered.Put(new PossibleCopy(resource.Id, nodeId) { IsPromoted = action.Task == "promote" });
    }

    private static int Number(GraphAction action, string name) =>
        int.TryParse(action.Attribute(name), NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? Math.Max(1, number) : 1;

    /// <summary>Returns one of the copies if they leave no room. It prefers one that no history shows, because that is the news.</summary>
    private PossibleCopy? Beyond(int allowed, IEnumerable<PossibleCopy> others)
    {
        var copies = others.DistinctBy(copy => (copy.Resource, copy.NodeId)).ToList();
        if (copies.Count < allowed) return null;
        return copies.Find(copy => !state.IsMember(copy.NodeId)) ?? copies.Find(state.IsUnrecorded) ?? copies[0];
    }

    /// <summary>A service that still runs under its old name is a copy too.</summary>
    private PossibleCopy? FindOldName(GraphAction action, uint nodeId, bool isShared)
    {
        if (state.Copies.Deleted.Count == 0) return null;
        _byNewName ??= state.Copies.Deleted
            .SelectMany(copy => copy.RenamedTo ?? [], (copy, name) => (Copy: copy, Name: name))
            .ToLookup(renamed => renamed.Name, renamed => renamed.Copy, StringComparer.Ordinal);
        return _byNewName[InstanceName.Base(action.Resource!.Id)]
            .FirstOrDefault(copy => (!isShared || copy.NodeId == nodeId) && Counts(state, copy, action.NeedsFencing));
    }
}
