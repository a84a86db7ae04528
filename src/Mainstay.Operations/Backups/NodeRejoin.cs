using System.Globalization;
using System.Xml.Linq;
using Mainstay.Client;
using Mainstay.Hosts.Calls;
using Mainstay.Operations.Cluster;
using Mainstay.Operations.Fencing;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Operations.Quorum;
using Mainstay.Operations.Records;
using Mainstay.Operations.Ring;

namespace Mainstay.Operations.Backups;

/// <summary>
/// Brings a reinstalled host back with the files of this node. The node never leaves corosync.conf, so the votes, its
/// id and its attributes stay as they are.
/// </summary>
public sealed class NodeRejoin(OperationContext context, HostSession session, string node)
{
    private readonly HostImages _hosts = new(session);
    private readonly CibLiveSource _cluster = new(context, user: null);
    private readonly RepeatableSteps _steps = new(session, Message.Of(
        "rejoin-unfinished", $"The return of {node:node} is unfinished. Run the same command again to continue"));

    /// <summary>Takes the steps that the host still needs.</summary>
    /// <param name="included">Further files and folders to copy from this node.</param>
    /// <param name="limit">How long each wait may take.</param>
    public void Run(IReadOnlyList<string> included, TimeSpan limit)
    {
        var peers = session.Peers;
        if (peers.IsLocal(node) || peers.Local.Status() is not { } status)
        {
            throw CommandFailure.Of(
                "rejoin-needs-running-node",
                $"run the command on a node other than {node:node} on which the cluster runs. If no node has kept "
                + $"the cluster, use 'mainstay backup restore'");
        }

        RingChange.FindNode(session.ReadRing(), node);
        List<string> pair = [status.Node, node];
        session.Emit(Report.Info("restore-checking", $"Checking {Message.Join(ListStyle.And, pair):nodes}"));
        peers.Claim(pair);
        var cib = _cluster.Read();
        var image = _hosts.Collect([status.Node], cib, included)[0].For(node);
        foreach (var warning in BackupGaps.OfOwnFolders(cib, image)) session.Emit(warning);
        var ring = image.ReadRing();
        var checkup = new Checkup(session, ring, pair);
        var host = checkup.Reports.Find(report => report.Name == node);
        if (host is not null) CheckHost(host, ring, checkup);
        if (host is { IsRunning: false }) CheckCluster(status, checkup);
        checkup.CheckLinks();
        _hosts.Check([image], checkup);
        checkup.StopIfAny();

        // A node that is online has been probed, so its units belong to the cluster.
        if (!status.Nodes.Any(member => member.Name == node && member.Online)) new SecondCopies(session, node).End(peers.Members);
        TryRemoveProof();
        _steps.Take(Message.Of("restore-step-introduce", "Authorizing the hosts with each other"), Introduce);
        if (host!.HasState)
        {
            session.Emit(Report.Info(
                "rejoin-has-files", $"{node:node} already has the cluster's files, and keeps them"));
        }
        else
        {
            _hosts.Write([image], cib: null, _steps);
        }

        _steps.Take(
            Message.Of("rejoin-step-ring", $"Waiting for {node:node} in the ring"), () => JoinRing(ring, limit));
        _steps.Take(Message.Of("restore-step-start", "Starting the cluster"), () => Start(limit));
        _hosts.Enable([image], _steps);
        new SbdSetup(session).CheckNewNode(node);
        FinalHealthCheck.Run(context, session, limit);
        session.Emit(Report.Info(
            "rejoin-done", $"{node:node} is back. Prove that it can be fenced with 'mainstay drill {node:_}'."));
    }

    private void CheckHost(HostReport host, CorosyncConf ring, Checkup checkup)
    {
        if (host.IsFree) return;
        if (host.Conf is null || CorosyncConf.Parse(host.Conf).ClusterName != ring.ClusterName)
        {
            checkup.AddLeftOver(host, isOverridable: false);
        }
        else if (host.HasState && host.Conf != ring.Print())
        {
            var problem = Message.Of(
                "rejoin-not-reinstalled",
                "it is not freshly installed, and has another corosync.conf: run 'cluster sync' if it only missed "
                + "a change, or else 'cluster destroy' there");
            checkup.Add(node, "configuration", problem, isOverridable: false);
        }
    }

