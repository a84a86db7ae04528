using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Scheduler;

/// <summary>The meta attributes <c>provides=unfencing</c> and <c>requires=unfencing</c>.</summary>
public static class UnfencingSetting
{
    /// <summary>
    /// Whether the scheduler unfences nodes with this configuration. As in Pacemaker, rules, references and templates
    /// are not evaluated.
    /// </summary>
    public static bool IsPresent(CibDocument cib)
    {
        var ofResources = cib.Section("resources")?.Descendants("meta_attributes") ?? [];
        var defaults = cib.Section("rsc_defaults")?.Elements("meta_attributes") ?? [];
        return ofResources.Concat(defaults).Elements("nvpair").Any(pair =>
            pair.Value("name") is "provides" or "requires"
            && string.Equals(pair.Value("value"), "unfencing", StringComparison.OrdinalIgnoreCase));
    }
}
