namespace Mainstay.Platform.Watchdog;

/// <summary>What is known about the kernel's watchdog drivers, by the identity that they report.</summary>
public static class WatchdogDrivers
{
    /// <summary>The identity of <c>softdog</c>.</summary>
    public const string Softdog = "Software Watchdog";

    /// <summary>The identity of <c>i6300esb</c>, which a virtual machine has only when its owner has added it.</summary>
    public const string I6300Esb = "i6300ESB timer";

    /// <summary>The identity of <c>iTCO_wdt</c>. Every q35 guest has one, and before QEMU 8.0 it never resets.</summary>
    public const string IntelTco = "iTCO_wdt";

    /// <summary>Whether the driver was measured to reset its host, and to do so at its timeout.</summary>
    /// <param name="identity">The driver's identity, or null if it reports none.</param>
    public static bool IsKnownToReset(string? identity) => identity is Softdog or I6300Esb;

    /// <summary>The longest time from a feeding to the reset. Some timers, such as Intel's TCO, reset at their second expiry.</summary>
    /// <param name="identity">The driver's identity, or null if it reports none.</param>
    /// <param name="timeoutMs">The timeout that the driver reports.</param>
    public static int LatestResetMs(string? identity, int timeoutMs) => IsKnownToReset(identity) ? timeoutMs : 2 * timeoutMs;
}
