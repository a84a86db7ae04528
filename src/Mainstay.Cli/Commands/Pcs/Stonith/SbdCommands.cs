using Mainstay.Cli.Commands.Pcs.Cluster;
using Mainstay.Cli.Commands.Pcs.Hosts;
using Mainstay.Cli.Text;
using Mainstay.Hosts;

namespace Mainstay.Cli.Commands.Pcs.Stonith;

/// <summary>
/// <c>stonith sbd ...</c> (spec/pcsd-protocol.md section 3.6). Without shared disks Mainstay's manager feeds the watchdog itself, by sbd's
/// settings; with them, and on Pacemaker's hosts, the daemon of sbd runs.
/// </summary>
internal static class SbdCommands
{
    /// <summary>The timeouts that a device is formatted with.</summary>
    public static readonly string[] Timeouts = ["watchdog-timeout", "allocate-timeout", "loop-timeout", "msgwait-timeout"];

    /// <summary><c>stonith sbd device message</c>.</summary>
    public static int SendMessage(PcsSession session, IReadOnlyList<string> args) =>
        args is [var device, var node, "test" or "reset" or "off" or "crashdump" or "exit" or "clear"]
            ? Sbd(session, "-d", device, "message", node, args[2])
            : throw new UsageFailure();

    /// <summary><c>stonith sbd watchdog list</c>.</summary>
    public static int ListWatchdogs(PcsSession session, IReadOnlyList<string> args) =>
        Sbd(session, "query-watchdog");

    /// <summary>Gives a new node this one's settings.</summary>
    public static void Extend(PcsSession session, string node, List<KeyValuePair<string, string>> given)
    {
        var usesDaemon = session.Peers.Local.Sbd.IsEnabled;
        if (!usesDaemon && !IsOwnWatchdog(ClusterConfig.Read(session)))
        {
            if (given.Exists(pair => pair.Key != "addr"))
            {
                throw CommandFailure.Of(
                    "sbd-options-without-sbd", "'watchdog' and 'device' are for a cluster that uses SBD");
            }

            return;
        }

        var own = HostFile.ReadText(session.Paths.SbdConf);
        if (own is null && given.TrueForAll(pair => pair.Key == "addr")) return;
        Send(session, node, Checked(session, node, AgentSettings.Assignments(own ?? ""), given, usesDaemon));
        if (usesDaemon) session.Peers.Call(node, "sbd_enable");
    }

    /// <summary>Warns if a new node cannot reset itself in a cluster that relies on that.</summary>
    public static void CheckNewNode(PcsSession session, string node)
    {
        var isRunning = session.Peers.Local.Manager.IsRunning;
        var isUsed = isRunning ? HostWatchdogs.Promises(session).Count > 0 : IsOwnWatchdog(ClusterConfig.Read(session));
        if (isUsed && !session.Peers.Local.Sbd.IsEnabled) HostWatchdogs.WarnUnlessCounting(session, [node]);
    }

    private static bool IsOwnWatchdog(CorosyncConf conf) => conf.Find("mainstay")?["watchdog"] == "yes";

    /// <summary><c>stonith sbd enable</c>.</summary>
    public static int Enable(PcsSession session, IReadOnlyList<string> args)
    {
        var (given, findings) = (PcsArguments.PairList(args).FindAll(pair => pair.Key is "watchdog" or "device"), new Findings(session));
        var options = PcsArguments.Pairs(args.Where(word => word.Split('=')[0] is not ("watchdog" or "device")));
        var rules = ValueRule.Table(
            ("SBD_DELAY_START SBD_TIMEOUT_ACTION", ValueRule.Any), ("SBD_STARTMODE", ValueRule.OneOf("always", "clean")),
            ("SBD_WATCHDOG_TIMEOUT", ValueRule.Positive));
        findings.Check("SBD", options, rules, isOverridable: true);
        findings.StopIfAny();
        var (change, peers, hasDisks) = (RingChange.OfCluster(session), session.Peers, given.Exists(pair => pair.Key == "device"));
        foreach (var node in given.SelectMany(pair => pair.Value.Split('@').Skip(1))) ClusterNodes.Find(change.Conf, node);
        var isMainstay = new Checkup(session, change.Conf, change.Members).Reports.Exists(host => host.Facts is not null);
        var usesDaemon = hasDisks || !isMainstay;
        KeyValuePair<string, string>[] usual =
            [new("SBD_DELAY_START", "no"), new("SBD_PACEMAKER", isMainstay ? "no" : "yes"), new("SBD_STARTMODE", "always"),
                new("SBD_WATCHDOG_TIMEOUT", "5")];
        var texts = Peers.All(change.Members, node => Checked(session, node, usual.Concat(options), given, usesDaemon));

        // Of two equal halves exactly one must reset itself.
        if (!hasDisks && change.Conf.Nodes.Count % 2 == 0 && change.Conf.Device is null
            && change.Conf.Require("quorum")["auto_tie_breaker"] != "1")
        {
            change.RequireStopped(Message.Of(
                "setting-tie-breaker-for-sbd", "auto_tie_breaker, which an even number of nodes needs for this,"));
            change.Conf.Require("quorum").Set("auto_tie_breaker", "1");
            change.SetTwoNode();
        }

        Peers.All(change.Members, node => Send(session, node, texts[change.Members.IndexOf(node)]));
        if (!isMainstay) SetTimeout(session, change, "remove_stonith_watchdog_timeout");
        if (isMainstay) change.Conf.Require("mainstay").Set("watchdog", usesDaemon ? "no" : "yes");
        change.Commit();
        peers.Tell(change.Members, HostCall.Of(usesDaemon ? "sbd_enable" : "sbd_disable"));
        if (!usesDaemon) HostWatchdogs.WarnUnlessCounting(session, change.Members);
        if (!usesDaemon)
        {
            session.Emit(Report.Info(
                "sbd-needs-property",
                "A cluster that has already run also needs 'property set stonith-watchdog-timeout=-1' to fence "
                + "by watchdogs."));
        }

        session.Emit(Report.Warning(
            "sbd-needs-restart", "Cluster restart is required in order to apply these changes."));
        return 0;
    }

