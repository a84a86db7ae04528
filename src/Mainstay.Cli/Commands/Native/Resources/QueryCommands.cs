using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Cli.Text.Status;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Commands.Native.Resources;

/// <summary>Where resources are and what they are made of.</summary>
internal static class QueryCommands
{
    private static readonly MonitorOptions s_list = new() { ShowInactive = true, HideNodes = true, ShowDescription = true };

    /// <summary><c>--locate</c>.</summary>
    public static int Locate(ResourceCall call)
    {
        _ = call.Node;
        var places = call.Locations();
        var isQuiet = call.Options.Has("quiet");
        foreach (var (node, isPromoted) in places)
        {
            call.Output.Line(isQuiet ? node : $"resource {call.Id} is running on: {node}{(isPromoted ? " Promoted" : "")}");
        }

        if (places.Count == 0 && !isQuiet)
        {
            call.Output.Line($"resource {call.Id} is NOT running");
        }

        call.Output.Element(new XElement(
            "nodes",
            new XAttribute("resource", call.Id),
            places.Select(place => new XElement("node", place.IsPromoted ? new XAttribute("state", "promoted") : null, place.Node))));
        return call.Output.Finish(NativeExit.Ok);
    }

    /// <summary><c>--query-xml</c>.</summary>
    public static int Xml(ResourceCall call)
    {
        var (text, elements) = Printers(call, s_list with { HideNodes = false, ShowDescription = false });
        var xml = CibWriter.Print(call.Resource);
        foreach (var resource in call.Found().Take(1))
        {
            foreach (var line in text.LinesOf(resource))
            {
                call.Output.Line(line);
            }
        }

        call.Output.Text($"Resource XML:\n{xml}");
        call.Output.Element(new XElement(
            "resource_config", call.Found().Take(1).Select(elements.Resource), new XElement("xml", new XCData(xml))));
        return call.Output.Finish(NativeExit.Ok);
    }

    /// <summary><c>--list-raw</c>.</summary>
    public static int Raw(ResourceCall call)
    {
        var names = call.State.Resources.SelectMany(ResourceStatus.Primitives).Select(primitive => primitive.Id).ToList();
        foreach (var name in names)
        {
            call.Output.Line(name);
        }

        call.Output.List("resource names", names.Select(name => new XElement("item", new XAttribute("name", "resource"), name)));
        return call.Output.Finish(NativeExit.Ok);
    }

    /// <summary><c>--list</c>: the resources as in the status, without their nodes.</summary>
    public static int List(ResourceCall call)
    {
        var (text, elements) = Printers(call, s_list);
        var lines = text.Lines().DefaultIfEmpty("No resources").Select(line => $"  {StatusText.Bullet(line)}\n");
        call.Output.Text($"Full List of Resources:\n{string.Concat(lines)}");
        call.Output.Element(elements.Resources() ?? new XElement("resources"));
        return call.Output.Finish(NativeExit.Ok);
    }

    /// <summary>A primitive with its agent and state, without its node.</summary>
    public static string Line(ResourceCall call, ClusterResource primitive) => Printers(call, s_list).Text.Primitive(primitive);

    private static (ResourceText Text, StatusXml Elements) Printers(ResourceCall call, MonitorOptions options)
    {
        var filter = new StatusFilter(call.Snapshot, options);
        return (new ResourceText(call.Snapshot.State, options, filter), new StatusXml(call.Snapshot, options, filter));
    }
}
