using System.Runtime.InteropServices;

namespace Mainstay.Platform.Watchdog;

/// <summary>Resets this host without stopping or flushing anything.</summary>
public static partial class HostReset
{
    private const int Restart = 0x01234567;

    /// <summary>The time that the log's thread gets to write the reason before the reset.</summary>
    private static readonly TimeSpan LogWait = TimeSpan.FromMilliseconds(50);

    /// <summary>Returns only if the kernel refuses.</summary>
    /// <returns>The kernel's reason.</returns>
    public static string Now()
    {
        Thread.Sleep(LogWait);
        _ = Reboot(Restart);
        return Marshal.GetLastPInvokeErrorMessage();
    }

    [LibraryImport("libc", EntryPoint = "reboot", SetLastError = true)]
    private static partial int Reboot(int command);
}
