using System.Globalization;
using System.Xml.Linq;

namespace Mainstay.Manager.Core;

/// <summary>
/// The membership attributes of <c>node_state</c> (spec/manager.md section 7). The state holds timestamps. Every reader
/// accepts words such as <c>online</c>, but DRBD's fence handlers and some agents accept nothing else.
/// </summary>
internal static class NodePresence
{
    /// <summary>The cluster property that selects timestamps instead of words.</summary>
    public const string TimesOption = "node-state-times";

    /// <summary>
    /// Whether a node has an entry. A remote node has none until the cluster has recorded some state for it.
    /// </summary>
    public static bool IsShown(NodeRecord node) =>
        node.Remote is not { FencedAt: null, IsInMaintenance: null } || node.History.Count > 0 || node.Attributes.Count > 0;

    /// <summary>Adds the state of a ring node to its entry.</summary>
    public static void Write(XElement entry, NodeRecord node, bool showsTimes)
    {
        WriteMembership(entry, node, showsTimes);
        entry.Add(
            new XAttribute("crm-debug-origin", "mainstay"),
            new XAttribute("join", node is { IsMember: true, IsFenced: false } ? "member" : "down"),
            new XAttribute("expected", node.IsExpectedDown ? "down" : "member"));
    }

    /// <summary>Adds the state of a remote or guest node to its entry (spec/remote.md section 7).</summary>
    public static void WriteRemote(XElement entry, RemoteRecord remote)
    {
        entry.SetAttributeValue("remote_node", "true");
        entry.SetAttributeValue("in_ccm", remote.IsUp ? "true" : "false");
        entry.SetAttributeValue("crm-debug-origin", "mainstay");
        entry.SetAttributeValue("node_fenced", remote.FencedAt);
        if (remote.IsInMaintenance is { } isInMaintenance) entry.SetAttributeValue("node_in_maintenance", isInMaintenance ? 1 : 0);
    }

    private static void WriteMembership(XElement entry, NodeRecord node, bool showsTimes)
    {
        var ringSince = node.IsFenced ? 0 : node.RingSince;
        var peerSince = node.IsFenced ? 0 : node.PeerSince;
        if (showsTimes)
        {
            entry.SetAttributeValue("in_ccm", ringSince.ToString(CultureInfo.InvariantCulture));
            entry.SetAttributeValue("crmd", peerSince.ToString(CultureInfo.InvariantCulture));
            return;
        }

        entry.SetAttributeValue("in_ccm", ringSince > 0 ? "true" : "false");
        entry.SetAttributeValue("crmd", peerSince > 0 ? "online" : "offline");

        // Tools that plan from this document need the time to apply node-pending-timeout as the coordinator does.
        if (ringSince > 0 && peerSince == 0)
        {
            entry.SetAttributeValue("member-since", ringSince.ToString(CultureInfo.InvariantCulture));
        }
    }
}
