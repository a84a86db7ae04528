using System.Text;
using Mainstay.Cli.Commands.Pcs.Cluster;
using Mainstay.Cli.Commands.Pcs.Hosts;
using Mainstay.Cli.Commands.Pcs.Properties;
using Mainstay.Cli.Text.Listings;
using Mainstay.Cli.Text.Native;
using Mainstay.Cli.Text.Status;
using Mainstay.Hosts;
using Mainstay.Operations.Health;
using Mainstay.Operations.Local;

namespace Mainstay.Cli.Commands.Pcs.Status;

/// <summary><c>status</c>: the whole of it, its summary, as XML, and waiting.</summary>
internal static class StatusCommand
{
    private static readonly TimeSpan s_watchInterval = TimeSpan.FromSeconds(1);

    /// <summary><c>status [--full] [--hide-inactive] [--watch]</c>.</summary>
    public static int Run(PcsSession session, IReadOnlyList<string> args)
    {
        var options = Options(session);
        if (session.Options.Has("watch"))
        {
            return LiveView.Run(
                session.Context,
                session.Options.CibFile,
                options,
                s_watchInterval,
                session.ShowsTables ? (snapshot, now) => StatusListings.All(snapshot, options, ClusterName(session, snapshot), now) : null);
        }

        var now = session.Context.Now;
        var snapshot = Read(session, now, isBrief: !options.ShowsHistories);
        var health = snapshot.IsLive ? ClusterHealth.Read(session.Context) : null;
        if (session.WantsJson)
        {
            session.Out.WriteLine(StatusJson.Document(snapshot, ClusterName(session, snapshot), health));
            return 0;
        }

        if (session.ShowsTables)
        {
            Tables(session, snapshot, options, now);
            PrintWaits(session, snapshot);
            return session.Print(HealthText.StatusSection(health));
        }

        var head = new StringBuilder($"Cluster name: {ClusterName(session, snapshot)}\n");
        var warnings = Warnings(snapshot, session.Context.InvokedName).ToList();
        if (warnings.Count > 0)
        {
            head.Append("\nWARNINGS:\n");
            warnings.ForEach(w => head.Append(w).Append('\n'));
            head.Append('\n');
        }

        session.Out.Write(head.ToString());
        session.Out.Write(StatusText.Print(snapshot, options, now));
        if (snapshot.Watchdogs.Count > 0)
        {
            session.Print(["", "Self-Fencing:"]);
            session.Print(snapshot.Watchdogs.Select(watchdog => "  * " + WatchdogText.Line(watchdog)));
        }

        PrintWaits(session, snapshot);
        session.Print(HealthText.StatusSection(health));
        if (snapshot.IsLive)
        {
            if (session.Options.Has("full")) NodeAgentCommands.AppendStatus(session);
            session.Out.Write("\nDaemon Status:\n" + string.Concat(Daemons(session).Select(d =>
                $"  {d.Name}: {(d.IsActive ? "active" : "inactive")}/{(d.IsEnabled ? "enabled" : "disabled")}\n")));
        }

        return 0;
    }

    /// <summary><c>cluster status</c>, <c>status cluster</c>: the summary and the nodes.</summary>
    public static int Cluster(PcsSession session, IReadOnlyList<string> args)
    {
        var now = session.Context.Now;
        var snapshot = Read(session, now, isBrief: true);
        var options = new MonitorOptions { Sections = StatusSections.Summary | StatusSections.Nodes, UsesOwnName = session.UsesOwnWords };
        var text = StatusText.Print(snapshot, options, now);
        session.Out.Write("Cluster Status:\n" + string.Concat(text.TrimEnd('\n').Split('\n').Select(l => l.Length > 0 ? $" {l}\n" : "\n")));
        NodeAgentCommands.AppendStatus(session);
        return 0;
    }

    /// <summary><c>status xml</c>: as <c>crm_mon --output-as=xml</c>.</summary>
    public static int Xml(PcsSession session, IReadOnlyList<string> args)
    {
        var file = session.Options.CibFile;
        var request = new StatusRequest(StatusRequest.XmlDefaults, StatusFormat.Xml) { File = file };
        string[] quoted = file is null ? ["--output-as=xml"] : ["--output-as=xml", "--xml-file", file];
        return StatusOutput.PrintOnce(session.Context, request, quoted);
    }

    /// <summary><c>status wait [SECONDS]</c>.</summary>
    public static int Wait(PcsSession session, IReadOnlyList<string> args)
    {
        session.RequireLive();
        ClusterWait.UntilIdle(session, args.Count > 0 ? args[0] : null);
        return 0;
    }

    // Automation knows a stopped cluster by these words, and by the exit code 1 of pcs (spec/automation.md sections 2 and 4).
    private static ClusterSnapshot Read(PcsSession session, DateTimeOffset now, bool isBrief)
    {
        const int NotConnected = 102;
        try
        {
            return SnapshotSource.Read(session.Context, session.Options.CibFile, now, isBrief: isBrief);
        }
        catch (CommandFailure failure) when (failure.ExitCode == NotConnected)
        {
            throw CommandFailure.Of(
                "status-cluster-down",
                $"cluster is not currently running on this node. {failure.Reason:reason}",
                exitCode: session.IsPcs ? 1 : NotConnected);
        }
    }

    private static MonitorOptions Options(PcsSession session)
    {
        var full = session.Options.Has("full");
        return new MonitorOptions
        {
            Sections = StatusSections.Default
                | (full ? StatusSections.Attributes | StatusSections.FailCounts | StatusSections.Fencing | StatusSections.Tickets
                    : StatusSections.None),
            ShowInactive = !session.Options.Has("hide-inactive"),
            ShowDetail = full,
            UsesOwnName = session.UsesOwnWords,
        };
    }