    private void CheckCluster(ManagerStatus status, Checkup checkup)
    {
        if (IsInRing())
        {
            var problem = Message.Of(
                "rejoin-old-host-alive", "another host is still in the ring under this name: switch it off first");
            checkup.Add(node, "old cluster", problem, isOverridable: false);
        }
        else if (status.HaveQuorum && status.Nodes.Any(member => member.Name == node && member.Unclean))
        {
            checkup.Add(node, "fencing", Message.Of(
                "rejoin-not-fenced",
                $"the cluster still has to fence it: make sure that the old installation is off, then run 'stonith "
                + $"confirm {node:node}'"));
        }

        // An empty node would give the quorum to nodes that may have missed the latest changes.
        var online = status.Nodes.Where(member => member.Online).Select(member => member.Name);
        var absent = session.Peers.Members.Except(online.Append(node), StringComparer.Ordinal).ToList();
        if (status.HaveQuorum) return;
        if (absent.Count == 0)
        {
            // Only the lost disk could have had later changes, so a refusal would save nothing.
            session.Emit(Report.Warning(
                "rejoin-gives-quorum",
                $"{status.Node:source} has no quorum, and may have missed the last changes on {node:node}. The "
                + $"services can start with its configuration as soon as {node:node} joins: check it with "
                + $"'mainstay config'"));
            return;
        }

        checkup.Add(status.Node, "quorum", Message.Of(
            "rejoin-without-quorum",
            $"it has no quorum, and {OptionNames.Quoted(absent):nodes} may have a later configuration: start the "
            + $"cluster there first"));
    }

    private void Introduce()
    {
        var peers = session.Peers;
        peers.Introduce(peers.MembersAndRemoteNodes(), [node]);
        var call = PeerFiles.KnownHostsChange([peers.Entry(node)], []);
        foreach (var answer in Peers.Each(peers.Members, member => peers.Call(member, call)))
        {
            if (answer.Problem is not { } problem) continue;
            session.Emit(Report.Warning("hosts-not-passed-on", $"not passed on to {problem:problem}"));
        }
    }

    private bool IsInRing() => QuorumReport.Ask(session.Peers, session.Paths.Name)?.Votes.ContainsKey(node) == true;

    // The ring goes first. Behind a firewall, an empty manager could otherwise begin a cluster of its own.
    private void JoinRing(CorosyncConf ring, TimeSpan limit)
    {
        var peers = session.Peers;
        peers.Tell([node], OwnCalls.StartRing.With(NoData.Value).Call);
        var patience = 3 * ClusterJoin.MergeTime(ring);
        var timeout = limit < patience ? limit : patience;
        session.Context.Waiter.Until(timeout, IsInRing);
        if (IsInRing()) return;

        // A manager that ran before this command may have services, so it is left alone.
        var state = Peers.One(node, name => peers.Ask(name, HostCall.Of("check_host")));
        if (!state.IsTrueAt("services", "pacemaker", "running")) peers.Tell([node], HostCall.Of("cluster_stop"));
        throw CommandFailure.Of(
            "rejoin-ring-apart",
            $"{node:node} did not reach the ring: open UDP 5405 and up in its firewall, and run 'mainstay doctor'");
    }

    private void Start(TimeSpan limit)
    {
        new ClusterDaemons(session).Start([node], limit);

        // A cluster that needed this node for its quorum accepts the change only now.
        RemoveProof();
    }

    // The host may join although the command ends early, so the proof goes before the host is changed.
    private void TryRemoveProof()
    {
        try
        {
            RemoveProof();
        }
        catch (CommandFailure failure)
        {
            session.Emit(Report.Warning(
                "rejoin-proof-stays",
                $"the old proof that {node:node} can be fenced stays until the node has joined. If this command ends "
                + $"early, run it again. The cluster has answered: {failure.Reason:reason}"));
        }
    }

    // The fence device may still point at the old machine, so no earlier drill or fencing proves anything now.
    private void RemoveProof() => _cluster.Edit(draft =>
    {
        ReservedRecords.Proofs(CibTree.Nodes(draft).Where(entry => entry.Text("uname") == node)).Remove();
        var now = session.Context.Clock.GetUtcNow().ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture);
        RoutineEdits.SetAttribute(draft, node, ReservedRecords.ReinstalledAttribute, now);
    });
}
