using System.ComponentModel;
using System.Diagnostics;

namespace Mainstay.Qdevice;

/// <summary>The programs of the heuristics, side by side and without a shell (spec/qdevice-wire.md section 3.1).</summary>
internal static class HeuristicsRun
{
    /// <summary>Whether all have succeeded before the end. What still runs then is killed with its children.</summary>
    public static async Task<bool> PassesAsync(IEnumerable<string> commands, TextWriter log, CancellationToken end)
    {
        var problems = await Task.WhenAll(commands.Select(async command =>
            await RunAsync(command, end) is { } why ? $"heuristics '{command}': {why}" : null));
        foreach (var problem in problems.OfType<string>()) await log.WriteLineAsync(problem);
        return Array.TrueForAll(problems, problem => problem is null);
    }

    private static async Task<string?> RunAsync(string command, CancellationToken end)
    {
        // The shell only redirects: the words are its arguments, not its script.
        string[] words = ["-c", "exec \"$@\" </dev/null >/dev/null 2>&1", "sh", .. QuotedWords.Split(command)];
        try
        {
            using var process = Process.Start("/bin/sh", words);
            await process.WaitForExitAsync(end).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (process.HasExited) return process.ExitCode == 0 ? null : $"exit code {process.ExitCode}";
            process.Kill(entireProcessTree: true);
            return "timed out and was killed";
        }
        catch (Exception error) when (error is Win32Exception or AggregateException)
        {
            return error.Message;
        }
    }
}
