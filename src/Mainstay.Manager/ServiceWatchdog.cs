using System.Globalization;

namespace Mainstay.Manager;

/// <summary>
/// Notifies systemd that the core still handles inputs (sd_notify(3), <c>WatchdogSec=</c>). systemd kills and restarts
/// a manager that hangs. Its agents keep running, and the next manager adopts them.
/// </summary>
internal sealed class ServiceWatchdog
{
    private readonly string _address;
    private readonly TimeSpan _period;

    private ServiceWatchdog(string socket, TimeSpan limit)
    {
        _address = socket;
        _period = limit / 3;
    }

    /// <summary>The watchdog that the environment names, or null if there is none for this process.</summary>
    public static ServiceWatchdog? Find(Func<string, string?> environment)
    {
        if (NotifySocket.FindAddress(environment) is not { } socket) return null;
        var setting = environment("WATCHDOG_USEC");
        if (!long.TryParse(setting, NumberStyles.None, CultureInfo.InvariantCulture, out var limit) || limit == 0) return null;
        var isMeant = environment("WATCHDOG_PID") is not { } pid || pid == Environment.ProcessId.ToString(CultureInfo.InvariantCulture);
        return isMeant ? new ServiceWatchdog(socket, TimeSpan.FromMicroseconds(limit)) : null;
    }

    /// <summary>Sends a keep-alive three times per watchdog timeout, each time after the core has responded.</summary>
    /// <param name="turn">Ends when the core has handled everything that came before.</param>
    /// <param name="stopping">Stops the notifications.</param>
    public async Task RunAsync(Func<Task> turn, CancellationToken stopping)
    {
        using var socket = new NotifySocket(_address);
        while (true)
        {
            await turn().WaitAsync(stopping).ConfigureAwait(false);
            var isSent = socket.TrySend("WATCHDOG=1"u8);
            await Task.Delay(isSent ? _period : _period / 10, stopping).ConfigureAwait(false);
        }
    }
}
