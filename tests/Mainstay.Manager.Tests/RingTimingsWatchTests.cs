using Mainstay.Manager.Core;
using Mainstay.Manager.Local;
using Mainstay.Ring.Client;

namespace Mainstay.Manager.Tests;

public sealed class RingTimingsWatchTests
{
    [Fact]
    public async Task The_timeouts_of_a_quorum_device_count_only_while_there_is_one()
    {
        await using var ring = new LoopbackRing();
        Assert.Null(await RingTimingsWatch.ReadAsync(ring, CancellationToken.None));

        ring.Settings["runtime.config.totem.token"] = "3650";
        ring.Settings["runtime.config.totem.consensus"] = "4380";
        ring.Settings["quorum.device.timeout"] = "7000";
        Assert.Equal(new RingTimings(3650, 4380), await RingTimingsWatch.ReadAsync(ring, CancellationToken.None));

        ring.Settings["quorum.device.model"] = "net";
        Assert.Equal(new RingTimings(3650, 4380, 7000, 30_000),
            await RingTimingsWatch.ReadAsync(ring, CancellationToken.None));
    }

    [Fact]
    public async Task A_reload_is_reported()
    {
        await using var ring = new LoopbackRing();
        ring.Settings["runtime.config.totem.token"] = "30000";
        ring.Settings["runtime.config.totem.consensus"] = "36000";
        using var stopping = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        List<RingTimings> seen = [];

        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            () => RingTimingsWatch.RunAsync(_ => Task.FromResult<IRing>(ring),
                RingTimings.Default, Take, stopping.Token));
        Assert.Equal([new RingTimings(30_000, 36_000), new RingTimings(30_000, 36_000, 10_000, 30_000)], seen);

        void Take(RingTimings timings)
        {
            seen.Add(timings);
            ring.Settings["quorum.device.model"] = "net";
            if (seen.Count == 2) stopping.Cancel();
        }
    }
}
