using System.Xml.Linq;

namespace Mainstay.Configuration.Edits;

/// <summary>
/// Removes resources with their contents, the groups and clones that would be empty, and all mentions of them.
/// </summary>
/// <param name="cib">The CIB that is changed.</param>
public sealed class ResourceRemoval(XDocument cib)
{
    private readonly List<XElement> _resources = [];
    private readonly List<RemovedReference> _references = [];

    /// <summary>The resources that were removed without being named.</summary>
    public IReadOnlyList<XElement> Resources => _resources;

    /// <summary>The mentions that were removed.</summary>
    public IReadOnlyList<RemovedReference> References => _references;

    /// <summary>
    /// Removes a resource and the groups and clones that are empty without it, but no mentions of them.
    /// </summary>
    public static void RemoveElement(XElement resource) => WithEmptiedParents([resource])
        .LastOrDefault(gone => resource.AncestorsAndSelf().Contains(gone))?.Remove();

    /// <summary>Removes the resources.</summary>
    public void Remove(IReadOnlyCollection<XElement> named)
    {
        var gone = WithEmptiedParents(named);
        _resources.AddRange(gone.Except(named));
        var references = new ReferenceRemoval(cib);
        foreach (var resource in gone)
        {
            _references.AddRange(references.Remove(resource.Id()));
        }

        // A permission may also name a part of a resource, such as an operation.
        var parts = gone.Descendants().Select(part => part.Id()).ToHashSet(StringComparer.Ordinal);
        CibTree.FindSection(cib, "acls")?.Descendants("acl_permission")
            .Where(permission => permission.Text("reference") is { } id && parts.Contains(id)).Remove();
        gone.Where(resource => !gone.Contains(resource.Parent!)).Remove();
    }

    // A clone goes with its resource, and a group with its last member. A bundle may be without a resource.
    private static List<XElement> WithEmptiedParents(IReadOnlyCollection<XElement> named)
    {
        var gone = named.DescendantsAndSelf().Where(CibTree.IsResource).Distinct().ToList();
        for (var index = 0; index < gone.Count; index++)
        {
            if (CibTree.Parent(gone[index]) is not { } parent || parent.Name == "bundle" || gone.Contains(parent))
            {
                continue;
            }

            if (parent.Elements().Where(CibTree.IsResource).All(gone.Contains)) gone.Add(parent);
        }

        return gone;
    }
}
