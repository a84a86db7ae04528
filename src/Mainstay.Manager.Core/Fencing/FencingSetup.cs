using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>The parts of a configuration that decide whether a node can be fenced.</summary>
internal static class FencingSetup
{
    /// <summary>Whether fencing that failed with one configuration may succeed with the other.</summary>
    /// <remarks>A member of release 0.3.0 does not follow references here, and all members must come to the same result.</remarks>
    public static bool HasChanged(CibDocument before, CibDocument after, bool followsReferences) =>
        !Parts(before, followsReferences).SequenceEqual(Parts(after, followsReferences), StringComparer.Ordinal);

    private static List<string> Parts(CibDocument document, bool followsReferences)
    {
        var devices = EffectiveResource.Primitives(document.Section("resources"))
            .Where(primitive => primitive.IsFenceDevice)
            .Select(device => followsReferences ? device.ToXml() : device.Element)
            .Where(device => device.Value("class") == "stonith")
            .ToList();
        var names = devices.Select(device => device.Id()).ToHashSet(StringComparer.Ordinal);
        if (followsReferences) names.UnionWith(devices.Attributes("template").Select(template => template.Value));
        IEnumerable<XElement> parts =
        [
            .. devices,
            .. document.Section("constraints")?.Elements("rsc_location").Where(constraint => names.Contains(constraint.Value("rsc"))) ?? [],
            .. document.Configuration?.Elements("fencing-topology") ?? [],
            .. document.Section("crm_config")?.Descendants("nvpair").Where(IsFencingOption) ?? [],
        ];
        return [.. parts.Select(part => CibWriter.Print(part, CibPrintStyle.Compact))];
    }

    private static bool IsFencingOption(XElement pair) =>
        pair.Value("name") is { } name
        && (name.StartsWith("fencing-", StringComparison.Ordinal) || name.StartsWith("stonith-", StringComparison.Ordinal));
}
