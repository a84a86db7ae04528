using Mainstay.Cli.Commands.Pcs.Cluster;
using Mainstay.Cli.Commands.Pcs.Volumes;
using Mainstay.Operations.Cluster;
using Mainstay.Operations.Guided;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Protection;
using Mainstay.Operations.Records;
using Mainstay.Operations.Routines;

namespace Mainstay.Cli.Commands.Pcs.Guided;

/// <summary>The commands that lead from bare hosts to a protected service.</summary>
internal static class GuidedCommands
{
    /// <summary><c>cluster create NAME NODE...</c>.</summary>
    public static int CreateCluster(PcsSession session, IReadOnlyList<string> args)
    {
        RequireRealCluster(session);
        var options = session.Options;
        var access = ReadAccess(options);
        var plan = SetupSyntax.Parse(session, args);
        plan.UsesQuarantine = true;
        var wish = new ClusterWish(plan, new SetupChoices { WithoutWatchdog = options.Has("without-watchdog") })
        {
            Arbiter = options["arbiter"],
            Access = access,
        };
        new GuidedCreation(session.Hosts, wish, Dialogues.Of(session)).Run();
        return 0;
    }

    /// <summary><c>cluster add NODE</c>.</summary>
    public static int AddNode(PcsSession session, IReadOnlyList<string> args) => Join(session, args, replaced: null);

    /// <summary><c>cluster replace OLD NODE</c>.</summary>
    public static int ReplaceNode(PcsSession session, IReadOnlyList<string> args) =>
        args is [var old, ..] ? Join(session, [.. args.Skip(1)], old) : throw new UsageFailure();

    /// <summary><c>fencing setup [METHOD] [NAME=VALUE...]</c>.</summary>
    public static int SetUpFencing(PcsSession session, IReadOnlyList<string> args)
    {
        RequireRealCluster(session);
        var wish = ReadFencing(session, args);
        var dialogue = Dialogues.Of(session);
        GuidedFencing fencing;

        // The hosts must no longer be claimed when the drill begins.
        using (var hosts = new HostSession(session.Context, PcsHostOptions.Of(session.Options)))
        {
            fencing = new GuidedFencing(hosts, wish, dialogue);
            fencing.Run();
        }

        if (session.Options.Has("preview")) return 0;
        OfferDrill(session, GuidedFencing.ShowCoverage(session.Hosts), question => fencing.HasChanged && dialogue.Agrees(question));
        session.Emit(Report.Info("guided-next-step", $"Next step: {"mainstay protect UNIT --address ADDRESS":command}"));
        return 0;
    }

    /// <summary><c>protect UNIT...</c>.</summary>
    public static int Protect(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count == 0) throw new UsageFailure();
        RequireRealCluster(session);
        var options = session.Options;
        if (options.Has("dry-run")) options.Set("preview", "");

