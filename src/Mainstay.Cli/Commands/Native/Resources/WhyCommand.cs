using System.Xml.Linq;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Commands.Native.Resources;

/// <summary><c>crm_resource --why</c>: whether resources run, and what in the configuration keeps them from it.</summary>
internal static class WhyCommand
{
    /// <summary>Tells it of the resource given, or of all; on the node given, or anywhere.</summary>
    public static int Run(ResourceCall call)
    {
        var node = call.Node is { } name ? call.State.FindNode(name) : null;
        var reason = new XElement("reason");
        if (call.Id.Length > 0)
        {
            One(call, reason, node);
        }
        else
        {
            reason.Add(new XElement("resources", All(call, node).Select(resource => Entry(call, resource, node))));
        }

        call.Output.Element(reason);
        return call.Output.Finish(NativeExit.Ok);
    }

    // Of a node, what runs there is told, primitive by primitive.
    private static IEnumerable<ClusterResource> All(ResourceCall call, ClusterNode? node)
    {
        var resources = call.State.Resources;
        return node is null ? resources : resources.SelectMany(ResourceStatus.Primitives).Where(p => p.ActiveNodes.Contains(node));
    }

    private static XElement Entry(ResourceCall call, ClusterResource resource, ClusterNode? node)
    {
        var isRunning = Tell(call, resource, node);
        return new XElement(
            "resource",
            new XAttribute("id", resource.Id),
            new XAttribute("running", isRunning),
            node is null ? null : new XAttribute("host", node.Name),
            Check(call, resource, node));
    }

    private static void One(ResourceCall call, XElement reason, ClusterNode? node)
    {
        var found = call.Known();
        var resource = found.FirstOrDefault(r => IsRunning(r, node)) ?? found[0];
        var isRunning = Tell(call, resource, node);
        if (node is null)
        {
            reason.Add(new XAttribute("running", isRunning));
        }
        else if (isRunning)
        {
            reason.Add(new XAttribute("running_on", node.Name));
        }

        reason.Add(Check(call, resource, node));
    }

    private static bool IsRunning(ClusterResource resource, ClusterNode? node) =>
        ResourceStatus.Primitives(resource).SelectMany(p => p.ActiveNodes).Any(active => node is null || active == node);

    private static bool Tell(ResourceCall call, ClusterResource resource, ClusterNode? node)
    {
        var isRunning = IsRunning(resource, node);
        call.Output.Line($"Resource {resource.Id} is {(isRunning ? "" : "not ")}running{(node is null ? "" : $" on host {node.Name}")}");
        return isRunning;
    }

    /// <summary>What keeps a resource from running, in sentences and as an element.</summary>
    public static XElement Check(ResourceCall call, ClusterResource resource, ClusterNode? node)
    {
        var top = resource;
        while (top.Parent is { } parent)
        {
            top = parent;
        }

        var found = Restraints.Of(call.State, resource, node);
        var check = new XElement("check", new XAttribute("id", top.Id));
        Add(found.RemainsStopped, "remain_stopped", "true", $"Configuration specifies '{top.Id}' should remain stopped");
        Add(found.IsNotPromoted, "promotable", "false", $"Configuration specifies '{top.Id}' should not be promoted");
        Add(found.IsUnmanaged, "unmanaged", "true", $"Configuration prevents cluster from stopping or starting unmanaged '{top.Id}'");
        var locked = found.LockedTo?.Name;
        Add(locked is not null, "locked-to", locked, $"'{top.Id}' is locked to node {locked} due to shutdown");
        var strategy = call.State.Options.Text("node-health-strategy", "");
        Add(found.IsUnhealthy, "unhealthy", "true", $"'{top.Id}' cannot run on unhealthy nodes due to node-health-strategy='{strategy}'");
        return check;

        void Add(bool holds, string attribute, string? value, string sentence)
        {
            if (holds)
            {
                check.SetAttributeValue(attribute, value);
                call.Output.Line(sentence);
            }
        }
    }
}
