using Mainstay.Cli.Commands.Pcs.Guided;
using Mainstay.Cli.Text.Hosts;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Records;
using Mainstay.Operations.Routines;

namespace Mainstay.Cli.Commands.Pcs.Cluster;

/// <summary><c>cluster rolling</c>.</summary>
internal static class RollingCommands
{
    /// <summary><c>cluster rolling restart [NODE...]</c>.</summary>
    public static int Restart(PcsSession session, IReadOnlyList<string> args) =>
        BeginApproved(session, new RoutineRequest(RoutineKind.Restart, args));

    /// <summary><c>cluster rolling reboot [NODE...]</c>.</summary>
    public static int Reboot(PcsSession session, IReadOnlyList<string> args) =>
        BeginApproved(session, new RoutineRequest(RoutineKind.Reboot, args));

    /// <summary><c>cluster rolling run COMMAND [NODE...]</c>.</summary>
    public static int Run(PcsSession session, IReadOnlyList<string> args) => BeginApproved(session, ReadRun(session, args));

    /// <summary>The preview of <see cref="Restart"/>.</summary>
    public static StepRequest PlanRestart(PcsSession session, IReadOnlyList<string> args) =>
        Plan(session, new RoutineRequest(RoutineKind.Restart, args));

    /// <summary>The preview of <see cref="Reboot"/>.</summary>
    public static StepRequest PlanReboot(PcsSession session, IReadOnlyList<string> args) =>
        Plan(session, new RoutineRequest(RoutineKind.Reboot, args));

    /// <summary>The preview of <see cref="Run"/>.</summary>
    public static StepRequest PlanRun(PcsSession session, IReadOnlyList<string> args) => Plan(session, ReadRun(session, args));

    /// <summary><c>cluster rolling resume</c>.</summary>
    public static int Resume(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count > 0) throw new UsageFailure();
        Control(session).Resume(session.IsForced, Limit(session));
        return 0;
    }

    /// <summary><c>cluster rolling abort</c>.</summary>
    public static int Abort(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count > 0) throw new UsageFailure();
        Control(session).Abort(session.IsForced);
        return 0;
    }

    /// <summary><c>cluster rolling rescue</c>.</summary>
    public static int Rescue(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count > 0) throw new UsageFailure();
        session.RequireLive();
        new RoutineRescue(session.Context, session.Hosts).Run();
        return 0;
    }

    /// <summary><c>cluster rolling status</c>.</summary>
    public static int Status(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count > 0) throw new UsageFailure();
        var control = Control(session);
        if (control.Latest() is not { } record)
        {
            return session.Print([session.WantsJson ? """{"state": "none"}""" : "No rolling work or drill has run."]);
        }

        var text = new RoutineText(record, control.IsDriven(record));
        return session.Print(session.WantsJson ? [text.ToJson()] : text.Lines());
    }

    /// <summary>Begins a routine with the options that all kinds have.</summary>
    public static int Begin(PcsSession session, RoutineRequest request)
    {
        Control(session).Begin(WithOptions(session, request));
        return 0;
    }

    /// <summary>Runs the checks of <see cref="Begin"/>, and lists the nodes and the steps.</summary>
    public static StepRequest Plan(PcsSession session, RoutineRequest request)
    {
        var routine = Control(session).Rehearse(WithOptions(session, request));
        session.Emit(new Report(ReportSeverity.Info, DescribeOrder(routine)));
        foreach (var (index, step) in RoutinePlan.Steps(routine).Index())
        {
            session.Emit(Report.Info("preview-routine-step", $"  {index + 1:number}. {RoutinePlan.Describe(step):step}"));
        }

        return new BeginRoutineStep(routine);
    }

    // Released scripts expect no question on a terminal, so only an interactive task is asked.
    private static int BeginApproved(PcsSession session, RoutineRequest request)
    {
        if (Dialogues.OfTask(session) is not { } dialogue) return Begin(session, request);
        var routine = Control(session).Rehearse(WithOptions(session, request));
        var steps = Message.Join(ListStyle.Commas, RoutinePlan.Steps(routine).Select(RoutinePlan.Describe));
        List<Message> plan = [Message.Of("rolling-plan-steps", $"{DescribeOrder(routine):order} {steps:steps}.")];
        if (request.Command is { } command) plan.Add(Message.Of("rolling-plan-command", $"Run as root on each node: {command:command}"));
        var verdict = Message.Of("rolling-verdict", "caution. Each service on these nodes moves, which interrupts it briefly.");
        return dialogue.Approve(plan, verdict) ? Begin(session, request) : 0;
    }

    private static Message DescribeOrder(RoutineRecord routine) => Message.Of(
        "preview-routine-nodes",
        $"The work takes these steps on one node at a time ({Message.Join(ListStyle.Commas, routine.Nodes):nodes}):");

    private static RoutineRequest ReadRun(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count == 0 || string.IsNullOrWhiteSpace(args[0])) throw new UsageFailure();
        var kind = session.Options.Has("reboot") ? RoutineKind.RunAndReboot : RoutineKind.Run;
        return new RoutineRequest(kind, [.. args.Skip(1)]) { Command = args[0] };
    }

    private static RoutineRequest WithOptions(PcsSession session, RoutineRequest request) => request with
    {
        Limit = Limit(session),
        ReturnsServices = session.Options.Has("return"),
        Force = session.IsForced,
    };

    private static RoutineControl Control(PcsSession session)
    {
        session.RequireLive();
        return new RoutineControl(session.Context, session.Hosts);
    }

    private static TimeSpan? Limit(PcsSession session) =>
        session.Options["wait"] is { Length: > 0 } text ? LimitWords.Wait(text) : null;
}
