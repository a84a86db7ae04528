using System.Xml.Linq;

namespace Mainstay.Cli.Commands.Native;

/// <summary>
/// Devices and levels defined by <c>stonith_admin</c>. They become part of the configuration: all nodes decide about a fencing from the
/// same facts, and a device that one of them alone knew would be gone with that node.
/// </summary>
internal static class FenceRegistration
{
    private const string Topology = "fencing-topology";

    /// <summary><c>--register</c>: a new device, or one in place of that with the same name.</summary>
    public static void AddDevice(ToolContext context, string id, string agent, IReadOnlyDictionary<string, string> parameters)
    {
        var editor = CibEditor.Open(context);
        var present = CibTree.FindResource(editor.Document.Xml, id);
        if (present is not null && !CibTree.IsFenceDevice(present))
        {
            throw CommandFailure.Of(
                "native-device-name-taken",
                $"'{id:id}' is a resource, and no fence device: choose another name",
                exitCode: NativeExit.Usage);
        }

        var device = present is null
            ? new XElement("primitive", new XAttribute("id", id), new XAttribute("class", "stonith"))
            : new XElement(present);
        device.SetAttributeValue("type", agent);
        device.Elements("instance_attributes").Remove();
        NvSetEditor.Set(device, "instance_attributes", [.. parameters], new IdPool(editor.Document.Xml));
        if (present is null) editor.Merge("resources", device);
        else editor.Replace("resources", device);
    }

    /// <summary><c>--deregister</c>; as with the reference, a device that there is not is no error.</summary>
    public static void RemoveDevice(ToolContext context, string id)
    {
        var editor = CibEditor.Open(context);
        if (CibTree.FindResource(editor.Document.Xml, id) is { } found && CibTree.IsFenceDevice(found))
        {
            editor.Delete("resources", "primitive", id);
        }
    }

    /// <summary><c>--register-level</c>: adds devices to a level.</summary>
    public static void AddLevel(ToolContext context, string target, string? index, IReadOnlyList<string> devices)
    {
        if (index is null || devices.Count == 0)
        {
            throw CommandFailure.Of(
                "native-level-incomplete", "a level needs --index and --device", exitCode: NativeExit.Usage);
        }

        var editor = CibEditor.Open(context);
        var present = Levels(editor, target, index).FirstOrDefault();
        string[] all = [.. present?.Text("devices")?.Split(',') ?? [], .. devices];
        var level = new XElement(
            "fencing-level",
            new XAttribute("id", present?.Id() ?? new IdPool(editor.Document.Xml).Take($"fl-{index}")),
            Target(target),
            new XAttribute("index", index),
            new XAttribute("devices", string.Join(',', all.Distinct(StringComparer.Ordinal))));
        editor.Merge("configuration", new XElement(Topology, level));
    }

    /// <summary><c>--deregister-level</c>: one level of a target, or without an index all.</summary>
    public static void RemoveLevel(ToolContext context, string target, string? index)
    {
        var editor = CibEditor.Open(context);
        foreach (var level in Levels(editor, target, index).ToList()) editor.Delete(Topology, "fencing-level", level.Id());
    }

    private static IEnumerable<XElement> Levels(CibEditor editor, string target, string? index) =>
        from level in editor.Document.Section(Topology)?.Elements("fencing-level") ?? []
        where Target(target).All(part => level.Attribute(part.Name)?.Value == part.Value) && (index is null || level.Text("index") == index)
        select level;

    /// <summary><c>NODE</c>, <c>@PATTERN</c> or <c>ATTRIBUTE=VALUE</c>.</summary>
    private static XAttribute[] Target(string text) => text.StartsWith('@') ? [new("target-pattern", text[1..])]
        : text.Split('=', 2) is [var name, var value] ? [new("target-attribute", name), new("target-value", value)]
        : [new("target", text)];
}
