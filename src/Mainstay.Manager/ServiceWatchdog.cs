using System.Globalization;

namespace Mainstay.Manager;

/// <summary>
/// Tells the service manager that the core still takes inputs (sd_notify(3), <c>WatchdogSec=</c>): a manager that stands still is
/// killed and started anew. Its agents live on, and the next manager takes them over.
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

    /// <summary>The watchdog that the environment names; null where there is none for this process.</summary>
    public static ServiceWatchdog? Find(Func<string, string?> environment)
    {
        if (NotifySocket.FindAddress(environment) is not { } socket) return null;
        var setting = environment("WATCHDOG_USEC");
        if (!long.TryParse(setting, NumberStyles.None, CultureInfo.InvariantCulture, out var limit) || limit == 0) return null;
        var isMeant = environment("WATCHDOG_PID") is not { } pid || pid == Environment.ProcessId.ToString(CultureInfo.InvariantCulture);
        return isMeant ? new ServiceWatchdog(socket, TimeSpan.FromMicroseconds(limit)) : null;
    }

    /// <summary>Gives a sign of life after every turn of the core, three times within the limit.</summary>
    /// <param name="turn">Ends when the core has handled everything that came before.</param>
    /// <param name="stopping">Ends it.</param>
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
