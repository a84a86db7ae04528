using System.Globalization;
using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// Aligns the configuration's node list with the ring's. An imported configuration may have other ids, such as
/// Heartbeat's UUIDs or ids that Corosync 2 derived from addresses. Nodes are therefore matched by name and keep their
/// attributes.
/// </summary>
internal static class NodeEntries
{
    /// <summary>
    /// Gives each entry whose name the ring knows the ring's id, and removes duplicates. Entries with unknown names
    /// stay.
    /// </summary>
    /// <returns>Whether anything was changed.</returns>
    public static bool Align(XElement? nodes, SortedDictionary<uint, ListedNode> directory)
    {
        if (nodes is null) return false;
        var isChanged = false;
        foreach (var known in directory.Values)
        {
            var id = known.NodeId.ToString(CultureInfo.InvariantCulture);
            List<XElement> named = [.. nodes.Elements("node").Where(node => IsNamed(node, known.Name))];
            if (named.Count == 0) continue;

            // Prefer the entry with the right id, which has been in use. Otherwise the last wins, as with any repeated
            // setting.
            var kept = named.Find(node => node.Id() == id) ?? named[^1];
            foreach (var ghost in named.Where(node => node != kept))
            {
                if (!kept.HasElements) kept.Add(ghost.Elements());
                ghost.Remove();
                isChanged = true;
            }

            if (kept.Id() == id) continue;
            kept.SetAttributeValue("id", id);
            isChanged = true;
        }

        return isChanged | RemoveStaleDuplicateIds(nodes, directory);
    }

    /// <summary>
    /// Adds the entries that the list lacks. The configuration cannot be written without quorum, so a cluster that has
    /// never had quorum has none.
    /// </summary>
    public static void Complete(XElement? nodes, IEnumerable<(uint Id, string Name)> known)
    {
        if (nodes is null) return;
        foreach (var (number, name) in known)
        {
            var id = number.ToString(CultureInfo.InvariantCulture);
            if (nodes.Elements("node").Any(node => node.Id() == id || IsNamed(node, name))) continue;
            nodes.Add(new XElement("node", new XAttribute("id", id), new XAttribute("uname", name)));
        }
    }

    /// <summary>Adds the entry of a remote node, which has none until it gets a permanent attribute.</summary>
    public static void CompleteRemote(XElement? nodes, string name)
    {
        if (nodes is null || nodes.Elements("node").Any(node => IsNamed(node, name))) return;
        nodes.Add(new XElement("node", new XAttribute("id", name), new XAttribute("uname", name), new XAttribute("type", "remote")));
    }

    /// <summary>Removes entries whose name the ring no longer lists and whose id now belongs to another node.</summary>
    private static bool RemoveStaleDuplicateIds(XElement nodes, SortedDictionary<uint, ListedNode> directory)
    {
        var isChanged = false;
        foreach (var node in nodes.Elements("node").ToList())
        {
            var isTaken = nodes.Elements("node").Any(other => other != node && other.Id() == node.Id());
            if (!isTaken || directory.Values.Any(known => IsNamed(node, known.Name))) continue;
            node.Remove();
            isChanged = true;
        }

        return isChanged;
    }

    private static bool IsNamed(XElement node, string name) => string.Equals(node.Value("uname"), name, StringComparison.OrdinalIgnoreCase);
}
