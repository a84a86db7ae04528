using System.Xml.Linq;
using Mainstay.Operations.Changes;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Commands.Pcs.Resources;

/// <summary><c>resource relocate</c>: resources go where they would be without stickiness.</summary>
internal static class ResourceRelocation
{
    /// <summary><c>resource relocate show</c>.</summary>
    public static int Show(PcsSession session, IReadOnlyList<string> args) =>
        SideEffects.Simulate(session, RelocationEdits.WithoutStickiness(session.Cib, Named(session, [])), session.Out);

    /// <summary><c>resource relocate dry-run [ID...]</c>.</summary>
    public static int DryRun(PcsSession session, IReadOnlyList<string> args)
    {
        AnnounceMoves(session, args);
        return 0;
    }

    /// <summary><c>resource relocate run [ID...]</c>.</summary>
    public static int Run(PcsSession session, IReadOnlyList<string> args)
    {
        session.RequireLive();
        var moves = AnnounceMoves(session, args);
        if (moves.Count == 0) return 0;
        var ids = moves.ConvertAll(move => RelocationEdits.Pin(session, move.Id, move.Node, move.IsPromoted));
        var temporary = new TemporaryConstraints(session, ids);
        temporary.Place();
        try
        {
            ClusterWait.UntilIdle(session, null);
        }
        finally
        {
            ids.ForEach(id => ReportRemoval(session, id));
            temporary.Remove();
        }

        session.WaitIfAsked();
        return 0;
    }

    /// <summary>The preview of <see cref="Run"/>.</summary>
    public static StepRequest Plan(PcsSession session, IReadOnlyList<string> args)
    {
        foreach (var move in AnnounceMoves(session, args)) RelocationEdits.Pin(session, move.Id, move.Node, move.IsPromoted);
        return new InterimConfigurationStep(session.Cib);
    }

    /// <summary><c>resource relocate clear</c>: what an interrupted run has left.</summary>
    public static int Clear(PcsSession session, IReadOnlyList<string> args)
    {
        foreach (var id in RelocationEdits.Clear(session)) ReportRemoval(session, id);
        session.Push();
        return 0;
    }

    private static void ReportRemoval(PcsSession session, string id) =>
        session.Emit(Report.Info("relocation-constraint-removed", $"Removing constraint {id:id}"));

    private static HashSet<string> Named(PcsSession session, IReadOnlyList<string> ids) =>
        (ids.Count == 0 ? CibTree.TopResources(session.Cib) : ids.Select(id => ResourceSort.Find(session, id)))
        .DescendantsAndSelf().Where(CibTree.IsResource).Select(resource => resource.Id()).ToHashSet(StringComparer.Ordinal);

    private static List<(string Id, string Node, bool IsPromoted)> AnnounceMoves(
        PcsSession session, IReadOnlyList<string> ids)
    {
        var named = Named(session, ids);
        var moves = SideEffects.Planned(session, RelocationEdits.WithoutStickiness(session.Cib, named)).Resources
            .SelectMany(top => ResourceStatus.Primitives(top), (top, primitive) => (Top: top, Primitive: primitive))
            .Where(pair => named.Contains(ResourceStatus.BaseId(pair.Primitive.Id))
            && pair.Primitive.AssignedNode is { } node
                && (node != ResourceStatus.Location(pair.Primitive)
                    || (pair.Primitive.NextRole == Role.Promoted && pair.Primitive.CurrentRole != Role.Promoted)))
            .Select(pair => (pair.Top.Id, Node: pair.Primitive.AssignedNode!.Name,
                IsPromoted: pair.Primitive.NextRole == Role.Promoted))
            .Distinct()
            .ToList();
        foreach (var (id, node, isPromoted) in moves)
        {
            session.Emit(Report.Info(
                "relocation-constraint-created",
                $"Creating location constraint: {id:id} prefers "
                + $"{node:node}=INFINITY{(isPromoted ? " role=Promoted" : ""):role}"));
        }

        return moves;
    }
}
