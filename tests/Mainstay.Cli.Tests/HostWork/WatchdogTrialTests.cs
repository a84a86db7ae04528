using System.Text.Json;
using Mainstay.Platform.Watchdog;

namespace Mainstay.Cli.Tests.HostWork;

/// <summary>The test of a watchdog resets a host.</summary>
public sealed class WatchdogTrialTests : IDisposable
{
    private const string Command = "mainstay stonith watchdog test n2 --wait=2";
    private const string Reset = "mainstay_test_watchdog";

    private readonly AskedHosts _hosts = new() { Clock = new SkippingClock() };

    public WatchdogTrialTests()
    {
        _hosts.Agent.Answers["check_host"] = """{"services":{"corosync":{"running":true},"pcsd":{"enabled":true}}}""";
        ReportWatchdog(WatchdogStanding.PassedTest, "earlier", WatchdogTestOutcome.Passed);
    }

    public void Dispose() => _hosts.Dispose();

    [Theory]
    [InlineData(WatchdogStanding.PassedTest, WatchdogTestOutcome.Passed, 0)]
    [InlineData(WatchdogStanding.FailedTest, WatchdogTestOutcome.Failed, 1)]
    [InlineData(WatchdogStanding.Unverified, WatchdogTestOutcome.Inconclusive, 1)]
    public void The_cluster_stops_on_the_host_before_the_reset(WatchdogStanding standing, WatchdogTestOutcome outcome, int exitCode)
    {
        _hosts.Agent.OnCall = call =>
        {
            if (call.Contains(Reset, StringComparison.Ordinal)) ReportWatchdog(standing, "new", outcome);
        };

        Assert.Contains("mainstay cluster start n2", _hosts.Run(Command + " --yes", exitCode));

        Assert.Equal(["component=pacemaker", "component=corosync", Reset], _hosts.Calls(@"component=\w+|" + Reset));
    }

    [Fact]
    public void An_earlier_success_is_not_taken_for_the_result() =>
        Assert.Contains("n2 has not reported a result", _hosts.Run(Command + " --yes", exitCode: 1));

    [Fact]
    public void A_host_whose_services_do_not_stop_is_not_reset()
    {
        _hosts.Agent.Answers["cluster_stop"] = """{"error":"true"}""";

        _hosts.Run(Command + " --yes", exitCode: 1);

        Assert.Equal(["component=pacemaker"], _hosts.Calls(@"component=\w+|" + Reset));
    }

    [Fact]
    public void Nothing_happens_without_a_confirmation() => AssertRefused(Command, "--yes");

    [Fact]
    public void Nothing_happens_if_the_watchdog_is_unusable()
    {
        ReportWatchdog(WatchdogStanding.Unusable, "earlier", WatchdogTestOutcome.Passed);

        AssertRefused(Command + " --yes", "n2: it is Unusable");
    }

    [Fact]
    public void Nothing_happens_if_the_others_would_lose_the_quorum()
    {
        _hosts.Agent.Answers["mainstay_get_ring"] = """
            {"local_node_id":2,"nodes":[{"id":1,"name":"n1","online":true,"votes":1},{"id":2,"name":"n2","online":true,"votes":1}],
             "quorum":{"quorate":true,"votes":2,"quorum":2}}
            """;

        AssertRefused(Command + " --yes", "loss of the quorum");
    }

    private void AssertRefused(string line, string error)
    {
        Assert.Contains(error, _hosts.Run(line, exitCode: 1));
        Assert.Empty(_hosts.Calls("cluster_stop|" + Reset));
    }

    private void ReportWatchdog(WatchdogStanding standing, string testId, WatchdogTestOutcome outcome)
    {
        var test = new WatchdogTestRun(testId, DateTimeOffset.UnixEpoch, outcome, 5000, 5000);
        var report = new WatchdogReport("/nonexistent/watchdog", standing, $"it is {standing}", 5000, 10_000, LastTest: test);
        _hosts.Agent.Answers["_watchdog"] = JsonSerializer.Serialize(report, WatchdogReportJson.Default.WatchdogReport);
    }
}
