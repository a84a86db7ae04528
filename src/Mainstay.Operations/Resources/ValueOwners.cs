using System.Xml.Linq;
using Mainstay.Operations.Local;

namespace Mainstay.Operations.Resources;

/// <summary>
/// Chooses the resources on which a value changes. A meta attribute can belong to the clone around the named
/// resource, to the resource in the named clone, or to the members of the named group.
/// </summary>
internal static class ValueOwners
{
    /// <summary>The resources on which the value is set.</summary>
    public static List<XElement> ToSet(ResourceSelection selection, ResourceValueTarget target)
    {
        var owner = ChooseInClone(selection, target, "update", target.IsSetOn);
        List<XElement> owners = [owner];
        if (target is { Kind: ResourceValueKind.Meta, IncludesDependents: true })
        {
            var dependents = ColocationChains.Dependents(selection.Cib, owner.Id());
            owners.AddRange(dependents.Select(id => CibTree.FindResource(selection.Cib, id)).OfType<XElement>());
        }

        return [.. owners.SelectMany(resource => WithMembers(resource, target))];
    }

    /// <summary>The resources from which the value is deleted, if they have it.</summary>
    public static List<XElement> ToDelete(ResourceSelection selection, ResourceValueTarget target) =>
        WithMembers(ChooseInClone(selection, target, "delete", resource => target.Find(resource).Count > 0), target);

    private static bool ConcernsRelatives(ResourceValueTarget target) =>
        target is { Kind: ResourceValueKind.Meta, IsForced: false };

    // A member's own value outweighs that of its container, so it has to change with the container's.
    private static List<XElement> WithMembers(XElement resource, ResourceValueTarget target)
    {
        if (!ConcernsRelatives(target)) return [resource];
        return [.. resource.Descendants().Where(CibTree.IsResource).Where(target.IsSetOn), resource];
    }

    // A meta attribute belongs to the clone, unless the resource in the clone has it already.
    private static XElement ChooseInClone(
        ResourceSelection selection, ResourceValueTarget target, string verb, Func<XElement, bool> hasValue)
    {
        var resource = selection.Resource();
        if (!ConcernsRelatives(target)) return resource;
        var clone = CibTree.IsClone(resource) ? resource : CibTree.Parent(resource);
        if (clone is null || !CibTree.IsClone(clone)) return resource;

        var child = clone.Elements().FirstOrDefault(CibTree.IsResource);
        var pairs = child is null ? [] : target.Find(child);
        pairs.AddRange(target.Find(clone));
        if (pairs.Count > 1) selection.Context.Emit(DuplicateValues.Describe(target.Name, pairs, end: "\n"));

        if (resource != clone)
        {
            if (hasValue(resource)) return resource;
            selection.Context.Emit(Report.Info(
                "resource-value-of-clone",
                $"Performing {verb:_} of '{target.Name:name}' on '{clone.Id():clone}', "
                + $"the parent of '{selection.Id:resource}'"));
            return clone;
        }

        if (child is null || !hasValue(child)) return clone;
        selection.Context.Emit(Report.Info(
            "resource-value-of-child",
            $"A value for '{target.Name:name}' already exists in child '{child.Id():resource}', "
            + $"performing {verb:_} on that instead of '{clone.Id():clone}'"));
        return child;
    }
}
