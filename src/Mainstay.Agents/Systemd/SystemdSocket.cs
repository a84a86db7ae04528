using static Mainstay.Agents.Systemd.SdBusNative;

namespace Mainstay.Agents.Systemd;

/// <summary>
/// Opens a connection to systemd. Root uses systemd's private socket, as <c>systemctl</c> does, so that a stalled or stopped
/// D-Bus fails no resource. Other users have only the system bus.
/// </summary>
internal static unsafe class SystemdSocket
{
    private const string PrivateAddress = "unix:path=/run/systemd/private";

    private static volatile bool s_isPrivate;

    /// <summary>Returns a negative errno for a failure.</summary>
    public static int Open(nint* bus)
    {
        if (!Environment.IsPrivilegedProcess) return sd_bus_open_system(bus);
        var result = OpenPrivate(bus);
        if (result >= 0) s_isPrivate = true;

        // A socket that has worked is only away while systemd executes itself again. The caller waits for that.
        return s_isPrivate ? result : sd_bus_open_system(bus);
    }

    private static int OpenPrivate(nint* bus)
    {
        var result = sd_bus_new(bus);
        if (result < 0) return result;
        result = sd_bus_set_address(*bus, PrivateAddress);
        if (result >= 0) result = sd_bus_start(*bus);
        if (result < 0) *bus = sd_bus_flush_close_unref(*bus);
        return result;
    }
}
