using Mainstay.Agents.Processes;

namespace Mainstay.Agents.Tests;

/// <summary>Bursts of actions on a host with two processors.</summary>
public sealed class AdmissionTests
{
    private const int Processors = 2;

    private readonly QueueDriver _driver;
    private int _otherTasks = 1;
    private bool _areAgentsAsleep;
    private bool _doAgentsWorkThemselves;

    public AdmissionTests() =>
        _driver = new QueueDriver(load: new HostLoad(Processors, CountBusyTasks) { IsRunBusy = _ => _doAgentsWorkThemselves });

    [Theory]
    [InlineData("stop", 0)]
    [InlineData("start", 0)]
    [InlineData("monitor", 0)]
    [InlineData("monitor", 600_000)]
    public void Actions_that_each_need_two_processor_seconds_do_not_time_out(string name, int intervalMs)
    {
        Submit(160, name, intervalMs);
        var work = new Dictionary<string, double>(StringComparer.Ordinal);

        while (_driver.Running.Count > 0)
        {
            _driver.Advance(0.5);
            var share = 0.5 * Math.Min(1, (double)Processors / _driver.Running.Count);
            foreach (var key in _driver.Running.Keys.ToList())
            {
                work[key] = work.GetValueOrDefault(key) + share;
                if (work[key] >= 2) _driver.Complete(key);
            }
        }

        Assert.Equal(160, _driver.Results.Count(result => result is { Status: ExecutionStatus.Done, ExecTimeMs: 4000 }));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(30)]
    public void Stops_that_sleep_all_begin_within_ten_seconds(int otherTasks)
    {
        _otherTasks = otherTasks;
        _areAgentsAsleep = true;
        Submit(200, "stop");

        _driver.Advance(10);

        Assert.Equal(200, _driver.Running.Count);
    }

    [Theory]
    [InlineData("stop")]
    [InlineData("start")]
    [InlineData("monitor")]
    public void Actions_that_queue_for_one_lock_do_not_time_out(string name)
    {
        _areAgentsAsleep = true;
        Submit(60, name);

        for (var number = 0; number < 60; number++)
        {
            _driver.Advance(4);
            _driver.Complete($"r{number}_{name}_0");
        }

        Assert.Equal(60, _driver.Results.Count(result => result.Status == ExecutionStatus.Done));
    }

    /// <summary>The first stop ends after 15 s, and another one hangs.</summary>
    [Theory]
    [InlineData(4, 3, null, 20)]
    [InlineData(10, 1, null, 20)]
    [InlineData(10, 2, null, 30)]
    [InlineData(10, 8, null, 35)]
    [InlineData(10, 8, 5000L, 25)]
    public void A_hung_action_gets_more_time_only_in_a_crowd_and_within_its_allowed_wait(int count, int hung, long? limitMs, int seconds)
    {
        _areAgentsAsleep = true;
        Submit(count, "stop", limitMs: limitMs);
        _driver.Advance(15);
        _driver.Complete("r0_stop_0");

        _driver.Advance(seconds - 15 + 0.1);
        _driver.Complete($"r{hung}_stop_0");

        Assert.Equal(ExecutionStatus.Timeout, _driver.Results[^1].Status);
    }

    [Fact]
    public void A_busy_host_begins_one_more_action_in_each_turn()
    {
        Submit(10, "stop");

        _driver.Advance(30);

        Assert.Equal(Enumerable.Range(0, 7).Select(number => $"r{number}_stop_0"), _driver.Started);
    }

    [Fact]
    public void Busy_agents_keep_their_slots_when_other_work_ends()
    {
        _otherTasks = 30;
        _doAgentsWorkThemselves = true;
        Submit(60, "stop");

        _otherTasks = 10;
        _driver.Advance(5);

        Assert.Equal(4, _driver.Running.Count);
    }

    [Fact]
    public void No_action_waits_beyond_its_limit()
    {
        Submit(50, "stop", limitMs: 45_000);

        _driver.Advance(45);

        Assert.Equal(50, _driver.Begun.Count);
    }

    [Fact]
    public void An_action_that_may_not_wait_passes_the_line()
    {
        Submit(10, "start");

        _driver.Submit("db", "stop");

        Assert.Equal("db_stop_0", _driver.Started.Last());
    }

    [Fact]
    public void A_cleanup_does_not_cancel_a_waiting_stop()
    {
        Submit(5, "stop");

        _driver.Forget("r4");
        _driver.Complete("r0_stop_0");

        Assert.Equal("r4_stop_0", _driver.Started.Last());
        Assert.Single(_driver.Results);
    }

    [Fact]
    public void A_waiting_monitor_that_is_cancelled_never_runs()
    {
        Submit(5, "monitor", 60_000);

        _driver.Cancel("r4", "monitor", 60_000);
        _driver.Advance(15);

        Assert.Equal(4, _driver.Begun.Count);
    }

    [Fact]
    public void Tasks_that_wait_for_a_disk_are_busy_too()
    {
        Assert.Equal(7, HostLoad.ParseBusyTasks(["processes 900", "procs_running 3", "procs_blocked 4"]));
        Assert.True(HostLoad.Local.CountBusyTasks() >= 1);
    }

    private int? CountBusyTasks() => _otherTasks + (_areAgentsAsleep ? 0 : _driver.Running.Count);

    private void Submit(int count, string name, int intervalMs = 0, long? limitMs = null)
    {
        for (var number = 0; number < count; number++)
        {
            _driver.Submit(QueueDriver.Action($"r{number}", name, intervalMs) with { TurnMs = 10_000, WaitLimitMs = limitMs });
        }
    }
}
