using Mainstay.Agents.Processes;

namespace Mainstay.Agents.Systemd;

/// <summary>Finds the line of the journal that says why a unit has failed.</summary>
internal static class UnitJournal
{
    private const string Program = "/usr/bin/journalctl";
    private const string OfSystemd = "systemd[1]";

    /// <summary>The recovery waits for this line, so a slow journal is given up.</summary>
    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(1);

    /// <summary>Returns an empty text if the journal has no such line, or does not answer in time.</summary>
    public static async Task<string> ReadReasonAsync(AgentRuntime runtime, string unit, DateTimeOffset since)
    {
        if (!File.Exists(Program)) return "";
        var child = runtime.Processes.Start(new ProcessSpec
        {
            Path = Program,
            Arguments = ["--quiet", "--output=short-unix", "--lines=40", $"--unit={unit}", $"--since=@{since.ToUnixTimeSeconds()}"],
            Environment = runtime.Environment.Base,
            OutputLimit = 1 << 20,
            EndsWithHost = true,
        });
        try
        {
            var exit = await child.Exited.WaitAsync(s_limit, runtime.Time);
            return Choose(exit.StandardOutput, unit);
        }
        catch (TimeoutException)
        {
            child.Signal(NativeMethods.SIGKILL, isAgentOnly: false);
            return "";
        }
    }

    /// <summary>Reads lines of the form <c>TIME HOST PROGRAM[PID]: TEXT</c>. The service's own words come first.</summary>
    internal static string Choose(string journal, string unit)
    {
        var entries = journal.Split('\n').Select(line => line.Split(": ", 2)).Where(parts => parts.Length == 2)
            .Select(parts => (IsOfSystemd: parts[0].EndsWith(OfSystemd, StringComparison.Ordinal), Text: parts[1]))
            .ToList();
        var stop = entries.FindLastIndex(entry => entry.IsOfSystemd && entry.Text.StartsWith("Stopped ", StringComparison.Ordinal));
        var lines = entries.Skip(stop + 1)
            .Where(entry => !entry.IsOfSystemd || !entry.Text.StartsWith("Start", StringComparison.Ordinal))
            .ToLookup(entry => entry.IsOfSystemd, entry => entry.Text.Replace($"{unit}: ", "", StringComparison.Ordinal));
        var own = FailureLine.Choose(string.Join('\n', lines[false]));
        return own.Length > 0 ? own : lines[true].FirstOrDefault("");
    }
}
