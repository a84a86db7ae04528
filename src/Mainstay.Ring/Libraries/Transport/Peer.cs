namespace Mainstay.Ring.Libraries.Transport;

/// <summary>The process at the other end of a socket, as the kernel reports it.</summary>
internal readonly record struct Peer(uint ProcessId, uint UserId, uint GroupId)
{
    /// <summary>The peer of a socket, or null if the kernel does not tell.</summary>
    public static unsafe Peer? Of(int socket)
    {
        var credentials = stackalloc uint[3];
        var size = 3u * sizeof(uint);
        var isKnown =
            Native.GetOption(socket, Native.SocketLevel, Native.SocketPeerCredentials, credentials, &size) == 0;
        return isKnown ? new Peer(credentials[0], credentials[1], credentials[2]) : null;
    }
}
