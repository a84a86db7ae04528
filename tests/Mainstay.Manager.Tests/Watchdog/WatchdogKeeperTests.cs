using Mainstay.Manager.Core;
using Mainstay.Manager.Watchdog;
using Microsoft.Extensions.Logging.Abstractions;

namespace Mainstay.Manager.Tests.Watchdog;

/// <summary>A plain file stands in for the device: its last byte is what the device was told last.</summary>
public sealed class WatchdogKeeperTests : IDisposable
{
    private const long Minute = 60_000;

    private readonly TemporaryFolder _folder = new();
    private readonly List<WatchdogFacts> _facts = [];

    public WatchdogKeeperTests() => File.WriteAllText(Device, "");

    private string Device => _folder["watchdog"];

    public void Dispose() => _folder.Dispose();

    private WatchdogKeeper Start()
    {
        _facts.Clear();
        var keeper = new WatchdogKeeper(new WatchdogSettings(Device, 7), _folder[""], NullLogger.Instance);
        keeper.Start();
        keeper.Report(_facts.Add);
        return keeper;
    }

    [Fact]
    public void The_device_is_opened_when_the_core_wants_it_and_closed_in_order()
    {
        using var keeper = Start();
        Assert.Equal(new WatchdogFacts(WatchdogState.Available, 7000), Assert.Single(_facts));
        Assert.Equal("", File.ReadAllText(Device));

        keeper.Order(new FeedWatchdog(Minute, IsIdle: false), coreNowMs: 0);
        Assert.Equal(WatchdogState.Armed, _facts[^1].State);
        Assert.Equal('\0', File.ReadAllText(Device)[^1]);

        keeper.Release();
        Assert.Equal('V', File.ReadAllText(Device)[^1]);
        Assert.Equal(WatchdogState.Available, _facts[^1].State);
        Assert.False(File.Exists(_folder["watchdog.permit"]));
    }

    [Fact]
    public void The_next_manager_takes_over_what_the_last_one_was_allowed()
    {
        using (var killed = Start()) killed.Order(new FeedWatchdog(Minute, IsIdle: false), coreNowMs: 0);
        Assert.Equal('\0', File.ReadAllText(Device)[^1]);

        using var keeper = Start();
        var found = Assert.Single(_facts);
        Assert.Equal((WatchdogState.Armed, false), (found.State, found.WasIdle));
        Assert.InRange(found.HeldForMs ?? 0, 1, Minute);
    }

    [Fact]
    public void A_permit_that_has_run_out_is_not_used()
    {
        using (var killed = Start())
        {
            killed.Order(new FeedWatchdog(Minute, IsIdle: false), coreNowMs: 0);
            killed.Order(new FeedWatchdog(0, IsIdle: false), coreNowMs: Minute);
        }

        File.WriteAllText(Device, "");
        using var keeper = Start();
        Assert.True(Assert.Single(_facts).HeldForMs < 0);
        Assert.Equal("", File.ReadAllText(Device));
    }

    [Theory]
    [InlineData("SBD_WATCHDOG_DEV=\"/dev/watchdog1\"", "/dev/watchdog1")]
    [InlineData("  SBD_WATCHDOG_DEV=/dev/w ", "/dev/w")]
    [InlineData("#SBD_WATCHDOG_DEV=/dev/w", null)]
    [InlineData("SBD_WATCHDOG_DEV=", null)]
    public void Settings_of_sbd_are_read(string line, string? expected) =>
        Assert.Equal(expected, WatchdogSettings.Find(["SBD_WATCHDOG_TIMEOUT=5", line], "SBD_WATCHDOG_DEV"));
}
