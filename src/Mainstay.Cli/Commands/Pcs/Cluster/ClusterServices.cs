using System.Diagnostics;
using System.Text.Json.Nodes;
using Mainstay.Cli.Commands.Pcs.Hosts;
using Mainstay.Cli.Commands.Pcs.Quorum;
using Mainstay.Hosts;

namespace Mainstay.Cli.Commands.Pcs.Cluster;

/// <summary>Starting and stopping of the cluster on this host, on named ones, or on all.</summary>
internal static class ClusterServices
{
    private static readonly TimeSpan s_joinLimit = TimeSpan.FromSeconds(5);

    /// <summary><c>cluster start [--all | NODE...] [--wait[=N]]</c>.</summary>
    public static int Start(PcsSession session, IReadOnlyList<string> nodes)
    {
        var limit = ClusterWait.Limit(session.Options["wait"] is { Length: > 0 } given ? given : "900");
        var answers = Do(session, Chosen(session, nodes), HostCall.Of("cluster_start"), "Starting Cluster...");
        if (session.Options.Has("wait")) AwaitMembership(session, Succeeded(answers), limit);

        // Those that run already need no start, nor a login for it.
        Waiting.Until(s_joinLimit, () =>
        {
            var status = answers.Exists(answer => answer.Failure?.Layer == HostLayer.Login) ? session.Peers.Local.Status() : null;
            answers.RemoveAll(answer => status?.Nodes.Any(node => node.Online && node.Name == answer.Name) == true);
            return status is null;
        });
        return Finish(answers);
    }

    /// <summary><c>cluster stop [--all | NODE...]</c>.</summary>
    public static int Stop(PcsSession session, IReadOnlyList<string> nodes)
    {
        var chosen = Chosen(session, nodes);
        if (!session.Options.Has("all") && !session.Options.Force && QuorumReport.IsLostWithout(session.Peers, chosen))
        {
            // A host's own shutdown scripts must get through.
            var loss = Report.Error(
                "stop-loses-quorum", "Stopping the node(s) will cause a loss of the quorum");
            if (chosen.All(session.Peers.IsLocal)) session.Emit(loss.AsWarning());
            else session.Overridable(loss);
        }

        return Finish(StopInOrder(session, chosen));
    }

    /// <summary><c>cluster enable [--all | NODE...]</c>.</summary>
    public static int Enable(PcsSession session, IReadOnlyList<string> nodes)
    {
        var chosen = Chosen(session, nodes);
        if (chosen.Any(session.Peers.IsLocal) && !session.Peers.Local.Ring.IsUnit)
        {
            session.Emit(Report.Warning(
                "boot-without-systemd",
                "no systemd runs the cluster here: it starts with mainstay-node, which the host's own start-up "
                + "has to run"));
        }

        return Finish(Do(session, chosen, HostCall.Of("cluster_enable"), "Cluster Enabled"));
    }

    /// <summary><c>cluster disable [--all | NODE...]</c>.</summary>
    public static int Disable(PcsSession session, IReadOnlyList<string> nodes) =>
        Finish(Do(session, Chosen(session, nodes), HostCall.Of("cluster_disable"), "Cluster Disabled"));

    /// <summary><c>--enable</c>, <c>--start</c> and <c>--wait</c> of a command that has made nodes.</summary>
    public static int EnableAndStart(PcsSession session, IReadOnlyList<string> nodes)
    {
        if (session.Options.Has("enable")) Enable(session, nodes);
        return session.Options.Has("start") ? Start(session, nodes) : 0;
    }

    /// <summary><c>cluster kill</c>: ends the daemons at once.</summary>
    public static int Kill(PcsSession session, IReadOnlyList<string> args)
    {
        var host = session.Peers.Local;
        foreach (var daemon in new[] { host.Manager, host.Qdevice, host.Ring }) daemon.Kill();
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

        var (peers, chosen) = (session.Peers, Chosen(session, []));

        // Scripts for pcs do not expect a question (spec/automation.md section 1.5).
        if (!session.IsPcs || session.Context.Terminal.IsInteractive)
        {
            Confirmation.Require(session, Message.Of(
                "destroy-confirmation",
                $"All cluster configuration and state of {PcsArguments.Quoted(chosen):nodes} will be removed for "
                + $"good"));
        }

        if (!peers.AreStrangers(chosen)) peers.Claim(chosen = peers.Reach(chosen));
        var stopped = StopInOrder(session, chosen);
        return Finish([.. stopped, .. Do(session, Succeeded(stopped), HostCall.Of("cluster_destroy"), "Successfully destroyed cluster")]);
    }

