using System.Globalization;
using Mainstay.Platform.Watchdog;
using Mainstay.Reports;

namespace Mainstay.Manager.Watchdog;

/// <summary>The test results and the administrator's declaration of trust for one device with one driver.</summary>
/// <param name="Device">The path of the device.</param>
/// <param name="Identity">The driver's identity.</param>
/// <param name="TrustedAt">When the administrator vouched for the device.</param>
/// <param name="Verdict">The latest test that passed or failed.</param>
/// <param name="LastTest">The latest test, whatever its outcome.</param>
internal sealed record WatchdogEvidence(
    string Device,
    string? Identity = null,
    DateTimeOffset? TrustedAt = null,
    WatchdogTestRun? Verdict = null,
    WatchdogTestRun? LastTest = null)
{
    /// <summary>A reset takes a moment. The wait of the other nodes allows for this much.</summary>
    public const int ResetSlackMs = 500;

    /// <summary>Records a test. An inconclusive test leaves the earlier verdict in force.</summary>
    public WatchdogEvidence With(WatchdogTestRun test)
    {
        var isConclusive = test.Outcome is WatchdogTestOutcome.Passed or WatchdogTestOutcome.Failed;
        return this with { LastTest = test, Verdict = isConclusive ? test : Verdict };
    }

    /// <summary>Decides whether the device can be relied on to reset the host.</summary>
    /// <param name="device">The device as it is now.</param>
    /// <param name="timeoutMs">The timeout that it has or will get.</param>
    /// <param name="problem">A reason against the device that its description does not hold.</param>
    public WatchdogReport Judge(WatchdogDescription device, int timeoutMs, Message? problem)
    {
        problem ??= device.Problem;
        var standing = problem is null ? StandingOf(device) : WatchdogStanding.Unusable;
        var detail = problem ?? Explain(standing, device);

        // A measurement outweighs what is known about the driver.
        var wasLate = Verdict is { } test && test.AliveMs > test.TimeoutMs + ResetSlackMs;
        var latestMs = WatchdogDrivers.LatestResetMs(wasLate ? null : device.Identity, timeoutMs);
        return new WatchdogReport(
            device.Device, standing, detail.Text, timeoutMs, latestMs, device.Identity, device.IsNoWayOut, LastTest)
        {
            Reason = detail,
        };
    }

    private WatchdogStanding StandingOf(WatchdogDescription device)
    {
        if (Verdict?.Outcome == WatchdogTestOutcome.Failed) return WatchdogStanding.FailedTest;

        // The option may have been set after a test, and then the test no longer holds.
        if (device.IsResetDisabled) return WatchdogStanding.Unverified;
        if (Verdict?.Outcome == WatchdogTestOutcome.Passed) return WatchdogStanding.PassedTest;
        if (WatchdogDrivers.IsKnownToReset(device.Identity)) return WatchdogStanding.KnownDriver;
        return TrustedAt is null ? WatchdogStanding.Unverified : WatchdogStanding.Trusted;
    }

    private Message Explain(WatchdogStanding standing, WatchdogDescription device) => standing switch
    {
        WatchdogStanding.FailedTest => Message.Of(
            "watchdog-failed-test",
            $"{device.Name:device} did not reset the host in time in a test on {Day(Verdict?.Began):date}"),
        WatchdogStanding.PassedTest => Message.Of(
            "watchdog-passed-test", $"{device.Name:device} reset the host in a test on {Day(Verdict?.Began):date}"),
        WatchdogStanding.KnownDriver => Message.Of(
            "watchdog-driver-known", $"{device.Name:device} has a driver that is known to reset the host"),
        WatchdogStanding.Trusted => Message.Of(
            "watchdog-declared-trusted",
            $"{device.Name:device} was declared trusted by the administrator on {Day(TrustedAt):date}"),
        _ when device.IsResetDisabled => Message.Of(
            "watchdog-reset-disabled",
            $"{device.Name:device} does not reset the host, because the option soft_noboot is set"),
        _ => Message.Of("watchdog-not-verified", $"{device.Name:device} is not known to reset the host"),
    };

    private static string? Day(DateTimeOffset? time) => time?.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
}
