namespace Mainstay.Remote.Watchdog;

/// <summary>What <see cref="SelfReset"/> needs of its host.</summary>
internal interface IWatchdogAccess
{
    /// <summary>
    /// The promised time to a reset in milliseconds, or 0 for none. It survives a restart of the daemon.
    /// </summary>
    int StoredPromiseMs { get; set; }

    /// <summary>Opens the device, if it is not open, which starts its countdown.</summary>
    /// <returns>The longest time from a feeding to the reset, in milliseconds.</returns>
    /// <exception cref="IOException">The host has no watchdog that can be counted on.</exception>
    int Arm();

    /// <exception cref="IOException">The driver reports an error.</exception>
    void Feed();

    /// <summary>Stops the countdown and closes the device. It returns false if the driver goes on counting.</summary>
    bool TryDisarm();

    /// <summary>Resets the host at once. It returns only if that has failed.</summary>
    void ResetHost();
}
