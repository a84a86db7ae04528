using System.Xml.Linq;
using Mainstay.Configuration.Edits;
using ClusterOptions = Mainstay.Cib.ClusterOptions;
using MistypedSettings = Mainstay.Cib.MistypedSettings;
using NvSets = Mainstay.Cib.NvSets;

namespace Mainstay.Configuration.Checks;

/// <summary>Checks which cluster properties a user may set.</summary>
public static class PropertyChecks
{
    /// <summary>The properties that the cluster sets itself.</summary>
    public static IReadOnlyList<string> ReadOnlyNames { get; } =
        ["cluster-infrastructure", "cluster-name", "dc-version", "have-watchdog", "last-lrm-refresh"];

    /// <summary>
    /// The finding about changing a property that the cluster sets itself, or null for other properties.
    /// </summary>
    public static Report? CheckWritable(string name)
    {
        if (!ReadOnlyNames.Contains(name, StringComparer.Ordinal)) return null;
        if (name == "cluster-name")
        {
            return Report.Error(
                "cluster-name-read-only", "Cannot change property 'cluster-name': use 'cluster rename' instead");
        }

        return Report.Error(
            "property-read-only", $"Cannot change property '{name:option}': the cluster sets it itself");
    }

    /// <summary>
    /// A file may bring these properties to an empty configuration, so only another value is a finding.
    /// </summary>
    internal static IEnumerable<Report> CheckReadOnly(XElement? old, XElement element)
    {
        if (old is null || element.Name != "cluster_property_set") yield break;
        foreach (var (name, value) in NvSetEditor.Pairs(element))
        {
            var isChanged = NvSetEditor.Pairs(old).Any(pair => pair.Key == name && pair.Value != value);
            if (isChanged && CheckWritable(name) is { } finding) yield return finding;
        }
    }

    /// <summary>
    /// Agents keep their own values in further sets, so only the main set has a closed list of names.
    /// </summary>
    internal static Report? CheckName(XElement pair, string name)
    {
        var set = pair.Parent!;
        var isMain = set.Id() == NvSets.BootstrapOptionsId || set == set.Parent!.Element(set.Name);
        if (!isMain || ClusterOptions.Find(name) is not null || ReadOnlyNames.Contains(name, StringComparer.Ordinal))
        {
            return null;
        }

        return SettingChecks.ToFinding(MistypedSettings.UnknownOption(pair, name));
    }
}
