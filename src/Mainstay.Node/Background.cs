namespace Mainstay.Node;

/// <summary>Work that blocks, such as PAM or a stop that takes as long as the resources do: not on a thread of the pool.</summary>
internal static class Background
{
    /// <summary>Runs it on a thread of its own.</summary>
    public static Task<T> RunAsync<T>(Func<T> work) =>
        Task.Factory.StartNew(work, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
}
