using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// Lets a node join in standby or online, regardless of its earlier state (<c>PCMK_node_start_state</c>). The node
/// joins with the request as a private attribute, so every plan sees it. The attribute is removed once the
/// configuration matches it.
/// </summary>
public static class StartState
{
    internal const string Attribute = "#start-standby";

    /// <summary>Creates the input that gives a manager its start state before it joins.</summary>
    public static InheritedInput Wish(bool isStandby) => new([new AttributeView(Attribute, "", isStandby ? "on" : "off", true, false)]);

    /// <summary>Creates the attribute for the start state of a remote node.</summary>
    internal static NodeAttribute Value(bool isStandby) => new(isStandby ? "on" : "off", IsPrivate: true);

    internal static IEnumerable<NodeRecord> Wishing(ReplicatedState state) =>
        state.Data.Nodes.Values.Where(node => node.IsMember && node.Attributes.ContainsKey(Attribute));

    /// <summary>Writes the requested start states into a node list, and returns whether the list changed.</summary>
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

        // The id may be taken, because renumbered node entries keep the ids of their attribute sets.
        XAttribute FreeId(string id) => nodes.Descendants().Any(element => element.Id() == id) ? FreeId(id + "-1") : new("id", id);
    }
}
