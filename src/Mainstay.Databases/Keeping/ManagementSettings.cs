using System.Xml.Linq;

namespace Mainstay.Databases.Keeping;

/// <summary>Reads whether an administrator has told the cluster to leave a resource alone.</summary>
internal static class ManagementSettings
{
    /// <summary>Sets with rules are skipped, so the keeper goes on working in a window that a rule defines.</summary>
    public static bool IsUnmanaged(string cib, string resource)
    {
        var root = XElement.Parse(cib);
        var owners = root.Descendants("primitive").Where(primitive => (string?)primitive.Attribute("id") == resource).AncestorsAndSelf();
        var sets = owners.Concat(root.Descendants("rsc_defaults")).Elements("meta_attributes").ToList();
        return Switch(root.Descendants("cluster_property_set"), "maintenance-mode") == true
            || Switch(sets, "maintenance") == true
            || Switch(sets, "is-managed") == false;
    }

    private static bool? Switch(IEnumerable<XElement> sets, string name)
    {
        var pairs = sets.Where(set => set.Element("rule") is null).Elements("nvpair");
        return DatabaseParameters.ParseSwitch(
            pairs.FirstOrDefault(pair => (string?)pair.Attribute("name") == name)?.Attribute("value")?.Value);
    }
}
