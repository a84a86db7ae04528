using Mainstay.Agents.Addresses;

namespace Mainstay.Agents.Tests;

/// <summary>Each timer that is set can wake a thread of the runtime.</summary>
public sealed class TimerCountTests : IDisposable
{
    private readonly CountingClock _clock = new();

    public void Dispose() => _clock.Dispose();

    [Fact]
    public async Task A_node_without_a_banned_address_sets_no_timer()
    {
        await using var shop = new AgentWorkshop(options => options with { Time = _clock });
        using var stopping = new CancellationTokenSource();

        var running = AddressBans.RunAsync(shop.Runtime, _ => Task.FromResult(true), stopping.Token);

        Assert.Equal(0, _clock.Settings);
        await stopping.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
    }

    [Fact]
    public async Task Actions_with_later_deadlines_leave_the_timer_alone()
    {
        await using var shop = new AgentWorkshop(options => options with { Time = _clock });
        var agent = shop.Ocf("Quick", "exit 0");
        await shop.RunAsync(shop.Action(agent, "monitor", intervalMs: 60_000));
        var before = _clock.Settings;

        for (var number = 0; number < 30; number++) await shop.RunAsync(shop.Action(agent, "monitor", id: $"other{number}"));

        Assert.InRange(_clock.Settings - before, 0, 2);
    }

    /// <summary>Counts how often a timer is set. No timer ever fires.</summary>
    private sealed class CountingClock : TimeProvider, ITimer
    {
        private int _settings;

        public int Settings => Volatile.Read(ref _settings);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Change(dueTime, period);
            return this;
        }

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            if (dueTime != Timeout.InfiniteTimeSpan) Interlocked.Increment(ref _settings);
            return true;
        }

        public void Dispose()
        {
        }

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
