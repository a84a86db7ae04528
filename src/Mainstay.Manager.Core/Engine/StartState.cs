using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// A node that joins in standby, or online, whatever it was before (<c>PCMK_node_start_state</c>). The wish comes with the node as a
/// private attribute, so no plan sees the node without it, and ends when the configuration says the same.
/// </summary>
public static class StartState
{
    internal const string Attribute = "#start-standby";

    /// <summary>What a manager is told before it joins.</summary>
    public static InheritedInput Wish(bool isStandby) => new([new AttributeView(Attribute, "", isStandby ? "on" : "off", true, false)]);

    /// <summary>The attribute that stands for the wish of a remote node.</summary>
    internal static NodeAttribute Value(bool isStandby) => new(isStandby ? "on" : "off", IsPrivate: true);

    internal static IEnumerable<NodeRecord> Wishing(ReplicatedState state) =>
        state.Data.Nodes.Values.Where(node => node.IsMember && node.Attributes.ContainsKey(Attribute));

    /// <summary>Writes the wishes into a node list; returns whether that changed it.</summary>
    internal static bool Apply(XElement? nodes, ReplicatedState state)
    {
        var isChanged = false;
        foreach (var node in Wishing(state))
        {
            var id = node.CibId;
            var value = node.Attributes[Attribute].Value;
            if (node.Remote is not null) NodeEntries.CompleteRemote(nodes, node.Name);
            if (nodes?.Elements("node").FirstOrDefault(entry => entry.Id() == id) is not { } entry) continue;
            List<XElement> pairs = [.. entry.Elements("instance_attributes").Elements("nvpair").Where(p => p.Value("name") == "standby")];
            if (pairs.Count == 0) pairs.Add(AddPair(nodes, entry));
            isChanged |= pairs.Exists(pair => pair.Value("value") != value);
            pairs.ForEach(pair => pair.SetAttributeValue("value", value));
        }

        return isChanged;
    }

    private static XElement AddPair(XElement nodes, XElement entry)
    {
        if (entry.Elements("instance_attributes").FirstOrDefault(set => set.Id() is not null && set.Element("rule") is null) is not { } set)
        {
            entry.Add(set = new XElement("instance_attributes", FreeId($"nodes-{entry.Id()}")));
        }

        var pair = new XElement("nvpair", FreeId($"{set.Id()}-standby"), new XAttribute("name", "standby"));
        set.Add(pair);
        return pair;

        // Entries that were given other numbers keep the ids of their sets.
        XAttribute FreeId(string id) => nodes.Descendants().Any(element => element.Id() == id) ? FreeId(id + "-1") : new("id", id);
    }
}
