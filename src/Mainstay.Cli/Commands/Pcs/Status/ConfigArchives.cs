using System.Text;
using Mainstay.Cli.Cluster.Editing;
using Mainstay.Cli.Commands.Pcs.Cluster;
using Mainstay.Cli.Commands.Pcs.Hosts;
using Mainstay.Hosts;

namespace Mainstay.Cli.Commands.Pcs.Status;

/// <summary><c>config backup</c>, <c>config restore</c> and <c>cluster report</c>.</summary>
internal static class ConfigArchives
{
    private const string Suffix = ".tar.bz2";
    private static readonly string[] s_secretNames = ["pass", "secret", "token", "key", "community", "credential"];

    /// <summary><c>config backup [FILE]</c>; to standard output without a name.</summary>
    public static int Backup(PcsSession session, IReadOnlyList<string> args)
    {
        session.RefuseFileOption();
        if (args is [var file]) return Save(session, file, "force", ConfigurationBackup.Create(session.Paths));
        if (args.Count > 0 || session.Context.Terminal.IsInteractive || session.Out is not StreamWriter output)
        {
            throw new UsageFailure("name a file, or use a pipe");
        }

        output.BaseStream.Write(ConfigurationBackup.Create(session.Paths));
        return 0;
    }

    /// <summary><c>config restore [--local] [FILE]</c>.</summary>
    public static int Restore(PcsSession session, IReadOnlyList<string> args)
    {
        var archive = args switch
        {
            [] => InputFile.Read(session.Context, InputFile.StandardInput),
            [var file] => HostFile.Read(file) ?? throw new CommandFailure($"'{file}' does not exist"),
            _ => throw new UsageFailure(),
        };
        var (files, peers) = (ConfigurationBackup.Unpack(archive), session.Peers);
        CibXml.Load(files["cib.xml"], "cib.xml of the archive");
        var conf = CorosyncConf.Parse(files["corosync.conf"], "corosync.conf of the archive", session.Warn);
        var hosts = session.Options.Has("local") ? [session.Paths.Name] : conf.NodeNames;
        peers.Claim(hosts);
        if (RingChange.Running(peers, hosts) is { Count: > 0 } running)
        {
            throw new CommandFailure($"the cluster is running on {PcsArguments.Quoted(running)}: use 'cluster stop --all' first");
        }

        var call = new HostCall("config_restore", new Dictionary<string, byte[]>(StringComparer.Ordinal) { ["tarball"] = archive });
        Peers.All(hosts, name => peers.Call(name, call).Trim() is not "Succeeded" and var text ? throw new HostException(text) : name)
            .ForEach(name => session.Info($"{name}: Succeeded"));
        return 0;
    }

    /// <summary><c>cluster report FILE</c>: state and logs of all nodes. What a node cannot tell is a file with the reason.</summary>
    public static int Report(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var file]) throw new UsageFailure();
        var files = Peers.Each(session.Peers.Members, name => Collect(session.Peers, name).ToList())
            .SelectMany(answer =>
                (answer.Value ?? [("error.txt", answer.Problem!)]).Select(one => (Name: $"{answer.Name}/{one.Name}", one.Text))).ToList();
        var stored = HostFile.Read(Path.Combine(session.Paths.CibDir, "cib.xml"));
        if ((session.Peers.Local.Manager.IsRunning ? session.Cib : stored is null ? null : CibXml.Load(stored, "cib.xml")) is { } cib)
        {
            var secrets = cib.Descendants("nvpair").Where(
                pair => Array.Exists(s_secretNames, part => $"{pair.Text("name")}".Contains(part, StringComparison.OrdinalIgnoreCase)));
            foreach (var pair in secrets) pair.SetAttributeValue("value", "****");
            files.Add(("cib.xml", CibXml.Print(cib)));
        }

        session.Info(
            "Keys and parameters named like secrets are left out. Agents may have logged anything: read the logs before you hand them on.");
        return Save(session, file, "overwrite",
            ConfigurationBackup.Pack(files.Select(one => KeyValuePair.Create("report/" + one.Name, Encoding.UTF8.GetBytes(one.Text)))));
    }

    private static IEnumerable<(string Name, string Text)> Collect(Peers peers, string host)
    {
        var conf = CorosyncConf.Parse(peers.Call(host, "get_corosync_conf"));
        conf.Sections.ForEach(section => section.Set("key", null));
        yield return ("corosync.conf", conf.Print());
        yield return ("services.json", peers.Call(host, "check_host"));
        yield return ("quorum.txt", peers.Call(host, "get_quorum_info"));
        foreach (var (daemon, log) in JsonReading.Parse(peers.CallIfKnown(host, HostCall.Of("mainstay_get_logs")) ?? "null", "response")
            .MembersAt())
        {
            yield return (Path.GetFileName(daemon) + ".log", log.TextAt() ?? "");
        }
    }

    private static int Save(PcsSession session, string name, string overwrite, byte[] archive)
    {
        var file = name.EndsWith(Suffix, StringComparison.Ordinal) ? name : name + Suffix;
        if (File.Exists(file) && !session.Options.Has(overwrite))
        {
            throw new CommandFailure($"'{file}' already exists, use --{overwrite} to replace it");
        }

        HostFile.Write(file, archive);
        return 0;
    }
}
