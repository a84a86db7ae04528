namespace Mainstay.Cli.Commands.Pcs.Cluster;

/// <summary>Starting and stopping of the cluster on this host, on named ones, or on all.</summary>
internal static class ClusterServices
{
    /// <summary><c>cluster start [--all | NODE...] [--wait[=N]]</c>.</summary>
    public static int Start(PcsSession session, IReadOnlyList<string> nodes)
    {
        var wait = Wait(session);
        new ClusterDaemons(session.Hosts).Start(Chosen(session, nodes), wait);
        return 0;
    }

    /// <summary><c>cluster stop [--all | NODE...]</c>.</summary>
    public static int Stop(PcsSession session, IReadOnlyList<string> nodes)
    {
        var daemons = new ClusterDaemons(session.Hosts);
        if (session.Options.Has("all")) daemons.StopRegardless(Chosen(session, nodes));
        else daemons.Stop(Chosen(session, nodes));
        return 0;
    }

    /// <summary><c>cluster enable [--all | NODE...]</c>.</summary>
    public static int Enable(PcsSession session, IReadOnlyList<string> nodes)
    {
        new ClusterDaemons(session.Hosts).Enable(Chosen(session, nodes));
        return 0;
    }

    /// <summary><c>cluster disable [--all | NODE...]</c>.</summary>
    public static int Disable(PcsSession session, IReadOnlyList<string> nodes)
    {
        new ClusterDaemons(session.Hosts).Disable(Chosen(session, nodes));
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
        var chosen = Chosen(session, []);

        // Scripts for pcs do not expect a question (spec/automation.md section 1.5).
        if (!session.IsPcs || session.Context.Terminal.IsInteractive)
        {
            Confirmation.Require(session, Message.Of(
                "destroy-confirmation",
                $"All cluster configuration and state of {OptionNames.Quoted(chosen):nodes} will be removed permanently"));
        }

        new ClusterDaemons(session.Hosts).Destroy(chosen);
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

    private static IReadOnlyList<string> Chosen(PcsSession session, IReadOnlyList<string> nodes) =>
        new ClusterDaemons(session.Hosts).Choose(nodes, session.Options.Has("all"));
}
