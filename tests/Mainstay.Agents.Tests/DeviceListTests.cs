using System.Collections.Concurrent;
using Mainstay.Agents.Fencing;

namespace Mainstay.Agents.Tests;

/// <summary>A failover must not wait for the list of a fence device's nodes.</summary>
public sealed class DeviceListTests
{
    private static readonly TimeSpan s_warmUp = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan s_renewal = TimeSpan.FromMinutes(50);

    [Fact]
    public async Task The_list_is_read_in_the_background_and_never_for_a_fencing()
    {
        var clock = new SkippingClock();
        await using var shop = new AgentWorkshop(options => options with { Time = clock });
        var lists = shop.PathOf("lists");
        shop.Fence("fence_t", $"""
            case $(cat) in
            *action=metadata*) echo '<resource-agent name="fence_t"><actions><action name="list"/></actions></resource-agent>' ;;
            *action=list*) echo list >>{lists}; echo n2 ;;
            esac
            """);
        shop.Fencer.Register("d", "fence_t", new Dictionary<string, string>(StringComparer.Ordinal), FenceDeviceOrigin.Configuration);

        await clock.SkipAsync(s_warmUp);
        for (var renewals = 0; renewals < 3; renewals++) await clock.SkipAsync(s_renewal);
        await clock.AwaitTimerAsync(s_renewal);
        clock.Advance(s_renewal);
        var offers = await shop.Fencer.FindAsync("n2", "reboot", 20_000, allowSelf: false, CancellationToken.None);

        Assert.Single(offers);
        Assert.Equal(4, File.ReadLines(lists).Count());
    }

    /// <summary>No timer runs out by itself. The test names a timer by its length, and the time then jumps to its end.</summary>
    private sealed class SkippingClock : TimeProvider
    {
        private readonly ConcurrentDictionary<TimeSpan, Action> _timers = new();
        private long _ticks;

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => Interlocked.Read(ref _ticks);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            _timers[dueTime] = () => callback(state);
            return System.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        }

        public void Advance(TimeSpan time) => Interlocked.Add(ref _ticks, time.Ticks);

        public Task AwaitTimerAsync(TimeSpan length) => AgentWorkshop.WaitForAsync(() => _timers.ContainsKey(length), $"a wait of {length}");

        public async Task SkipAsync(TimeSpan length)
        {
            await AwaitTimerAsync(length);
            Advance(length);
            Assert.True(_timers.TryRemove(length, out var runOut));
            runOut();
        }
    }
}
