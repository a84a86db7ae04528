using System.Globalization;
using System.Runtime.InteropServices;
using static Mainstay.Agents.Processes.NativeMethods;

namespace Mainstay.Agents.Processes;

/// <summary>
/// Keeps this process's descriptors from its children. A service that inherited a lock or a socket would hold it after
/// the manager has ended.
/// </summary>
internal static unsafe class InheritedDescriptors
{
    private const int FirstPrivate = 3;

    /// <summary>Whether <c>posix_spawn</c> can close a range of descriptors, as it can since glibc 2.34.</summary>
    private static readonly bool s_canCloseRange = NativeLibrary.TryLoad("libc.so.6", out var libc)
        && NativeLibrary.TryGetExport(libc, nameof(posix_spawn_file_actions_addclosefrom_np), out _);

    /// <summary>Arranges that a child gets only the descriptors 0 to 2. Returns 0 or an errno.</summary>
    /// <param name="actions">The file actions of the spawn. The redirections must be in them already.</param>
    public static int CloseInChild(void* actions) =>
        s_canCloseRange ? posix_spawn_file_actions_addclosefrom_np(actions, FirstPrivate) : MarkAllCloseOnExec();

    /// <summary>
    /// Marks every open descriptor above 2, so that the kernel closes it in each child. Mainstay opens its own with
    /// that mark, but a library or the parent process may not.
    /// </summary>
    internal static int MarkAllCloseOnExec()
    {
        try
        {
            foreach (var path in Directory.EnumerateFileSystemEntries("/proc/self/fd"))
            {
                var descriptor = int.Parse(Path.GetFileName(path.AsSpan()), CultureInfo.InvariantCulture);

                // The call fails only for a descriptor that another thread has closed meanwhile.
                if (descriptor >= FirstPrivate) _ = fcntl(descriptor, F_SETFD, FD_CLOEXEC);
            }

            return 0;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return EAGAIN;
        }
    }
}
