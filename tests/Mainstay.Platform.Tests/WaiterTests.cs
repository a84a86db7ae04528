using Microsoft.Extensions.Time.Testing;

namespace Mainstay.Platform.Tests;

public sealed class WaiterTests
{
    private static readonly TimeSpan s_hour = TimeSpan.FromHours(1);

    private readonly Waiter _waiter = new(new SkippingClock(), CancellationToken.None);
    private readonly Waiter _cancelled = new(TimeProvider.System, new CancellationToken(canceled: true));
    private readonly RetryPolicy _policy = new(AttemptsMax: 3, s_hour);

    [Theory]
    [InlineData(1, true, 1)]
    [InlineData(4, true, 4)]
    [InlineData(5, false, 4)]
    public void A_condition_is_checked_at_once_and_for_the_last_time_at_the_limit(int holdsAt, bool expected, int expectedChecks)
    {
        var checks = 0;

        Assert.Equal(expected, _waiter.Until(3 * s_hour, () => ++checks == holdsAt, s_hour));
        Assert.Equal(expectedChecks, checks);
    }

    [Fact]
    public void A_cancellation_ends_a_wait_and_a_retry()
    {
        Assert.False(_cancelled.Until(s_hour, () => false));
        Assert.Throws<OperationCanceledException>(() => _policy.Run(_cancelled, Fail, _ => true));
    }

    [Fact]
    public void A_step_is_repeated_until_it_succeeds() =>
        Assert.Equal(2, _policy.Run(_waiter, attempt => attempt == 1 ? Fail(attempt) : attempt, _ => true));

    [Theory]
    [InlineData(true, "attempt 3")]
    [InlineData(false, "attempt 1")]
    public void The_last_failure_is_passed_on(bool isTransient, string expected) =>
        Assert.Equal(expected, Assert.Throws<IOException>(() => _policy.Run(_waiter, Fail, _ => isTransient)).Message);

    private static int Fail(int attempt) => throw new IOException($"attempt {attempt}");

    private sealed class SkippingClock : FakeTimeProvider
    {
        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            var timer = base.CreateTimer(callback, state, dueTime, period);
            Advance(dueTime);
            return timer;
        }
    }
}
