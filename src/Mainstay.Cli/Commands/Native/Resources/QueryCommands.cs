using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Cli.Text.Native;
using Mainstay.Cli.Text.Status;
using Mainstay.Operations.Resources;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Commands.Native.Resources;

/// <summary>The commands of <c>crm_resource</c> that show where resources run and how they are defined.</summary>
internal static class QueryCommands
{
    /// <summary><c>--locate</c>.</summary>
    public static void Locate(ResourceSelection selection, NativeOutput output, bool isQuiet)
    {
        // The node has no effect here, but an unknown one is refused.
        _ = selection.Node();
        var nodes = new XElement("nodes", new XAttribute("resource", selection.Id));
        foreach (var (node, isPromoted) in selection.Locations())
        {
            var role = isPromoted ? " Promoted" : "";
            output.Line(isQuiet ? node : $"resource {selection.Id} is running on: {node}{role}");
            nodes.Add(new XElement("node", isPromoted ? new XAttribute("state", "promoted") : null, node));
        }

        if (!nodes.HasElements && !isQuiet) output.Line($"resource {selection.Id} is NOT running");
        output.Element(nodes);
    }

    /// <summary><c>--query-xml</c>.</summary>
    public static void PrintXml(ResourceSelection selection, NativeOutput output, bool isRaw)
    {
        var options = new MonitorOptions { ShowInactive = true };
        var filter = new StatusFilter(selection.Snapshot, options);
        var element = new XElement("resource_config");
        if (selection.Instances() is [var resource, ..])
        {
            var lines = new ResourceText(selection.State, options, filter).LinesOf(resource);
            foreach (var line in lines) output.Line(line);
            element.Add(new StatusXml(selection.Snapshot, options, filter).Resource(resource));
        }

        var written = selection.Resource();
        var expanded = isRaw ? null : Templates.Expand(written, IdIndex.OnDemand(EffectiveResource.ScopeOf(written)), out _);
        var xml = CibWriter.Print(expanded ?? written);
        output.Text($"Resource XML:\n{xml}");
        element.Add(new XElement("xml", new XCData(xml)));
        output.Element(element);
    }

    /// <summary><c>--list-raw</c>.</summary>
    public static void ListPrimitives(ClusterState state, NativeOutput output)
    {
        var names = state.Resources.SelectMany(ResourceStatus.Primitives).Select(primitive => primitive.Id).ToList();
        foreach (var name in names) output.Line(name);
        var items = names.Select(name => new XElement("item", new XAttribute("name", "resource"), name));
        output.List("resource names", items);
    }
}
