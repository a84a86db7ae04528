using System.Xml.Linq;

namespace Mainstay.Operations.Cluster;

/// <summary>The units of a group that <c>protect</c> has made, in the order of their start. Its constraint marks such a group.</summary>
internal sealed record ProtectedUnits(string Group, IReadOnlyList<string> Units)
{
    public const string MembersSuffix = "on-members";
    public const string NodesSuffix = "on-its-nodes";
    public const string ReleaseSuffix = "being-released";

    /// <summary>The protected services for which the cluster probes a node.</summary>
    public static IEnumerable<ProtectedUnits> On(XDocument cib, string node) =>
        from top in CibTree.TopResources(cib)
        where top.Name == "group" && IsProbed(cib, top.Id(), node)
        let units = top.Elements("primitive").Select(CibTree.Effective).Where(member => member.Class == "systemd")
        where units.Any()
        select new ProtectedUnits(top.Id(), [.. units.Select(member => member.Type!)]);

    /// <summary>The nodes to which a group is limited. The set is empty if it may run on all members.</summary>
    public static HashSet<string?> NodesOf(XDocument cib, string group) =>
        [.. CibTree.FindById(cib, $"{group}-{NodesSuffix}")?.Descendants("expression").Select(test => test.Text("value")) ?? []];

    /// <summary>Whether a group is protected, and the cluster looks for it on a node.</summary>
    public static bool IsProbed(XDocument cib, string group, string node)
    {
        var limits = CibTree.FindSection(cib, "constraints")?.Elements("rsc_location")
            .Where(limit => limit.Text("rsc") == group && limit.Text("resource-discovery") == "never")
            .ToList() ?? [];
        if (Has(ReleaseSuffix) || limits.Exists(limit => limit.Text("node") == node)) return false;
        return Has(MembersSuffix) || (Has(NodesSuffix) && NodesOf(cib, group).Contains(node));

        bool Has(string suffix) => limits.Exists(limit => limit.Id() == $"{group}-{suffix}");
    }
}
