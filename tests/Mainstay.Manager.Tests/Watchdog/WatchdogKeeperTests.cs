using Mainstay.Manager.Core;
using Mainstay.Manager.Watchdog;
using Mainstay.Platform.Watchdog;
using Microsoft.Extensions.Logging.Abstractions;

namespace Mainstay.Manager.Tests.Watchdog;

/// <summary>
/// The keeper in virtual time. A test fails with <see cref="HostResetException"/> if the host is reset.
/// </summary>
public sealed class WatchdogKeeperTests : IDisposable
{
    private const int Minute = 60_000;
    private const int Hour = 60 * Minute;

    private readonly FakeWatchdogHost _host = new();
    private readonly List<WatchdogFacts> _facts = [];
    private WatchdogSettings _settings = new(FakeWatchdogHost.Device, 7);

    private WatchdogFacts Facts => _facts[^1];

    public void Dispose() => _host.Dispose();

    [Fact]
    public void The_device_is_opened_when_the_core_wants_it_and_stopped_on_release()
    {
        using var keeper = Start();
        Assert.Equal((WatchdogState.Available, 7000, 7000), (Facts.State, Facts.TimeoutMs, Facts.LatestResetMs));
        Assert.False(Facts.IsUnverified);
        Assert.Equal(0, _host.OpenAttempts);

        Permit(keeper, Minute);
        Run(keeper, Minute / 2);
        Assert.Equal((WatchdogState.Armed, 7), (Facts.State, _host.TimeoutSeconds));

        keeper.Release();
        Assert.Equal(WatchdogState.Available, Facts.State);
        Assert.False(_host.IsCounting);
        Assert.False(File.Exists(_host.Files.Permit));
    }

    [Theory]
    [InlineData(10_000)]
    [InlineData(10_437)]
    public void The_last_feeding_comes_just_before_the_permit_ends(int permitMs)
    {
        using var keeper = Start();
        var endMs = _host.NowMs + permitMs;
        Permit(keeper, permitMs);

        Assert.Throws<HostResetException>(() => Run(keeper, Minute));
        Assert.InRange(_host.FedAtMs, endMs - 100, endMs - 1);
    }

    [Fact]
    public void The_next_manager_keeps_to_the_permit_and_the_timeout_of_the_last_one()
    {
        var endMs = _host.NowMs + 20_000;
        using (var killed = Start()) Permit(killed, 20_000);
        _settings = _settings with { TimeoutSeconds = 30 };

        using var keeper = Start();
        Assert.Equal((WatchdogState.Armed, 7000, 20_000), (Facts.State, Facts.TimeoutMs, Facts.HeldForMs));
        Assert.Throws<HostResetException>(() => Run(keeper, Minute));
        Assert.True(_host.FedAtMs < endMs);
    }

    [Fact]
    public void A_busy_permit_that_has_run_out_does_not_open_the_device_until_the_core_gives_a_new_one()
    {
        using (var killed = Start()) Permit(killed, 1000);
        _host.Sleep(2000);

        using var keeper = Start();
        Permit(keeper, -1);
        Run(keeper, 2000);
        Assert.Equal((-1000, 1), (_facts[0].HeldForMs, _host.OpenAttempts));

        Permit(keeper, Minute);
        Assert.Equal(WatchdogState.Armed, Facts.State);
    }

    [Fact]
    public void A_release_stops_a_device_that_an_earlier_manager_left_counting()
    {
        using (var killed = Start()) Permit(killed, 1000);
        _host.Sleep(2000);

        using var keeper = Start();
        keeper.Release();
        Assert.False(_host.IsCounting);
    }

    [Theory]
    [InlineData("5")]
    [InlineData("soon")]
    public void An_unverified_device_that_version_0_2_left_counting_is_taken_over(string timeout)
    {
        _host.Description = _host.Description with { Identity = WatchdogDrivers.IntelTco };
        _host.TimeoutSeconds = 5;
        _host.Open(_host.Description).Dispose();
        File.WriteAllText(_host.Files.Permit, $"{_host.NowMs + Minute} busy".PadRight(31) + "\n");
        _settings = WatchdogSettings.Parse(null, timeout);

        using var keeper = Start();
        Run(keeper, Minute / 2);
        Assert.Equal((WatchdogState.Armed, true, 10_000), (Facts.State, Facts.IsUnverified, Facts.LatestResetMs));
    }

    [Fact]
    public void A_counting_device_is_taken_over_although_the_settings_name_another()
    {
        using (var killed = Start()) Permit(killed, Minute);
        _settings = _settings with { Device = "/dev/null" };

        using var keeper = Start();
        Assert.Equal((WatchdogState.Armed, true), (Facts.State, Facts.IsUnverified));
        keeper.Release();
        Run(keeper, Minute);
        Assert.Equal(WatchdogState.None, Facts.State);
    }

    [Fact]
    public void An_idle_host_is_not_reset_when_its_manager_ends_before_it_has_joined()
    {
        using (var killed = Start()) killed.Order(new FeedWatchdog(1000, IsIdle: true), () => 0);
        using (var waiting = new WatchdogKeeper(_host, () => _settings, _host.Files, NullLogger.Instance))
        {
            waiting.Start();
            Run(waiting, Minute);
        }

        Assert.False(_host.IsCounting);
    }

