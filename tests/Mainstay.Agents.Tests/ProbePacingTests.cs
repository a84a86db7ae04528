using Mainstay.Agents.Queueing;

namespace Mainstay.Agents.Tests;

/// <summary>A burst of probes must not starve the other actions of a node.</summary>
public sealed class ProbePacingTests
{
    private const int Probes = 200;

    private readonly QueueDriver _driver = new();

    public ProbePacingTests()
    {
        for (var number = 0; number < Probes; number++) _driver.Submit($"r{number}", "monitor");
    }

    [Fact]
    public void A_probe_begins_when_another_ends()
    {
        Assert.Equal(ActionQueue.ProbesAtOnce, _driver.Running.Count);

        _driver.Complete("r3_monitor_0", OcfExitCode.NotRunning);

        Assert.Equal(ActionQueue.ProbesAtOnce, _driver.Running.Count);
        Assert.Equal("r16_monitor_0", _driver.Started.Last());
    }

    [Theory]
    [InlineData("stop", 0)]
    [InlineData("start", 0)]
    [InlineData("monitor", 10_000)]
    public void No_other_action_waits(string name, int intervalMs)
    {
        _driver.Submit("db", name, intervalMs);

        Assert.Equal($"db_{name}_{intervalMs}", _driver.Started.Last());
    }

    [Fact]
    public void A_stop_takes_the_probe_of_its_resource_out_of_the_line()
    {
        _driver.Submit("r150", "stop");
        _driver.Complete("r150_monitor_0");
        _driver.Advance(15);

        Assert.Equal(["r150_monitor_0", "r150_stop_0"], _driver.Started.Skip(ActionQueue.ProbesAtOnce).Take(2));
        Assert.Equal(["r150_monitor_0", "r150_stop_0"], _driver.Begun.Where(run => !run.Yields).Select(run => run.Action.Key));
        Assert.Equal(Probes + 1, _driver.Begun.Count);
    }

    [Fact]
    public void Probes_that_hang_delay_the_last_one_by_12_seconds_and_leave_it_its_whole_timeout()
    {
        _driver.Advance(11.9);
        Assert.DoesNotContain("r199_monitor_0", _driver.Started);

        _driver.Advance(20);
        _driver.Complete("r199_monitor_0", OcfExitCode.NotRunning);

        var result = Assert.Single(_driver.Results);
        Assert.Equal((ExecutionStatus.Done, 12_000, 19_900), (result.Status, result.QueueTimeMs, result.ExecTimeMs));
    }

    [Fact]
    public void A_waiting_probe_that_is_cancelled_never_runs()
    {
        _driver.Forget("r16");
        _driver.Advance(15);

        Assert.Equal(ExecutionStatus.Cancelled, Assert.Single(_driver.Results).Status);
        Assert.DoesNotContain("r16_monitor_0", _driver.Started);
        Assert.Equal(Probes - 1, _driver.Begun.Count);
    }
}
