using System.Globalization;
using System.Text.Json.Nodes;
using Mainstay.Hosts;
using Mainstay.Manager.Watchdog;

namespace Mainstay.Cli.Commands.Pcs.Stonith;

/// <summary>
/// <c>stonith watchdog ...</c>: whether the watchdog of a host is known to reset it (docs/watchdogs.md).
/// </summary>
internal static class WatchdogCommands
{
    private const string DefaultWaitSeconds = "900";

    private static readonly TimeSpan s_pollPeriod = TimeSpan.FromSeconds(1);

    /// <summary><c>stonith watchdog trust</c>.</summary>
    public static int Trust(PcsSession session, IReadOnlyList<string> args) =>
        Change(session, args, "mainstay_trust_watchdog");

    /// <summary><c>stonith watchdog forget</c>.</summary>
    public static int Forget(PcsSession session, IReadOnlyList<string> args) =>
        Change(session, args, "mainstay_forget_watchdog");

    /// <summary><c>stonith watchdog status</c>.</summary>
    public static int Status(PcsSession session, IReadOnlyList<string> nodes)
    {
        if (nodes.Count == 0) nodes = session.Paths.ReadConf()?.NodeNames ?? [session.Paths.Name];
        var answers = HostWatchdogs.AskEach(session.Hosts, nodes);
        if (session.WantsJson) session.Print([Json.Print(Json.Object(("nodes", Json.Array(answers.Select(ToJson)))))]);
        else session.Print(answers.SelectMany(Lines));
        return answers.Exists(answer => answer.Failure is not null) ? 1 : 0;
    }

    private static int Change(PcsSession session, IReadOnlyList<string> nodes, string call)
    {
        if (nodes.Count == 0) throw new UsageFailure();
        var answers = Peers.Each(nodes, node => HostWatchdogs.Ask(session.Hosts, node, call));
        session.Print(answers.Where(answer => answer.Failure is null).SelectMany(Lines));
        Peers.Require(answers);
        return 0;
    }

