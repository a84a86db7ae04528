using Mainstay.Operations.Changes;
using Mainstay.Operations.Cluster;
using Mainstay.Operations.Nodes;

namespace Mainstay.Cli.Commands.Pcs.Cluster;

/// <summary>Starting and stopping of the cluster on this host, on named ones, or on all.</summary>
internal static class ClusterServices
{
    /// <summary><c>cluster start [--all | NODE...] [--wait[=N]]</c>.</summary>
    public static RequestHandler Start => RequestHandler.Of<StartNodesStep>(ReadStart, RehearseStart, RunStart);

    /// <summary><c>cluster stop [--all | NODE...]</c>.</summary>
    public static RequestHandler Stop => RequestHandler.Of<StopNodesStep>(ReadStop, RehearseStop, RunStop);

    /// <summary>Parses the start of nodes.</summary>
    public static StartNodesStep ReadStart(PcsSession session, IReadOnlyList<string> nodes) =>
        new(Wait: Wait(session), Nodes: ReadNodes(session, nodes));

    /// <summary>Starts nodes.</summary>
    public static int RunStart(PcsSession session, StartNodesStep start)
    {
        new ClusterDaemons(session.Hosts).Start(Members(session, start.Nodes, MemberWork.Start), start.Wait);
        return 0;
    }

    /// <summary><c>cluster enable [--all | NODE...]</c>.</summary>
    public static int Enable(PcsSession session, IReadOnlyList<string> nodes)
    {
        new ClusterDaemons(session.Hosts).Enable(Members(session, ReadNodes(session, nodes), MemberWork.Enable));
        return 0;
    }

    /// <summary><c>cluster disable [--all | NODE...]</c>.</summary>
    public static int Disable(PcsSession session, IReadOnlyList<string> nodes)
    {
        new ClusterDaemons(session.Hosts).Disable(Members(session, ReadNodes(session, nodes), MemberWork.Disable));
        return 0;
    }

    /// <summary><c>cluster kill</c>.</summary>
    public static int Kill(PcsSession session, IReadOnlyList<string> args)
    {
        new ClusterDaemons(session.Hosts).Kill();
        return 0;
    }

    /// <summary><c>cluster destroy [--all]</c>.</summary>
    public static int Destroy(PcsSession session, IReadOnlyList<string> args)
    {
        var destruction = ReadDestruction(session, args);

        // Scripts for pcs do not expect a question (spec/automation.md section 1.5).
        if (!session.IsPcs || session.Context.Terminal.IsInteractive)
        {
            Confirmation.Require(session, DescribeLoss(destruction));
        }

        destruction.Run();
        return 0;
    }

    /// <summary>The preview of <see cref="Kill"/>. The other nodes see a failure, and fence this one.</summary>
    public static StepRequest PlanKill(PcsSession session, IReadOnlyList<string> args) =>
        new UnpredictedStep(new FenceNodeStep(Operations.Local.LocalNode.OfDaemons(session.Context), StaysOff: false));

    /// <summary>The preview of <see cref="Destroy"/>.</summary>
    public static StepRequest PlanDestruction(PcsSession session, IReadOnlyList<string> args)
    {
        session.Emit(new Report(ReportSeverity.Warning, DescribeLoss(ReadDestruction(session, args))));
        return new UnpredictedStep(new StopNodesStep(new ChosenNodes([], session.Options.Has("all"))));
    }

    /// <summary><c>--enable</c>, <c>--start</c> and <c>--wait</c> of a command that has made nodes.</summary>
    public static int EnableAndStart(PcsSession session, IReadOnlyList<string> nodes)
    {
        if (session.Options.Has("enable")) new ClusterDaemons(session.Hosts).Enable(nodes, includesAgent: true);
        return session.Options.Has("start") ? Start.ReadAndRun(session, nodes) : 0;
    }

    /// <summary>How long <c>--wait</c> waits for nodes to join; null without the option.</summary>
    public static TimeSpan? Wait(PcsSession session) =>
        session.Options["wait"] is { } text ? LimitWords.WaitForHosts(text) : null;

    private static ClusterDestruction ReadDestruction(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count > 0)
        {
            throw new UsageFailure(Message.Of(
                "destroy-takes-no-names", "the command takes no names: 'cluster node remove' is for single nodes"));
        }

        session.RefuseFileOption();
        var destruction = new ClusterDestruction(session.Hosts, session.Options.Has("all"));
        destruction.WarnOfVolumes();
        return destruction;
    }

    private static Message DescribeLoss(ClusterDestruction destruction) => Message.Of(
        "destroy-confirmation",
        $"All cluster configuration and state of {OptionNames.Quoted(destruction.Hosts):nodes} will be removed permanently");

    private static void RehearseStart(PcsSession session, StartNodesStep start) =>
        new ClusterDaemons(session.Hosts).RehearseStart(Members(session, start.Nodes, MemberWork.Start));

    private static StopNodesStep ReadStop(PcsSession session, IReadOnlyList<string> nodes) => new(ReadNodes(session, nodes));

    private static void RehearseStop(PcsSession session, StopNodesStep stop) =>
        new ClusterDaemons(session.Hosts).RehearseStop(Members(session, stop.Nodes, MemberWork.Stop), keepsQuorum: !stop.Nodes.IsAll);

    private static int RunStop(PcsSession session, StopNodesStep stop)
    {
        var daemons = new ClusterDaemons(session.Hosts);
        var members = Members(session, stop.Nodes, MemberWork.Stop);
        if (stop.Nodes.IsAll) daemons.StopRegardless(members);
        else daemons.Stop(members);
        return 0;
    }

    private static ChosenNodes ReadNodes(PcsSession session, IReadOnlyList<string> named)
    {
        // The choice refuses names together with --all.
        var isAll = session.Options.Has("all");
        _ = new ClusterDaemons(session.Hosts).Choose(named, isAll);
        return new ChosenNodes(named, isAll);
    }

    private static IReadOnlyList<string> Members(PcsSession session, ChosenNodes nodes, MemberWork work) =>
        new ClusterDaemons(session.Hosts).ChooseMembers(nodes.Named, nodes.IsAll, work);
}
