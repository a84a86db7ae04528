using System.Xml.Linq;
using Mainstay.Operations.Changes;

namespace Mainstay.Operations.History;

/// <summary>The present configuration without one earlier change.</summary>
/// <param name="Cib">The result. In a conflict it has the earlier setting.</param>
/// <param name="Conflicts">The elements that were changed again afterwards.</param>
internal sealed record Reversal(XDocument Cib, IReadOnlyList<string> Conflicts)
{
    /// <summary>Takes the difference between two configurations out of the present one.</summary>
    public static Reversal Of(XDocument before, XDocument after, XDocument present)
    {
        var wanted = new XElement(CibTree.Configuration(before));
        var applied = new XDocument(after);
        AcceptRoles(applied, present, StopBeforeRemoval.Removed(after, before));
        KeepSharedContainers(wanted, CibTree.Configuration(applied), CibTree.Configuration(present));

        var merge = new CibMerge();
        var merged = merge.Join(CibTree.Configuration(applied), wanted, CibTree.Configuration(present));
        var result = new XDocument(present);
        CibTree.Configuration(result).ReplaceWith(merged);

        // The merge does not notice a resource that has since moved into a group or a clone.
        var moved = new ObjectChanges(before, after).Added
            .Where(element => CibTree.IsResource(element) && CibTree.FindResource(result, element.Id()) is not null)
            .Select(element => $"{element.Name} '{element.Id()}'");
        return new Reversal(result, [.. merge.Conflicts.Union(moved, StringComparer.Ordinal)]);
    }

    // A resource is disabled before it is removed. That is no conflict, so an interrupted reversal can be repeated.
    private static void AcceptRoles(XDocument applied, XDocument present, List<string> removed)
    {
        foreach (var id in removed)
        {
            var created = CibTree.FindResource(applied, id);
            var current = CibTree.FindResource(present, id);
            if (created is null || current is null) continue;
            if (XNode.DeepEquals(WithoutRole(created), WithoutRole(current))) created.ReplaceWith(current);
        }
    }

    private static XElement WithoutRole(XElement resource)
    {
        var copy = new XElement(resource);
        var sets = copy.Descendants("meta_attributes");
        sets.Elements("nvpair").Where(pair => pair.Text("name") == "target-role").Remove();
        sets.Where(set => !set.HasElements && set.Attribute("id-ref") is null).Remove();
        return copy;
    }

    // The first value of a set also creates the set. The set has to stay if later changes have put values into it.
    private static void KeepSharedContainers(XElement wanted, XElement applied, XElement present)
    {
        foreach (var child in applied.Elements())
        {
            if (Counterpart(present, child) is not { } current || XNode.DeepEquals(child, current)) continue;
            var kept = Counterpart(wanted, child);
            if (kept is null && IsPlainContainer(child))
            {
                kept = new XElement(child.Name, child.Attributes());
                wanted.Add(kept);
            }

            if (kept is not null) KeepSharedContainers(kept, child, current);
        }
    }

    private static XElement? Counterpart(XElement parent, XElement child) =>
        parent.Elements(child.Name).FirstOrDefault(other => other.Text("id") == child.Text("id"));

    // Without its rule, the later values of a set would apply where they were not meant to.
    private static bool IsPlainContainer(XElement element)
    {
        if (element.Parent!.Name == "configuration") return true;
        if (element.Name == "node") return NodeSection.IsRemote(element);
        return element.Element("rule") is null && element.Name.LocalName
            is "meta_attributes" or "instance_attributes" or "utilization" or "cluster_property_set" or "operations";
    }
}
