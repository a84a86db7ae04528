using System.Xml.Linq;

namespace Mainstay.Cib;

/// <summary>The units of a group that <c>protect</c> has made, in the order of their start. Its constraint marks such a group.</summary>
public sealed record ProtectedUnits(string Group, IReadOnlyList<string> Units)
{
    /// <summary>Ends the id of the constraint that allows a group on all members.</summary>
    public const string MembersSuffix = "on-members";

    /// <summary>Ends the id of the constraint that allows a group on some nodes.</summary>
    public const string NodesSuffix = "on-its-nodes";

    /// <summary>Ends the id of the constraint that <c>unprotect</c> adds first.</summary>
    public const string ReleaseSuffix = "being-released";

    /// <summary>The protected services for which the cluster probes a node.</summary>
    public static IEnumerable<ProtectedUnits> On(XDocument cib, string node) =>
        from id in Limits(cib).Where(IsMark).Select(limit => limit.Value("rsc")).OfType<string>().Distinct(StringComparer.Ordinal)
        where IsProbed(cib, id, node)
        from top in Section(cib, "resources").Elements("group")
        where top.Id() == id
        let units = top.Elements("primitive").Select(EffectiveResource.Of).Where(member => member.Class == "systemd")
        where units.Any()
        select new ProtectedUnits(id, [.. units.Select(member => member.Type!)]);

    /// <summary>The nodes to which a group is limited. The set is empty if it may run on all members.</summary>
    public static HashSet<string?> NodesOf(XDocument cib, string group) =>
    [
        .. Section(cib, "constraints").Elements().Where(constraint => constraint.Id() == $"{group}-{NodesSuffix}")
            .Descendants("expression").Select(test => test.Value("value")),
    ];

    /// <summary>Whether a group is protected, and the cluster looks for it on a node.</summary>
    public static bool IsProbed(XDocument cib, string group, string node)
    {
        var limits = Limits(cib).Where(limit => limit.Value("rsc") == group).ToList();
        if (Has(ReleaseSuffix) || limits.Exists(limit => limit.Value("node") == node)) return false;
        return Has(MembersSuffix) || (Has(NodesSuffix) && NodesOf(cib, group).Contains(node));

        bool Has(string suffix) => limits.Exists(limit => limit.Id() == $"{group}-{suffix}");
    }

    private static bool IsMark(XElement limit) => limit.Id() is { } id
        && (id.EndsWith(MembersSuffix, StringComparison.Ordinal) || id.EndsWith(NodesSuffix, StringComparison.Ordinal));

    private static IEnumerable<XElement> Limits(XDocument cib) =>
        Section(cib, "constraints").Elements("rsc_location").Where(limit => limit.Value("resource-discovery") == "never");

    private static IEnumerable<XElement> Section(XDocument cib, string name) => cib.Elements().Elements("configuration").Elements(name);
}
