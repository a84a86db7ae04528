using System.Xml.Linq;

namespace Mainstay.Operations.Resources;

/// <summary>Selects a named value of a resource.</summary>
/// <param name="Kind">The kind of the value.</param>
/// <param name="Name">Its name.</param>
public sealed record ResourceValueTarget(ResourceValueKind Kind, string Name)
{
    /// <summary>The only set to look in. A new pair goes into this set.</summary>
    public string? SetId { get; init; }

    /// <summary>The id of the only pair to look at. A new pair gets this id.</summary>
    public string? PairId { get; init; }

    /// <summary>Whether a meta attribute is changed on the named resource alone, not on its clone or members.</summary>
    public bool IsForced { get; init; }

    /// <summary>Whether a meta attribute is also set on the resources that are colocated with the named one.</summary>
    public bool IncludesDependents { get; init; }

    /// <summary>The element name of the sets that hold the value.</summary>
    public string SetKind => Kind switch
    {
        ResourceValueKind.Meta => "meta_attributes",
        ResourceValueKind.Utilization => "utilization",
        _ => "instance_attributes",
    };

    /// <summary>The selected <c>nvpair</c> elements of a resource, in document order.</summary>
    internal IEnumerable<XElement> FindElements(XElement resource) => resource.Elements(SetKind)
        .Where(set => SetId is null || set.Id() == SetId)
        .Elements("nvpair")
        .Where(pair => pair.Text("name") == Name && pair.Attribute("id-ref") is null)
        .Where(pair => PairId is null || pair.Id() == PairId);

    /// <summary>The selected pairs of a resource, in document order.</summary>
    internal List<NvPair> Find(XElement resource) => [.. FindElements(resource).Select(NvPair.Of)];

    /// <summary>Whether a resource has a selected pair of its own.</summary>
    internal bool IsSetOn(XElement resource) => FindSettings(resource).Count > 0;

    /// <summary>The matching settings of a resource, also those from its template and references. The first one applies.</summary>
    internal List<Cib.ResourceSetting> FindSettings(XElement resource) => SharedSettings.Named(resource, SetKind, Name)
        .FindAll(setting => (SetId is null || setting.Set.Id() == SetId) && (PairId is null || setting.Source.Id() == PairId));
}
