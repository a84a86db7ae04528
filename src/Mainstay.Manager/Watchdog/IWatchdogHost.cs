using Mainstay.Platform.Watchdog;

namespace Mainstay.Manager.Watchdog;

/// <summary>The clock, the devices and the processes that the watchdog code uses.</summary>
internal interface IWatchdogHost
{
    /// <summary>The monotonic clock that all processes of the host share.</summary>
    long NowMs { get; }

    /// <summary>Whether an sbd daemon runs or starts with the cluster.</summary>
    bool HasSbd { get; }

    /// <summary>Whether a <see cref="WatchdogFeeder"/> runs for a device.</summary>
    bool HasFeeder(WatchdogDescription device);

    /// <summary>Describes a device without opening it.</summary>
    WatchdogDescription Inspect(string device);

    /// <summary>Opens a device, which starts or feeds it.</summary>
    /// <exception cref="IOException">Another process has the device, or it is gone.</exception>
    /// <exception cref="NotSupportedException">The file is not a watchdog.</exception>
    IWatchdogDevice Open(WatchdogDescription device);

    /// <summary>Starts a <see cref="WatchdogFeeder"/> in a process of its own, and does not wait for it.</summary>
    /// <exception cref="IOException">The process cannot be started.</exception>
    void StartFeeder(string device);

    /// <summary>Blocks the calling thread.</summary>
    void Sleep(int milliseconds);
}
