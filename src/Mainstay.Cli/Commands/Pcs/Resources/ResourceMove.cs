using System.Xml.Linq;
using Mainstay.Cli.Cluster.Editing;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Commands.Pcs.Resources;

/// <summary><c>resource move</c>, <c>move-with-constraint</c>, <c>ban</c>, <c>clear</c>.</summary>
internal static class ResourceMove
{
    /// <summary>
    /// <c>resource move ID [NODE]</c>: makes the constraint, waits until the resource has moved, and takes the constraint away again. Where
    /// the resource would go back then, the constraint stays and the command fails (spec/cli-pcs.md section 6).
    /// </summary>
    public static int Move(PcsSession session, IReadOnlyList<string> args)
    {
        session.RequireLive();
        var (resource, node, _) = Parse(session, args, allowLifetime: false);
        var (id, from) = (resource.Id(), CurrentNode(session, resource, node));
        if (node is null && from is null)
        {
            throw new CommandFailure($"'{id}' does not run on exactly one node: name the node that it is to go to");
        }

        var request = new MoveRequest(resource, node, IsBan: false, IsPromoted(session), null, from);
        var constraints = MoveConstraints.Create(session.Cib, request, session.Context.Now);
        if (!IsMoved(PlannedNodes(session, id)))
        {
            throw new CommandFailure(
                $"Unable to move resource '{id}' using a location constraint: other settings decide where it runs, and nothing was "
                + $"changed; 'mainstay explain {id}' shows them");
        }

        if (session.Options.Has("strict")) SideEffects.Refuse(session, [session.Resource(id)], "Moving", isStrict: true);
        session.Push();
        session.Info($"Location constraint to move resource '{id}' has been created");
        ClusterWait.UntilIdle(session, session.Options["wait"]);
        var hasMoved = IsMoved(ActiveNodes(session, resource));
        foreach (var constraint in constraints) CibTree.FindById(session.Cib, constraint)?.Remove();
        if (hasMoved && !IsMoved(PlannedNodes(session, id)))
        {
            throw new CommandFailure(
                $"Unable to ensure that moved resource '{id}' will stay where it is now, so the constraint "
                + $"{PcsArguments.Quoted(constraints)} is kept: raise its resource-stickiness, then use 'resource clear {id}'");
        }

        session.Push();
        session.Info($"Location constraint created to move resource '{id}' has been removed");
        ClusterWait.UntilIdle(session, session.Options["wait"]);
        if (!hasMoved) throw new CommandFailure($"Resource '{id}' has not moved: 'status' shows what has failed");
        session.Info($"Resource '{id}' has been moved");
        return 0;

        bool IsMoved(List<string> nodes) => node is null ? nodes.Count > 0 && !nodes.Contains(from!) : nodes.Contains(node);
    }

    /// <summary><c>resource move-with-constraint ID [NODE] [lifetime=P]</c>.</summary>
    public static int MoveWithConstraint(PcsSession session, IReadOnlyList<string> args) => Constrain(session, args, isBan: false);

    /// <summary><c>resource ban ID [NODE] [lifetime=P]</c>.</summary>
    public static int Ban(PcsSession session, IReadOnlyList<string> args) => Constrain(session, args, isBan: true);

    /// <summary><c>resource clear ID [NODE] [--expired]</c>.</summary>
    public static int Clear(PcsSession session, IReadOnlyList<string> args)
    {
        var (resource, node, _) = Parse(session, args, allowLifetime: false);
        var expiredOnly = session.Options.Has("expired");
        foreach (var id in MoveConstraints.Clear(session.Cib, resource.Id(), node, expiredOnly, session.Context.Now))
        {
            session.Info($"Removing constraint: {id}");
        }

        session.Push();
        return 0;
    }

    private static int Constrain(PcsSession session, IReadOnlyList<string> args, bool isBan)
    {
        var (resource, node, lifetime) = Parse(session, args, allowLifetime: true);
        var current = CurrentNode(session, resource, node);
        if (node is null && current is null)
        {
            throw new CommandFailure(isBan
                ? "You must specify a node when banning a resource that is not running anywhere, or with -f"
                : "You must specify a node when moving resources with -f, or that are not running");
        }

        var made = MoveConstraints.Create(
            session.Cib,
            new MoveRequest(resource, node, isBan, IsPromoted(session), lifetime, current),
            session.Context.Now);
        foreach (var id in made.Where(i => i.StartsWith("cli-ban", StringComparison.Ordinal)))
        {
            var banned = CibTree.FindById(session.Cib, id)!.Text("node");
            session.Warn($"Creating location constraint '{id}' with a score of -INFINITY for resource {resource.Id()} on {banned}.");
            session.Info($"\tThis will prevent {resource.Id()} from running on {banned} until the constraint is removed");
            session.Info("\tThis will be the case even if it is the last node in the cluster");
        }

        session.Push();
        return 0;
    }

    private static bool IsPromoted(PcsSession session) => session.Options.Has("promoted") || session.Options.Has("master");

    private static (XElement Resource, string? Node, string? Lifetime) Parse(PcsSession session, IReadOnlyList<string> args,
        bool allowLifetime)
    {
        if (args.Count == 0)
        {
            throw new UsageFailure("must specify a resource");
        }

        var resource = ResourceSort.Find(session, args[0]);
        if (CibTree.Parent(resource) is { } parent && (CibTree.IsClone(parent) || parent.Name == "bundle"))
        {
            throw new CommandFailure($"'{args[0]}' is inside '{parent.Id()}': use that id");
        }

        string? node = null;
        string? lifetime = null;
        foreach (var word in args.Skip(1))
        {
            if (word.StartsWith("lifetime=", StringComparison.Ordinal) && allowLifetime)
            {
                lifetime = word["lifetime=".Length..];
                if (lifetime is [>= '0' and <= '9', ..]) lifetime = "P" + lifetime;
            }
            else if (node is null && !word.Contains('=', StringComparison.Ordinal))
            {
                node = session.Node(word).Text("uname");
            }
            else
            {
                throw new UsageFailure($"unexpected '{word}'");
            }
        }

        return (resource, node, lifetime);
    }

    private static string? CurrentNode(PcsSession session, XElement resource, string? node) =>
        node is null && ActiveNodes(session, resource) is [var only] ? only : null;

    /// <summary>Where the resource is in the role that the command is about.</summary>
    private static List<string> ActiveNodes(PcsSession session, XElement resource) =>
        [.. session.ActiveNodes(resource).Where(place => place.IsPromoted || !IsPromoted(session)).Select(place => place.Node)
            .Distinct(StringComparer.Ordinal)];

    /// <summary>Where it would be with the session's configuration.</summary>
    private static List<string> PlannedNodes(PcsSession session, string id)
    {
        return
        [
            .. ResourceStatus.Find(SideEffects.Planned(session, session.Cib), id).SelectMany(ResourceStatus.Primitives)
                .Where(primitive => primitive.NextRole == Role.Promoted || !IsPromoted(session))
                .Select(primitive => primitive.AssignedNode?.Name).OfType<string>(),
        ];
    }
}
