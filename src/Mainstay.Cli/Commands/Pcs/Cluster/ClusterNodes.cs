using System.Xml.Linq;
using Mainstay.Cli.Cluster.Editing;
using Mainstay.Cli.Commands.Pcs.Hosts;
using Mainstay.Cli.Commands.Pcs.Quorum;
using Mainstay.Cli.Commands.Pcs.Sites;
using Mainstay.Cli.Commands.Pcs.Stonith;
using Mainstay.Cli.Text;
using Mainstay.Hosts;

namespace Mainstay.Cli.Commands.Pcs.Cluster;

/// <summary><c>cluster node ...</c>: members come, go and are renamed while services run (spec/pcsd-protocol.md section 3.4).</summary>
internal static class ClusterNodes
{
    /// <summary><c>cluster node add NODE [addr=A]... [watchdog=P] [device=P]...</c>.</summary>
    public static int Add(PcsSession session, IReadOnlyList<string> args)
    {
        var change = args.Count > 0 ? RingChange.OfCluster(session) : throw new UsageFailure();
        Enlist(session, change, change.Conf, args);
        change.SetTwoNode();
        FencingGuard.WarnOfRing(session, change);
        if (QuorumReport.IsLostUnder(session.Peers, change.Members, change.Conf))
        {
            session.Overridable(Report.Error(
                "node-addition-loses-quorum",
                $"Until {args[0]:node} has joined, the nodes that run would be too few for the quorum, and stop "
                + $"their services: start or remove the nodes that are off first"));
        }

        Equip(session, [args[0]], () =>
        {
            SbdCommands.Extend(session, args[0], PcsArguments.PairList(args.Skip(1)));
            session.Peers.Introduce([args[0]], change.Members);
            change.Members.Add(args[0]);
            change.Commit();
        });
        SbdCommands.CheckNewNode(session, args[0]);
        return ClusterServices.EnableAndStart(session, [args[0]]);
    }

