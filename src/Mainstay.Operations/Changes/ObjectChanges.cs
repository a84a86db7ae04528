using System.Xml.Linq;
using Mainstay.Operations.Definitions;

namespace Mainstay.Operations.Changes;

/// <summary>The objects in which two configurations differ.</summary>
internal sealed class ObjectChanges
{
    private readonly Dictionary<string, XElement> _before;

    /// <summary>Compares two configurations.</summary>
    public ObjectChanges(XDocument before, XDocument after)
    {
        _before = Index(before);
        var now = Index(after);
        Removed = [.. _before.Where(entry => !now.ContainsKey(entry.Key)).Select(entry => entry.Value)];
        Added = [.. now.Where(entry => !_before.ContainsKey(entry.Key)).Select(entry => entry.Value)];
        Altered = [.. now.Values.Where(IsAltered)];
    }

    /// <summary>The objects that are gone.</summary>
    public List<XElement> Removed { get; }

    /// <summary>The new objects.</summary>
    public List<XElement> Added { get; }

    /// <summary>The objects with another definition, as they are afterwards.</summary>
    public List<XElement> Altered { get; }

    /// <summary>The names of all objects that differ.</summary>
    public IEnumerable<string> Names => Added.Concat(Altered).Concat(Removed).Select(CrmObject.Name);

    /// <summary>An object as it was.</summary>
    public XElement? Old(XElement element) => _before.GetValueOrDefault(CrmObject.Key(element));

    private static Dictionary<string, XElement> Index(XDocument cib) =>
        CrmObject.All(CibTree.Configuration(cib)).DistinctBy(CrmObject.Key, StringComparer.Ordinal)
            .ToDictionary(CrmObject.Key, StringComparer.Ordinal);

    private bool IsAltered(XElement element) => Old(element) is { } old
        && !XNode.DeepEquals(ObjectSyntax.Definition(old), ObjectSyntax.Definition(element));
}
