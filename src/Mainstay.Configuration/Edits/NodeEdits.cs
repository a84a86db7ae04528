using System.Xml.Linq;

namespace Mainstay.Configuration.Edits;

/// <summary>Edits the permanent values of nodes. An empty value removes its name.</summary>
public static class NodeEdits
{
    private const string Attributes = "instance_attributes";

    /// <summary>The id of a new set of attributes. It begins with a word, because a node's id is a number.</summary>
    public static string UsualSetId(XElement node) => CibTree.CleanId($"nodes-{node.Id()}");

    /// <summary>Sets attributes. A transient standby or maintenance that would override the new one is removed.</summary>
    public static void SetAttributes(ICibDraft draft, XElement node, IEnumerable<KeyValuePair<string, string>> values)
    {
        foreach (var (name, value) in values) SetAttribute(draft.Cib, draft.Ids, node, name, value);
    }

    /// <summary>As <see cref="SetAttributes"/>, for one value of a draft that no tool checks.</summary>
    public static void SetAttribute(XDocument cib, IdPool ids, XElement node, string name, string value)
    {
        NvSetEditor.Set(node, Attributes, [new(name, value)], ids, UsualSetId(node));
        if (HoldSwitches.IsSwitch(node, Attributes, name)) TransientSwitches.RemoveContrary(cib, node.Text("uname") ?? "", name, value);
        NodeSection.Keep(cib, node);
    }

    /// <summary>Begins or ends a standby or maintenance, for a command that has no other purpose.</summary>
    public static void Switch(ICibDraft draft, XElement node, string name, string value)
    {
        SetAttribute(draft.Cib, draft.Ids, node, name, value);
        new ValueWish(Attributes, name, value.Length == 0 ? null : value) { IsPurpose = true }.NoteOn(node);
    }

    /// <summary>Sets capacities.</summary>
    public static void SetUtilization(ICibDraft draft, XElement node, IReadOnlyDictionary<string, string> values)
    {
        NvSetEditor.Set(node, "utilization", values, draft.Ids, $"{UsualSetId(node)}-utilization");
        NodeSection.Keep(draft.Cib, node);
    }
}
