using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>The part of a configuration that a question about nodes, options or one resource needs.</summary>
/// <param name="Document">A copy with the options, the defaults, the nodes and the resources that are needed.</param>
/// <param name="Primitives">The primitives whose histories are needed. Null stands for all.</param>
internal sealed record ConfigurationExcerpt(CibDocument Document, HashSet<string>? Primitives)
{
    /// <summary>
    /// Takes the excerpt for a resource, or for none. It is the whole configuration if a part could mislead.
    /// </summary>
    public static ConfigurationExcerpt Of(CibDocument configuration, string? resource)
    {
        var all = configuration.Section("resources")?.Elements() ?? [];
        var ids = IdIndex.OnDemand(configuration.Configuration ?? configuration.Root);
        var kept = all.Where(top => IsAlwaysNeeded(top, ids) || (resource is not null && Holds(top, resource))).ToList();
        var sections = configuration.Configuration?.Elements() ?? [];
        var root = new XElement(
            "cib",
            configuration.Root.Attributes(),
            new XElement("configuration", sections.Select(section => Shorten(section, kept))));

        // A reference may lead into a part that is left out, and a bundle has resources that no element names.
        var mayMislead = root.Descendants().Any(element => element.Is("bundle") || element.Value("id-ref") is not null);
        if (mayMislead || (resource is not null && IsShared(kept, sections)))
        {
            return new ConfigurationExcerpt(configuration.Clone(), Primitives: null);
        }

        var primitives = kept.DescendantsAndSelf("primitive").Select(primitive => primitive.Id()).OfType<string>();
        return new ConfigurationExcerpt(CibDocument.FromRoot(root), primitives.ToHashSet(StringComparer.Ordinal));
    }

    private static XElement? Shorten(XElement section, List<XElement> resources) => section.Name.LocalName switch
    {
        "crm_config" or "nodes" or "op_defaults" or "rsc_defaults" => section,
        "resources" => new XElement(section.Name, resources),
        "constraints" => new XElement(section.Name),
        _ => null,
    };

    /// <summary>A tool that edits a resource has to see who else uses its settings.</summary>
    private static bool IsShared(List<XElement> kept, IEnumerable<XElement> sections)
    {
        var parts = kept.Descendants().Select(part => part.Id()).ToHashSet(StringComparer.Ordinal);
        return sections.Descendants().Attributes("id-ref").Any(reference => parts.Contains(reference.Value));
    }

    private static bool Holds(XElement top, string resource)
    {
        var configured = InstanceName.Base(resource);
        return top.DescendantsAndSelf().Any(element => element.Id() is { } id && (id == resource || id == configured));
    }

    /// <summary>Whether an element is a template, which other resources need, or may define a node.</summary>
    private static bool IsAlwaysNeeded(XElement top, IdIndex ids) => top.DescendantsAndSelf().Any(element => element.Name.LocalName switch
    {
        "template" or "bundle" => true,
        "primitive" => new EffectiveResource(element, ids).Type == "remote",
        "nvpair" => element.Value("name") == "remote-node",
        _ => false,
    });
}
