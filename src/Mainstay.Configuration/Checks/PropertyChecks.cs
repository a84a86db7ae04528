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
    /// The cluster ignores the old name of a property once the new name is set. Only a new value under the old name is
    /// a finding, so that the new name can always be changed.
    /// </summary>
    internal static IEnumerable<Report> CheckOverridden(XElement? old, XElement element)
    {
        if (element.Name != "cluster_property_set") yield break;
        var pairsInForce = element.Parent!.Elements(element.Name)
            .Where(set => set == element || set.Element("rule") is null)
            .OrderByDescending(set => set.Id() == NvSets.BootstrapOptionsId).Elements("nvpair").ToList();
        foreach (var (name, value) in NvSetEditor.Pairs(element).Except(old is null ? [] : NvSetEditor.Pairs(old)))
        {
            if (ClusterOptions.Find(name) is not { } option || option.Name == name) continue;
            var effective = pairsInForce.Find(pair => pair.Text("name") == option.Name)?.Text("value");
            if (effective is null || effective == value) continue;
            yield return Report.Error(
                "property-overridden",
                $"'{name:option}={value:value}' has no effect, because '{option.Name:name}={effective:effective}' "
                + $"overrides it: set '{option.Name:_}' instead");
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
