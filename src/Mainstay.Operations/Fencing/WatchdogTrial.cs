using Mainstay.Hosts.Calls;
using Mainstay.Operations.Cluster;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Quorum;
using Mainstay.Platform.Watchdog;

namespace Mainstay.Operations.Fencing;

/// <summary>The outcome of a <see cref="WatchdogTrial"/>.</summary>
/// <param name="Watchdog">What the host reports about its watchdog afterwards.</param>
/// <param name="Reminder">Tells the user to start the cluster again; null if the test has not stopped it.</param>
public sealed record WatchdogTrialResult(WatchdogReport Watchdog, Report? Reminder)
{
    /// <summary>Whether the watchdog has reset the host in time.</summary>
    public bool HasPassed => Watchdog.LastTest?.Outcome == WatchdogTestOutcome.Passed;
}

/// <summary>Tests a host's watchdog by letting it reset the host (docs/operations/watchdogs.md).</summary>
public sealed class WatchdogTrial(HostSession session, string node)
{
    private static readonly TimeSpan s_pollPeriod = TimeSpan.FromSeconds(1);

    /// <summary>Stops the cluster on the node, starts the test, and waits until the host reports the result.</summary>
    /// <param name="limit">How long to wait for the result.</param>
    /// <param name="confirm">Shows the user what will happen, and throws if the user does not agree.</param>
    public WatchdogTrialResult Run(TimeSpan limit, Action<Message> confirm)
    {
        session.RefuseDuringRoutine();
        var before = Peers.One(node, host => HostWatchdogs.Ask(session, host));
        if (before.Standing == WatchdogStanding.Unusable)
        {
            throw CommandFailure.Of("watchdog-unusable", $"{node:node}: {before.Explanation():reason}");
        }

        var wasRunning = CheckHost();
        confirm(Consequences(wasRunning));
        if (wasRunning) new ClusterDaemons(session).StopRegardless([node]);
        Start(before);

        var after = AwaitResult(before.LastTest?.Id, limit);
        var reminder = Report.Info(
            "watchdog-test-start-again",
            $"Unless the cluster has started at boot, start it with 'mainstay cluster start {node:node}'.");
        return new WatchdogTrialResult(after, wasRunning ? reminder : null);
    }

    /// <returns>Whether the cluster runs on the node.</returns>
    private bool CheckHost()
    {
        var check = Peers.One(node, host => session.Peers.Ask(host, HostCall.Of("check_host")));
        var isRunning =
            check.IsTrueAt("services", "corosync", "running") || check.IsTrueAt("services", "pacemaker", "running");
        var quorumLoss = Report.Error(
            "watchdog-test-loses-quorum",
            $"The test stops the cluster on {node:node}, which will cause a loss of the quorum");
        if (isRunning && QuorumGuard.CheckLeaving(session.Peers, [node], quorumLoss) is { } risk) session.Overridable(risk);

        if (!check.IsTrueAt("services", "pcsd", "enabled"))
        {
            session.Emit(Report.Warning(
                "watchdog-test-agent-disabled",
                $"The node agent of {node:node} does not start at boot, so the result will not arrive until you "
                + $"start it. Run 'systemctl enable mainstay-node' there"));
        }

        return isRunning;
    }

    private Message Consequences(bool isRunning)
    {
        var reset = Message.Of(
            "watchdog-test-confirmation", $"{node:node} will be reset by its watchdog, without a shutdown");
        if (!isRunning) return reset;
        return Message.Of(
            "watchdog-test-stop-confirmation",
            $"The cluster will be stopped on {node:node}, which leaves unmanaged resources running. Then "
            + $"{reset:reset}");
    }

    private void Start(WatchdogReport watchdog)
    {
        session.Emit(Report.Info(
            "watchdog-test-begun",
            $"{node:node}: {watchdog.Device:device} is started and not fed. The host should reset within "
            + $"{HostWatchdogs.Seconds(2L * watchdog.TimeoutMs):time}."));
        if (session.Peers.IsLocal(node))
        {
            session.Emit(Report.Info(
                "watchdog-test-ends-command",
                "This command ends with the reset. After the boot, 'mainstay stonith watchdog status' shows the "
                + "result."));
        }

        // A host with a short timeout may be reset before its answer arrives.
        var answer = Peers.Try(node, host => HostWatchdogs.Ask(session, host, OwnCalls.TestWatchdog));
        if (answer.Failure is { Layer: not HostLayer.Route }) throw new CommandFailure(answer.Error!);
    }

    private WatchdogReport AwaitResult(string? earlierTest, TimeSpan limit)
    {
        var began = session.Context.Clock.GetTimestamp();
        var hasReportedSilence = false;
        while (session.Context.Clock.GetElapsedTime(began) < limit && session.Context.Waiter.Pause(s_pollPeriod))
        {
            var answer = Peers.Try(node, host => HostWatchdogs.Ask(session, host));
            var test = answer.Value?.LastTest;
            if (test is { Outcome: not WatchdogTestOutcome.Running } && test.Id != earlierTest) return answer.Value!;
            if (answer.Failure is null || hasReportedSilence) continue;

            hasReportedSilence = true;
            session.Emit(Report.Info(
                "watchdog-test-waiting", $"{node:node} does not answer. Waiting for it to boot..."));
        }

        throw CommandFailure.Of(
            "watchdog-test-no-result",
            $"{node:node} has not reported a result. When the host and its node agent run again, 'mainstay stonith "
            + $"watchdog status {node:_}' shows it");
    }
}
