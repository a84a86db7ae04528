using System.Xml.Linq;

namespace Mainstay.Configuration.Edits;

/// <summary>Edits the permanent values of nodes. An empty value removes its name.</summary>
public static class NodeEdits
{
    /// <summary>The id of a new set of attributes. It begins with a word, because a node's id is a number.</summary>
    public static string UsualSetId(XElement node) => CibTree.CleanId($"nodes-{node.Id()}");

    /// <summary>Sets attributes.</summary>
    public static void SetAttributes(
        ICibDraft draft, XElement node, IEnumerable<KeyValuePair<string, string>> values)
    {
        NvSetEditor.Set(node, "instance_attributes", values, draft.Ids, UsualSetId(node));
        NodeSection.Keep(draft.Cib, node);
    }

    /// <summary>Sets capacities.</summary>
    public static void SetUtilization(ICibDraft draft, XElement node, IReadOnlyDictionary<string, string> values)
    {
        NvSetEditor.Set(node, "utilization", values, draft.Ids, $"{UsualSetId(node)}-utilization");
        NodeSection.Keep(draft.Cib, node);
    }
}
