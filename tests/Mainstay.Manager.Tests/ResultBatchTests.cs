using Mainstay.Agents;
using Mainstay.Manager.Local;
using Microsoft.Extensions.Time.Testing;

namespace Mainstay.Manager.Tests;

public sealed class ResultBatchTests
{
    private readonly FakeTimeProvider _clock = new();
    private readonly ResultBatch _batch;

    public ResultBatchTests() => _batch = new ResultBatch(_clock);

    [Fact]
    public void Empty_probes_leave_together_with_the_last_one()
    {
        ExpectProbes(3);

        Assert.Empty(Report("r0", "monitor", OcfExitCode.NotRunning));
        Assert.Empty(Report("r1", "monitor", OcfExitCode.NotRunning));
        Assert.Equal(["r0 monitor", "r1 monitor", "r2 monitor"], Report("r2", "monitor", OcfExitCode.NotRunning));
        Assert.Null(_batch.TimeLeft);
    }

    [Theory]
    [InlineData(1, 10)]
    [InlineData(30, 300)]
    [InlineData(500, 1000)]
    public void Probes_that_hang_delay_a_result_by_a_second_at_most(int hanging, int waitMs)
    {
        ExpectProbes(1 + hanging);
        Assert.Empty(Report("r0", "monitor", OcfExitCode.NotRunning));

        _clock.Advance(TimeSpan.FromMilliseconds(waitMs - 1));
        Assert.Empty(_batch.TakeDue());
        _clock.Advance(TimeSpan.FromMilliseconds(1));
        Assert.Single(_batch.TakeDue());
    }

    [Theory]
    [InlineData("start")]
    [InlineData("stop")]
    public void A_step_of_a_plan_leaves_at_once_and_alone(string name)
    {
        ExpectProbes(10);
        Assert.Empty(Report("r0", "monitor", OcfExitCode.NotRunning));

        Assert.Equal([$"r1 {name}"], Report("r1", name, OcfExitCode.Success));
    }

    [Theory]
    [InlineData("start", 0, OcfExitCode.Generic)]
    [InlineData("monitor", 0, OcfExitCode.Success)]
    [InlineData("monitor", 0, OcfExitCode.Generic)]
    [InlineData("monitor", 10_000, OcfExitCode.NotRunning)]
    public void A_surprise_leaves_at_once_with_all_that_waits(string name, int intervalMs, int exitCode)
    {
        ExpectProbes(10);
        Assert.Empty(Report("r0", "monitor", OcfExitCode.NotRunning));

        Assert.Equal(["r0 monitor", $"r1 {name}"], Report("r1", name, exitCode, intervalMs));
    }

    [Fact]
    public void A_stop_does_not_overtake_the_monitor_of_the_same_resource()
    {
        ExpectProbes(10);
        Assert.Empty(Report("db", "monitor", OcfExitCode.Success, intervalMs: 10_000));

        Assert.Equal(["db monitor", "db stop"], Report("db", "stop", OcfExitCode.Success));
    }

    [Fact]
    public void Nothing_waits_while_no_probe_is_open() =>
        Assert.Equal(["db monitor"], Report("db", "monitor", OcfExitCode.Success, intervalMs: 10_000));

    private static ActionResult Result(string resource, string name, int exitCode, int intervalMs = 0) => new()
    {
        Action = new ResourceAction
        {
            CallId = 1,
            ResourceId = resource,
            Agent = new AgentId(AgentStandard.Ocf, "test", "Agent"),
            Name = name,
            IntervalMs = intervalMs,
        },
        ExitCode = exitCode,
        Status = ExecutionStatus.Done,
        Parameters = new Dictionary<string, string>(StringComparer.Ordinal),
    };

    private void ExpectProbes(int count)
    {
        for (var number = 0; number < count; number++) _batch.Expect(Result($"r{number}", "monitor", exitCode: 0).Action);
    }

    private List<string> Report(string resource, string name, int exitCode, int intervalMs = 0)
    {
        _batch.Add(Result(resource, name, exitCode, intervalMs));
        return _batch.TakeDue().ConvertAll(result => $"{result.Action.ResourceId} {result.Action.Name}");
    }
}
