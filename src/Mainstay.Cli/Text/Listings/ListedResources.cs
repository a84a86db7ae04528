using System.Xml.Linq;

namespace Mainstay.Cli.Text.Listings;

/// <summary>The resources as the listings and scripts of pcs show them.</summary>
internal static class ListedResources
{
    /// <summary>
    /// A copy of the section with only the fence devices, or without them. Old promotable clones get today's form.
    /// </summary>
    public static XElement Section(XDocument cib, bool isFence)
    {
        if (isFence) return new XElement("resources", CibTree.Resources(cib).Where(CibTree.IsFenceDevice).Select(Resolved));
        var section = new XElement("resources", CibTree.TopResources(cib).Select(Resolved));
        section.Descendants().Where(CibTree.IsFenceDevice).ToList().ForEach(ResourceRemoval.RemoveElement);
        foreach (var clone in section.Elements("master").ToList())
        {
            clone.Name = "clone";
            if (clone.Element("meta_attributes") is null) clone.Add(new XElement("meta_attributes"));
            clone.Element("meta_attributes")!.Add(
                new XElement("nvpair", new XAttribute("name", "promotable"), new XAttribute("value", "true")));
        }

        return section;
    }

    private static XElement Resolved(XElement resource) => resource.Effective().ToXml();
}
