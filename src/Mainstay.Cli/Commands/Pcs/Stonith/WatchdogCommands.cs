using System.Text.Json.Nodes;
using Mainstay.Operations.Fencing;
using Mainstay.Operations.Hosts;
using Mainstay.Platform.Watchdog;

namespace Mainstay.Cli.Commands.Pcs.Stonith;

/// <summary>
/// <c>stonith watchdog ...</c>: whether the watchdog of a host is known to reset it (docs/operations/watchdogs.md).
/// </summary>
internal static class WatchdogCommands
{
    /// <summary><c>stonith watchdog trust</c>.</summary>
    public static int Trust(PcsSession session, IReadOnlyList<string> args) =>
        Change(session, args, HostWatchdogs.Trust);

    /// <summary><c>stonith watchdog forget</c>.</summary>
    public static int Forget(PcsSession session, IReadOnlyList<string> args) =>
        Change(session, args, HostWatchdogs.Forget);

    /// <summary><c>stonith watchdog status</c>.</summary>
    public static int Status(PcsSession session, IReadOnlyList<string> nodes)
    {
        if (nodes.Count == 0) nodes = session.Paths.ReadConf()?.NodeNames ?? [session.Paths.Name];
        var answers = HostWatchdogs.AskEach(session.Hosts, nodes);
        if (session.WantsJson) session.Print([Json.Print(Json.Object(("nodes", Json.Array(answers.Select(ToJson)))))]);
        else session.Print(answers.SelectMany(Lines));
        return answers.Exists(answer => answer.Failure is not null) ? 1 : 0;
    }

    /// <summary><c>stonith watchdog test</c>.</summary>
    public static int Test(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var node]) throw new UsageFailure();
        var limit = LimitWords.WaitForHosts(session.Options["wait"]);
        var trial = new WatchdogTrial(session.Hosts, node);
        var result = trial.Run(limit, consequences => Confirmation.Require(session, consequences));
        session.Print(Lines(new PeerAnswer<WatchdogReport>(node, result.Watchdog, null)));
        if (result.Reminder is { } reminder) session.Emit(reminder);
        return result.HasPassed ? 0 : 1;
    }

    private static int Change(
        PcsSession session,
        IReadOnlyList<string> nodes,
        Func<HostSession, IEnumerable<string>, List<PeerAnswer<WatchdogReport>>> change)
    {
        if (nodes.Count == 0) throw new UsageFailure();
        var answers = change(session.Hosts, nodes);
        session.Print(answers.Where(answer => answer.Failure is null).SelectMany(Lines));
        Peers.Require(answers);
        return 0;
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

    private static string Seconds(long milliseconds) => HostWatchdogs.Seconds(milliseconds);
}
