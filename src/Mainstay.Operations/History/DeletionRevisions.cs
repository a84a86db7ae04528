using System.Xml.Linq;

namespace Mainstay.Operations.History;

/// <summary>
/// A deletion of running resources takes two revisions: the first disables them. An undo of only the second brings them
/// back disabled, which stops all that depends on them.
/// </summary>
internal static class DeletionRevisions
{
    /// <summary>Whether a deletion removes a resource that a remaining one may depend on.</summary>
    public static bool HasDependents(XDocument before, XDocument after)
    {
        var remaining = CibTree.Resources(after).Select(CibTree.Id).ToHashSet(StringComparer.Ordinal);
        var removed = CibTree.Resources(before).Where(resource => !remaining.Contains(CibTree.Id(resource))).ToList();
        var ids = removed.Select(CibTree.Id).ToHashSet(StringComparer.Ordinal);
        var constraints = CibTree.FindSection(before, "constraints")?.Elements() ?? [];
        return removed.Exists(LeadsRemainingMember) || constraints.Select(Linked).Any(JoinsBothKinds);

        bool LeadsRemainingMember(XElement resource) =>
            resource.Parent!.Name.LocalName == "group"
            && resource.ElementsAfterSelf("primitive").Any(member => remaining.Contains(CibTree.Id(member)));

        bool JoinsBothKinds(List<string> linked) => linked.Exists(ids.Contains) && linked.Exists(remaining.Contains);
    }

    /// <summary>Whether the change before a deletion has done nothing but disable what is then deleted.</summary>
    /// <param name="earlier">The configuration before that change.</param>
    /// <param name="before">The configuration between the two.</param>
    /// <param name="after">The configuration after the deletion.</param>
    public static bool IsPreparedBy(XDocument earlier, XDocument before, XDocument after)
    {
        var remaining = CibTree.Resources(after).Select(CibTree.Id).ToHashSet(StringComparer.Ordinal);
        return CountStops(before, remaining) > CountStops(earlier, remaining)
            && XNode.DeepEquals(WithoutRoles(earlier, remaining), WithoutRoles(before, remaining));
    }

    private static List<string> Linked(XElement constraint) =>
    [
        .. ((string[])["first", "then", "rsc", "with-rsc"]).Select(constraint.Text).OfType<string>(),
        .. constraint.Descendants("resource_ref").Select(CibTree.Id),
    ];

    private static IEnumerable<XElement> MetaSetsOfRemoved(XDocument cib, HashSet<string> remaining) =>
        CibTree.Resources(cib).Where(resource => !remaining.Contains(CibTree.Id(resource))).Elements("meta_attributes");

    private static IEnumerable<XElement> Roles(IEnumerable<XElement> sets) =>
        sets.Elements("nvpair").Where(pair => pair.Text("name") == "target-role");

    private static int CountStops(XDocument cib, HashSet<string> remaining) =>
        Roles(MetaSetsOfRemoved(cib, remaining)).Count(pair => pair.Text("value") == "Stopped");

    private static XElement WithoutRoles(XDocument cib, HashSet<string> remaining)
    {
        var copy = new XDocument(cib);
        var sets = MetaSetsOfRemoved(copy, remaining).ToList();
        Roles(sets).Remove();
        sets.Where(set => !set.HasElements).Remove();
        return CibTree.Configuration(copy);
    }
}
