using Mainstay.Operations.Hosts;
using Mainstay.Operations.Ring;

namespace Mainstay.Operations.Fencing;

/// <summary>
/// Sets up fencing by watchdogs and shared disks (spec/pcsd-protocol.md section 3.6). Without shared disks Mainstay's
/// manager feeds the watchdog itself, by sbd's settings. With them, and on Pacemaker's hosts, the daemon of sbd runs.
/// </summary>
public sealed class SbdSetup(HostSession session)
{
    /// <summary>Writes the settings on all nodes. They count from the next start of the cluster.</summary>
    public void Enable(SbdHardware hardware, IReadOnlyDictionary<string, string> options)
    {
        var findings = new Findings(session);
        var rules = ValueRule.Table(
            ("SBD_DELAY_START SBD_TIMEOUT_ACTION", ValueRule.Any), ("SBD_STARTMODE", ValueRule.OneOf("always", "clean")),
            ("SBD_WATCHDOG_TIMEOUT", ValueRule.Positive));
        findings.Check("SBD", options, rules, isOverridable: true);
        findings.StopIfAny();
        var change = RingChange.OfCluster(session);
        var peers = session.Peers;
        var hasDisks = hardware.Disks.Count > 0;
        foreach (var node in hardware.NamedNodes) RingChange.FindNode(change.Conf, node);
        var isMainstay = new Checkup(session, change.Conf, change.Members).Reports.Exists(host => host.RunsMainstay);
        var usesDaemon = hasDisks || !isMainstay;
        KeyValuePair<string, string>[] usual =
            [new("SBD_DELAY_START", "no"), new("SBD_PACEMAKER", usesDaemon ? "yes" : "no"), new("SBD_STARTMODE", "always"),
                new("SBD_WATCHDOG_TIMEOUT", "5")];
        var texts = Peers.All(change.Members, node => CheckAndPrint(node, usual.Concat(options), hardware, usesDaemon));

        // Of two equal halves exactly one must reset itself.
        if (!hasDisks && change.Conf.Nodes.Count % 2 == 0 && change.Conf.Device is null
            && change.Conf.Require("quorum")["auto_tie_breaker"] != "1")
        {
            change.RequireStopped(Message.Of(
                "setting-tie-breaker-for-sbd", "auto_tie_breaker, which an even number of nodes needs for this,"));
            change.Conf.Require("quorum").Set("auto_tie_breaker", "1");
            change.SetTwoNode();
        }

        Peers.All(change.Members, node => Send(node, texts[change.Members.IndexOf(node)]));
        if (!isMainstay) SetTimeout(change, "remove_stonith_watchdog_timeout");
        if (isMainstay) change.Conf.Require("mainstay").Set("watchdog", usesDaemon ? "no" : "yes");
        change.Commit();
        peers.Tell(change.Members, HostCall.Of(usesDaemon ? "sbd_enable" : "sbd_disable"));
        if (!usesDaemon)
        {
            HostWatchdogs.WarnUnlessCounting(session, change.Members);
            session.Emit(Report.Info(
                "sbd-needs-property",
                "A cluster that has already run also needs 'property set stonith-watchdog-timeout=-1' to fence "
                + "by watchdogs."));
        }

        session.Emit(Report.Warning(
            "sbd-needs-restart", "Cluster restart is required in order to apply these changes."));
    }

    /// <summary>Switches self-fencing off on all nodes. Losing the last means of fencing needs force.</summary>
    public void Disable()
    {
        if (session.Cluster.FencingLossWithoutWatchdogs() is { } loss)
        {
            if (loss.NeedsForce) session.Overridable(loss.Report);
            else session.Emit(loss.Report.AsWarning());
        }

        // The timeout goes first, because no node may count on a reset that will not come.
        var change = RingChange.OfCluster(session);
        SetTimeout(change, "set_stonith_watchdog_timeout_to_zero");
        session.Peers.Tell(change.Members, HostCall.Of("sbd_disable"));
        change.Conf.Find("mainstay")?.Set("watchdog", "no");
        change.Commit();
        session.Emit(Report.Warning(
            "sbd-needs-restart", "Cluster restart is required in order to apply these changes."));
    }

    /// <summary>Gives a new node this one's settings.</summary>
    public void Extend(string node, SbdHardware hardware)
    {
        var usesDaemon = session.Peers.Local.Sbd.IsEnabled;
        if (!usesDaemon && !IsOwnWatchdog(session.ReadRing()))
        {
            if (!hardware.IsEmpty)
            {
                throw CommandFailure.Of(
                    "sbd-options-without-sbd", "'watchdog' and 'device' are for a cluster that uses SBD");
            }

            return;
        }

        var own = HostFile.ReadText(session.Paths.SbdConf);
        if (own is null && hardware.IsEmpty) return;
        Send(node, CheckAndPrint(node, AgentSettings.Assignments(own ?? ""), hardware, usesDaemon));
        if (usesDaemon) session.Peers.Call(node, "sbd_enable");
    }

