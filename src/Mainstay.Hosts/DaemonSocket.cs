using System.Net.Sockets;

namespace Mainstay.Hosts;

/// <summary>The local socket of one of Mainstay's daemons.</summary>
public static class DaemonSocket
{
    /// <summary>Whether a daemon listens there. A daemon that has crashed leaves its socket file behind.</summary>
    public static bool IsOpen(string path)
    {
        if (!File.Exists(path)) return false;
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified) { Blocking = false };
        try
        {
            socket.Connect(new UnixDomainSocketEndPoint(path));
            return true;
        }
        catch (SocketException exception)
        {
            // A full queue, or a user without the right to connect, is no sign of a crash.
            return exception.SocketErrorCode != SocketError.ConnectionRefused;
        }
    }
}
