using System.Text;
using System.Xml.Linq;

namespace Mainstay.Cli.Commands.Pcs.Cluster;

/// <summary>A node's new name in all places of the CIB that have the old one.</summary>
internal static class NodeRenaming
{
    /// <summary><c>cluster node rename-cib OLD NEW</c>.</summary>
    public static int InCib(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var old, var name]) throw new UsageFailure();
        if (old == name)
        {
            throw CommandFailure.Of("node-has-name-already", $"the node has the name '{name:node}' already");
        }

        var count = 0;
        foreach (var element in CibTree.Configuration(session.Cib).Descendants())
        {
            if (element.Text("target-pattern") is not null || element.Text("xpath")?.Contains(old, StringComparison.Ordinal) == true)
            {
                session.Emit(Report.Warning(
                    "rename-skips-pattern",
                    $"{element.Name:kind} '{element.Id():id}' has a pattern, which was not changed: check whether "
                    + $"it must match '{name:node}'"));
            }

            if (Place(element) is not { } place || Renamed(place, old, name) is var value && value == place.Value) continue;
            place.Value = value;
            count++;
            session.Emit(Report.Info(
                "rename-updated",
                $"{element.Name:kind} '{element.Id():id}': {place.Name:attribute} updated from '{old:old}' to "
                + $"'{name:node}'"));
        }

        // The entry of a node that the ring knows by its new name already; one that joins would bring it up to date itself.
        var id = session.IsLive ? session.Paths.ReadConf()?.Nodes.FirstOrDefault(node => node.NodeName == name)?["nodeid"] : null;
        foreach (var entry in CibTree.Nodes(session.Cib).Where(node => node.Id() == id && node.Text("uname") == old))
        {
            entry.SetAttributeValue("uname", name);
            count++;
        }

        if (count == 0)
        {
            session.Emit(Report.Info("rename-needs-no-change", "No CIB configuration changes needed for node rename"));
        }
        else session.Push(PcsPolicy.WholeConfiguration);
        return 0;
    }

    /// <summary>The same as a step of a longer command, during which the cluster has changed its CIB.</summary>
    public static void InFreshCib(PcsSession session, string old, string name)
    {
        if (session.Toolbox.Run(session.Context, ["--", "cluster", "node", "rename-cib", old, name]) == 0) return;
        throw CommandFailure.Of(
            "rename-cib-first",
            $"the CIB still has '{old:old}': run 'cluster node rename-cib {old:_} {name:node}' before the node "
            + $"starts");
    }

    private static XAttribute? Place(XElement element) => element.Name.LocalName switch
    {
        "rsc_location" => element.Attribute("node"),
        "fencing-level" => element.Attribute("target"),
        "expression" when element.Text("attribute") == "#uname" => element.Attribute("value"),
        "nvpair" when element.Text("name") is "pcmk_host_list" or "pcmk_host_map" or "pcmk_delay_base" => element.Attribute("value"),
        _ => null,
    };

    private static string Renamed(XAttribute place, string old, string name)
    {
        if (place.Parent!.Name != "nvpair") return place.Value == old ? name : place.Value;
        var isList = place.Parent.Text("name") == "pcmk_host_list";

        // In a map, what follows the colon is the device's name for the node, and stays.
        var entries = place.Value.Split(isList ? [' ', ';', ','] : [' ', ';']);
        var (text, position) = (new StringBuilder(), 0);
        foreach (var entry in entries)
        {
            text.Append(entry.Split(':', '=')[0] == old ? name + entry[old.Length..] : entry);
            position += entry.Length + 1;
            if (position <= place.Value.Length) text.Append(place.Value[position - 1]);
        }

        return text.ToString();
    }
}
