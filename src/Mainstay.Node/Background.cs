namespace Mainstay.Node;

/// <summary>Keeps blocking work off the thread pool, such as a PAM call or a stop that waits for resources.</summary>
internal static class Background
{
    /// <summary>Runs the work on a dedicated thread.</summary>
    public static Task<T> RunAsync<T>(Func<T> work) =>
        Task.Factory.StartNew(work, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
}
