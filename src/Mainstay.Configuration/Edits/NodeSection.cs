using System.Xml.Linq;
using RemoteNodeKind = Mainstay.Cib.RemoteNodeKind;
using RemoteNodeList = Mainstay.Cib.RemoteNodeList;

namespace Mainstay.Configuration.Edits;

/// <summary>
/// The entries of nodes in the section <c>nodes</c>. A remote or guest node has an entry only once it has a permanent value.
/// Until then it gets one that is not part of the CIB, and <see cref="Keep"/> adds that.
/// </summary>
public static class NodeSection
{
    /// <summary>The nodes that the resources define.</summary>
    public static RemoteNodeList Remotes(XDocument cib) => RemoteNodeList.Read(CibTree.FindSection(cib, "resources"));

    /// <summary>The names of all nodes.</summary>
    public static List<string> Names(XDocument cib)
    {
        var listed = CibTree.Nodes(cib).Select(node => node.Text("uname") ?? "");
        return [.. listed.Union(Remotes(cib).Nodes.Select(node => node.Name), StringComparer.Ordinal)];
    }

    /// <summary>The entries of all hosts. The nodes of bundles are left out, because they follow their hosts.</summary>
    public static List<XElement> Hosts(XDocument cib)
    {
        var listed = CibTree.Nodes(cib).ToList();
        var unlisted = Remotes(cib).Nodes.Where(node => node.Kind != RemoteNodeKind.Bundle)
            .Select(node => node.Name)
            .Except(listed.Select(node => node.Text("uname") ?? ""), StringComparer.Ordinal);
        return [.. listed, .. unlisted.Select(NewEntry)];
    }

    /// <summary>The entry of a node, or null if there is no such node.</summary>
    public static XElement? Find(XDocument cib, string name)
    {
        if (CibTree.Nodes(cib).FirstOrDefault(node => node.Text("uname") == name) is { } listed) return listed;
        return Remotes(cib).Find(name)?.Name == name ? NewEntry(name) : null;
    }

    /// <summary>Adds an entry to the CIB if it is not there and has got a value.</summary>
    public static void Keep(XDocument cib, XElement node)
    {
        if (node.Parent is null && node.Descendants("nvpair").Any()) CibTree.Section(cib, "nodes").Add(node);
    }

    /// <summary>Whether an entry is that of a remote or guest node.</summary>
    public static bool IsRemote(XElement node) => node.Text("type") == "remote";

    /// <summary>Gives the new entries of remote and guest nodes their type. Without it, they would count as members.</summary>
    public static void MarkNewRemotes(XDocument before, XDocument after)
    {
        var earlier = WithoutType(before).Select(CibTree.Id);
        foreach (var node in WithoutType(after).ExceptBy(earlier, CibTree.Id, StringComparer.Ordinal))
        {
            if (Remotes(after).Find(node.Id()) is not null) node.SetAttributeValue("type", "remote");
        }

        static IEnumerable<XElement> WithoutType(XDocument cib) => CibTree.Nodes(cib).Where(node => node.Text("type") is null);
    }

    /// <summary>Removes the entry of a remote or guest node.</summary>
    public static void RemoveRemote(XDocument cib, string name) =>
        CibTree.Nodes(cib).Where(node => IsRemote(node) && node.Text("uname") == name).Remove();

    private static XElement NewEntry(string name) =>
        new("node", new XAttribute("type", "remote"), new XAttribute("id", name), new XAttribute("uname", name));
}
