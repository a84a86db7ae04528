namespace Mainstay.Ring.Libraries;

/// <summary>Where the libraries find the daemon, and how much memory their unread events may take.</summary>
internal sealed record LibraryOptions
{
    /// <summary>The prefix of the socket names. The real libraries connect only to names without a prefix.</summary>
    public string SocketPrefix { get; init; } = string.Empty;

    /// <summary>The folder in which the connections get their files.</summary>
    public string SharedMemory { get; init; } = "/dev/shm";

    /// <summary>The unread bytes beyond which a client is disconnected.</summary>
    public int BacklogMax { get; init; } = 128 * 1024 * 1024;

    /// <summary>The unread bytes of all clients beyond which the one with the most is disconnected.</summary>
    public long TotalBacklogMax { get; init; } = 256 * 1024 * 1024;
}
