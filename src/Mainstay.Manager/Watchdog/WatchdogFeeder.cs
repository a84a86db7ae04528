using Mainstay.Platform.Watchdog;

namespace Mainstay.Manager.Watchdog;

/// <summary>
/// Feeds a watchdog that cannot be stopped while no manager uses it. It runs in a process of its own, which outlives
/// the manager. It ends as soon as a manager writes a permit, so it never feeds a device that other nodes count on.
/// </summary>
internal sealed class WatchdogFeeder(IWatchdogHost host, WatchdogFiles files, WatchdogDescription description)
    : IDisposable
{
    /// <summary>The pause between two steps.</summary>
    public const int StepMs = 200;

    /// <summary>
    /// Ten minutes are enough for a shutdown, during which the feeder is ended like any other process.
    /// </summary>
    private static readonly int[] LongTimeouts = [600, 300, 120, 60, 30, 15];

    private IWatchdogDevice? _device;

    /// <summary>Gives a device the longest sensible timeout that its driver accepts.</summary>
    public static void RaiseTimeout(IWatchdogDevice device)
    {
        var current = device.TimeoutSeconds ?? 0;
        foreach (var seconds in LongTimeouts)
        {
            if (seconds <= current || device.TrySetTimeout(seconds)) return;
        }
    }

    /// <summary>Feeds the device once. The result is false when a manager wants the device back.</summary>
    public bool Step()
    {
        if (IsWantedBack()) return false;
        try
        {
            _device ??= host.Open(description);
            _device.Feed();
        }
        catch (IOException)
        {
            // The process that started this one keeps the device open until it sees that a feeder runs.
        }

        return true;
    }

    /// <inheritdoc/>
    public void Dispose() => _device?.Dispose();

    /// <summary>A manager that has been given another device leaves this one to the feeder.</summary>
    private bool IsWantedBack()
    {
        if (!File.Exists(files.Permit)) return false;
        using var permit = new PermitFile(files);
        return permit.ReadDevice() is { } wanted && host.Inspect(wanted).Entry == description.Entry;
    }
}