    /// <summary>Warns if a new node cannot reset itself in a cluster that relies on that.</summary>
    public void CheckNewNode(string node)
    {
        var isRunning = session.Peers.Local.Manager.IsRunning;
        var isUsed = isRunning ? session.Cluster.UsesSelfFencing() : IsOwnWatchdog(session.ReadRing());
        if (isUsed && !session.Peers.Local.Sbd.IsEnabled) HostWatchdogs.WarnUnlessCounting(session, [node]);
    }

    /// <summary>Whether the managers feed the watchdogs themselves.</summary>
    public static bool IsOwnWatchdog(CorosyncConf conf) => conf.Find("mainstay")?["watchdog"] == "yes";

    private void SetTimeout(RingChange change, string call)
    {
        var answers = change.Members.ConvertAll(node => Peers.Try(node, name => session.Peers.Call(name, call)));
        if (answers.TrueForAll(answer => answer.Failure is not null)) Peers.Require(answers);
    }

    /// <summary>The text of a node's settings, after its host has said that it has the devices.</summary>
    private string CheckAndPrint(
        string node, IEnumerable<KeyValuePair<string, string>> common, SbdHardware hardware, bool usesDaemon)
    {
        var settings = new SortedDictionary<string, string>(StringComparer.Ordinal) { ["SBD_WATCHDOG_DEV"] = "/dev/watchdog" };
        foreach (var (name, value) in common) settings[name] = value;
        settings["SBD_OPTS"] = "-n " + node;
        if (SbdHardware.Of(node, hardware.Watchdogs) is [.., var watchdog]) settings["SBD_WATCHDOG_DEV"] = watchdog;
        if (SbdHardware.Of(node, hardware.Disks) is { Count: > 0 } named) settings["SBD_DEVICE"] = string.Join(';', named);
        var disks = settings.GetValueOrDefault("SBD_DEVICE", "").Split(';', StringSplitOptions.RemoveEmptyEntries);
        if (disks.Length > 3 || (disks.Length == 0 && hardware.Disks.Count > 0))
        {
            throw new HostException(Message.Of("sbd-device-count", "every node needs one to three devices"));
        }

        if (settings.Any(pair => (pair.Key + pair.Value).AsSpan().ContainsAny("\"\\$`\n")))
        {
            throw new HostException(Message.Of(
                "sbd-setting-characters", "quotes, '$' and line breaks are not allowed in sbd's settings"));
        }

        var asked = hardware.ChecksWatchdog ? settings["SBD_WATCHDOG_DEV"] : "";
        var call = HostCall.Of("check_sbd", ("watchdog", asked), ("device_list", disks.ToJson().ToJsonString()));
        var answer = session.Peers.Ask(node, call);
        List<Message> problems = [.. answer.ItemsAt("device_list").Where(disk => !disk.IsTrueAt("block_device"))
            .Select(disk => Message.Of("sbd-no-block-device", $"'{disk.TextAt("path"):device}' is not a block device"))];
        if (usesDaemon && !answer.IsTrueAt("sbd", "installed"))
        {
            problems.Add(Message.Of("sbd-not-installed", "sbd is not installed"));
        }

        if (asked.Length > 0 && !answer.IsTrueAt("watchdog", "exist"))
        {
            var missing = Message.Of("sbd-watchdog-missing", $"there is no watchdog '{asked:id}': load its module, or softdog");
            var reason = problems.Count == 0 ? missing : Message.Join(ListStyle.Clauses, [.. problems, missing]);
            throw new HostException(reason) { Category = ReportCategory.NotFound };
        }

        if (problems.Count > 0) throw new HostException(Message.Join(ListStyle.Clauses, problems));
        return string.Concat(settings.Select(pair => $"{pair.Key}={Quoted(pair.Value)}\n"));
    }

    // A shell reads the file too.
    private static string Quoted(string value)
    {
        var isPlain = value.Length > 0 && value.All(c => char.IsAsciiLetterOrDigit(c) || "_-./:=%+,@".Contains(c));
        return isPlain ? value : $"\"{value}\"";
    }

    private string Send(string node, string text) =>
        session.Peers.Call(node, HostCall.Of("set_sbd_config", ("config", text)));
}
