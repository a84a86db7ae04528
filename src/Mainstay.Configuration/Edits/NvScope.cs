using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Configuration.Edits;

/// <summary>A place in the CIB that holds named values: cluster options, defaults, or a node's attributes.</summary>
/// <param name="Section">
/// <c>crm_config</c>, <c>op_defaults</c>, <c>rsc_defaults</c>, <c>nodes</c> or <c>status</c>.
/// </param>
/// <param name="Node">The node, in the sections <c>nodes</c> and <c>status</c>.</param>
/// <param name="IsUtilization">Whether the node's utilization is meant instead of its attributes.</param>
public sealed record NvScope(string Section, NamedNode? Node = null, bool IsUtilization = false)
{
    /// <summary>The name of the sets' element.</summary>
    public string SetKind => Section switch
    {
        "crm_config" => "cluster_property_set",
        "op_defaults" or "rsc_defaults" => "meta_attributes",
        _ when IsUtilization => "utilization",
        _ => "instance_attributes",
    };

    private string DefaultSetId => Section switch
    {
        "crm_config" => NvSets.BootstrapOptionsId,
        "op_defaults" or "rsc_defaults" => $"{Section}-options",
        _ when IsUtilization => $"{Section}-{Node?.Id}-utilization",
        _ => $"{Section}-{Node?.Id}",
    };

    /// <summary>All pairs of this place, in document order.</summary>
    public IEnumerable<NvPair> Pairs(CibDocument cib) =>
        Owners(cib.Xml).Elements(SetKind).Elements("nvpair").Where(pair => pair.Attribute("id-ref") is null).Select(NvPair.Of);

    /// <summary>The element of the configuration that has the sets, or null.</summary>
    public XElement? Owner(XDocument cib) => Section == "status" ? null : Owners(cib).FirstOrDefault();

    /// <summary>A pair that this place does not have yet. An id that is null gets its default.</summary>
    public NvPair NewPair(string name, string value, string? setId, string? pairId)
    {
        setId ??= DefaultSetId;
        return new NvPair(pairId ?? NvPair.NewId(setId, name), setId, name, value);
    }

    /// <summary>The element to merge into the section so that it has the pair.</summary>
    public XElement ToMerge(NvPair pair)
    {
        var set = pair.ToSet(SetKind);
        return Section switch
        {
            // A remote or guest node gets its entry with its first value.
            "nodes" when Node!.Kind != "cluster" => new XElement(
                "node", new XAttribute("type", "remote"), new XAttribute("id", Node.Id), new XAttribute("uname", Node.Name), set),
            "nodes" => new XElement("node", new XAttribute("id", Node!.Id), set),
            "status" => new XElement(
                "node_state",
                new XAttribute("id", Node!.Id),
                new XAttribute("uname", Node.Name),
                Node.Kind == "cluster" ? null : new XAttribute("remote_node", "true"),
                new XElement("transient_attributes", new XAttribute("id", Node.Id), set)),
            _ => set,
        };
    }

    private IEnumerable<XElement> Owners(XDocument cib)
    {
        if ((Section == "status" ? cib.Root?.Element(Section) : CibTree.FindSection(cib, Section)) is not { } section) return [];
        return Section switch
        {
            "nodes" => section.Elements("node").Where(IsOfNode),
            "status" => section.Elements("node_state").Where(IsOfNode).Elements("transient_attributes"),
            _ => [section],
        };
    }

    private bool IsOfNode(XElement element) => element.Text("id") == Node?.Id;
}
