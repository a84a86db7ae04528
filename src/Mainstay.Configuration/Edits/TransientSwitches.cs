using System.Xml.Linq;

namespace Mainstay.Configuration.Edits;

/// <summary>
/// A node's transient <c>standby</c> and <c>maintenance</c>, which override the permanent ones. An edit removes them from the
/// status of its draft, and the write has the manager remove them too.
/// </summary>
public static class TransientSwitches
{
    /// <summary>The switches that a draft has removed. A draft without a node's transient attributes has removed none.</summary>
    public static List<(string Node, string Name)> Removed(XDocument original, XDocument draft) =>
    [
        .. from state in States(draft)
           where state.Element("transient_attributes") is not null
           let node = state.Text("uname") ?? ""
           from name in (string[])["standby", "maintenance"]
           where Pairs(original, node, name).Any() && !Pairs(draft, node, name).Any()
           select (node, name),
    ];

    /// <summary>Removes a node's transient switch from a draft.</summary>
    public static void Remove(XDocument cib, string node, string name) => Pairs(cib, node, name).Remove();

    /// <summary>The elements that hold a node's transient sets.</summary>
    internal static IEnumerable<XElement> Owners(XDocument cib, string node) =>
        States(cib).Where(state => state.Text("uname") == node).Elements("transient_attributes");

    /// <summary>Removes a transient switch that contradicts the permanent value. An empty value stands for none.</summary>
    internal static void RemoveContrary(XDocument cib, string node, string name, string value) =>
        Pairs(cib, node, name).Where(pair => HoldSwitches.HoldOf(name, pair.Text("value")) != HoldSwitches.HoldOf(name, value)).Remove();

    private static IEnumerable<XElement> Pairs(XDocument cib, string node, string name) =>
        Owners(cib, node).Elements("instance_attributes").Elements("nvpair").Where(pair => pair.Text("name") == name);

    private static IEnumerable<XElement> States(XDocument cib) => cib.Elements("cib").Elements("status").Elements("node_state");
}
