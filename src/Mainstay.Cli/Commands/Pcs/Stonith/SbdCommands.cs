using Mainstay.Cli.Commands.Pcs.Cluster;
using Mainstay.Hosts;

namespace Mainstay.Cli.Commands.Pcs.Stonith;

/// <summary><c>stonith sbd ...</c>.</summary>
internal static class SbdCommands
{
    /// <summary>The timeouts that a device is formatted with.</summary>
    public static string[] Timeouts => SbdSetup.Timeouts;

    /// <summary>Reads <c>watchdog=</c> and <c>device=</c>.</summary>
    public static SbdHardware ReadHardware(PcsSession session, List<KeyValuePair<string, string>> pairs)
    {
        var values = pairs.ToLookup(pair => pair.Key, pair => pair.Value, StringComparer.Ordinal);
        return new SbdHardware([.. values["watchdog"]], [.. values["device"]])
        {
            ChecksWatchdog = !session.Options.Has("no-watchdog-validation"),
        };
    }

    /// <summary><c>stonith sbd enable</c>.</summary>
    public static int Enable(PcsSession session, IReadOnlyList<string> args)
    {
        var hardware = ReadHardware(session, PcsArguments.PairList(args));
        var options = PcsArguments.Pairs(args.Where(word => word.Split('=')[0] is not ("watchdog" or "device")));
        new SbdSetup(session.Hosts).Enable(hardware, options);
        return 0;
    }

    /// <summary><c>stonith sbd disable</c>.</summary>
    public static int Disable(PcsSession session, IReadOnlyList<string> args)
    {
        FencingGuard.CheckWithoutWatchdogs(session);
        new SbdSetup(session.Hosts).Disable();
        return 0;
    }

    /// <summary><c>stonith sbd device message</c>.</summary>
    public static int SendMessage(PcsSession session, IReadOnlyList<string> args) =>
        args is [var device, var node, "test" or "reset" or "off" or "crashdump" or "exit" or "clear"]
            ? Sbd(session, "-d", device, "message", node, args[2])
            : throw new UsageFailure();

    /// <summary><c>stonith sbd watchdog list</c>.</summary>
    public static int ListWatchdogs(PcsSession session, IReadOnlyList<string> args) =>
        Sbd(session, "query-watchdog");

    /// <summary><c>stonith sbd status</c>.</summary>
    public static int Status(PcsSession session, IReadOnlyList<string> args)
    {
        session.Print(["SBD STATUS", "<node name>: <installed> | <enabled> | <running>"]);
        foreach (var answer in Peers.Each(
            session.Peers.Members, node => session.Peers.Ask(node, HostCall.Of("check_sbd", ("watchdog", ""), ("device_list", "[]")))))
        {
            var words = Array.ConvertAll(["installed", "enabled", "running"], fact =>
                answer.Value is null ? "N/A" : answer.Value.IsTrueAt("sbd", fact) ? "YES" : " NO");
            session.Print([$"{answer.Name}: {string.Join(" | ", words)}"]);
        }

        if (SbdSetup.IsOwnWatchdog(ClusterConfig.Read(session)))
        {
            session.Emit(Report.Info(
                "sbd-not-needed", "The managers feed the watchdogs themselves, and need no sbd for it."));
        }

        var disks = AgentSettings.Assignments(HostFile.ReadText(session.Paths.SbdConf) ?? "")
            .LastOrDefault(pair => pair.Key == "SBD_DEVICE").Value ?? "";
        foreach (var disk in disks.Split(';', StringSplitOptions.RemoveEmptyEntries))
        {
            session.Print(["", $"Messages list on device '{disk}':"]);
            Sbd(session, "-d", disk, "list");
            if (session.Options.Has("full")) Sbd(session, "-d", disk, "dump");
        }

        return 0;
    }

    /// <summary><c>stonith sbd config</c>.</summary>
    public static int Config(PcsSession session, IReadOnlyList<string> args)
    {
        var nodes = session.Peers.Reach(session.Peers.Members);
        var all = Peers.All(nodes, node => AgentSettings.Assignments(session.Peers.Call(node, "get_sbd_config")).ToList());
        session.Print(all.Take(1).SelectMany(pairs => pairs)
            .Where(pair => pair.Key is not ("SBD_WATCHDOG_DEV" or "SBD_DEVICE" or "SBD_OPTS")).Select(pair => $"{pair.Key}={pair.Value}"));
        foreach (var (heading, name) in new[] { ("Watchdogs:", "SBD_WATCHDOG_DEV"), ("Devices:", "SBD_DEVICE") })
        {
            var lines = nodes.Zip(all)
                .SelectMany(node => node.Second.Where(pair => pair.Key == name), (node, pair) => $"  {node.First}: {pair.Value}").ToList();
            if (lines.Count > 0) session.Print(["", heading, .. lines]);
        }

        return 0;
    }

    /// <summary><c>stonith sbd device setup</c>.</summary>
    public static int Format(PcsSession session, IReadOnlyList<string> args)
    {
        var (pairs, findings) = (PcsArguments.PairList(args), new Findings(session));
        var disks = pairs.Where(pair => pair.Key == "device").Select(pair => pair.Value).ToList();
        if (disks.Count == 0) throw new UsageFailure(Message.Of("sbd-device-missing", "No device defined"));
        var times = PcsArguments.Pairs(args.Where(word => !word.StartsWith("device=", StringComparison.Ordinal)));
        findings.Check("device", times, ValueRule.Table((string.Join(' ', Timeouts), ValueRule.Count)));
        findings.StopIfAny();
        Confirmation.Require(session, Message.Of(
            "sbd-overwrite-confirmation",
            $"All current content on {PcsArguments.Quoted(disks):devices} will be overwritten"));
        session.Out.Write(SbdSetup.Format(disks, times));
        return 0;
    }

    /// <summary><c>stonith sbd watchdog test</c>.</summary>
    public static int TestWatchdog(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count > 1) throw new UsageFailure();
        Confirmation.Require(session, Message.Of(
            "sbd-reset-confirmation", "This host will be reset at once, without stopping anything"));
        return Sbd(session, [.. args.SelectMany(path => new[] { "-w", path }), "test-watchdog"]);
    }

    private static int Sbd(PcsSession session, params string[] words)
    {
        session.Out.Write(HostProgram.Require("sbd", words));
        return 0;
    }
}
