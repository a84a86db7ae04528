using Mainstay.Manager.Core;
using Mainstay.Manager.Local;

namespace Mainstay.Manager.Tests;

/// <summary>Most of an idle manager's processor time goes into waking threads.</summary>
public sealed class WakeUpTests : IOutputSink
{
    void IOutputSink.CarryOut(CoreOutput output)
    {
    }

    void IOutputSink.Flush()
    {
    }

    [Fact]
    public async Task The_messages_of_a_turn_leave_together_in_the_thread_of_the_core()
    {
        var queue = new MulticastQueue(isDirect: true);
        var taking = queue.TakeAsync(TestContext.Current.CancellationToken);
        queue.Add(new byte[1]);
        queue.Add(new byte[2]);
        Assert.False(taking.IsCompleted);

        queue.Flush();

        Assert.True(taking.IsCompleted);
        Assert.Equal([1, 2], (await taking).Select(payload => payload.Length));
    }

    [Fact]
    public async Task The_core_needs_no_thread_of_the_pool()
    {
        using var stopping = new CancellationTokenSource();
        var loop = new ManagerLoop(new ManagerCore(new(1, "n1", "first", "test"), [], null, new SchedulerPlanner()));
        var running = loop.RunAsync(this, stopping.Token);

        Assert.False(await loop.QueryAsync(_ => Thread.CurrentThread.IsThreadPoolThread));

        await stopping.CancelAsync();
        await Task.WhenAny(running);
    }

    [Theory]
    [InlineData(9_998)]
    [InlineData(10_000)]
    [InlineData(10_004)]
    [InlineData(10_900)]
    public void Checks_that_end_around_one_tick_share_the_next(long nowMs) => Assert.Equal(12_000, nowMs + PollTick.DelayMs(nowMs));
}
