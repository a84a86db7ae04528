using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>A primitive that may run on a node without being probed there.</summary>
/// <param name="Primitive">Its element in the configuration.</param>
/// <param name="Node">The node; null for any.</param>
internal sealed record UnprobedPlace(XElement Primitive, string? Node)
{
    public bool IsOn(string node) => Node?.Equals(node, StringComparison.OrdinalIgnoreCase) != false;
}

/// <summary>
/// Reads the locations with <c>resource-discovery=never</c> that are no bans. Rules, patterns, tags and templates are not
/// evaluated, so the result may have too many places.
/// </summary>
internal static class UnprobedPlaces
{
    public static IEnumerable<UnprobedPlace> Read(CibDocument configuration)
    {
        var locations = (configuration.Section("constraints")?.Elements("rsc_location") ?? [])
            .Where(location => IsSet(location, "resource-discovery", "never") && !IsBan(location))
            .ToList();
        if (locations.Count == 0 || configuration.Section("resources") is not { } resources) return [];
        var primitivesById = resources.Descendants("primitive")
            .SelectMany(primitive => primitive.AncestorsAndSelf().Select(owner => (Id: owner.Id(), Primitive: primitive)))
            .Where(pair => pair.Id is not null)
            .ToLookup(pair => pair.Id, pair => pair.Primitive, StringComparer.Ordinal);
        return locations.SelectMany(location =>
            NamesIn(location).SelectMany(PrimitivesOf).Select(primitive => new UnprobedPlace(primitive, location.Value("node"))));

        IEnumerable<XElement> PrimitivesOf(string? id) =>
            primitivesById.Contains(id) ? primitivesById[id] : resources.Descendants("primitive");
    }

    private static IEnumerable<string?> NamesIn(XElement location) => location.Element("resource_set") is null
        ? [location.Value("rsc")]
        : location.Descendants("resource_ref").Select(member => member.Id());

    private static bool IsBan(XElement location) => location.DescendantsAndSelf().Any(part => IsSet(part, "score", "-INFINITY"));

    private static bool IsSet(XElement element, string name, string value) =>
        string.Equals(element.Value(name), value, StringComparison.OrdinalIgnoreCase);
}
