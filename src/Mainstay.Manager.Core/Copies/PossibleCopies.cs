namespace Mainstay.Manager.Core;

/// <summary>
/// The table of the places where each resource may be active (docs/internals/invariants.md). A history is a log that users may
/// erase, and this table is the memory that outlasts it. <see cref="ReplicatedState"/> says when an entry comes and goes.
/// </summary>
/// <param name="entries">The entries by the id of their primitive, so that the instances of a clone stand together.</param>
internal sealed class PossibleCopies(OrdinalMap<List<PossibleCopy>> entries)
{
    private List<PossibleCopy>? _deleted;

    /// <summary>The form in which the table is part of a snapshot.</summary>
    public OrdinalMap<List<PossibleCopy>> Entries => entries;

    public IEnumerable<PossibleCopy> All => entries.Values.SelectMany(copies => copies);

    /// <summary>The copies of resources that are no longer configured. A later change of the table leaves this list as it is.</summary>
    public IReadOnlyList<PossibleCopy> Deleted => _deleted ??= [.. All.Where(copy => copy.Fate != CopyFate.Configured)];

    /// <summary>The copies of a resource, and those of the other instances of its clone.</summary>
    public IReadOnlyList<PossibleCopy> OfPrimitive(string resource) => entries.GetValueOrDefault(InstanceName.Base(resource)) ?? [];

    public PossibleCopy? Find(string resource, uint nodeId)
    {
        if (!entries.TryGetValue(InstanceName.Base(resource), out var copies)) return null;
        var index = IndexOf(copies, resource, nodeId);
        return index < 0 ? null : copies[index];
    }

    /// <summary>Adds an entry, or replaces the one of the same resource and node.</summary>
    public void Put(PossibleCopy copy)
    {
        var primitive = InstanceName.Base(copy.Resource);
        if (!entries.TryGetValue(primitive, out var copies)) entries[primitive] = copies = new List<PossibleCopy>(capacity: 1);
        var index = IndexOf(copies, copy.Resource, copy.NodeId);
        var wasDeleted = index >= 0 && copies[index].Fate != CopyFate.Configured;
        if (wasDeleted || copy.Fate != CopyFate.Configured) _deleted = null;
        if (index < 0) copies.Add(copy);
        else copies[index] = copy;
    }

    /// <summary>Returns whether there was such an entry.</summary>
    public bool Remove(string resource, uint nodeId)
    {
        var primitive = InstanceName.Base(resource);
        if (!entries.TryGetValue(primitive, out var copies)) return false;
        var index = IndexOf(copies, resource, nodeId);
        if (index < 0) return false;
        if (copies[index].Fate != CopyFate.Configured) _deleted = null;
        copies.RemoveAt(index);
        if (copies.Count == 0) entries.Remove(primitive);
        return true;
    }

    private static int IndexOf(List<PossibleCopy> copies, string resource, uint nodeId)
    {
        for (var index = 0; index < copies.Count; index++)
        {
            if (copies[index].NodeId == nodeId && copies[index].Resource == resource) return index;
        }

        return -1;
    }
}
