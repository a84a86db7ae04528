using System.ComponentModel;
using System.Diagnostics;

namespace Mainstay.Qdevice;

/// <summary>
/// Runs the heuristics programs in parallel, without shell expansion (spec/qdevice-wire.md section 3.1).
/// </summary>
internal static class HeuristicsRun
{
    private static readonly TimeSpan s_retryPause = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// Whether all programs succeed before the cancellation. Programs that still run then are killed with their
    /// children.
    /// </summary>
    public static async Task<bool> PassesAsync(IEnumerable<string> commands, TextWriter log, CancellationToken end)
    {
        var problems = await Task.WhenAll(commands.Select(async command =>
            await RunAsync(command, end) is { } why ? $"heuristics '{command}': {why}" : null));
        foreach (var problem in problems.OfType<string>()) await log.WriteLineAsync(problem, CancellationToken.None);
        return Array.TrueForAll(problems, problem => problem is null);
    }

    /// <summary>A short lack of processes says nothing about what the heuristics test, so it must not cost the vote.</summary>
    private static async Task<Process> StartAsync(ProcessStartInfo start, CancellationToken end)
    {
        const int NoProcess = 11, NoMemory = 12, NoFileInSystem = 23, NoFile = 24;
        while (true)
        {
            try
            {
                // The caller applies the limit of the round, and still counts a program that has ended just then.
                return ProcessRunner.StartWithoutLimit(start);
            }
            catch (Win32Exception error) when (error.NativeErrorCode is NoProcess or NoMemory or NoFileInSystem or NoFile)
            {
                await Task.Delay(s_retryPause, end).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                if (end.IsCancellationRequested) throw;
            }
        }
    }

    private static async Task<string?> RunAsync(string command, CancellationToken end)
    {
        // The shell only redirects: the words are its arguments, not its script.
        string[] words = ["-c", "exec \"$@\" </dev/null >/dev/null 2>&1", "sh", .. QuotedWords.Split(command)];
        try
        {
            using var process = await StartAsync(new ProcessStartInfo("/bin/sh", words) { UseShellExecute = false }, end);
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
