using System.Xml.Linq;

namespace Mainstay.Cib;

/// <summary>
/// Says that a command has disabled a resource only to restart it. The mark is a property set of its own, so that it
/// changes no setting of the resource.
/// </summary>
public static class RestartMark
{
    private const string Kind = "cluster_property_set";
    private const string IdPrefix = "mainstay-restart-of-";

    /// <summary>The mark of a resource, for the section <c>crm_config</c>.</summary>
    public static XElement For(string resource) => new(Kind, new XAttribute("id", IdPrefix + resource));

    /// <summary>The resources that have a mark.</summary>
    public static IEnumerable<XElement> Holders(XElement? configuration)
    {
        var ids = Marks(configuration).Select(ResourceOf).ToHashSet(StringComparer.Ordinal);
        if (ids.Count == 0) return [];
        return configuration!.Elements("resources").Descendants().Where(element => ids.Contains(element.Id() ?? ""));
    }

    /// <summary>Removes the marks of a resource, of its members and of its containers.</summary>
    public static void Remove(XElement resource)
    {
        var family = resource.AncestorsAndSelf().Concat(resource.Descendants()).Select(element => element.Id());
        Marks(resource.Ancestors("configuration").FirstOrDefault())
            .Where(mark => !mark.HasElements && family.Contains(ResourceOf(mark)))
            .Remove();
    }

    private static IEnumerable<XElement> Marks(XElement? configuration) =>
        (configuration?.Element("crm_config")?.Elements(Kind) ?? [])
            .Where(set => set.Id()?.StartsWith(IdPrefix, StringComparison.Ordinal) == true);

    private static string ResourceOf(XElement mark) => mark.Id()![IdPrefix.Length..];
}
