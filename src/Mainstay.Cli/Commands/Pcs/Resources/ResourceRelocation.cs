using System.Xml.Linq;
using Mainstay.Cli.Commands.Pcs.Constraints;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Commands.Pcs.Resources;

/// <summary><c>resource relocate</c>: resources go where they would be without stickiness.</summary>
internal static class ResourceRelocation
{
    private const string Prefix = "pcs-relocate-";

    /// <summary><c>resource relocate show</c>.</summary>
    public static int Show(PcsSession session, IReadOnlyList<string> args) =>
        SideEffects.Simulate(session, WithoutStickiness(session, Named(session, [])), session.Out);

    /// <summary><c>resource relocate dry-run [ID...]</c>.</summary>
    public static int DryRun(PcsSession session, IReadOnlyList<string> args)
    {
        Constraints(session, args);
        return 0;
    }

    /// <summary><c>resource relocate run [ID...]</c>.</summary>
    public static int Run(PcsSession session, IReadOnlyList<string> args)
    {
        session.RequireLive();
        if (Constraints(session, args) is not { Count: > 0 } constraints) return 0;
        ConstraintParts.Section(session).Add(constraints);
        var ids = constraints.ConvertAll(constraint => constraint.Id());
        session.Push();
        try
        {
            ClusterWait.UntilIdle(session, null);
        }
        finally
        {
            ids.ForEach(id => ReportRemoval(session, id));
            ResourceMove.RemoveConstraints(session, ids);
        }

        return 0;
    }

    /// <summary><c>resource relocate clear</c>: what an interrupted run has left.</summary>
    public static int Clear(PcsSession session, IReadOnlyList<string> args)
    {
        foreach (var left in ConstraintListing.All(session.Cib)
            .Where(found => found.Id().StartsWith(Prefix, StringComparison.Ordinal))
            .ToList())
        {
            ReportRemoval(session, left.Id());
            left.Remove();
        }

        session.Push();
        return 0;
    }

    private static void ReportRemoval(PcsSession session, string id) =>
        session.Emit(Report.Info("relocation-constraint-removed", $"Removing constraint {id:id}"));

    private static HashSet<string> Named(PcsSession session, IReadOnlyList<string> ids) =>
        (ids.Count == 0 ? CibTree.TopResources(session.Cib) : ids.Select(id => ResourceSort.Find(session, id)))
        .DescendantsAndSelf().Where(CibTree.IsResource).Select(resource => resource.Id()).ToHashSet(StringComparer.Ordinal);

    private static XDocument WithoutStickiness(PcsSession session, HashSet<string> named)
    {
        var copy = new XDocument(session.Cib);
        var ids = new IdPool(copy);
        foreach (var resource in CibTree.Resources(copy).Where(resource => named.Contains(resource.Id())).ToList())
        {
            NvSetEditor.Set(resource, "meta_attributes", [new("resource-stickiness", "0")], ids);
        }

        return copy;
    }

    private static List<XElement> Constraints(PcsSession session, IReadOnlyList<string> ids)
    {
        var named = Named(session, ids);
        var moves = SideEffects.Planned(session, WithoutStickiness(session, named)).Resources
            .SelectMany(top => ResourceStatus.Primitives(top), (top, primitive) => (Top: top, Primitive: primitive))
            .Where(pair => named.Contains(ResourceStatus.BaseId(pair.Primitive.Id))
            && pair.Primitive.AssignedNode is { } node
                && (node != ResourceStatus.Location(pair.Primitive)
                    || (pair.Primitive.NextRole == Role.Promoted && pair.Primitive.CurrentRole != Role.Promoted)))
            .Select(pair => (pair.Top.Id, Node: pair.Primitive.AssignedNode!.Name,
            IsPromoted: pair.Primitive.NextRole == Role.Promoted)).Distinct();
        var constraints = new List<XElement>();
        foreach (var (id, node, isPromoted) in moves)
        {
            session.Emit(Report.Info(
                "relocation-constraint-created",
                $"Creating location constraint: {id:id} prefers "
                + $"{node:node}=INFINITY{(isPromoted ? " role=Promoted" : ""):role}"));
            constraints.Add(new XElement(
                "rsc_location",
                new XAttribute("id", session.Ids.Take(Prefix + id)),
                new XAttribute("rsc", id),
                new XAttribute("node", node),
                new XAttribute("score", "INFINITY"),
                isPromoted ? new XAttribute("role", "Promoted") : null));
        }

        return constraints;
    }
}
