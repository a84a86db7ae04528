namespace Mainstay.Platform;

/// <summary>Lets a daemon that starts on a full, read-only or failing file system wait until that is repaired.</summary>
/// <param name="report">Takes each new reason once.</param>
/// <param name="clock">The clock.</param>
public sealed class StartRetry(Action<string> report, TimeProvider clock)
{
    private const int FileExists = 17;

    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(1);

    /// <summary>Repeats a step that uses <paramref name="path"/> until it succeeds.</summary>
    /// <exception cref="IOException">The path itself is wrong, which no wait would change.</exception>
    public async Task<T> InsistAsync<T>(string path, Func<T> step, CancellationToken cancellationToken)
    {
        var reported = "";
        while (true)
        {
            try
            {
                return step();
            }
            catch (IOException error) when (!IsWrongPath(error))
            {
                var reason = $"{path} cannot be used: {error.Message}. Make room or repair the file system; the daemon tries again.";
                if (reason != reported) report(reason);
                reported = reason;
            }

            await Task.Delay(s_pause, clock, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>Whether an error lies in the path, and not in the state of the file system.</summary>
    public static bool IsWrongPath(Exception error) =>
        error is DirectoryNotFoundException or FileNotFoundException or PathTooLongException or IOException { HResult: FileExists };
}
