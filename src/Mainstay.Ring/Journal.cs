using Mainstay.Ring.Core.Configuration;

namespace Mainstay.Ring;

/// <summary>Standard error as systemd connects it: lines carry their priority (sd-daemon(3)).</summary>
internal static class Journal
{
    /// <summary>Whether standard error is the journal. The variable alone may be inherited.</summary>
    public static bool IsStandardError { get; } = Environment.GetEnvironmentVariable("JOURNAL_STREAM")?.Split(':') is [_, var inode]
        && new FileInfo("/proc/self/fd/2").LinkTarget == $"socket:[{inode}]";

    /// <summary>Writes a line to standard error.</summary>
    public static void WriteError(LogPriority priority, string text) =>
        Console.Error.WriteLine(IsStandardError ? $"<{(int)priority}>{text}" : text);
}
