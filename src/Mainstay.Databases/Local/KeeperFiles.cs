using System.Net.Sockets;

namespace Mainstay.Databases.Local;

/// <summary>
/// What the agent and the keeper of a database share. The role is an empty file, so that it outlives a keeper and can change on a full
/// disk. A keeper also outlives an upgrade, so these names and the messages on the socket must stay compatible.
/// </summary>
internal sealed class KeeperFiles(string database)
{
    /// <summary>The line that asks the keeper to reload its server. The answer is an empty line, or the reason for a failure.</summary>
    public const string ReloadRequest = "reload";

    public string Folder { get; } = Path.Join(LocalDatabase.RunRoot, database, "keeper");

    /// <summary>Exists from the start of the resource to its stop.</summary>
    public string Started => Path.Join(Folder, "started");

    public string Promoted => Path.Join(Folder, "promoted");

    /// <summary>Has the reason for which the keeper has killed its server and ended.</summary>
    public string Failed => Path.Join(Folder, "failed");

    /// <summary>Describes the newest file of a primary's binary log, so that the next keeper notices a reset.</summary>
    public string NewestLog => Path.Join(Folder, "newest-log");

    public string Lock => Path.Join(Folder, "lock");

    /// <summary>The agent sends a line with its <see cref="DatabasePolicy"/>, and gets a <see cref="KeeperAnswer"/>.</summary>
    public string SocketPath => Path.Join(Folder, "socket");

    public static Socket NewSocket() => new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
}

/// <summary>The state of a keeper after a cycle that began after the question.</summary>
/// <param name="Report">Its report.</param>
/// <param name="IsPublished">Whether the cluster has that report.</param>
/// <param name="MayAcceptWrites">Whether its server still has to be demoted.</param>
internal sealed record KeeperAnswer(KeeperReport Report, bool IsPublished, bool MayAcceptWrites)
{
    /// <summary>What the keeper was started with; null for a keeper of 0.4.0.</summary>
    public KeeperOrigin? Origin { get; init; }
}
