using System.Globalization;
using System.Text;
using Mainstay.Platform.Watchdog;

namespace Mainstay.Remote.Watchdog;

/// <summary>The watchdog of this host. Its settings are those of sbd, as on a member.</summary>
internal sealed class WatchdogAccess(RemoteArguments arguments, RemoteLog log) : IWatchdogAccess
{
    private readonly string _promiseFile = Path.Combine(arguments.RunDirectory, "reset-promise");
    private KernelWatchdog? _device;
    private int _latestResetMs;

    /// <inheritdoc/>
    public int StoredPromiseMs
    {
        get => File.Exists(_promiseFile) && int.TryParse(File.ReadAllText(_promiseFile), CultureInfo.InvariantCulture, out var ms) ? ms : 0;
        set
        {
            var content = Encoding.ASCII.GetBytes(value.ToString(CultureInfo.InvariantCulture));
            if (value == 0) File.Delete(_promiseFile);
            else DurableFile.Write(_promiseFile, content, FileWriteOptions.Unflushed);
        }
    }

    /// <inheritdoc/>
    public int Arm()
    {
        if (_device is not null) return _latestResetMs;
        var settings = WatchdogSettings.Read(arguments.WatchdogDevice, arguments.IsHostsOwn);
        var description = new WatchdogInspector("/").Inspect(settings.Device);
        if ((settings.Problem ?? description.Problem) is { } problem) throw new IOException(problem.Text);
        if (description.IsResetDisabled) throw new IOException($"{settings.Device} never resets the host, because soft_noboot is set");

        var device = _device = Open(description);
        _ = device.TrySetTimeout(settings.TimeoutSeconds);

        // A pipe stands in for a watchdog in tests, and has no timeout of its own.
        var seconds = device.TimeoutSeconds ?? (description.IsPipe ? settings.TimeoutSeconds : null);
        if (seconds is null || !(device.HasMagicClose || description.IsNoWayOut))
        {
            _ = TryDisarm();
            throw new IOException(seconds is null
                ? $"{settings.Device} does not report its timeout"
                : WatchdogInspector.StopsAtClose(description).Text);
        }

        return _latestResetMs = WatchdogDrivers.LatestResetMs(description.Identity, seconds.Value * 1000);
    }

    /// <inheritdoc/>
    public void Feed() => _device?.Feed();

    /// <inheritdoc/>
    public bool TryDisarm()
    {
        if (_device?.TryStop() == false) return false;
        _device?.Dispose();
        _device = null;
        return true;
    }

    /// <inheritdoc/>
    public void ResetHost()
    {
        var reason = arguments.IsHostsOwn ? HostReset.Now() : "this daemon has a run directory of its own, as in a test";
        log.Error($"The host is not reset at once ({reason}). The watchdog is no longer fed.");
    }

    private static KernelWatchdog Open(WatchdogDescription description)
    {
        try
        {
            return KernelWatchdog.Open(description);
        }
        catch (Exception error) when (error is IOException or NotSupportedException)
        {
            throw new IOException($"{description.Device} cannot be opened: {error.Message}", error);
        }
    }
}
