namespace Mainstay.Manager.Core;

/// <content>
/// The copies of resources that are deleted or renamed. The scheduler knows such a resource only from its history, so the
/// table remembers whether the cluster is to stop it (docs/concepts/resources.md, "Deleting a resource").
/// </content>
internal sealed partial class ReplicatedState
{
    private ManagedResources? _managed;

    public ManagedResources Managed =>
        ReferenceEquals(_managed?.Configuration, _configuration) ? _managed : _managed = new ManagedResources(_configuration);

    /// <summary>
    /// A copy with the fate that it gets if the next revision deletes its resource. A revision that is still being stored may
    /// make the resource unmanaged, so the copy is then left as it is.
    /// </summary>
    public PossibleCopy AsClaim(PossibleCopy copy)
    {
        if (copy.Fate != CopyFate.Configured || HasUncommittedChange) return copy;
        return MayStop(Managed, copy.Resource, Data.Nodes[copy.NodeId]) ? copy with { Fate = CopyFate.Deleted } : copy;
    }

    /// <summary>The fate of a copy of which only the present configuration is known.</summary>
    private CopyFate FateOf(string resource, NodeRecord node) =>
        Managed.Contains(resource) ? CopyFate.Configured
        : MayStop(Managed, resource, node) ? CopyFate.Deleted
        : CopyFate.LeftAlone;

    private static bool MayStop(ManagedResources managed, string resource, NodeRecord node) =>
        managed.MayStop(resource, node.Name) && !node.HasTransientMaintenance;

    /// <summary>Gives each copy its fate under the configuration that has just been committed.</summary>
    /// <param name="before">The resources of the previous configuration.</param>
    /// <param name="effects">Receives the effects.</param>
    private void FollowDeletions(ManagedResources before, List<Effect> effects)
    {
        Func<string, List<string>?>? newNamesOf = null;
        var concerned = Copies.All.Where(copy => copy.Fate != CopyFate.Configured || !Managed.Contains(copy.Resource));
        foreach (var copy in concerned.ToList())
        {
            var node = Data.Nodes[copy.NodeId];
            var fate = FateOf(copy.Resource, node);
            if (fate == CopyFate.Configured)
            {
                Copies.Put(copy with { Fate = fate, RenamedTo = null });
                continue;
            }

            newNamesOf ??= before.NewNamesIn(Managed);
            var names = copy.Fate == CopyFate.Configured ? newNamesOf(copy.Resource) : LaterNames(copy, newNamesOf);
            var wasSpared = copy.Fate == CopyFate.LeftAlone || !MayStop(before, copy.Resource, node);
            Copies.Put(copy with { Fate = wasSpared ? CopyFate.LeftAlone : fate, RenamedTo = names });
        }

        ReleaseLeftAlone(effects);
    }

    /// <summary>A new name may be renamed again, or deleted.</summary>
    private List<string>? LaterNames(PossibleCopy copy, Func<string, List<string>?> newNamesOf)
    {
        var names = (copy.RenamedTo ?? []).SelectMany(name => Managed.Contains(name) ? [name] : newNamesOf(name) ?? []);
        var distinct = names.Distinct(StringComparer.Ordinal).ToList();
        return distinct.Count > 0 ? distinct : null;
    }

    /// <summary>The agent has found a renamed service under its new name, which now has an entry of its own.</summary>
    private void EndRenaming(NodeRecord node, string newName)
    {
        foreach (var copy in Copies.Deleted)
        {
            if (copy.NodeId == node.Id && copy.RenamedTo?.Contains(newName) == true) Copies.Put(copy with { RenamedTo = null });
        }
    }

    /// <summary>
    /// Hands back the services that are meant to run on, once their history is gone too. An absent node must learn of
    /// this, so its entries stay until it has returned.
    /// </summary>
    private void ReleaseLeftAlone(List<Effect> effects)
    {
        foreach (var copy in Copies.Deleted)
        {
            if (copy is not { Fate: CopyFate.LeftAlone, RenamedTo: null } || !IsMember(copy.NodeId)) continue;
            if (!IsUnrecorded(copy) || IsBusy(copy)) continue;
            Copies.Remove(copy.Resource, copy.NodeId);
            effects.Add(new CopyReleased(copy, IsConfirmed: false));
        }
    }
}