    /// <summary><c>stonith sbd disable</c>.</summary>
    public static int Disable(PcsSession session, IReadOnlyList<string> args)
    {
        FencingGuard.CheckWithoutWatchdogs(session);

        // First: nobody may count on a reset that will not come.
        var change = RingChange.OfCluster(session);
        SetTimeout(session, change, "set_stonith_watchdog_timeout_to_zero");
        session.Peers.Tell(change.Members, HostCall.Of("sbd_disable"));
        change.Conf.Find("mainstay")?.Set("watchdog", "no");
        change.Commit();
        session.Emit(Report.Warning(
            "sbd-needs-restart", "Cluster restart is required in order to apply these changes."));
        return 0;
    }

    private static void SetTimeout(PcsSession session, RingChange change, string call)
    {
        var answers = change.Members.ConvertAll(node => Peers.Try(node, name => session.Peers.Call(name, call)));
        if (answers.TrueForAll(answer => answer.Failure is not null)) Peers.Require(answers);
    }

    /// <summary>The text of a node's settings, after its host has said that it has the devices.</summary>
    private static string Checked(
        PcsSession session, string node, IEnumerable<KeyValuePair<string, string>> common, List<KeyValuePair<string, string>> given,
        bool usesDaemon)
    {
        var settings = new SortedDictionary<string, string>(StringComparer.Ordinal) { ["SBD_WATCHDOG_DEV"] = "/dev/watchdog" };
        foreach (var (name, value) in common) settings[name] = value;
        settings["SBD_OPTS"] = "-n " + node;
        if (Paths("watchdog") is [.., var watchdog]) settings["SBD_WATCHDOG_DEV"] = watchdog;
        if (Paths("device") is { Count: > 0 } named) settings["SBD_DEVICE"] = string.Join(';', named);
        var disks = settings.GetValueOrDefault("SBD_DEVICE", "").Split(';', StringSplitOptions.RemoveEmptyEntries);
        if (disks.Length > 3 || (disks.Length == 0 && given.Exists(pair => pair.Key == "device")))
        {
            throw new HostException(Message.Of("sbd-device-count", "every node needs one to three devices"));
        }

        if (settings.Any(pair => (pair.Key + pair.Value).AsSpan().ContainsAny("\"\\$`\n")))
        {
            throw new HostException(Message.Of(
                "sbd-setting-characters", "quotes, '$' and line breaks cannot stand in sbd's settings"));
        }

        var asked = session.Options.Has("no-watchdog-validation") ? "" : settings["SBD_WATCHDOG_DEV"];
        var told = session.Peers.Ask(node, HostCall.Of("check_sbd", ("watchdog", asked), ("device_list", disks.ToJson().ToJsonString())));
        List<Message> problems = [.. told.ItemsAt("device_list").Where(disk => !disk.IsTrueAt("block_device"))
            .Select(disk => Message.Of("sbd-no-block-device", $"'{disk.TextAt("path"):device}' is no block device"))];
        if (usesDaemon && !told.IsTrueAt("sbd", "installed"))
        {
            problems.Add(Message.Of("sbd-not-installed", "sbd is not installed"));
        }

        if (asked.Length > 0 && !told.IsTrueAt("watchdog", "exist"))
        {
            problems.Add(Message.Of(
                "sbd-watchdog-missing", $"there is no watchdog '{asked:id}': load its module, or softdog"));
        }

        return problems.Count > 0
            ? throw new HostException(Message.Join(ListStyle.Clauses, problems))
            : string.Concat(
                settings.Select(
                    pair => ShellScript.Quote(pair.Value) == pair.Value ? $"{pair.Key}={pair.Value}\n" : $"{pair.Key}=\"{pair.Value}\"\n"));

        List<string> Paths(string kind)
        {
            var byNode = given.Where(pair => pair.Key == kind).Select(pair => pair.Value.Split('@'))
                .ToLookup(parts => parts.ElementAtOrDefault(1), parts => parts[0], StringComparer.Ordinal);
            return [.. byNode[byNode.Contains(node) ? node : null]];
        }
    }

    private static string Send(PcsSession session, string node, string text) =>
        session.Peers.Call(node, HostCall.Of("set_sbd_config", ("config", text)));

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

        if (IsOwnWatchdog(ClusterConfig.Read(session)))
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
        return Sbd(
            session,
            [.. pairs.SelectMany(pair => new[] { pair.Key == "device" ? "-d" : $"-{Array.IndexOf(Timeouts, pair.Key) + 1}", pair.Value }),
                "create"]);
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
