using System.Xml.Linq;
using Mainstay.Client;

namespace Mainstay.Operations.History;

/// <summary>
/// A deletion of running resources takes two revisions: the first disables them. An undo of only the second brings them
/// back disabled, which stops all that depends on them.
/// </summary>
internal static class DeletionRevisions
{
    /// <summary>Ample for the stop of a group with the usual timeouts.</summary>
    private const int StopSecondsMax = 600;

    /// <summary>Whether a deletion removes a resource that a remaining one may depend on.</summary>
    public static bool HasDependents(XDocument before, XDocument after)
    {
        var remaining = CibTree.Resources(after).Select(CibTree.Id).ToHashSet(StringComparer.Ordinal);
        var removed = CibTree.Resources(before).Where(resource => !remaining.Contains(CibTree.Id(resource))).ToList();

        // What depends on a group depends on its last member too.
        var needed = removed.SelectMany(resource => resource.AncestorsAndSelf().Where(CibTree.IsResource))
            .Select(CibTree.Id)
            .ToHashSet(StringComparer.Ordinal);
        var constraints = CibTree.FindSection(before, "constraints")?.Elements() ?? [];
        return removed.Exists(LeadsRemainingMember) || constraints.Any(TiesRemaining);

        bool LeadsRemainingMember(XElement resource) =>
            resource.Parent!.Name.LocalName == "group"
            && resource.ElementsAfterSelf("primitive").Any(member => remaining.Contains(CibTree.Id(member)));

        bool TiesRemaining(XElement constraint) =>
            Named(constraint, "first", "with-rsc").Any(needed.Contains) && Named(constraint, "then", "rsc").Any(remaining.Contains);
    }

    /// <summary>Whether one command can have written both revisions. An earlier <c>resource disable</c> must stay in force.</summary>
    public static bool MayBeOneCommand(CibRevision first, CibRevision second) =>
        (first.Origin, first.Client, first.User) == (second.Origin, second.Client, second.User)
        && second.Written - first.Written <= StopSecondsMax;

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

    /// <summary>The resources on one side of an order or a colocation. The members of sets count for both sides.</summary>
    private static IEnumerable<string> Named(XElement constraint, string ofOrder, string ofColocation) =>
    [
        .. ((string?[])[constraint.Text(ofOrder), constraint.Text(ofColocation)]).OfType<string>(),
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
