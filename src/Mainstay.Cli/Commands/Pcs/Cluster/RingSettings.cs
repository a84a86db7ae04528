using Mainstay.Cli.Text.Status;
using Mainstay.Hosts;
using Mainstay.Operations.Failover;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Ring;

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
        var options = Array.ConvertAll(s_groups, name => (name, PcsArguments.Pairs(PcsArguments.Single(groups, name) ?? [])));
        new RingMaintenance(session.Hosts).Update(options);
        return 0;
    }

    /// <summary><c>cluster failover-goal [TIME | default]</c>.</summary>
    public static int Failover(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count > 1) throw new UsageFailure();
        session.RequireLive();
        var goal = new FailoverGoal(session.Context, session.Hosts);
        if (args is ["default"])
        {
            goal.Reset();
            return 0;
        }

        var estimate = args is [var time] ? goal.Set(FailoverGoal.Parse(time)) : goal.Show();
        return session.Print(FailoverText.Lines(estimate));
    }

    /// <summary><c>cluster config uuid generate</c>.</summary>
    public static int GenerateUuid(PcsSession session, IReadOnlyList<string> args)
    {
        new RingMaintenance(session.Hosts).GenerateUuid();
        return 0;
    }

    /// <summary><c>cluster rename NAME</c>.</summary>
    public static int Rename(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var name]) throw new UsageFailure();
        new RingMaintenance(session.Hosts).Rename(name);
        return 0;
    }

    /// <summary><c>cluster authkey corosync [FILE]</c>: the ring stands meanwhile.</summary>
    public static int ChangeKey(PcsSession session, IReadOnlyList<string> args)
    {
        var key = args switch
        {
            [] => PeerFiles.NewKey(),
            [var file] => HostFile.ReadSmall(file, sizeMax: 4096),
            _ => throw new UsageFailure(),
        };
        if (key is not { Length: >= 128 })
        {
            throw CommandFailure.Of("ring-key-size", $"'{args[0]:file}' has to be a file of 128 to 4096 bytes");
        }

        new RingMaintenance(session.Hosts).ChangeKey(key);
        return 0;
    }

    /// <summary><c>cluster sync</c>.</summary>
    public static int Sync(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not ([] or ["corosync"])) throw new UsageFailure();
        new RingMaintenance(session.Hosts).Sync();
        return 0;
    }

    /// <summary><c>cluster reload corosync</c>.</summary>
    public static int Reload(PcsSession session, IReadOnlyList<string> args)
    {
        new RingMaintenance(session.Hosts).Reload();
        return 0;
    }

    /// <summary><c>cluster uidgid [add|delete [uid=U] [gid=G]]</c>: who else may use this host's ring.</summary>
    public static int Identities(PcsSession session, IReadOnlyList<string> args)
    {
        var folder = session.Paths.BesideConf("uidgid.d");
        var present = (Directory.Exists(folder) ? Directory.GetFiles(folder) : []).Order(StringComparer.Ordinal)
            .Select(file => (File: file, Words: Words(CorosyncConf.Parse(HostFile.ReadText(file) + "\n").Require("uidgid")))).ToList();
        if (args.Count == 0)
        {
            var lines = present.Select(identity => "UID/GID: " + identity.Words);
            return session.Print(lines.DefaultIfEmpty("No uidgids configured"));
        }

        if (args is not ["add" or "delete" or "remove", _, ..]) throw new UsageFailure();
        session.Hosts.RefuseDuringRoutine();
        var conf = CorosyncConf.CreateEmpty();
        var options = PcsArguments.Pairs(args.Skip(1));
        PcsArguments.CheckNames(options.Keys, ["gid", "uid"], "");
        var entry = conf.Add("uidgid");
        foreach (var (name, value) in options) entry.Set(name, value);
        var same = present.FindAll(identity => identity.Words == Words(entry));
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

        same.ForEach(identity => HostFile.Delete(identity.File));
        return 0;

        static string Words(CorosyncConf section) => $"uid={section["uid"]} gid={section["gid"]}";
    }
}
