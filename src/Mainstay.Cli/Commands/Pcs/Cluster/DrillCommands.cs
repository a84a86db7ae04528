using Mainstay.Operations.Changes;
using Mainstay.Operations.Nodes;
using Mainstay.Operations.Records;
using Mainstay.Operations.Routines;

namespace Mainstay.Cli.Commands.Pcs.Cluster;

/// <summary><c>drill</c>.</summary>
internal static class DrillCommands
{
    /// <summary><c>drill [NODE... | --all]</c>.</summary>
    public static int Fence(PcsSession session, IReadOnlyList<string> args)
    {
        var request = ReadFencing(session, args);
        var nodes = session.Options.Has("all")
            ? Message.Of("drill-each-node", "one node after the other")
            : Message.Join(ListStyle.And, request.Nodes);
        Confirmation.Require(
            session, Message.Of("drill-confirm", $"This drill drains and then really fences {nodes:nodes}"));
        return RollingCommands.Begin(session, request);
    }

    /// <summary><c>drill failover SERVICE [probe=ADDRESS:PORT]</c>.</summary>
    public static int Failover(PcsSession session, IReadOnlyList<string> args)
    {
        var request = ReadFailover(session, args);
        var warning = request.Kind == RoutineKind.FailoverByFencing
            ? Message.Of("drill-confirm-crash", $"This drill fences {request.Nodes[0]:node} while its services run")
            : Message.Of("drill-confirm-move", $"This drill interrupts {request.Service:resource}");
        Confirmation.Require(session, warning);
        return RollingCommands.Begin(session, request);
    }

    /// <summary>The preview of <see cref="Fence"/>.</summary>
    public static StepRequest PlanFencing(PcsSession session, IReadOnlyList<string> args) =>
        RollingCommands.Plan(session, ReadFencing(session, args));

    /// <summary>The preview of <see cref="Failover"/>.</summary>
    public static StepRequest PlanFailover(PcsSession session, IReadOnlyList<string> args) =>
        RollingCommands.Plan(session, ReadFailover(session, args));

    /// <summary><c>drill schedule</c>.</summary>
    public static int ShowSchedule(PcsSession session, IReadOnlyList<string> _)
    {
        var calendar = Schedule(session).Calendar;
        return session.Print([calendar is null ? "No drills are scheduled." : $"One node is fenced at: {calendar}"]);
    }

    /// <summary><c>drill schedule set CALENDAR</c>.</summary>
    public static int SetSchedule(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var calendar]) throw new UsageFailure();
        Schedule(session).Set(calendar);
        return ShowSchedule(session, []);
    }

    /// <summary><c>drill schedule delete</c>.</summary>
    public static int DeleteSchedule(PcsSession session, IReadOnlyList<string> args)
    {
        Schedule(session).Remove();
        return ShowSchedule(session, args);
    }

    /// <summary><c>drill schedule trigger CALENDAR</c>.</summary>
    public static int Trigger(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var calendar]) throw new UsageFailure();
        Schedule(session).Trigger(calendar);
        return 0;
    }

    private static RoutineRequest ReadFencing(PcsSession session, IReadOnlyList<string> args)
    {
        session.RequireLive();
        var isAll = session.Options.Has("all");
        if (isAll && args.Count > 0) throw new UsageFailure();
        foreach (var node in args) session.Node(node);
        if (args.Count > 0) NonMembers.Refuse(NodeSection.Remotes(session.Cib), args, MemberWork.FencingDrill);
        return isAll || args.Count > 0
            ? new RoutineRequest(RoutineKind.Drill, args)
            : new Drills(session.Context).MostOverdue();
    }

    private static RoutineRequest ReadFailover(PcsSession session, IReadOnlyList<string> args)
    {
        session.RequireLive();
        var probe = args switch
        {
            [_] => null,
            [_, var word] when word.Split('=', 2) is ["probe", var target] => target,
            _ => throw new UsageFailure(),
        };
        var fences = session.Options.Has("fence");
        return new Drills(session.Context).Failover(session.Resource(args[0]), fences, probe);
    }

    private static DrillSchedule Schedule(PcsSession session)
    {
        session.RequireLive();
        return new DrillSchedule(session.Context, session.Hosts);
    }
}
