using Mainstay.Manager.Watchdog;
using Mainstay.Platform.Watchdog;

namespace Mainstay.Manager.Tests.Watchdog;

/// <summary>What a real reset, or the lack of one, says about a device.</summary>
public sealed class WatchdogTesterTests : IDisposable
{
    private const int TimeoutSeconds = 4;

    private readonly FakeWatchdogHost _host = new();

    private EvidenceStore Store => new(_host.Files);

    private WatchdogReport Report => Store.Judge(_host.Description, TimeoutSeconds * 1000, null);

    public void Dispose() => _host.Dispose();

    [Theory]
    [InlineData(0.3, "Unverified")]
    [InlineData(1, "PassedTest")]
    [InlineData(2, "PassedTest")]
    [InlineData(2.4, "FailedTest")]
    public void A_test_passes_after_the_boot_if_the_host_went_down_in_time(double timeouts, string standing)
    {
        _host.Description = _host.Description with { Identity = WatchdogDrivers.IntelTco };
        _host.TimeoutsUntilReset = timeouts;
        Assert.Throws<HostResetException>(() => Test());
        Assert.False(Report.Counts);

        _host.Boot();
        Assert.Equal(standing, Report.Standing.ToString());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_device_that_never_fires_fails_whatever_its_identity_and_the_administrator_say(bool isNoWayOut)
    {
        _host.TimeoutsUntilReset = null;
        _host.IsNoWayOut = isNoWayOut;
        Store.Write(Store.Read(_host.Description) with { TrustedAt = DateTimeOffset.UnixEpoch });
        Test();

        Assert.Equal(WatchdogStanding.FailedTest, Report.Standing);
        Assert.Equal((isNoWayOut, isNoWayOut), (_host.IsCounting, _host.HasFeeder(_host.Description)));
    }

    [Fact]
    public void An_interrupted_test_stops_the_device_and_leaves_the_earlier_verdict()
    {
        _host.TimeoutsUntilReset = null;
        Test();
        Test(isInterrupted: true);
        Assert.False(_host.IsCounting);

        _host.Boot();
        Assert.Equal(WatchdogTestOutcome.Inconclusive, Report.LastTest?.Outcome);
        Assert.Equal(WatchdogStanding.FailedTest, Report.Standing);
    }

    [Fact]
    public void A_known_driver_that_was_late_in_its_test_gets_twice_the_timeout()
    {
        Assert.Equal(4000, Report.LatestResetMs);
        _host.TimeoutsUntilReset = 2;
        Assert.Throws<HostResetException>(() => Test());
        _host.Boot();
        Assert.Equal(8000, Report.LatestResetMs);
    }

    [Fact]
    public void A_device_that_is_in_use_gives_no_verdict()
    {
        _host.IsOpen = true;
        Test();
        _host.Boot();
        Assert.Contains("another process has it open", Report.LastTest?.Reason, StringComparison.Ordinal);
        Assert.Equal(WatchdogStanding.KnownDriver, Report.Standing);
    }

    [Fact]
    public void Evidence_holds_for_one_device_with_one_driver()
    {
        _host.Description = _host.Description with { Identity = WatchdogDrivers.IntelTco };
        Store.Write(Store.Read(_host.Description) with { TrustedAt = DateTimeOffset.UnixEpoch });

        Assert.Equal(WatchdogStanding.Trusted, Report.Standing);
        Assert.False(Store.Judge(_host.Description with { Identity = "wdat_wdt" }, 5000, null).Counts);
        Assert.False(Store.Judge(_host.Description with { Device = "/dev/watchdog1" }, 5000, null).Counts);
    }

    [Theory]
    [InlineData("{")]
    [InlineData("{}")]
    [InlineData("""{"format":2,"devices":[]}""")]
    public void Nothing_counts_while_the_evidence_is_unreadable(string content)
    {
        Store.Write(Store.Read(_host.Description));
        File.WriteAllText(_host.Files.Evidence, content);
        Assert.False(Report.Counts);
        Assert.Contains("watchdog forget", Report.Detail, StringComparison.Ordinal);
    }

    private void Test(bool isInterrupted = false)
    {
        var tester =
            new WatchdogTester(_host, _host.Files, new WatchdogSettings(FakeWatchdogHost.Device, TimeoutSeconds));
        tester.Run($"test-{_host.NowMs}", DateTimeOffset.UnixEpoch, new CancellationToken(isInterrupted));
    }
}
