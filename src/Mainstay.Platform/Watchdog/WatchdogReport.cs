using System.Text.Json.Serialization;

namespace Mainstay.Platform.Watchdog;

/// <summary>Whether a watchdog counts as a means of fencing, and why.</summary>
public enum WatchdogStanding
{
    /// <summary>The host has no usable watchdog.</summary>
    Unusable,

    /// <summary>The device is left to sbd.</summary>
    Sbd,

    /// <summary>Nothing shows that the device resets the host.</summary>
    Unverified,

    /// <summary>The device did not reset the host in time when it was tested.</summary>
    FailedTest,

    /// <summary>The driver is known to reset its host.</summary>
    KnownDriver,

    /// <summary>The device has reset the host in a test.</summary>
    PassedTest,

    /// <summary>The administrator has said that the device resets the host.</summary>
    Trusted,
}

/// <summary>How far a test of the watchdog has come.</summary>
public enum WatchdogTestOutcome
{
    /// <summary>The tester waits for the reset.</summary>
    Running,

    /// <summary>The host went down in the expected time.</summary>
    Passed,

    /// <summary>The host lived longer than twice the timeout.</summary>
    Failed,

    /// <summary>The test could not begin or was interrupted, so it shows nothing.</summary>
    Inconclusive,
}

/// <summary>One test of a watchdog.</summary>
/// <param name="Id">Tells this test from earlier ones.</param>
/// <param name="Began">When the test began.</param>
/// <param name="Outcome">How far it has come.</param>
/// <param name="TimeoutMs">The timeout that the driver used.</param>
/// <param name="AliveMs">How long the host is known to have lived after the last feeding.</param>
/// <param name="Reason">Why the test is inconclusive.</param>
public sealed record WatchdogTestRun(
    string Id, DateTimeOffset Began, WatchdogTestOutcome Outcome, int TimeoutMs, long AliveMs, string? Reason = null);

/// <summary>What <c>mainstay-manager --watchdog-task</c> prints about the watchdog of its host.</summary>
/// <param name="Device">The path of the device.</param>
/// <param name="Standing">Whether the device counts as a means of fencing.</param>
/// <param name="Detail">The device and the reason for its standing, for people.</param>
/// <param name="TimeoutMs">The configured timeout.</param>
/// <param name="LatestResetMs">The longest time from a feeding to the reset.</param>
/// <param name="Identity">The driver's identity, if it is published.</param>
/// <param name="IsNoWayOut">The device cannot be stopped once it has been opened.</param>
/// <param name="LastTest">The latest test of this device.</param>
public sealed record WatchdogReport(
    string Device,
    WatchdogStanding Standing,
    string Detail,
    int TimeoutMs,
    int LatestResetMs,
    string? Identity = null,
    bool IsNoWayOut = false,
    WatchdogTestRun? LastTest = null)
{
    /// <summary><see cref="Detail"/> with its code and arguments. An earlier release sends none.</summary>
    public Reports.Message? Reason { get; init; }

    /// <summary>Whether the cluster may rely on the device.</summary>
    public bool Counts =>
        Standing is WatchdogStanding.KnownDriver or WatchdogStanding.PassedTest or WatchdogStanding.Trusted;

    /// <summary>The device and the reason for its standing, with a code if the host has sent one.</summary>
    public Reports.Message Explanation() => Reason ?? Reports.Message.Verbatim(Detail);
}

/// <summary>The JSON of the report.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    UseStringEnumConverter = true,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(WatchdogReport))]
public sealed partial class WatchdogReportJson : JsonSerializerContext;