    [Fact]
    public void A_busy_device_is_tried_every_five_seconds_without_flapping()
    {
        _host.IsOpen = true;
        using var keeper = Start();
        for (var second = 0; second < 20; second++)
        {
            Permit(keeper, 5000);
            Run(keeper, 1000);
        }

        Assert.Equal([WatchdogState.Available, WatchdogState.Failed], _facts.Select(facts => facts.State));
        Assert.Contains("another process has it open", Facts.Detail, StringComparison.Ordinal);
        Assert.InRange(_host.OpenAttempts, 4, 5);
        Assert.False(File.Exists(_host.Files.Permit));

        _host.IsOpen = false;
        Permit(keeper, Minute);
        Run(keeper, 6000);
        Assert.Equal(WatchdogState.Armed, Facts.State);
    }

    [Theory]
    [InlineData(false, true, "magic close")]
    [InlineData(true, false, "WDIOC_GETSUPPORT")]
    public void A_device_that_turns_out_useless_is_opened_once(bool hasMagicClose, bool answersSupport, string reason)
    {
        _host.HasMagicClose = hasMagicClose;
        _host.AnswersSupport = answersSupport;
        using var keeper = Start();
        Permit(keeper, Minute);
        Run(keeper, Minute);

        Assert.Equal([WatchdogState.Available, WatchdogState.None], _facts.Select(facts => facts.State));
        Assert.Contains(reason, Facts.Detail, StringComparison.Ordinal);
        Assert.Equal((1, false), (_host.OpenAttempts, _host.IsCounting));
    }

    [Theory]
    [InlineData("/dev/null", "5", "no watchdog")]
    [InlineData(FakeWatchdogHost.Device, "5 seconds", "SBD_WATCHDOG_TIMEOUT")]
    public void Settings_that_name_no_usable_watchdog_open_nothing(string device, string timeout, string reason)
    {
        _settings = WatchdogSettings.Parse(device, timeout);
        using var keeper = Start();
        Permit(keeper, Minute);

        Assert.Equal((WatchdogState.None, 0), (Facts.State, _host.OpenAttempts));
        Assert.Contains(reason, Facts.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void The_device_is_left_to_sbd()
    {
        _host.HasSbd = true;
        using var keeper = Start();
        Permit(keeper, Minute);
        Assert.Equal((WatchdogState.Foreign, 0), (Facts.State, _host.OpenAttempts));
    }

    [Fact]
    public void The_administrators_word_is_noticed_also_while_the_device_is_armed()
    {
        _host.Description = _host.Description with { Identity = WatchdogDrivers.IntelTco };
        var store = new EvidenceStore(_host.Files);
        using var keeper = Start();
        Assert.Equal((WatchdogState.Available, true), (Facts.State, Facts.IsUnverified));

        store.Write(store.Read(_host.Description) with { TrustedAt = DateTimeOffset.UnixEpoch });
        keeper.Look();
        Assert.False(Facts.IsUnverified);

        Permit(keeper, Minute);
        store.Forget();
        keeper.Look();
        Assert.Equal((WatchdogState.Armed, true), (Facts.State, Facts.IsUnverified));
    }

    [Fact]
    public void A_device_with_nowayout_is_fed_after_the_manager_has_ended_and_comes_back_to_the_next_one()
    {
        _host.IsNoWayOut = true;
        _host.TimeoutMaxSeconds = 200;
        using (var stopped = Start())
        {
            Permit(stopped, Minute);
            stopped.Release();
        }

        for (var second = 0; second < 600; second++) _host.Sleep(1000);
        Assert.Equal(120, _host.TimeoutSeconds);

        using var keeper = Start();
        Permit(keeper, 10_000);
        Run(keeper, 1000);
        Assert.Equal([WatchdogState.Available, WatchdogState.Armed], _facts.Select(facts => facts.State));
        Assert.Equal(7000, Facts.TimeoutMs);
        Assert.Throws<HostResetException>(() => Run(keeper, 17_000));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(100)]
    [InlineData(2000)]
    [InlineData(2100)]
    [InlineData(3000)]
    public void Switching_on_and_off_in_quick_succession_resets_nobody_with_nowayout(int pauseMs)
    {
        _host.IsNoWayOut = true;
        _host.TimeoutMaxSeconds = 7;
        using var keeper = Start();
        for (var round = 0; round < 4; round++)
        {
            Permit(keeper, Minute);
            Run(keeper, pauseMs * (round % 2));
            keeper.Release();
            Run(keeper, pauseMs);
        }

        Run(keeper, Minute);
        Assert.True(_host.HasFeeder(_host.Description));
    }

    [Fact]
    public void A_feeder_that_was_killed_is_replaced()
    {
        _host.IsNoWayOut = true;
        using var keeper = Start();
        Permit(keeper, Minute);
        keeper.Release();
        Run(keeper, Minute);

        _host.KillFeeder();
        Run(keeper, Hour / 4);
        Assert.True(_host.HasFeeder(_host.Description));
    }

    [Fact]
    public void A_condemned_host_is_not_fed_whatever_is_ordered_afterwards()
    {
        using var keeper = Start();
        Permit(keeper, Hour);
        keeper.Condemn();
        Permit(keeper, Hour);
        keeper.Release();
        Assert.Throws<HostResetException>(() => Run(keeper, 8000));
    }

    private static void Permit(WatchdogKeeper keeper, long forMs) =>
        keeper.Order(new FeedWatchdog(forMs, IsIdle: false), () => 0);

    private WatchdogKeeper Start()
    {
        _facts.Clear();
        var keeper = new WatchdogKeeper(_host, () => _settings, _host.Files, NullLogger.Instance);
        keeper.Start();
        keeper.Report(_facts.Add);
        return keeper;
    }

    private void Run(WatchdogKeeper keeper, int milliseconds)
    {
        var endMs = _host.NowMs + milliseconds;
        while (_host.NowMs < endMs)
        {
            keeper.Look();
            _host.Sleep((int)Math.Min(keeper.Step(), endMs - _host.NowMs));
        }
    }
}
