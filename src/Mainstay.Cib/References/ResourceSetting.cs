using System.Xml.Linq;

namespace Mainstay.Cib;

/// <summary>A parameter, meta attribute or utilization value of a resource, and where it is written.</summary>
/// <param name="Entry">The <c>nvpair</c> in a set of the resource. It may be a reference.</param>
/// <param name="Source">The <c>nvpair</c> that holds the value.</param>
/// <param name="IsConditional">Whether the set has a rule.</param>
public sealed record ResourceSetting(XElement Entry, XElement Source, bool IsConditional)
{
    /// <summary>The name. A reference may give the value another name than its source has.</summary>
    public string Name => Entry.Value("name") ?? Source.Value("name") ?? "";

    /// <summary>The value, or null if the pair has none.</summary>
    public string? Value => Source.Value("value");

    /// <summary>The set that has the entry.</summary>
    public XElement Set => Entry.Parent!;

    /// <summary>Whether the value is written in this resource itself.</summary>
    public bool IsWrittenIn(XElement resource) => Entry == Source && Set.Parent == resource;
}