    /// <summary><c>cluster node add-outside MEMBER NODE ...</c>: the member does it.</summary>
    public static int AddFromOutside(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count < 2) throw new UsageFailure();
        session.Peers.Introduce([args[1]], [args[0]]);
        return CommandRelay.Run(session, session.Peers.Entry(args[0]), ["cluster", "node", "add", .. args.Skip(1)]);
    }

    /// <summary><c>cluster node delete NODE...</c>.</summary>
    public static int Remove(PcsSession session, IReadOnlyList<string> names) =>
        Remove(session, names, isReplaced: false);

    private static int Remove(PcsSession session, IReadOnlyList<string> names, bool isReplaced)
    {
        var (change, peers) = (names.Count > 0 ? RingChange.OfCluster(session) : throw new UsageFailure(), session.Peers);
        string[] tieBreakers = [change.Conf.Device?.Find("net")?["tie_breaker"]
            ?? "", .. change.Conf.Find("quorum")?["auto_tie_breaker_node"]?.Split(' ') ?? []];
        foreach (var node in names.Select(name => Find(change.Conf, name)).ToList())
        {
            if (tieBreakers.Contains(node["nodeid"]))
            {
                throw CommandFailure.Of(
                    "node-is-tie-breaker", $"Node '{node.NodeName:node}' is the tie breaker: choose another one first");
            }

            change.Conf.Require("nodelist").Sections.Remove(node);
        }

        if (change.Conf.Nodes.Count == 0)
        {
            throw CommandFailure.Of(
                "node-is-last", "No nodes would be left in the cluster: use 'cluster destroy --all'");
        }

        change.SetTwoNode();
        if (!isReplaced) FencingGuard.CheckRing(session, change);
        var leaving = change.Members.FindAll(names.Contains);
        RequireSafelyDown(session, names.Except(leaving, StringComparer.Ordinal));
        if (QuorumReport.IsLostWithout(peers, leaving))
        {
            session.Overridable(Report.Error(
                "node-removal-loses-quorum", "Removing the node(s) will cause a loss of the quorum"));
        }

        // Until the others have the new list, a leaving node is only stopped: the command can be repeated, or the node started again.
        Peers.Require(ClusterServices.StopInOrder(session, leaving));
        change.Members.RemoveAll(names.Contains);
        change.Commit();
        Peers.All(leaving, name => peers.Call(name, "cluster_destroy"));
        Forget(session, change.Members, names);
        peers.Tell(leaving.Where(name => !peers.IsLocal(name)), PeerFiles.KnownHostsChange([], change.Conf.NodeNames));
        foreach (var name in names.Except(leaving, StringComparer.Ordinal))
        {
            session.Emit(Report.Warning(
                "removed-node-keeps-files", $"{name:node} still has the cluster's files: run 'cluster destroy' there"));
        }

        return 0;
    }

    /// <summary>
    /// <c>cluster node replace OLD NEW [addr=A]...</c>: the new host takes the old one's place in constraints and fencing.
    /// </summary>
    public static int Replace(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var old, var name, ..] || PcsArguments.IsPair(name)) throw new UsageFailure();
        if (session.Peers.IsLocal(old))
        {
            throw CommandFailure.Of("replaced-node-is-local", "run the command on a node that stays");
        }

        var (change, trial) = (RingChange.OfCluster(session), ClusterConfig.Read(session));
        trial.Require("nodelist").Sections.Remove(Find(trial, old));
        change.Members.Remove(old);
        Enlist(session, change, trial, [.. args.Skip(1)]);
        var settings = CibTree.Nodes(session.Cib).Where(node => node.Text("uname") == old).Elements().SelectMany(NvSetEditor.Pairs)
            .ToList();
        if (settings.Count > 0)
        {
            session.Emit(Report.Warning(
                "replaced-node-takes-attributes",
                $"attributes and capacities go with the old node: {ShellScript.Pairs(settings):attributes}"));
        }

        Remove(session, [old], isReplaced: true);
        session.Emit(Report.Info(
            "replaced-node-removed",
            $"{old:node} has been removed. If what follows fails, go on with 'cluster node rename-cib' and "
            + $"'cluster node add'"));
        if (old != name) NodeRenaming.InFreshCib(session, old, name);
        session.Emit(Report.Warning(
            "replaced-node-fence-devices",
            $"fence devices keep their addresses and plugs: check that they switch {name:node}"));
        return Add(session, [.. args.Skip(1)]);
    }

    /// <summary><c>cluster node rename OLD NEW</c>: both halves; the node's services move away meanwhile.</summary>
    public static int Rename(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var old, var name]) throw new UsageFailure();
        if (session.Peers.IsLocal(old))
        {
            throw CommandFailure.Of(
                "renamed-node-is-local", "run the command on another node: this one has to stop for it");
        }

        var change = Renamed(session, old, name);
        session.Node(old);
        var wasRunning = RingChange.Running(session.Peers, change.Members).Contains(old);
        if (wasRunning) ClusterServices.Stop(session, [old]);
        CommitName(session, change, old, name);
        NodeRenaming.InFreshCib(session, old, name);
        return wasRunning ? ClusterServices.Start(session, [name]) : 0;
    }

    /// <summary><c>cluster node rename-corosync OLD NEW</c>.</summary>
    public static int RenameInRing(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var old, var name]) throw new UsageFailure();
        var change = Renamed(session, old, name);
        if (RingChange.Running(session.Peers, change.Members).Contains(old))
        {
            throw CommandFailure.Of(
                "renamed-node-is-running", $"{old:node} is running: use 'cluster stop {old:_}' first");
        }

        return CommitName(session, change, old, name);
    }

    /// <summary><c>cluster node clear NODE</c>: a node that is in no corosync.conf any more leaves the status.</summary>
    public static int Clear(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var name]) throw new UsageFailure();
        session.RequireLive();
        if (session.Peers.Members.Contains(name, StringComparer.Ordinal))
        {
            session.Overridable(Report.Error(
                "cleared-node-is-member", $"node '{name:node}' is still in the cluster: use 'cluster node remove'"));
        }

        if (CibTree.Nodes(session.Cib).Any(node => node.Text("uname") == name)) Forget(session, [session.Paths.Name], args);
        return 0;
    }

    /// <summary>Gives free hosts all that a member has, then makes them members; after a failure they are free again.</summary>
    public static void Equip(PcsSession session, List<string> hosts, Action admit)
    {
        Peers.AllOrNothing(hosts, Send, name => ClusterSetup.Clear(session, name), Message.Of(
            "remedy-destroy-cluster", "run 'cluster destroy' there"));

        void Send()
        {
            Peers.All(hosts, name => ClusterSetup.Clear(session, name));
            session.Peers.Introduce([.. session.Peers.Members, .. hosts], hosts);
            session.Peers.ShareFiles(hosts);
            QuorumDevice.ShareCertificate(session, hosts);
            BoothCommands.ShareAll(session, hosts);
            admit();
        }
    }

    /// <summary>A node's section.</summary>
    public static CorosyncConf Find(CorosyncConf conf, string name) => conf.Nodes.FirstOrDefault(node => node.NodeName == name)
        ?? throw CommandFailure.Of(
            "ring-node-not-found",
            $"Node '{name:id}' does not appear to exist in "
            + $"configuration{Suggestion.ForNode(name, conf.NodeNames):hint}",
            ReportCategory.NotFound);

    /// <summary>Puts a new node into a configuration, and checks its host.</summary>
    private static void Enlist(PcsSession session, RingChange change, CorosyncConf conf, IReadOnlyList<string> args)
    {
        var (name, pairs, links) = (args[0], PcsArguments.PairList(args.Skip(1)), ClusterLinks.Numbers(conf));
        PcsArguments.CheckNames(pairs.Select(pair => pair.Key), ["addr", "device", "watchdog"], "node ");
        if (conf.NodeNames.Contains(name, StringComparer.Ordinal))
        {
            throw CommandFailure.Of(
                "node-name-in-ring",
                $"Node name '{name:node}' is already used; for a host installed anew: 'cluster node replace "
                + $"{name:_} {name:_}'");
        }

        var addresses = pairs.Where(pair => pair.Key == "addr").Select(pair => pair.Value)
            .DefaultIfEmpty(session.Peers.Known.Find(name)?.Address ?? name).ToList();
        if (addresses.Count != links.Count)
        {
            throw CommandFailure.Of(
                "node-address-count", $"the cluster has {links.Count:links} link(s): give one 'addr=' for each");
        }

        var id = Enumerable.Range(1, int.MaxValue).First(number => conf.Nodes.All(other => other["nodeid"] != $"{number}"));
        var node = conf.Require("nodelist").Add("node");
        foreach (var (link, address) in links.Zip(addresses)) node.Set($"ring{link}_addr", address);
        node.Keys.AddRange([new("name", name), new("nodeid", $"{id}")]);
        ClusterLinks.CheckUnique(conf);
        session.Peers.Claim([.. change.Members, name]);
        var checkup = new Checkup(session, conf, [.. change.Members, name]);
        checkup.CheckLinks();
        checkup.Reports.FindAll(host => host.Name == name && !host.IsFree && (host.HasState || host.Conf != conf.Print()))
            .ForEach(checkup.AddLeftOver);
        checkup.StopIfAny();
    }

    // Forgetting a node that may still run services would start them a second time.
    private static void RequireSafelyDown(PcsSession session, IEnumerable<string> names)
    {
        foreach (var node in session.Peers.Local.Status()?.Nodes
            .Where(node => node.Unclean && names.Contains(node.Name, StringComparer.Ordinal)) ?? [])
        {
            session.Overridable(Report.Error(
                "lost-node-not-fenced",
                $"{node.Name:node} was lost and has not been fenced: make sure that it is off, then 'stonith "
                + $"confirm {node.Name:_}'"));
        }
    }

    private static void Forget(PcsSession session, List<string> members, IReadOnlyList<string> names)
    {
        foreach (var member in members)
        {
            var answer = session.Peers.Ask(member, HostCall.Of("remove_nodes_from_cib", Json.Object(("node_list", names.ToJson()))));
            if (answer.TextAt("code") != "success")
            {
                throw CommandFailure.Of(
                    "node-not-cleared",
                    $"{member:member}: {answer.TextAt("message"):reason}; 'cluster node clear' tries again");
            }
        }
    }

    private static RingChange Renamed(PcsSession session, string old, string name)
    {
        var change = RingChange.OfCluster(session);
        if (name.Length == 0 || change.Conf.NodeNames.Contains(name, StringComparer.Ordinal))
        {
            throw CommandFailure.Of("node-name-unusable", $"Node name '{name:node}' is empty or already used");
        }

        Find(change.Conf, old).Set("name", name);
        change.Conf.Print();
        return change;
    }

    private static int CommitName(PcsSession session, RingChange change, string old, string name)
    {
        var entry = session.Peers.Known.Find(old);
        if (entry is not null) session.Peers.Tell(change.Members, PeerFiles.KnownHostsChange([entry with { Name = name }], []));
        return change.Commit();
    }
}
