using System.Runtime.InteropServices;

namespace Mainstay.Agents.Processes;

/// <summary>
/// Keeps a daemon that runs agents from being process 1, as it would be in a container. There the .NET runtime reaps every child
/// that ends, so the exit statuses of agents would be lost at random.
/// </summary>
public static unsafe class FirstProcess
{
    // A signal interrupts the shell's wait, which must then go on until the daemon has ended.
    private const string Supervisor = """
        trap 'interrupted=yes; kill -TERM $daemon' TERM INT
        "$0" "$@" &
        daemon=$!
        while :; do
            interrupted=
            wait $daemon
            code=$?
            [ -n "$interrupted" ] || exit $code
        done
        """;

    /// <summary>
    /// Replaces process 1 with a shell that runs this program again, passes signals on, and ends with its exit code. In any other
    /// process it does nothing.
    /// </summary>
    /// <returns>Why the shell cannot be started; null if this is not process 1.</returns>
    public static string? GiveWayToShell(string[] arguments)
    {
        if (Environment.ProcessId != 1) return null;
        string[] words = ["sh", "-c", Supervisor, Environment.ProcessPath!, .. arguments];
        nint[] pointers = [.. words.Select(Marshal.StringToCoTaskMemUTF8), 0];
        fixed (nint* first = pointers) _ = NativeMethods.execv("/bin/sh", (byte**)first);
        return $"As process 1 the daemon needs /bin/sh, which cannot be started: {Marshal.GetLastPInvokeErrorMessage()}.";
    }
}
