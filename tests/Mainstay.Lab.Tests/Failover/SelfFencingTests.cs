using System.Globalization;

namespace Mainstay.Lab.Tests.Failover;

/// <summary>No fence device: each host has a watchdog that resets it, and the others wait until it must have.</summary>
[LabLoad(isBusy: false)]
public sealed class SelfFencingTests
{
    private static readonly TimeSpan Takeover = TimeSpan.FromSeconds(60);

    [Fact]
    public async Task A_host_that_is_cut_off_stops_its_service_and_the_others_take_over_without_a_reset()
    {
        using var cluster = await ServiceCluster.UpAsync("watchdog-cut", stack: new MainstayStack(), hasFenceDevice: false);
        var lost = cluster.Owner!;
        var begin = Now();
        cluster.Lab.Cut(lost);

        var owner = await cluster.UntilServedAsync(Takeover, Others(lost));
        Assert.DoesNotContain(cluster.PowerEvents, e => e.Time >= begin && e.Text.StartsWith("watchdog resets", StringComparison.Ordinal));
        cluster.Lab.Heal();
        await cluster.UntilOnlineAsync(owner, Takeover, ServiceCluster.Nodes);
        await cluster.AssertNeverTwoOwnersAsync();
    }

    [Theory]
    [InlineData("host")]
    [InlineData("manager")]
    [InlineData("ring")]
    public async Task What_hangs_is_reset_and_its_service_taken_over(string what)
    {
        using var cluster = await ServiceCluster.UpAsync("watchdog-" + what, stack: new MainstayStack(), hasFenceDevice: false);
        var lost = cluster.Owner!;
        var begin = Now();
        if (what == "host") cluster.Lab.Lab("freeze", lost);
        else cluster.Lab.Shell(lost, $"kill -STOP $(cat /run/mainstay/{what}.pid)");

        var reset = await cluster.UntilPowerEventAsync($"watchdog resets {lost}", begin, Takeover);
        var owner = await cluster.UntilServedAsync(Takeover, ServiceCluster.Nodes);
        Assert.True(cluster.OwnerChanges.Last(c => c.Nodes.Contains(owner)).Time > reset, "the address was taken over before the reset");
        await cluster.UntilOnlineAsync(owner, Takeover, ServiceCluster.Nodes);
        await cluster.AssertNeverTwoOwnersAsync();
    }

    private static string[] Others(string node) => [.. ServiceCluster.Nodes.Where(n => n != node)];

    private static double Now() => double.Parse(DateTimeOffset.UtcNow.ToUnixTimeMilliseconds().ToString(), CultureInfo.InvariantCulture) / 1000;
}
