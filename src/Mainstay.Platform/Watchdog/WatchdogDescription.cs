using Mainstay.Reports;

namespace Mainstay.Platform.Watchdog;

/// <summary>What can be known about a watchdog without opening it.</summary>
/// <param name="Device">The path of the device.</param>
public sealed record WatchdogDescription(string Device)
{
    /// <summary>The driver's identity, or null if the kernel does not publish it.</summary>
    public string? Identity { get; init; }

    /// <summary>The name in sysfs, which is the same for /dev/watchdog and /dev/watchdog0.</summary>
    public string Entry { get; init; } = "watchdog0";

    /// <summary>Why the path is not a usable watchdog, or null if it is usable.</summary>
    public Message? Problem { get; init; }

    /// <summary>The device is a named pipe that another program watches. It answers no ioctl.</summary>
    public bool IsPipe { get; init; }

    /// <summary>The published timeout of a device that cannot be given another one.</summary>
    public int? FixedTimeoutSeconds { get; init; }

    /// <summary>The device cannot be stopped once it has been opened.</summary>
    public bool IsNoWayOut { get; init; }

    /// <summary>The driver is softdog, and its option soft_noboot tells it not to reset the host.</summary>
    public bool IsResetDisabled { get; init; }

    /// <summary>The device and its driver, for messages.</summary>
    public Message Name => Identity is null
        ? Message.Of("watchdog-of-unknown-driver", $"{Device:device} (unknown driver)")
        : Message.Of("watchdog-of-driver", $"{Device:device} ({Identity:driver})");
}
