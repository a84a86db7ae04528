using System.ComponentModel;
using System.Net.Sockets;

namespace Mainstay.Agents;

/// <summary>
/// Detects a lack of descriptors, processes or memory. Such a shortage is temporary and not a fault of the resource, so
/// an action waits for it to end.
/// </summary>
internal static class Shortage
{
    /// <summary>The time between two attempts.</summary>
    public const int PauseMs = 50;

    private const int EAGAIN = 11;
    private const int ENOMEM = 12;
    private const int ENFILE = 23;
    private const int EMFILE = 24;
    private const int ENOBUFS = 105;

    public static bool Is(int errno) => errno is EAGAIN or ENOMEM or ENFILE or EMFILE or ENOBUFS;

    /// <summary>.NET puts the errno of a file into <c>HResult</c>, and reports a thread that cannot start as a lack of memory.</summary>
    public static bool Is(Exception error) => error switch
    {
        SocketException socket => socket.SocketErrorCode is SocketError.TooManyOpenSockets or SocketError.NoBufferSpaceAvailable,
        Win32Exception native => Is(native.NativeErrorCode),
        IOException => Is(error.HResult),
        _ => error is OutOfMemoryException or ThreadStartException,
    };

    /// <summary>Repeats work until it no longer fails for a shortage. The first attempt begins on the caller's thread.</summary>
    public static async Task<T> RetryAsync<T>(Func<Task<T>> work, CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                return await work();
            }
            catch (Exception error) when (Is(error))
            {
                await Task.Delay(PauseMs, cancellationToken);
            }
        }
    }

    /// <summary>Starts a background thread now, or as soon as the host allows it.</summary>
    public static Task<Thread> StartThreadAsync(string name, ThreadStart body) => RetryAsync(
        () =>
        {
            var thread = new Thread(body) { IsBackground = true, Name = name };
            thread.Start();
            return Task.FromResult(thread);
        },
        CancellationToken.None);
}