    private static string ClusterName(PcsSession session, ClusterSnapshot snapshot)
    {
        if (ClusterProperties.Value(snapshot.Cib, "cluster-name") is { } name)
        {
            return name;
        }

        var path = session.Hosts.RingFile;
        return (snapshot.IsLive || session.Options["corosync_conf"] is not null) && File.Exists(path)
            ? ClusterConfig.Read(session).Require("totem")["cluster_name"] ?? ""
            : "";
    }

    /// <summary>Whether nodes that are lost reset themselves.</summary>
    private static bool IsSelfFencing(ClusterSnapshot snapshot)
    {
        var timeout = ClusterProperties.Value(snapshot.Cib, "stonith-watchdog-timeout")
            ?? ClusterProperties.Value(snapshot.Cib, "fencing-watchdog-timeout");
        return ClusterProperties.Value(snapshot.Cib, "have-watchdog") == "true"
            && timeout is not null && (timeout.StartsWith('-') || Mainstay.Cib.Interval.Parse(timeout) > 0);
    }

    private static IEnumerable<string> Warnings(ClusterSnapshot snapshot, string program)
    {
        var resources = CibTree.Resources(snapshot.Cib).ToList();
        var fencing = ClusterProperties.Value(snapshot.Cib, "stonith-enabled") ?? ClusterProperties.Value(snapshot.Cib, "fencing-enabled");
        if (!resources.Exists(CibTree.IsFenceDevice) && fencing is null or "true" or "1" or "yes" or "on" && !IsSelfFencing(snapshot))
        {
            yield return "No stonith devices and stonith-enabled is not false: nothing starts until there is a fence device "
                + "('stonith create') or fencing is switched off ('property set stonith-enabled=false', data at risk)";
        }

        var devices = resources.FindAll(CibTree.IsFenceDevice);
        if (devices.FindAll(one => one.Effective().Parameter("action") is not null) is { Count: > 0 } fixedAction)
        {
            yield return "These stonith devices have the 'action' option set; set 'pcmk_off_action', 'pcmk_reboot_action' instead: "
                + OptionNames.Quoted(fixedAction.Select(one => one.Id()));
        }

        devices.RemoveAll(one => one.Effective().Type is "fence_sbd" or "fence_heuristics_ping");
        if (devices.FindAll(one => one.Effective().Parameter("method") == "cycle") is { Count: > 0 } cycling)
        {
            yield return "These stonith devices have 'method=cycle' and may report success before the node is off; use 'onoff': "
                + OptionNames.Quoted(cycling.Select(one => one.Id()));
        }

        var moved = (CibTree.FindSection(snapshot.Cib, "constraints")?.Elements("rsc_location") ?? [])
            .Where(c => c.Id().StartsWith("cli-prefer-", StringComparison.Ordinal)
                || c.Id().StartsWith("cli-ban-", StringComparison.Ordinal))
            .Select(c => c.Text("rsc") ?? "").ToList();
        if (moved.Count > 0)
        {
            yield return $"Following resources have been moved and their move constraints are still in place: {OptionNames.Quoted(moved)}";
            yield return $"Run '{program} constraint location' or '{program} resource clear <resource id>' to view or remove the "
                + "constraints, respectively";
        }
    }

    private static void PrintWaits(PcsSession session, ClusterSnapshot snapshot)
    {
        if (!session.Options.Has("full") || snapshot.WaitingActions.Count == 0) return;
        session.Print(["", "Waiting Actions:"]);
        session.Print(snapshot.WaitingActions.Select(wait => "  * " + ProblemMessages.Describe(wait).Text));
    }

    private static void Tables(PcsSession session, ClusterSnapshot snapshot, MonitorOptions options, DateTimeOffset now)
    {
        foreach (var warning in Warnings(snapshot, session.Context.InvokedName).Concat(ManagerProblemText.All(snapshot)))
        {
            ListingWriter.WriteLine(session.Context, warning, Tone.Warning);
        }

        session.Show(StatusListings.All(snapshot, options, ClusterName(session, snapshot), now));
        var daemons = new Listing("Daemons", "Daemon", "State", "At boot");
        foreach (var (name, isActive, isEnabled) in snapshot.IsLive ? Daemons(session) : [])
        {
            daemons.Add(
                name,
                isActive ? new Cell("active", Tone.Good) : new Cell("inactive", Tone.Bad),
                isEnabled ? "enabled" : new Cell("disabled", Tone.Warning));
        }

        session.Show([WatchdogText.Table(snapshot.Watchdogs), daemons]);
    }

    private static IEnumerable<(string Name, bool IsActive, bool IsEnabled)> Daemons(PcsSession session) =>
        DaemonSockets(session).Select(daemon => (
            daemon.Name,
            IsActive: DaemonSocket.IsOpen(daemon.Socket),
            IsEnabled: File.Exists($"/etc/systemd/system/multi-user.target.wants/{daemon.Name}.service")));

    private static IEnumerable<(string Name, string Socket)> DaemonSockets(PcsSession session)
    {
        var host = new LocalHost(session.Paths);
        if (host.IsRemoteHost)
        {
            yield return (host.Remote.Name, LocalManager.SocketPath(session.Context));
        }
        else
        {
            yield return (host.Ring.Name, LocalRing.SocketPath(session.Context, null));
            yield return (host.Manager.Name, LocalManager.SocketPath(session.Context));
        }

        yield return (host.Agent.Name, host.Agent.SocketPath);
        if (LiveVotes.IsDeviceConfigured(session.Context)) yield return (host.Qdevice.Name, host.Qdevice.SocketPath);
    }
}