    /// <summary>All managers end before any ring does, so that resources stop under quorum.</summary>
    public static List<PeerAnswer<string>> StopInOrder(PcsSession session, IReadOnlyList<string> nodes)
    {
        var managers = Stop(nodes, "pacemaker");
        return [.. managers.Where(answer => answer.Failure is not null), .. Stop(Succeeded(managers), "corosync")];

        List<PeerAnswer<string>> Stop(IReadOnlyList<string> names, string part) =>
            Do(session, names, HostCall.Of("cluster_stop", ("component", part), ("force", "1")), $"Stopping Cluster ({part})...");
    }

    private static IReadOnlyList<string> Chosen(PcsSession session, IReadOnlyList<string> nodes) =>
        (session.Options.Has("all"), nodes.Count) switch
        {
            (true, > 0) => throw CommandFailure.Of(
                "all-with-node-list", "Cannot specify both --all and a list of nodes."),
            (true, _) => session.Paths.ReadConf()?.NodeNames is { Count: > 0 } members ? members : [session.Paths.Name],
            (_, > 0) => nodes,
            _ => [session.Paths.Name],
        };

    private static List<PeerAnswer<string>> Do(PcsSession session, IReadOnlyList<string> nodes, HostCall call, string done)
    {
        // A pcsd tells some failures with the status of success.
        var answers = Peers.Each(nodes, name => session.Peers.Call(name, call) is not """{"error":"true"}""" and var text
            ? text
            : throw new HostException(Message.Of(
                "pcsd-call-failed", $"'{call.Name:call}' has failed: the log of pcsd there says why")));
        foreach (var name in Succeeded(answers)) session.Info($"{name}: {done}");
        return answers;
    }

    private static List<string> Succeeded(List<PeerAnswer<string>> answers) =>
        [.. answers.Where(one => one.Failure is null).Select(one => one.Name)];

    private static int Finish(List<PeerAnswer<string>> answers)
    {
        Peers.Require(answers);
        return 0;
    }

    // Joined, and with each other: nodes behind a firewall each have a cluster of their own.
    private static void AwaitMembership(PcsSession session, List<string> nodes, TimeSpan limit)
    {
        if (nodes.Count == 0) return;
        session.Emit(Report.Info(
            "waiting-for-nodes", $"Waiting for node(s) to start: {PcsArguments.Quoted(nodes):nodes}..."));
        var clock = Stopwatch.StartNew();
        var late = nodes;
        Waiting.Until(limit, () =>
        {
            var states = States();
            var names = states.Select(state => state.Value.TextAt("name")).OfType<string>().Union(Running(), StringComparer.Ordinal)
                .ToList();
            late = [.. states.Where(state => !state.Value.IsTrueAt("online") || state.Value.IsTrueAt("pending")
                || (state.Value.At("sees") is { } seen && !names.TrueForAll(seen.TextsAt().Contains))).Select(state => state.Name)];
            return late.Count == 0 || session.Context.Cancellation.IsCancellationRequested;
        });
        if (late.Count > 0)
        {
            throw CommandFailure.Of(
                "nodes-did-not-join",
                $"{PcsArguments.Quoted(late):nodes} did not join the cluster in time: 'mainstay doctor' looks for "
                + $"the reason");
        }

        if (session.Paths.ReadConf() is { } cluster && nodes.TrueForAll(cluster.NodeNames.Contains))
        {
            new ClusterJoin(session, cluster, nodes).Await(limit - clock.Elapsed);
        }

        // The next command may name a new node. Where its entry cannot be written, the node has started all the same.
        Waiting.Until(s_joinLimit, () => !States().Exists(state => state.Value.IsTrueAt("awaits_entry")));
        foreach (var name in nodes) session.Emit(Report.Info("node-started", $"{name:node}: Cluster started"));

        List<PeerAnswer<JsonNode?>> States() => Peers.Each(nodes, name => session.Peers.Ask(name, HostCall.Of("pacemaker_node_status")));

        IEnumerable<string> Running() =>
            session.Peers.Local.Status() is { } own && session.Paths.ReadConf() is { } conf && nodes.TrueForAll(conf.NodeNames.Contains)
                ? [own.Node]
                : [];
    }
}
