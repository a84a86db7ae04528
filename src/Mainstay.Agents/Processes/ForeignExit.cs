using static Mainstay.Agents.Processes.NativeMethods;

namespace Mainstay.Agents.Processes;

/// <summary>Reads the exit status of a process that is not a child of this process.</summary>
internal static unsafe class ForeignExit
{
    // linux/pidfd.h: PIDFD_GET_INFO = _IOWR(0xFF, 11, struct pidfd_info), PIDFD_INFO_EXIT, and the structure's first version.
    private const nuint GetInfo = 0xC040_FF0B;
    private const ulong ExitMask = 1 << 3;
    private const int InfoSize = 64;
    private const int ExitCodeOffset = 60;

    /// <summary>Looks at a process that may have ended.</summary>
    /// <param name="identity">The process.</param>
    /// <param name="pidFd">A descriptor of it, or -1.</param>
    /// <param name="waitStatus">
    /// The status in the format of <c>waitpid</c>, or null if it is lost. It is read from <c>/proc</c> until the parent
    /// reaps the process, and afterwards from the descriptor (Linux 6.15 and later).
    /// </param>
    /// <returns>False if the process still runs, or if a shortage prevents the check.</returns>
    public static bool TryRead(ProcessIdentity identity, int pidFd, out int? waitStatus)
    {
        waitStatus = null;
        ProcessStatus? status;
        try
        {
            status = ProcessTable.Read(identity.Pid);
        }
        catch (IOException)
        {
            return false;
        }

        if (status is { } found && found.Identity == identity)
        {
            if (!found.IsZombie) return false;
            waitStatus = found.WaitStatus;
            return true;
        }

        var info = stackalloc byte[InfoSize];
        new Span<byte>(info, InfoSize).Clear();
        *(ulong*)info = ExitMask;
        if (pidFd >= 0 && ioctl(pidFd, GetInfo, info) == 0 && (*(ulong*)info & ExitMask) != 0) waitStatus = *(int*)(info + ExitCodeOffset);
        return true;
    }
}
