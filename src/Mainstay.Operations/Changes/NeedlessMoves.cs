using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Changes;

/// <summary>Finds the moves that a cluster without stickiness makes only to spread its resources evenly.</summary>
internal static class NeedlessMoves
{
    private const string Stickiness = "resource-stickiness";

    /// <summary>The resources that a forecast moves, and that the smallest default stickiness leaves alone.</summary>
    public static HashSet<string> Find(CibDocument cib, ForecastOptions options, ClusterForecast forecast)
    {
        var moved = Changes(forecast).Where(change => change.Change == "Move").Select(change => change.Resource)
            .ToHashSet(StringComparer.Ordinal);
        var defaults = cib.Section("rsc_defaults")?.Descendants("nvpair") ?? [];
        if (moved.Count == 0 || defaults.Any(setting => setting.Text("name") == Stickiness)) return [with(StringComparer.Ordinal)];

        var sticky = new XDocument(cib.Xml);
        var ids = new IdPool(sticky);
        var pair = new XElement("nvpair", new XAttribute("name", Stickiness), new XAttribute("value", 1));
        pair.SetAttributeValue("id", ids.Take("assumed-stickiness"));
        var set = new XElement("meta_attributes", new XAttribute("id", ids.Take("assumed-defaults")), pair);
        CibTree.Section(sticky, "rsc_defaults").Add(set);
        var calmer = ClusterForecast.Of(CibDocument.FromRoot(new XElement(sticky.Root!)), options);
        moved.ExceptWith(Changes(calmer).Select(change => change.Resource));
        return moved;
    }

    private static IEnumerable<PlannedResourceChange> Changes(ClusterForecast forecast) =>
        forecast.Transitions.SelectMany(transition => transition.Changes.Resources);
}
