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

    /// <summary>
    /// The mark of a resource, for the section <c>crm_config</c>. Access control lists let anybody create an element
    /// that has only an id, but not delete it. With a score, both need the same right.
    /// </summary>
    public static XElement For(string resource) =>
        new(Kind, new XAttribute("id", IdPrefix + resource), new XAttribute("score", 0));

    /// <summary>All marks of a configuration.</summary>
    public static IEnumerable<XElement> All(XElement? configuration) =>
        (configuration?.Element("crm_config")?.Elements(Kind) ?? [])
            .Where(set => !set.HasElements && set.Id()?.StartsWith(IdPrefix, StringComparison.Ordinal) == true);

    /// <summary>The disabled resources that have a mark. A killed command can leave one on an enabled resource.</summary>
    public static IEnumerable<XElement> Holders(XElement? configuration)
    {
        var ids = All(configuration).Select(ResourceOf).ToHashSet(StringComparer.Ordinal);
        if (ids.Count == 0) return [];
        var marked = configuration!.Elements("resources").Descendants().Where(part => ids.Contains(part.Id() ?? ""));
        return marked.Where(IsDisabled);
    }

    /// <summary>Removes the marks of a resource, of its members and of its containers, as part of another edit.</summary>
    public static void Remove(XElement resource)
    {
        // Under access control lists, the removal could get the whole edit refused.
        var configuration = resource.Ancestors("configuration").FirstOrDefault();
        if (configuration is null || HasAcls(configuration)) return;
        var family = resource.AncestorsAndSelf().Concat(resource.Descendants()).Select(element => element.Id());
        All(configuration).Where(mark => family.Contains(ResourceOf(mark), StringComparer.Ordinal)).Remove();
    }

    private static bool HasAcls(XElement configuration) => configuration.Elements("crm_config").Descendants("nvpair")
        .Any(pair => pair.Value("name") == "enable-acl" && CibBoolean.IsTrue(pair.Value("value")));

    private static bool IsDisabled(XElement resource) =>
        "Stopped".Equals(EffectiveResource.Of(resource).Meta("target-role"), StringComparison.OrdinalIgnoreCase);

    private static string ResourceOf(XElement mark) => mark.Id()![IdPrefix.Length..];
}
