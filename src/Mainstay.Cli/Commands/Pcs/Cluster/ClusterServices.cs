using Mainstay.Operations.Cluster;
using Mainstay.Operations.Nodes;

namespace Mainstay.Cli.Commands.Pcs.Cluster;

/// <summary>Starting and stopping of the cluster on this host, on named ones, or on all.</summary>
internal static class ClusterServices
{
    /// <summary><c>cluster start [--all | NODE...] [--wait[=N]]</c>.</summary>
    public static int Start(PcsSession session, IReadOnlyList<string> nodes)
    {
        var wait = Wait(session);
        new ClusterDaemons(session.Hosts).Start(Chosen(session, nodes, MemberWork.Start), wait);
        return 0;
    }

    /// <summary><c>cluster stop [--all | NODE...]</c>.</summary>
    public static int Stop(PcsSession session, IReadOnlyList<string> nodes)
    {
        var daemons = new ClusterDaemons(session.Hosts);
        var chosen = Chosen(session, nodes, MemberWork.Stop);
        if (session.Options.Has("all")) daemons.StopRegardless(chosen);
        else daemons.Stop(chosen);
        return 0;
    }

    /// <summary><c>cluster enable [--all | NODE...]</c>.</summary>
    public static int Enable(PcsSession session, IReadOnlyList<string> nodes)
    {
        new ClusterDaemons(session.Hosts).Enable(Chosen(session, nodes, MemberWork.Enable));
        return 0;
    }

    /// <summary><c>cluster disable [--all | NODE...]</c>.</summary>
    public static int Disable(PcsSession session, IReadOnlyList<string> nodes)
    {
        new ClusterDaemons(session.Hosts).Disable(Chosen(session, nodes, MemberWork.Disable));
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
        if (args.Count > 0)
        {
            throw new UsageFailure(Message.Of(
                "destroy-takes-no-names", "the command takes no names: 'cluster node remove' is for single nodes"));
        }

        session.RefuseFileOption();
        var destruction = new ClusterDestruction(session.Hosts, session.Options.Has("all"));

        // Scripts for pcs do not expect a question (spec/automation.md section 1.5).
        if (!session.IsPcs || session.Context.Terminal.IsInteractive)
        {
            Confirmation.Require(session, Message.Of(
                "destroy-confirmation",
                $"All cluster configuration and state of {OptionNames.Quoted(destruction.Hosts):nodes} will be removed permanently"));
        }

        destruction.Run();
        return 0;
    }

    /// <summary><c>--enable</c>, <c>--start</c> and <c>--wait</c> of a command that has made nodes.</summary>
    public static int EnableAndStart(PcsSession session, IReadOnlyList<string> nodes)
    {
        if (session.Options.Has("enable")) Enable(session, nodes);
        return session.Options.Has("start") ? Start(session, nodes) : 0;
    }

    /// <summary>How long <c>--wait</c> waits for nodes to join; null without the option.</summary>
    public static TimeSpan? Wait(PcsSession session) =>
        session.Options["wait"] is { } text ? LimitWords.WaitForHosts(text) : null;

    private static IReadOnlyList<string> Chosen(PcsSession session, IReadOnlyList<string> nodes, MemberWork work) =>
        new ClusterDaemons(session.Hosts).ChooseMembers(nodes, session.Options.Has("all"), work);
}
