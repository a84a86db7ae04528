using System.Globalization;
using System.Xml.Linq;

namespace Mainstay.Manager.Core;

/// <summary>
/// The attributes of <c>node_state</c> that say whether a node is there (spec/manager.md section 7). The state holds
/// times. Every reader accepts words, but DRBD's fence handlers and some agents accept nothing else.
/// </summary>
internal static class NodePresence
{
    /// <summary>The cluster property that asks for times.</summary>
    public const string TimesOption = "node-state-times";

    /// <summary>Adds <c>in_ccm</c> and <c>crmd</c> to a node's entry.</summary>
    public static void Write(XElement entry, NodeRecord node, bool showsTimes)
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
