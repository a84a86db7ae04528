using System.Globalization;
using System.Text;

namespace Mainstay.Agents.Processes;

/// <summary>A process, safe against its pid being used again.</summary>
/// <param name="Pid">Process id.</param>
/// <param name="StartTime">Start in clock ticks since boot (<c>/proc/PID/stat</c> field 22).</param>
internal readonly record struct ProcessIdentity(int Pid, long StartTime)
{
    /// <summary>Reads <c>PID START</c>.</summary>
    public static bool TryParse(string text, out ProcessIdentity identity)
    {
        identity = default;
        var parts = text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
        if (parts.Length < 2 || !int.TryParse(parts[0], NumberStyles.None, null, out var pid)
            || !long.TryParse(parts[1], NumberStyles.None, null, out var start))
        {
            return false;
        }

        identity = new ProcessIdentity(pid, start);
        return pid > 1;
    }

    /// <inheritdoc/>
    public override string ToString() => $"{Pid} {StartTime}";
}

/// <summary>The state of a process in <c>/proc/PID/stat</c>.</summary>
/// <param name="Identity">The process.</param>
/// <param name="IsZombie">It has ended and waits for its parent to notice.</param>
/// <param name="Parent">Its parent's pid.</param>
/// <param name="Group">Its process group.</param>
/// <param name="WaitStatus">The status in the format of <c>waitpid</c>. It is valid only for a zombie.</param>
internal readonly record struct ProcessStatus(ProcessIdentity Identity, bool IsZombie, int Parent, int Group, int WaitStatus)
{
    /// <summary>Whether a signal has suspended it.</summary>
    public bool IsSuspended { get; init; }
}

/// <summary>Reads information about processes from <c>/proc</c>.</summary>
/// <remarks>A <see cref="Shortage"/> is thrown, because a process that cannot be read for that reason may well be running.</remarks>
internal static class ProcessTable
{
    // Fields of /proc/PID/stat, counted from the one after the program's name.
    private const int StateField = 0;
    private const int ParentField = 1;
    private const int GroupField = 2;
    private const int StartField = 19;
    private const int WaitStatusField = 49;

    /// <summary>The unit of start times.</summary>
    public const int TicksPerSecond = 100;

    /// <summary>
    /// The current time on the clock of process start times. No running process has a later start time.
    /// </summary>
    public static long Now()
    {
        NativeMethods.TimeSpec time;
        unsafe
        {
            _ = NativeMethods.clock_gettime(NativeMethods.CLOCK_BOOTTIME, &time);
        }

        return (time.Seconds * TicksPerSecond) + (time.Nanoseconds / (1_000_000_000 / TicksPerSecond));
    }

    /// <summary>Ids of all processes now there, ascending.</summary>
    public static List<int> List() => [.. Directory.EnumerateDirectories("/proc")
        .Select(static path => int.TryParse(Path.GetFileName(path), NumberStyles.None, null, out var pid) ? pid : 0)
        .Where(static pid => pid > 0)
        .Order()];

    /// <summary>The state of a process, zombies included, or null if it is gone.</summary>
    public static ProcessStatus? Read(int pid)
    {
        var stat = ReadText($"/proc/{pid}/stat");
        var close = stat.LastIndexOf(')');
        if (close < 0) return null;
        var fields = stat[(close + 1)..].Split(' ', StringSplitOptions.RemoveEmptyEntries);
        if (fields.Length <= WaitStatusField || !long.TryParse(fields[StartField], NumberStyles.None, null, out var start)) return null;
        return new ProcessStatus(
            new ProcessIdentity(pid, start),
            fields[StateField] is "Z" or "X",
            Number(ParentField), Number(GroupField), Number(WaitStatusField))
        {
            IsSuspended = fields[StateField] == "T",
        };

        int Number(int field) => int.TryParse(fields[field], NumberStyles.AllowLeadingSign, null, out var value) ? value : 0;
    }

    /// <summary>The identity of a process, or null if it is gone or a zombie, which runs nothing any more.</summary>
    public static ProcessIdentity? Identify(int pid) => Read(pid) is { IsZombie: false } status ? status.Identity : null;

    /// <summary>Whether that very process still runs.</summary>
    public static bool IsAlive(ProcessIdentity identity) => Identify(identity.Pid) == identity;

    /// <summary>Sends a signal if that very process still runs. (A pid cannot be reused within the microseconds between the two.)</summary>
    public static bool Signal(ProcessIdentity identity, int signal) => IsAlive(identity) && NativeMethods.kill(identity.Pid, signal) == 0;

    /// <summary>The command line, one item per argument; empty if it cannot be read.</summary>
    public static string[] CommandLine(int pid) => Split(ReadText($"/proc/{pid}/cmdline"));

    /// <summary>
    /// The environment a process was started with, as <c>NAME=value</c>; empty if it cannot be read, or if the program
    /// has written its title over it, as many daemons do.
    /// </summary>
    public static string[] StartEnvironment(int pid) => Split(ReadText($"/proc/{pid}/environ"));

    /// <summary>
    /// The children of this process's main thread, or null if the kernel does not list them. They include reparented
    /// orphans, but not programs that other threads have started.
    /// </summary>
    public static IReadOnlyList<int>? ChildrenOfMainThread()
    {
        var file = $"/proc/self/task/{Environment.ProcessId}/children";
        if (!File.Exists(file)) return null;
        return [.. ReadText(file).Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(int.Parse)];
    }

    private static string[] Split(string text) => text.Split('\0', StringSplitOptions.RemoveEmptyEntries);

    private static string ReadText(string path)
    {
        try
        {
            return Encoding.UTF8.GetString(File.ReadAllBytes(path));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException && !Shortage.Is(e))
        {
            return string.Empty;
        }
    }
}
