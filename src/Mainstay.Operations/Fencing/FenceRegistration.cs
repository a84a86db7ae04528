using System.Xml.Linq;
using Mainstay.Operations.Local;

namespace Mainstay.Operations.Fencing;

/// <summary>
/// Registers fence devices and levels as part of the configuration. All nodes must decide about a fencing from the same
/// facts, and a device that only one node knew would be lost with that node.
/// </summary>
public static class FenceRegistration
{
    private const string Topology = "fencing-topology";

    /// <summary>Adds a device, or replaces the agent and the parameters of the device that has this id.</summary>
    public static void AddDevice(
        OperationContext context, string id, string agent, IReadOnlyDictionary<string, string> parameters)
    {
        var editor = CibEditor.Open(context);
        var present = CibTree.FindResource(editor.Document.Xml, id);
        if (present is not null && !CibTree.IsFenceDevice(present))
        {
            throw CommandFailure.Of(
                "native-device-name-taken",
                $"'{id:id}' is a resource, not a fence device: choose another name",
                exitCode: NativeExit.Usage);
        }

        if (present is not null && SharesParameters(present))
        {
            throw CommandFailure.Of(
                "native-device-shares-settings",
                $"'{id:id}' has a template or shares its parameters, so it cannot be registered again: use 'mainstay stonith update'",
                exitCode: NativeExit.Usage);
        }

        var device = present is null
            ? new XElement("primitive", new XAttribute("id", id), new XAttribute("class", "stonith"))
            : new XElement(present);
        device.SetAttributeValue("type", agent);
        device.Elements("instance_attributes").Remove();
        NvSetEditor.Set(device, "instance_attributes", parameters, new IdPool(editor.Document.Xml));
        if (present is null) editor.Merge("resources", device);
        else editor.Replace("resources", device);
    }

    /// <summary>Removes a device. As with Pacemaker, a device that does not exist is no error.</summary>
    public static void RemoveDevice(OperationContext context, string id)
    {
        var editor = CibEditor.Open(context);
        if (CibTree.FindResource(editor.Document.Xml, id) is { } found && CibTree.IsFenceDevice(found))
        {
            editor.Delete("resources", "primitive", id);
        }
    }

    /// <summary>Adds devices to a level, and creates the level if it is missing.</summary>
    /// <param name="context">The caller.</param>
    /// <param name="target"><c>NODE</c>, <c>@PATTERN</c> or <c>ATTRIBUTE=VALUE</c>.</param>
    /// <param name="index">The number of the level.</param>
    /// <param name="devices">The ids of the devices.</param>
    public static void AddLevel(OperationContext context, string target, string index, IEnumerable<string> devices)
    {
        var editor = CibEditor.Open(context);
        var present = FindLevels(editor, target, index).FirstOrDefault();
        var presentDevices = present?.Text("devices")?.Split(',') ?? [];
        var level = new XElement(
            "fencing-level",
            new XAttribute("id", present?.Id() ?? new IdPool(editor.Document.Xml).Take($"fl-{index}")),
            TargetAttributes(target),
            new XAttribute("index", index),
            new XAttribute("devices", string.Join(',', presentDevices.Union(devices, StringComparer.Ordinal))));
        editor.Merge("configuration", new XElement(Topology, level));
    }

    /// <summary>Removes one level of a target, or all its levels if the index is null.</summary>
    public static void RemoveLevel(OperationContext context, string target, string? index)
    {
        var editor = CibEditor.Open(context);
        foreach (var level in FindLevels(editor, target, index)) editor.Delete(Topology, "fencing-level", level.Id());
    }

    private static List<XElement> FindLevels(CibEditor editor, string target, string? index)
    {
        var levels = editor.Document.Section(Topology)?.Elements("fencing-level") ?? [];
        var attributes = TargetAttributes(target);
        return
        [
            .. levels
                .Where(level => attributes.All(wanted => level.Attribute(wanted.Name)?.Value == wanted.Value))
                .Where(level => index is null || level.Text("index") == index),
        ];
    }

    private static XAttribute[] TargetAttributes(string target)
    {
        if (target.StartsWith('@')) return [new("target-pattern", target[1..])];
        if (target.Split('=', 2) is not [var name, var value]) return [new("target", target)];
        return [new("target-attribute", name), new("target-value", value)];
    }

    private static bool SharesParameters(XElement device) => device.Attribute("template") is not null
        || device.Elements("instance_attributes").DescendantsAndSelf().SelectMany(SharedSettings.ReferencesTo).Any();
}
