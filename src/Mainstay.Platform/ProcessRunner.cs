using System.ComponentModel;
using System.Diagnostics;

namespace Mainstay.Platform;

/// <summary>How a program has ended.</summary>
/// <param name="ExitCode">Its exit code.</param>
/// <param name="Output">Its standard output, if that was redirected.</param>
/// <param name="Error">Its standard error, if that was redirected.</param>
public sealed record ProgramExit(int ExitCode, string Output, string Error);

/// <summary>Starts all child processes except agents, which the executor spawns so that they can outlive it.</summary>
/// <param name="start">The program. Its redirected streams are fed and collected.</param>
/// <param name="limit">The time after which the program and its descendants are killed, or <see cref="NoLimit"/>.</param>
public sealed class ProcessRunner(ProcessStartInfo start, TimeSpan limit)
{
    /// <summary>For a user's own command, and for work with limits of its own, such as the stop of a service.</summary>
    public static TimeSpan NoLimit => Timeout.InfiniteTimeSpan;

    /// <summary>The text for a redirected standard input.</summary>
    public string Input { get; init; } = "";

    /// <summary>Measures the limit.</summary>
    public TimeProvider Clock { get; init; } = TimeProvider.System;

    /// <summary>Runs an editor, a pager or a shell. It has no time limit, because its user ends it.</summary>
    /// <returns>Its exit code.</returns>
    /// <exception cref="Win32Exception">The program cannot be started.</exception>
    public static int RunInteractive(ProcessStartInfo start)
    {
        using var process = StartWithoutLimit(start);
        process.WaitForExit();
        return process.ExitCode;
    }

    /// <summary>Starts a daemon, a worker or a session whose end the caller decides.</summary>
    /// <param name="start">The program.</param>
    /// <param name="isPartOfDaemon">Whether the child shares this process's limit of open files and its OOM score.</param>
    /// <exception cref="Win32Exception">The program cannot be started.</exception>
    public static Process StartWithoutLimit(ProcessStartInfo start, bool isPartOfDaemon = false) => isPartOfDaemon
        ? Process.Start(start)!
        : ChildLimits.Spawn(DescriptorLimit.Inherited ?? long.MaxValue, () => Process.Start(start)!, process => process.Id);

    /// <inheritdoc cref="RunAsync"/>
    public ProgramExit Run(CancellationToken cancellation) => RunAsync(cancellation).GetAwaiter().GetResult();

    /// <summary>Runs the program to its end. A killed program is not awaited, because it may hang on a dead disk.</summary>
    /// <exception cref="Win32Exception">The program cannot be started.</exception>
    /// <exception cref="TimeoutException">The program was killed at its limit.</exception>
    /// <exception cref="OperationCanceledException">The program was killed because the caller gave up.</exception>
    public async Task<ProgramExit> RunAsync(CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        using var process = StartWithoutLimit(start);
        using var output = start.RedirectStandardOutput ? process.StandardOutput : TextReader.Null;
        using var error = start.RedirectStandardError ? process.StandardError : TextReader.Null;
        var ending = CollectAsync(process, output, error).WaitAsync(limit, Clock, cancellation);

        // The thread that cancels also kills, so that it can end its own process right afterwards.
        await using var killing = cancellation.Register(() => Kill(process)).ConfigureAwait(false);
        try
        {
            var exit = await ending.ConfigureAwait(false);
            cancellation.ThrowIfCancellationRequested();
            return exit;
        }
        finally
        {
            Kill(process);
        }
    }

    private static void Kill(Process process)
    {
        try
        {
            if (!process.HasExited) process.Kill(entireProcessTree: true);
        }
        catch (Exception error) when (error is Win32Exception or AggregateException)
        {
            // A process that has changed its user cannot be killed. The caller still has to get its answer.
        }
    }

    private async Task<ProgramExit> CollectAsync(Process process, TextReader output, TextReader error)
    {
        var reading = Task.WhenAll(output.ReadToEndAsync(), error.ReadToEndAsync());
        if (start.RedirectStandardInput) await FeedAsync(process.StandardInput).ConfigureAwait(false);
        var texts = await reading.ConfigureAwait(false);
        await process.WaitForExitAsync().ConfigureAwait(false);
        return new ProgramExit(process.ExitCode, texts[0], texts[1]);
    }

    private async Task FeedAsync(StreamWriter input)
    {
        try
        {
            await using (input.ConfigureAwait(false)) await input.WriteAsync(Input).ConfigureAwait(false);
        }
        catch (IOException)
        {
            // The program has ended early, and its exit code says why.
        }
    }
}
