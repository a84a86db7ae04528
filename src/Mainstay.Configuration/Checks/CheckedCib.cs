using System.Xml.Linq;
using Mainstay.Configuration.Edits;
using IdIndex = Mainstay.Cib.IdIndex;

namespace Mainstay.Configuration.Checks;

/// <summary>A configuration as the checks see it: its objects, and indexes that are made on first use.</summary>
internal sealed class CheckedCib(XDocument cib, HostFacts host)
{
    // A hint compares its word with every object.
    private const int HintCountMax = 20;

    private readonly Dictionary<string, ILookup<string, XElement>> _lookups = new(StringComparer.Ordinal);
    private int _hintCount;

    /// <summary>The document.</summary>
    public XDocument Document => cib;

    /// <summary>The host.</summary>
    public HostFacts Host => host;

    /// <summary>Finds templates and the targets of references.</summary>
    public IdIndex Ids => DraftIndex.Of(CibTree.Configuration(cib)).Ids;

    /// <summary>
    /// The objects in the order of the document. A container comes before its members, and the fencing levels count as
    /// one.
    /// </summary>
    public IReadOnlyList<XElement> Objects => field ??=
    [
        .. CibTree.Configuration(cib).Elements()
            .SelectMany(section => section.Name == "fencing-topology"
                ? [section]
                : section.Elements().SelectMany(WithMembers)),
    ];

    /// <summary>The names of the cluster's nodes.</summary>
    public IReadOnlyList<string> NodeNames =>
        field ??= [.. CibTree.Nodes(cib).Attributes("uname").Select(name => name.Value)];

    /// <summary>The timeout that operations without their own have on every node, or null.</summary>
    public string? DefaultTimeout => CibTree.FindSection(cib, "op_defaults")?.Effective().Settings("meta_attributes")
        .FirstOrDefault(setting => setting is { Name: "timeout", IsConditional: false })?.Value;

    private ILookup<string, XElement> ById =>
        field ??= Objects.ToLookup(element => element.Id(), StringComparer.Ordinal);

    private HashSet<string> GuestNames => field ??= CibTree.Resources(cib)
        .Select(resource => NvSetEditor.Value(resource, "meta_attributes", "remote-node")).OfType<string>()
        .ToHashSet(StringComparer.Ordinal);

    /// <summary>An object's children without the resources in it.</summary>
    public static IEnumerable<XElement> OwnChildren(XElement element) =>
        element.Elements().Where(child => !CibTree.IsResource(child));

    /// <summary>The object of an id, unless it is a node.</summary>
    public XElement? Find(string id) => ById[id].FirstOrDefault(CibTree.OwnsId);

    /// <summary>This configuration's version of an object of another one.</summary>
    public XElement? Counterpart(XElement other) =>
        ById[other.Id()].FirstOrDefault(element => element.Name == other.Name);

    /// <summary>The nearest id of an object, in brackets. Only the first mistakes get one.</summary>
    /// <param name="id">The id that no object has.</param>
    /// <param name="mayBeMeant">Selects the candidates. By default all objects are candidates.</param>
    public Message? Hint(string id, Func<XElement, bool>? mayBeMeant = null)
    {
        if (_hintCount == HintCountMax) return null;
        _hintCount++;
        var candidates = mayBeMeant is null ? Objects : Objects.Where(mayBeMeant);
        var names = candidates.Select(element => element.Text("uname") ?? element.Id());
        return Suggestion.For(id, names.Where(name => name.Length > 0));
    }

    /// <summary>Whether a name means a node. A remote node has the name of its resource.</summary>
    public bool IsNode(string name) =>
        NodeNames.Contains(name, StringComparer.OrdinalIgnoreCase) || Find(name) is not null
            || GuestNames.Contains(name);

    /// <summary>The primitives by a key. The lookup of a name is made once, so that a check stays linear.</summary>
    public ILookup<string, XElement> Primitives(string name, Func<XElement, string> key)
    {
        if (!_lookups.TryGetValue(name, out var lookup))
        {
            lookup = Objects.Where(element => element.Name == "primitive").ToLookup(key, StringComparer.Ordinal);
            _lookups[name] = lookup;
        }

        return lookup;
    }

    private static IEnumerable<XElement> WithMembers(XElement element) =>
        element.Elements().Where(CibTree.IsResource).SelectMany(WithMembers).Prepend(element);
}
