using Mainstay.Cli.Cluster.Editing;
using Mainstay.Cli.Commands.Pcs.Hosts;
using Mainstay.Cli.Text;
using Mainstay.Hosts;

namespace Mainstay.Cli.Commands.Pcs.Cluster;

/// <summary>Commands that change the ring's options, name and key, and that spread its files.</summary>
internal static class RingSettings
{
    private static readonly string[] s_groups = ["totem", "transport", "compression", "crypto"];

    /// <summary><c>cluster config update</c>.</summary>
    public static int Update(PcsSession session, IReadOnlyList<string> args)
    {
        var groups = PcsArguments.Groups(args, s_groups);
        if (groups[0].Words.Count > 0) throw new UsageFailure();
        var change = new RingChange(session);
        SetupOptions.Update(
            change.Conf, change.Conf.Require("totem"), [.. s_groups.Select(name => (name, PcsArguments.Single(groups, name) ?? []))]);
        if (args.Any(word => word.Split('=')[0] is "ip_version" or "netmtu"))
        {
            change.RequireStopped(Message.Of("setting-ip-version-and-mtu", "ip_version and netmtu"));
        }

        return change.Commit();
    }

    /// <summary><c>cluster config uuid generate</c>.</summary>
    public static int GenerateUuid(PcsSession session, IReadOnlyList<string> args)
    {
        var change = new RingChange(session);
        if (change.Conf.Require("totem")["cluster_uuid"] is not null)
        {
            session.Overridable(Report.Error("cluster-uuid-is-set", "Cluster UUID has already been set"));
        }

        change.Conf.Require("totem").Set("cluster_uuid", ClusterSetup.NewUuid(session));
        return change.Commit();
    }

    /// <summary><c>cluster rename NAME</c>.</summary>
    public static int Rename(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var name]) throw new UsageFailure();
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
            $"status and rules know the old name until, after the start, 'crm_attribute -n cluster-name -v "
            + $"{ShellScript.Quote(name):name}' is run"));
        return 0;
    }

    /// <summary><c>cluster authkey corosync [FILE]</c>: the ring stands meanwhile.</summary>
    public static int ChangeKey(PcsSession session, IReadOnlyList<string> args)
    {
        var key = args switch { [] => PeerFiles.NewKey(), [var file] => HostFile.Read(file), _ => throw new UsageFailure() };
        if (key is not { Length: >= 128 and <= 4096 })
        {
            throw CommandFailure.Of("ring-key-size", $"'{args[0]:file}' has to be a file of 128 to 4096 bytes");
        }

        var (change, peers) = (RingChange.OfCluster(session), session.Peers);
        var totem = change.Conf.Require("totem");
        if (totem["key"] is not null || (totem["keyfile"] ?? session.Paths.RingKey) != session.Paths.RingKey)
        {
            throw CommandFailure.Of(
                "ring-key-elsewhere",
                $"corosync.conf names another key than {session.Paths.RingKey:file}: change that one on all nodes, "
                + $"then 'cluster reload corosync'");
        }

        var old = HostFile.Read(session.Paths.RingKey) ?? key;
        change.Replace("The key", name => peers.Put(name, "corosync_authkey", key), name => peers.Put(name, "corosync_authkey", old));
        return 0;
    }

    /// <summary><c>cluster sync</c>: this host's corosync.conf, with the keys that belong to it.</summary>
    public static int Sync(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not ([] or ["corosync"])) throw new UsageFailure();
        var members = session.Peers.Reach(session.Peers.Members);
        session.Peers.Claim(members);
        if (members.Count > 1) session.Peers.Introduce(session.Peers.Members, members);
        session.Peers.ShareFiles(members);
        RingChange.SendOwn(session, members);
        foreach (var name in members) session.Emit(Report.Info("host-succeeded", $"{name:host}: Succeeded"));
        return 0;
    }

    /// <summary><c>cluster reload corosync</c>.</summary>
    public static int Reload(PcsSession session, IReadOnlyList<string> args)
    {
        if (!RingChange.Reload(session.Peers, [session.Paths.Name]))
        {
            throw CommandFailure.Of("cluster-not-running-here", "the cluster is not running on this node");
        }

        session.Emit(Report.Info("ring-reloaded", "Corosync reloaded"));
        return 0;
    }

    /// <summary><c>cluster uidgid [add|delete [uid=U] [gid=G]]</c>: who else may use this host's ring.</summary>
    public static int Identities(PcsSession session, IReadOnlyList<string> args)
    {
        var folder = session.Paths.BesideConf("uidgid.d");
        var present = (Directory.Exists(folder) ? Directory.GetFiles(folder) : []).Order(StringComparer.Ordinal)
            .Select(file => (File: file, Words: Words(CorosyncConf.Parse(HostFile.ReadText(file) + "\n").Require("uidgid")))).ToList();
        if (args.Count == 0) return session.Print(present.Select(one => "UID/GID: " + one.Words).DefaultIfEmpty("No uidgids configured"));
        if (args is not ["add" or "delete" or "remove", _, ..]) throw new UsageFailure();
        var (conf, options) = (CorosyncConf.CreateEmpty(), PcsArguments.Pairs(args.Skip(1)));
        PcsArguments.CheckNames(options.Keys, ["gid", "uid"], "");
        var entry = conf.Add("uidgid");
        foreach (var (name, value) in options) entry.Set(name, value);
        var same = present.FindAll(one => one.Words == Words(entry));
        if (same.Count > 0 == (args[0] == "add"))
        {
            throw same.Count > 0
                ? CommandFailure.Of("uidgid-present", $"{Words(entry):entry} is already in {folder:folder}")
                : CommandFailure.Of("uidgid-absent", $"{Words(entry):entry} is not in {folder:folder}");
        }

        if (args[0] == "add")
        {
            RingChange.WriteFile(Path.Combine(folder, CibTree.CleanId($"pcs-uidgid-{entry["uid"]}-{entry["gid"]}")), conf);
        }

        same.ForEach(one => HostFile.Delete(one.File));
        return 0;

        static string Words(CorosyncConf section) => $"uid={section["uid"]} gid={section["gid"]}";
    }
}
