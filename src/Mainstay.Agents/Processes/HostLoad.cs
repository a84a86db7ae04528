using System.Globalization;

namespace Mainstay.Agents.Processes;

/// <summary>How much work the host can do, and how much it has.</summary>
/// <param name="Processors">The processors that agents may use.</param>
/// <param name="CountBusyTasks">Counts the threads that want a processor or wait for a disk; null if that is not known.</param>
internal sealed record HostLoad(int Processors, Func<int?> CountBusyTasks)
{
    /// <summary>This host. All its tasks count, because many agents only wait while a service or a daemon does the work.</summary>
    public static HostLoad Local { get; } = new(Environment.ProcessorCount, ReadBusyTasks);

    /// <summary>Whether the agent of a run is itself known to be busy.</summary>
    public Func<int, bool> IsRunBusy { get; init; } = static _ => false;

    /// <summary>Whether a process or one of its descendants wants a processor or waits for a disk.</summary>
    public static bool IsTreeBusy(int pid)
    {
        try
        {
            var stat = File.ReadAllText($"/proc/{pid}/stat");
            if (stat.AsSpan(stat.LastIndexOf(')') + 1) is [' ', 'R' or 'D', ..]) return true;

            // Some kernels do not list children. The load of the host then decides alone.
            var list = $"/proc/{pid}/task/{pid}/children";
            if (!File.Exists(list)) return false;
            return File.ReadAllText(list).Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(int.Parse).Any(IsTreeBusy);
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            // A process has just ended, so its parent is about to go on.
            return true;
        }
    }

    /// <summary>Adds up the running and the blocked tasks in the lines of <c>/proc/stat</c>.</summary>
    public static int? ParseBusyTasks(IEnumerable<string> lines)
    {
        int? sum = null;
        foreach (var line in lines)
        {
            if (line.Split(' ', 2) is not ["procs_running" or "procs_blocked", var text]) continue;
            if (int.TryParse(text, CultureInfo.InvariantCulture, out var count)) sum = (sum ?? 0) + count;
        }

        return sum;
    }

    private static int? ReadBusyTasks()
    {
        try
        {
            return ParseBusyTasks(File.ReadLines("/proc/stat"));
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
