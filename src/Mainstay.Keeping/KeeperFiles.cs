using System.Net.Sockets;

namespace Mainstay.Keeping;

/// <summary>
/// What the agent and the keeper of a resource share. The role is an empty file, so that it outlives a keeper and can change on a full
/// disk. A keeper also outlives an upgrade, so these names and the messages on the socket must stay compatible.
/// </summary>
internal sealed class KeeperFiles(string runRoot, string resource)
{
    /// <summary>The line that asks the keeper to reload its server. The answer is an empty line, or the reason for a failure.</summary>
    public const string ReloadRequest = "reload";

    /// <summary>Tells this program's file from the one that an upgrade puts in its place.</summary>
    public static string ThisProgram => field ??= $"{FileStatus.Of("/proc/self/exe").Identity.Inode}";

    public string Folder { get; } = Path.Join(runRoot, resource, "keeper");

    /// <summary>Exists from the start of the resource to its stop.</summary>
    public string Started => Path.Join(Folder, "started");

    public string Promoted => Path.Join(Folder, "promoted");

    /// <summary>Has the reason for which the keeper has given up its role and ended.</summary>
    public string Failed => Path.Join(Folder, "failed");

    public string Lock => Path.Join(Folder, "lock");

    /// <summary>The agent sends a line with the settings that can change, and gets the keeper's state.</summary>
    public string SocketPath => Path.Join(Folder, "socket");

    public static Socket NewSocket() => new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
}