        // No unit begins with a slash, so --data may be followed by several folders.
        var words = args.ToLookup(word => options.Has("data") && word.StartsWith('/'));
        if (!words[false].Any()) throw new UsageFailure();
        var data = ReadData(options, words[true]);
        var wish = new ProtectionWish([.. words[false].Distinct(StringComparer.Ordinal)])
        {
            Name = options["name"],
            Address = options["address"],
            Disk = data is null ? ReadDisk(options) : null,
            Data = data,
            Url = options["check"],
            From = options["from"],
            Nodes = ListOf(options["nodes"]),
            Without = ListOf(options["remove"]),
            Files = SyncCommands.ReadChoices(options),
            Syncs = options.Has("sync"),
        };
        using var progress = new DataProgress(session.Context);
        new ServiceProtection(session.Hosts, wish, Dialogues.Of(session)) { Progress = progress }.Run();
        return 0;
    }

    /// <summary><c>unprotect SERVICE</c>.</summary>
    public static int Unprotect(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var name]) throw new UsageFailure();
        RequireRealCluster(session);
        new ServiceRelease(session.Hosts, Dialogues.Of(session)).Run(name);
        return 0;
    }

    private static int Join(PcsSession session, IReadOnlyList<string> args, string? replaced)
    {
        if (args.Count == 0 || PcsArguments.IsPair(args[0])) throw new UsageFailure();
        RequireRealCluster(session);
        var options = session.Options;
        options.CheckExclusive("without-fencing", "map");
        options.CheckExclusive("without-fencing", "password-file");
        var fencing = options.Has("without-fencing") ? null : ReadFencing(session, []);
        var wish = new NodeWish(ClusterNodes.ReadNode(session, args), replaced, ReadAccess(options), fencing);
        var dialogue = Dialogues.Of(session);
        var hasChanged = new GuidedAddition(session.Hosts, wish, dialogue).Run();
        if (options.Has("preview")) return 0;
        var unproven = GuidedFencing.ShowCoverage(session.Hosts).FindAll(node => node == wish.Node.Name);
        OfferDrill(session, unproven, question => hasChanged && dialogue.Agrees(question));
        return 0;
    }

    private static HostAccess ReadAccess(PcsOptions options)
    {
        options.CheckExclusive("no-ssh", "remote-shell");
        options.CheckExclusive("ask-password", "remote-shell");
        return new HostAccess
        {
            UsesSsh = !options.Has("no-ssh") && !options.Has("ask-password"),
            AsksForPassword = options.Has("ask-password"),
            RemoteShell = options["remote-shell"],
        };
    }

    private static void RequireRealCluster(PcsSession session)
    {
        session.RequireLive();
        if (!session.Options.Has("corosync_conf")) return;
        throw CommandFailure.Of("guided-no-ring-file", "this command changes the hosts, so it does not take --corosync_conf");
    }

    private static string[] ListOf(string? text) =>
        text?.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries) ?? [];

    private static DataWish? ReadData(PcsOptions options, IEnumerable<string> furtherFolders)
    {
        string[] ofNewVolume = ["size", "vg", "file-in", "device", "overwrite", "link", "mount"];
        if (ofNewVolume.Prepend("volume").Prepend("data").FirstOrDefault(options.Has) is not { } given) return null;
        options.CheckExclusive(given, "filesystem", "directory");
        var folders = options.Given.Where(option => option.Key == "data").SelectMany(option => option.Value.Split(','))
            .Concat(furtherFolders)
            .Select(Path.TrimEndingDirectorySeparator)
            .Distinct(StringComparer.Ordinal);
        return new DataWish([.. folders])
        {
            Volume = options["volume"],
            RequestFor = ofNewVolume.Append("fstype").Any(options.Has) ? name => VolumeOptions.Read(options, name) : null,
        };
    }

    private static ServiceDisk? ReadDisk(PcsOptions options) => (options["filesystem"], options["directory"], options["fstype"]) switch
    {
        (null, null, null) => null,
        ([_, ..] device, { } directory, var type) => new ServiceDisk(device, directory.TrimEnd('/'), type),
        _ => throw new UsageFailure(Message.Of("protect-disk-incomplete", "a file system needs both --filesystem and --directory")),
    };

    private static FencingWish ReadFencing(PcsSession session, IReadOnlyList<string> args)
    {
        var method = args is [var first, ..] && !PcsArguments.IsPair(first) ? first : null;
        var parameters = PcsArguments.Pairs(args.Skip(method is null ? 0 : 1));
        if (session.Options["password-file"] is { } file)
        {
            var text = InputFile.ReadText(session.Context, file);
            var end = text.IndexOf('\n', StringComparison.Ordinal);
            parameters["password"] = (end < 0 ? text : text[..end]).TrimEnd('\r');
        }

        var map = PcsArguments.Pairs(ListOf(session.Options["map"]));
        if (parameters.Concat(map).FirstOrDefault(pair => pair.Value.Length == 0).Key is { } empty)
        {
            throw CommandFailure.Of("fencing-value-empty", $"the value for {empty:name} is empty: give one, or leave it out");
        }

        return new FencingWish(method, parameters, map, ListOf(session.Options["nodes"]));
    }

    // A drill of this host would end the administrator's login.
    private static void OfferDrill(PcsSession session, List<string> unproven, Func<Message, bool> agrees)
    {
        var others = unproven.FindAll(node => !session.Peers.IsLocal(node));
        var question = Message.Of("fencing-ask-drill", $"Prove it now? The drill resets {Message.Join(ListStyle.And, others):nodes}.");
        if (others.Count > 0 && (session.Options.Has("drill") || agrees(question)))
        {
            RollingCommands.Begin(session, new RoutineRequest(RoutineKind.Drill, others));
            unproven.RemoveAll(others.Contains);
        }

        if (unproven.Count == 0) return;
        session.Emit(Report.Info(
            "fencing-drill-advised", $"A drill resets each host to prove its fencing: mainstay drill {string.Join(' ', unproven):nodes}"));
    }
}
