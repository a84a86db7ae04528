using System.Xml.Linq;
using Mainstay.Reports;

namespace Mainstay.Cib;

/// <summary>Orderings and colocations that the cluster cannot follow.</summary>
internal static class DoubtfulConstraints
{
    public static List<CibProblem> Find(XElement configuration, IdIndex ids)
    {
        var constraints = configuration.Elements("constraints").Elements()
            .Where(constraint => constraint.Is("rsc_order") || constraint.Is("rsc_colocation")).ToList();
        if (constraints.Count == 0) return [];

        var resources = configuration.Elements("resources").Descendants()
            .Where(element => element.Name.LocalName is "primitive" or "group" or "clone" or "master" or "bundle")
            .ToLookup(element => element.Id() ?? "", StringComparer.Ordinal);
        var problems = new List<CibProblem>();
        foreach (var constraint in constraints)
        {
            if (IsWithItself(constraint)) problems.Add(WithItself(constraint));
            var unfit = PromotedIds(constraint).OfType<string>().Distinct(StringComparer.Ordinal)
                .Where(id => resources[id].Any(resource => !MayBePromoted(resource, ids)));
            problems.AddRange(unfit.Select(id => NotPromotable(constraint, id)));
        }

        problems.AddRange(new OrderingGraph(configuration, ids).FindLoops().Select(Loop));
        return problems;
    }

    private static CibProblem Loop(List<XElement> orders)
    {
        var ids = Message.Join(ListStyle.And, orders.Select(order => $"'{order.Id()}'"));
        return CibProblem.Warning(
            orders[^1],
            Message.Of("order-loop", $"the actions ordered by {ids:constraints} form a loop and wait for each other"),
            Message.Of("advice-break-loop", "remove or correct one of these constraints"));
    }

    private static bool IsWithItself(XElement constraint) =>
        constraint.Value("with-rsc") is { } primary && primary == constraint.Value("rsc")
            && (constraint.Value("rsc-role") ?? "Started") == (constraint.Value("with-rsc-role") ?? "Started");

    private static CibProblem WithItself(XElement colocation) => CibProblem.Warning(
        colocation,
        Message.Of("colocation-with-itself", $"'{colocation.Value("rsc"):resource}' is colocated with itself"),
        Message.Of("advice-two-resources", "name two different resources"));

    private static CibProblem NotPromotable(XElement constraint, string id) => CibProblem.Warning(
        constraint,
        Message.Of(
            "constraint-needs-promotable",
            $"the constraint needs '{id:resource}' to be promoted, but that is not a promotable clone"),
        Message.Of("advice-constraint-promotable", "make the resource promotable, or name another action or role"));

    private static IEnumerable<string?> PromotedIds(XElement constraint)
    {
        if (IsPromotion(constraint.Value("rsc-role"))) yield return constraint.Value("rsc");
        if (IsPromotion(constraint.Value("with-rsc-role"))) yield return constraint.Value("with-rsc");
        if (IsPromotion(constraint.Value("first-action"))) yield return constraint.Value("first");
        if (IsPromotion(constraint.Value("then-action") ?? constraint.Value("first-action")))
        {
            yield return constraint.Value("then");
        }

        var setting = constraint.Is("rsc_order") ? "action" : "role";
        var sets = constraint.Elements("resource_set").Where(set => IsPromotion(set.Value(setting)));
        foreach (var reference in sets.Elements("resource_ref")) yield return reference.Id();
    }

    private static bool IsPromotion(string? word) => word is "Promoted" or "Master" or "promote";

    private static bool MayBePromoted(XElement resource, IdIndex ids) =>
        resource.AncestorsAndSelf().Any(owner => owner.Is("bundle") || new EffectiveResource(owner, ids).IsPromotable);
}
