using Mainstay.Cli.Text.Hosts;
using Mainstay.Operations.Backups;

namespace Mainstay.Cli.Commands.Pcs.Cluster;

/// <summary><c>backup ...</c> and <c>cluster node rejoin</c>.</summary>
internal static class BackupCommands
{
    private const string PassphraseFile = "passphrase-file";
    private const string Include = "include";

    /// <summary><c>backup create FILE</c>.</summary>
    public static int Create(PcsSession session, IReadOnlyList<string> args)
    {
        var options = ReadOptions(session, args, Include, PassphraseFile);
        var file = args[0];
        var overwrites = session.Options.Has("overwrite");
        if (Path.Exists(file) && !overwrites)
        {
            var exists =
                Report.Error("backup-file-exists", $"'{file:id}' already exists", ReportCategory.AlreadyExists);
            throw new CommandFailure(exists with { OverrideHint = ", use --overwrite to replace it" });
        }

        var passphrase = PassphrasePrompt.ReadNew(session.Context, options[PassphraseFile].LastOrDefault());
        var backup = new BackupCreation(session.Context, session.Hosts).Collect([.. options[Include]]);
        BackupFile.Write(file, backup, passphrase, overwrites);
        Describe(session, backup, listsFiles: session.Options.Has("full"));
        session.Emit(Report.Info(
            "backup-written", $"{file:file} is written and verified. Keep it and its passphrase outside the cluster."));
        return 0;
    }

    /// <summary><c>backup verify FILE</c>.</summary>
    public static int Verify(PcsSession session, IReadOnlyList<string> args)
    {
        Describe(session, Open(session, args), listsFiles: session.Options.Has("full"));
        session.Emit(Report.Info("backup-intact", $"{args[0]:file} is intact."));
        return 0;
    }

    /// <summary><c>backup restore FILE</c>.</summary>
    public static int Restore(PcsSession session, IReadOnlyList<string> args)
    {
        var limit = Limit(session);
        var backup = Open(session, args);
        Describe(session, backup, listsFiles: false);
        var restore = new ClusterRestore(session.Context, session.Hosts, backup);
        restore.Write(warning => Confirmation.Require(session, warning));
        if (session.Options.Has("start"))
        {
            restore.Start(limit);
        }
        else
        {
            session.Emit(Report.Info(
                "restore-start-later",
                "When the data of your services is in place, run 'mainstay cluster start --all'."));
        }

        return 0;
    }

    /// <summary><c>cluster node rejoin NODE</c>.</summary>
    public static int Rejoin(PcsSession session, IReadOnlyList<string> args)
    {
        var options = ReadOptions(session, args, Include);
        new NodeRejoin(session.Context, session.Hosts, args[0]).Run([.. options[Include]], Limit(session));
        return 0;
    }

    private static TimeSpan Limit(PcsSession session) => LimitWords.WaitForHosts(session.Options["wait"] ?? "");

    private static ILookup<string, string> ReadOptions(
        PcsSession session, IReadOnlyList<string> args, params string[] allowed)
    {
        session.RefuseFileOption();
        if (session.Hosts.UsesRingFile)
        {
            throw CommandFailure.Of(
                "ring-file-option-unsupported", "Specified option '--corosync_conf' is not supported in this command");
        }

        // A stray word may be a passphrase, so the error does not repeat it.
        if (args is [] or ["" or "-", ..] || PcsArguments.IsPair(args[0])) throw new UsageFailure();
        if (!args.Skip(1).All(PcsArguments.IsPair)) throw new UsageFailure();
        var pairs = PcsArguments.PairList(args.Skip(1));
        PcsArguments.CheckNames(pairs.Select(pair => pair.Key), allowed, "");
        return pairs.ToLookup(pair => pair.Key, pair => pair.Value, StringComparer.Ordinal);
    }

    private static ClusterBackup Open(PcsSession session, IReadOnlyList<string> args)
    {
        var options = ReadOptions(session, args, PassphraseFile);
        var file = BackupFile.Read(args[0]);
        return file.Open(PassphrasePrompt.Read(session.Context, options[PassphraseFile].LastOrDefault()));
    }

    private static void Describe(PcsSession session, ClusterBackup backup, bool listsFiles)
    {
        session.Print(BackupText.Lines(backup, listsFiles));
        foreach (var gap in BackupGaps.Of(backup)) session.Emit(gap);
    }
}
