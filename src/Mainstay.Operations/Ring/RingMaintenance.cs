using Mainstay.Operations.Cluster;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Quorum;

namespace Mainstay.Operations.Ring;

/// <summary>Changes the ring's options, name and key, and spreads its files.</summary>
public sealed class RingMaintenance(HostSession session)
{
    /// <summary>Changes options of the groups totem, transport, compression and crypto.</summary>
    public void Update(params (string Group, Dictionary<string, string> Options)[] groups)
    {
        var change = new RingChange(session);
        SetupOptions.Update(change.Conf, change.Conf.Require("totem"), groups);
        if (groups.SelectMany(group => group.Options.Keys).Any(name => name is "ip_version" or "netmtu"))
        {
            change.RequireStopped(Message.Of("setting-ip-version-and-mtu", "ip_version and netmtu"));
        }

        change.Commit();
    }

    /// <summary>Changes how votes are counted.</summary>
    public void UpdateQuorum(Dictionary<string, string> options)
    {
        var change = new RingChange(session);
        var quorum = change.Conf.Require("quorum");
        SetupOptions.Update(change.Conf, quorum, ("quorum", options));
        if (change.Conf.Device is not null && QuorumDeviceSetup.Incompatible.Any(name => quorum[name] is not (null or "0")))
        {
            throw CommandFailure.Of(
                "quorum-options-with-device",
                $"Quorum options {OptionNames.Quoted(QuorumDeviceSetup.Incompatible):options} cannot be used together "
                + $"with a quorum device");
        }

        // Nodes that count votes by different rules could both go on after a split.
        if (change.Conf.Nodes.Count > 1)
        {
            change.RequireStopped(Message.Of("setting-quorum-options", "The quorum options"));
        }

        change.SetTwoNode();
        change.GuardFencing();
        change.Commit();
    }

    /// <summary>Gives the cluster a new identity.</summary>
    public void GenerateUuid()
    {
        var change = new RingChange(session);
        if (change.Conf.Require("totem")["cluster_uuid"] is not null)
        {
            session.Overridable(Report.Error("cluster-uuid-is-set", "Cluster UUID has already been set"));
        }

        change.Conf.Require("totem").Set("cluster_uuid", ClusterCreation.NewUuid());
        change.Commit();
    }

    /// <summary>Renames the stopped cluster.</summary>
    public void Rename(string name)
    {
        if (name.Length is 0 or > 256)
        {
            throw CommandFailure.Of("cluster-name-length", "The name of the cluster must have 1 to 256 characters");
        }

        var change = RingChange.OfCluster(session);
        if (change.Conf.Device is not null)
        {
            session.Overridable(Report.Error(
                "rename-with-quorum-device",
                "the quorum device's certificate has the old name: remove the device first, and add it again"));
        }

        change.RequireStopped(Message.Of("setting-cluster-name", "The name"));
        change.Conf.Require("totem").Set("cluster_name", name);
        change.Commit();
        session.Emit(Report.Warning(
            "rename-needs-attribute",
            $"the status and rules still use the old name: after you start the cluster, "
            + $"run 'crm_attribute -n cluster-name -v {ShellScript.Quote(name):name}'"));
    }

    /// <summary>Returns the text of a node's corosync.conf.</summary>
    public string ReadFileOf(string node) => Peers.One(node, host => session.Peers.Call(host, "get_corosync_conf"));

    /// <summary>Replaces the ring's key on all nodes. The ring stands still meanwhile.</summary>
    public void ChangeKey(byte[] key)
    {
        var change = RingChange.OfCluster(session);
        var peers = session.Peers;
        if (!RingFingerprints.UsesKeyFile(change.Conf, session.Paths))
        {
            throw CommandFailure.Of(
                "ring-key-elsewhere",
                $"corosync.conf names another key than {session.Paths.RingKey:file}: change that one on all nodes, "
                + $"then 'cluster reload corosync'");
        }

        var old = HostFile.Read(session.Paths.RingKey) ?? key;
        change.Replace("The key", name => peers.Put(name, "corosync_authkey", key), name => peers.Put(name, "corosync_authkey", old));
    }

    /// <summary>Gives all members this host's corosync.conf, with the keys that belong to it.</summary>
    public void Sync()
    {
        session.RefuseDuringRoutine();
        var members = session.Peers.Reach(session.Peers.Members);
        session.Peers.Claim(members);

        // A file that cannot be sent is refused before any key is.
        RingChange.OwnText(session);
        if (members.Count > 1) session.Peers.Introduce(session.Peers.Members, members);
        session.Peers.ShareFiles(members);
        RingChange.SendOwn(session, members);
        foreach (var name in members) session.Emit(Report.Info("host-succeeded", $"{name:host}: Succeeded"));
    }

    /// <summary>Makes all running nodes read their files again.</summary>
    public void Reload()
    {
        session.RefuseDuringRoutine();
        if (RingChange.Reload(session.Peers, [session.Paths.Name]).Count == 0)
        {
            throw CommandFailure.Of("cluster-not-running-here", "the cluster is not running on this node");
        }

        ReloadOtherRings();
        session.Emit(Report.Info("ring-reloaded", "Corosync reloaded"));
    }

    // A daemon that still runs with an earlier key is outside this host's ring, and so has missed the reload.
    private void ReloadOtherRings()
    {
        var peers = session.Peers;
        if (Peers.Try(session.Paths.Name, name => QuorumReport.Ask(peers, name)).Value is not { } own) return;
        var absent = peers.Members.Except(own.Votes.Keys, StringComparer.Ordinal).ToList();
        var outside = OutsideMember.Find(session.Context, absent, session.Options.RequestTimeout);
        if (outside.Count == 0) return;
        var nodes = outside.ConvertAll(member => member.Node);
        RingChange.Reload(peers, nodes);

        // If the settings were equal before, something else keeps the rings apart, and no reload can be expected to end that.
        var mismatched = outside.Where(member => member.Mismatch is not null).Select(member => member.Node).ToList();
        if (mismatched.Count == 0) return;
        var hasMerged = session.Context.Waiter.Until(ClusterJoin.MergeTime(session.ReadRing()) * 2, () =>
            Peers.Try(session.Paths.Name, name => QuorumReport.Ask(peers, name)).Value is { } ring
            && mismatched.TrueForAll(ring.Votes.ContainsKey));
        if (hasMerged) return;
        session.Emit(Report.Warning(
            "ring-reloaded-still-apart",
            $"{OptionNames.Quoted(mismatched):nodes} did not join the ring of this node: 'mainstay doctor' looks for the reason"));
    }
}