    /// <summary><c>stonith watchdog test</c>.</summary>
    public static int Test(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var node]) throw new UsageFailure();
        var limit = ClusterWait.Limit(session.Options["wait"] is { Length: > 0 } given ? given : DefaultWaitSeconds);
        var before = Peers.All([node], name => HostWatchdogs.Ask(session.Hosts, name))[0];
        if (before.Standing == WatchdogStanding.Unusable)
        {
            throw CommandFailure.Of("watchdog-unusable", $"{node:node}: {before.Detail:reason}");
        }

        var wasRunning = ConfirmAndStop(session, node);
        session.Emit(Report.Info(
            "watchdog-test-begun",
            $"{node:node}: {before.Device:device} is started and not fed. The host should reset within "
            + $"{Seconds(2L * before.TimeoutMs):time}."));
        if (session.Peers.IsLocal(node))
        {
            session.Emit(Report.Info(
                "watchdog-test-ends-command",
                "This command ends with the reset. After the boot, 'mainstay stonith watchdog status' shows the "
                + "result."));
        }

        // A host with a short timeout may be reset before its answer arrives.
        var start = Peers.Try(node, name => HostWatchdogs.Ask(session.Hosts, name, "mainstay_test_watchdog"));
        if (start.Failure is { Layer: not HostLayer.Route }) throw new CommandFailure(start.Error!);

        var report = AwaitResult(session, node, before.LastTest?.Id, limit);
        session.Print(Lines(new PeerAnswer<WatchdogReport>(node, report, null)));
        if (wasRunning)
        {
            session.Emit(Report.Info(
                "watchdog-test-start-again",
                $"Unless the cluster has started at boot, start it with 'mainstay cluster start {node:node}'."));
        }

        return report.LastTest?.Outcome == WatchdogTestOutcome.Passed ? 0 : 1;
    }

    /// <returns>Whether the cluster was running on the node.</returns>
    private static bool ConfirmAndStop(PcsSession session, string node)
    {
        var check = Peers.All([node], name => session.Peers.Ask(name, HostCall.Of("check_host")))[0];
        var isRunning =
            check.IsTrueAt("services", "corosync", "running") || check.IsTrueAt("services", "pacemaker", "running");
        if (isRunning && QuorumReport.IsLostWithout(session.Peers, [node]))
        {
            session.Overridable(Report.Error(
                "watchdog-test-loses-quorum",
                $"The test stops the cluster on {node:node}, which will cause a loss of the quorum"));
        }

        if (!check.IsTrueAt("services", "pcsd", "enabled"))
        {
            session.Emit(Report.Warning(
                "watchdog-test-agent-disabled",
                $"The node agent of {node:node} does not start at boot, so the result will not arrive until you "
                + $"start it. Run 'systemctl enable mainstay-node' there"));
        }

        var warning = Message.Of(
            "watchdog-test-confirmation", $"{node:node} will be reset by its watchdog, without a shutdown");
        if (isRunning)
        {
            warning = Message.Of(
                "watchdog-test-stop-confirmation",
                $"The cluster will be stopped on {node:node}, which leaves unmanaged resources running. Then "
                + $"{warning:reset}");
        }

        Confirmation.Require(session, warning);
        if (isRunning) new ClusterDaemons(session.Hosts).StopRegardless([node]);
        return isRunning;
    }

    private static WatchdogReport AwaitResult(PcsSession session, string node, string? earlierTest, TimeSpan limit)
    {
        var clock = session.Context.Clock;
        var began = clock.GetTimestamp();
        var wasSilent = false;
        while (clock.GetElapsedTime(began) < limit && !session.Context.Cancellation.WaitHandle.WaitOne(s_pollPeriod))
        {
            var answer = Peers.Try(node, name => HostWatchdogs.Ask(session.Hosts, name));
            if (answer.Value is { LastTest: { Outcome: not WatchdogTestOutcome.Running } test } report
                && test.Id != earlierTest)
            {
                return report;
            }

            if (answer.Failure is null || wasSilent) continue;
            wasSilent = true;
            session.Emit(Report.Info(
                "watchdog-test-waiting", $"{node:node} does not answer. Waiting for it to boot..."));
        }

        throw CommandFailure.Of(
            "watchdog-test-no-result",
            $"{node:node} has not reported a result. When the host and its node agent run again, 'mainstay stonith "
            + $"watchdog status {node:_}' shows it");
    }

    private static IEnumerable<string> Lines(PeerAnswer<WatchdogReport> answer)
    {
        if (answer.Value is not { } report)
        {
            yield return $"{answer.Name}: unknown: {answer.Failure?.Message}";
            yield break;
        }

        yield return $"{answer.Name}: {(report.Counts ? "counts" : "does not count")}: {report.Detail}";
        if (report.Standing is WatchdogStanding.Unusable or WatchdogStanding.Sbd) yield break;

        yield return $"  Timeout: {Seconds(report.TimeoutMs)}; reset expected within {Seconds(report.LatestResetMs)}";
        if (report.IsNoWayOut) yield return "  The device cannot be stopped once it is armed (nowayout).";
        if (report.LastTest is { } test) yield return $"  Last test: {Describe(test)}";
        if (HostWatchdogs.Advice(answer.Name, report) is { } advice) yield return $"  {advice}";
    }

    private static string Describe(WatchdogTestRun test)
    {
        var times = $"{Seconds(test.AliveMs)} after the last feeding, with a timeout of {Seconds(test.TimeoutMs)}";
        return test.Outcome switch
        {
            WatchdogTestOutcome.Running => "under way",
            WatchdogTestOutcome.Passed => $"passed; the host went down {times}",
            WatchdogTestOutcome.Failed => $"failed; the host was still alive {times}",
            _ => $"no result; {test.Reason}",
        };
    }

    private static JsonObject ToJson(PeerAnswer<WatchdogReport> answer)
    {
        if (answer.Value is not { } report)
        {
            return Json.Object(("name", answer.Name), ("error", answer.Failure?.Message));
        }

        var watchdog =
            System.Text.Json.JsonSerializer.SerializeToNode(report, WatchdogReportJson.Default.WatchdogReport);
        return Json.Object(("name", answer.Name), ("watchdog", watchdog));
    }

    private static string Seconds(long milliseconds) =>
        (milliseconds / 1000.0).ToString("0.#", CultureInfo.InvariantCulture) + " s";
}
