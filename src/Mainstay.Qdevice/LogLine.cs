using Mainstay.Qnetd.Voting;

namespace Mainstay.Qdevice;

/// <summary>Lines for standard error. The journal takes their priority from a prefix (sd-daemon(3)).</summary>
internal static class LogLine
{
    // A program that systemd has not started may have inherited the variable, so the socket is compared.
    private static readonly bool s_isJournal =
        Environment.GetEnvironmentVariable("JOURNAL_STREAM")?.Split(':') is [_, var inode]
        && new FileInfo("/proc/self/fd/2").LinkTarget == $"socket:[{inode}]";

    /// <summary>The line's text. A warning gets a priority prefix if standard error is the journal.</summary>
    public static string Of(VoterOutput.Log line) => line.IsWarning && s_isJournal ? "<4>" + line.Text : line.Text;
}
