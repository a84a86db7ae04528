using System.Xml.Linq;
using EffectiveResource = Mainstay.Cib.EffectiveResource;
using IdIndex = Mainstay.Cib.IdIndex;

namespace Mainstay.Configuration.Edits;

/// <summary>
/// The ids and references of a configuration that a tool may edit. The index is attached to the configuration, is filled
/// on first use, and is dropped at each edit that can change what a reference means.
/// </summary>
internal sealed class DraftIndex
{
    private static readonly Lock s_attaching = new();

    private readonly XElement _scope;
    private IdIndex? _ids;
    private ILookup<string, XElement>? _references;

    private DraftIndex(XElement scope)
    {
        _scope = scope;
        scope.AddAnnotation(this);
        scope.Changed += (sender, change) =>
        {
            if (_ids is null && _references is null) return;
            if (!AffectsReferences(sender, change.ObjectChange)) return;
            _ids = null;
            _references = null;
        };
    }

    /// <summary>Finds templates and the targets of references. For other ids, it may be out of date.</summary>
    public IdIndex Ids => _ids ??= IdIndex.OnDemand(_scope);

    /// <summary>The elements that have an <c>id-ref</c>, by its value.</summary>
    public ILookup<string, XElement> References => _references ??= _scope.Descendants().Attributes("id-ref")
        .ToLookup(reference => reference.Value, reference => reference.Parent!, StringComparer.Ordinal);

    public static DraftIndex Of(XElement part)
    {
        var scope = EffectiveResource.ScopeOf(part);

        // Several threads may read one document, and attaching the index writes to it.
        lock (s_attaching)
        {
            return scope.Annotation<DraftIndex>() ?? new DraftIndex(scope);
        }
    }

    private bool AffectsReferences(object? changed, XObjectChange change) => changed switch
    {
        XElement element => change == XObjectChange.Name || element.DescendantsAndSelf().Any(IsReferenceOrTarget),
        XAttribute { Name.LocalName: "id", Parent: { } owner } when change == XObjectChange.Add => IsReferenceOrTarget(owner),
        XAttribute attribute => attribute.Name.LocalName is "id" or "id-ref",
        _ => false,
    };

    private bool IsReferenceOrTarget(XElement element) =>
        element.Name == "template" || element.Attribute("id-ref") is not null || References.Contains(element.Id());
}
