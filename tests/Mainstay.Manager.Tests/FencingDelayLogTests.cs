using Mainstay.Manager.Core;
using Mainstay.Manager.Local;

namespace Mainstay.Manager.Tests;

/// <summary>The log explains the time between the request for a fencing and the run of its device.</summary>
public sealed class FencingDelayLogTests
{
    private static List<string> Logged(string target, string action, int delayMs, string? max = null)
    {
        var parameters = new Dictionary<string, string>(StringComparer.Ordinal) { ["pcmk_delay_base"] = "node2:15s" };
        if (max is not null) parameters["pcmk_delay_max"] = max;
        var log = new LogKeeper();
        var fence = new RunFence("f1", Attempt: 1, "ipmi", action, target, TimeoutMs: 60_000, delayMs);
        FencingDelayLog.Write(log, fence, new DeviceConfiguration("ipmi", "fence_ipmilan", parameters));
        return [.. log.Lines];
    }

    [Fact]
    public void A_fixed_delay_is_logged() => Assert.Equal(
        "Fencing (reboot) of node2 waits 15 s for pcmk_delay_base of ipmi",
        Assert.Single(Logged("node2", "reboot", delayMs: 0)));

    [Fact]
    public void A_random_delay_is_logged_with_its_bounds() => Assert.Equal(
        "Fencing (off) of node2 waits between 15 and 20 s for pcmk_delay_max of ipmi",
        Assert.Single(Logged("node2", "off", delayMs: 0, max: "20s")));

    [Theory]
    [InlineData("node1", "reboot", 0)]
    [InlineData("node2", "on", 0)]
    [InlineData("node2", "reboot", -1)]
    public void A_device_that_does_not_wait_logs_nothing(string target, string action, int delayMs) =>
        Assert.Empty(Logged(target, action, delayMs));
}
