using System.Xml.Linq;

namespace Mainstay.Configuration.Edits;

/// <summary>
/// Removes every mention of an object from tags, ACLs, constraints and fencing levels. What has no meaning without the
/// object is removed too, and so are the mentions of that.
/// </summary>
/// <param name="cib">The CIB that is changed.</param>
public sealed class ReferenceRemoval(XDocument cib)
{
    /// <summary>
    /// Whether an order or a colocation goes when its sets have one resource left. Otherwise it goes with the last.
    /// </summary>
    public bool NeedsTwoResources { get; init; }

    /// <summary>The holders that are left as they are.</summary>
    public Func<XElement, bool> IsKept { get; init; } = _ => false;

    /// <summary>Carries out a change of a holder. A caller that keeps an index of the CIB updates it here.</summary>
    public Action<XElement, Action> Change { get; init; } = (_, change) => change();

    /// <summary>Takes a holder out of the CIB.</summary>
    public Action<XElement> Delete { get; init; } = holder => holder.Remove();

    /// <summary>Removes the mentions of an id, and lists them in the order of their removal.</summary>
    public IReadOnlyList<RemovedReference> Remove(string id)
    {
        var removed = new List<RemovedReference>();
        Remove(id, removed);
        return removed;
    }

    private void Remove(string id, List<RemovedReference> removed)
    {
        foreach (var tag in Holders("tags")) FromTag(tag, id, removed);
        foreach (var holder in Holders("acls")) FromAcl(holder, id, removed);
        foreach (var constraint in Holders("constraints")) FromConstraint(constraint, id, removed);
        foreach (var level in Holders("fencing-topology")) FromLevel(level, id, removed);
    }

    // The list is a copy, and the removal of one holder may take a later one with it.
    private IEnumerable<XElement> Holders(string section) =>
        (CibTree.FindSection(cib, section)?.Elements().ToList() ?? [])
            .Where(holder => holder.Parent is not null && !IsKept(holder));

    private void FromTag(XElement tag, string id, List<RemovedReference> removed)
    {
        var mentions = tag.Elements("obj_ref").Where(member => member.Id() == id).ToList();
        if (mentions.Count == 0) return;
        if (mentions.Count == tag.Elements("obj_ref").Count())
        {
            End(tag, id, removed);
            return;
        }

        Change(tag, mentions.Remove);
        removed.Add(new RemovedReference(id, tag, tag, EndsHolder: false));
    }

    private void FromAcl(XElement holder, string id, List<RemovedReference> removed)
    {
        var permissions = holder.Elements("acl_permission").Where(permission => permission.Text("reference") == id);
        var mentions = permissions.Concat(holder.Elements("role").Where(role => role.Id() == id)).ToList();
        if (mentions.Count == 0) return;
        Change(holder, mentions.Remove);
        removed.Add(new RemovedReference(id, holder, holder, EndsHolder: false));
    }

    private void FromConstraint(XElement constraint, string id, List<RemovedReference> removed)
    {
        var references = CibTree.ResourceReferences(constraint).ToList();
        var mentions = references.Where(reference => reference.Value == id).Select(reference => reference.Parent!)
            .ToList();
        if (mentions.Count == 0) return;
        var needed = NeedsTwoResources && constraint.Name.LocalName is "rsc_order" or "rsc_colocation" ? 2 : 1;
        if (mentions[0] == constraint || references.Count - mentions.Count < needed)
        {
            End(constraint, id, removed);
            return;
        }

        var sets = mentions.Select(mention => mention.Parent!).Distinct().ToList();
        Change(constraint, () =>
        {
            mentions.Remove();
            sets.Where(set => set.Element("resource_ref") is null).Remove();
        });
        removed.AddRange(sets.Select(set => new RemovedReference(id, constraint, set, EndsHolder: false)));
    }

    private void FromLevel(XElement level, string id, List<RemovedReference> removed)
    {
        var devices = CibTree.LevelDevices(level);
        if (devices.RemoveAll(device => device == id) == 0) return;
        if (devices.Count == 0)
        {
            End(level, id, removed);
            return;
        }

        Change(level, () => level.SetAttributeValue("devices", string.Join(',', devices)));
        removed.Add(new RemovedReference(id, level, level, EndsHolder: false));
    }

    private void End(XElement holder, string id, List<RemovedReference> removed)
    {
        Delete(holder);
        removed.Add(new RemovedReference(id, holder, holder, EndsHolder: true));
        Remove(holder.Id(), removed);
    }
}
