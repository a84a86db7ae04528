using Mainstay.Hosts;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Ring;

namespace Mainstay.Cli.Commands.Pcs.Status;

/// <summary><c>config backup</c> and <c>config restore</c>.</summary>
internal static class ConfigArchives
{
    private const string Suffix = ".tar.bz2";

    /// <summary><c>config backup [FILE]</c>; to standard output without a name.</summary>
    public static int Backup(PcsSession session, IReadOnlyList<string> args)
    {
        session.RefuseFileOption();
        if (args is [var file]) return Save(session, file, Create(session));
        if (args.Count > 0 || session.Context.Terminal.IsInteractive || session.Out is not StreamWriter output)
        {
            throw new UsageFailure(Message.Of("backup-needs-file", "name a file, or use a pipe"));
        }

        output.BaseStream.Write(Create(session));
        return 0;
    }

    /// <summary><c>config restore [--local] [FILE]</c>.</summary>
    public static int Restore(PcsSession session, IReadOnlyList<string> args)
    {
        var archive = args switch
        {
            [] => InputFile.Read(session.Context, InputFile.StandardInput),
            [var file] => Read(file),
            _ => throw new UsageFailure(),
        };
        var (files, peers) = (ConfigurationBackup.Unpack(archive), session.Peers);
        CibXml.Load(files["cib.xml"], "cib.xml of the archive");
        var conf = session.Hosts.ParseRing(files["corosync.conf"], "corosync.conf of the archive");
        var hosts = session.Options.Has("local") ? [session.Paths.Name] : conf.NodeNames;
        peers.Claim(hosts);
        if (RingChange.Running(peers, hosts) is { Count: > 0 } running)
        {
            throw CommandFailure.Of(
                "restore-needs-stopped-cluster",
                $"the cluster is running on {OptionNames.Quoted(running):nodes}: use 'cluster stop --all' first");
        }

        var call = new HostCall("config_restore", new Dictionary<string, byte[]>(StringComparer.Ordinal) { ["tarball"] = archive });
        Peers.All(hosts, name => peers.Call(name, call).Trim() is not "Succeeded" and var text ? throw new HostException(text) : name)
            .ForEach(name => session.Emit(Report.Info("host-succeeded", $"{name:host}: Succeeded")));
        return 0;
    }

    private static byte[] Read(string file)
    {
        if (!File.Exists(file))
        {
            throw CommandFailure.Of("input-file-not-found", $"'{file:id}' does not exist", ReportCategory.NotFound);
        }

        try
        {
            return InputFile.Read(file);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw CommandFailure.Of(
                "file-unreadable", $"cannot read '{file:file}': {InputFile.Reason(file, error):reason}");
        }
    }

    private static byte[] Create(PcsSession session)
    {
        var archive = ConfigurationBackup.Create(session.Paths);
        var cib = CibXml.Load(ConfigurationBackup.Unpack(archive)["cib.xml"], "cib.xml of the archive");
        var secrets = (
            from primitive in cib.Descendants("primitive")
            from name in ConfiguredAgent.SecretNames(primitive.Effective())
            select $"{primitive.Id()} {name}").ToList();
        if (secrets.Count > 0)
        {
            session.Emit(Report.Warning(
                "backup-lacks-secrets",
                $"the backup does not contain the secrets {OptionNames.Quoted(secrets):secrets}: "
                + $"use 'mainstay backup create', or run 'cibsecret set' for each after a restore"));
        }

        return archive;
    }

    private static int Save(PcsSession session, string name, byte[] archive)
    {
        var file = name.EndsWith(Suffix, StringComparison.Ordinal) ? name : name + Suffix;
        if (File.Exists(file) && !session.Options.Force)
        {
            var exists = Report.Error("backup-file-exists", $"'{file:id}' already exists", ReportCategory.AlreadyExists);
            throw new CommandFailure(exists with { CanForce = true, OverrideHint = ", use --force to replace it" });
        }

        HostFile.Write(file, archive);
        return 0;
    }
}
