using static Mainstay.Agents.Systemd.SdBusNative;

namespace Mainstay.Agents.Systemd;

/// <summary>Queries systemd about the unit of this process.</summary>
internal static unsafe class OwnUnit
{
    private const ulong CallTimeoutMicroseconds = 1_000_000;

    /// <summary>
    /// The unit's soft <c>LimitNOFILE</c>, or null if systemd does not report it. The call's timeout is one second.
    /// </summary>
    public static long? ReadFileLimit()
    {
        nint bus = 0;
        try
        {
            if (SystemdSocket.Open(&bus) < 0) return null;
            LimitWait(bus);
            ulong value;
            var result = sd_bus_get_property_trivial(
                bus,
                "org.freedesktop.systemd1",
                "/org/freedesktop/systemd1/unit/self",
                "org.freedesktop.systemd1.Service",
                "LimitNOFILESoft",
                null,
                (byte)'t',
                &value);
            return result >= 0 ? (long)Math.Min(value, long.MaxValue) : null;
        }
        catch (Exception e) when (e is DllNotFoundException or EntryPointNotFoundException)
        {
            return null;
        }
        finally
        {
            if (bus != 0) sd_bus_flush_close_unref(bus);
        }
    }

    private static void LimitWait(nint bus)
    {
        try
        {
            _ = sd_bus_set_method_call_timeout(bus, CallTimeoutMicroseconds);
        }
        catch (EntryPointNotFoundException)
        {
            // systemd 239 lacks the function. Its library then waits for up to 25 s.
        }
    }
}
