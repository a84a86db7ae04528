namespace Mainstay.Platform.Libqb;

/// <summary>The process at the other end of a socket, as the kernel reports it.</summary>
public readonly record struct Peer(uint ProcessId, uint UserId, uint GroupId)
{
    private const int SocketLevel = 1;
    private const int PeerCredentials = 17;

    /// <summary>The peer of a socket, or null if its credentials cannot be read.</summary>
    public static unsafe Peer? Of(int socket)
    {
        var credentials = stackalloc uint[3];
        var size = 3u * sizeof(uint);
        var isKnown = SystemCalls.GetOption(socket, SocketLevel, PeerCredentials, credentials, &size) == 0;
        return isKnown ? new Peer(credentials[0], credentials[1], credentials[2]) : null;
    }
}
