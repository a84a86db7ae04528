using System.Net.Sockets;

namespace Mainstay.RemoteProtocol;

/// <summary>Controls what the kernel does with the undelivered data of a TCP socket that is closed.</summary>
internal static class TcpClosing
{
    // These are Linux's option TCP_INFO, and the offsets of tcpi_unacked and tcpi_notsent_bytes in its value.
    private const int TcpInfo = 11;
    private const int UnacknowledgedOffset = 24;
    private const int UnsentOffset = 144;

    /// <summary>An abortive close drops the data and resets the connection.</summary>
    public static void SetAbortive(Socket socket, bool isAbortive)
    {
        try
        {
            socket.LingerState = new LingerOption(isAbortive, seconds: 0);
        }
        catch (Exception error) when (error is SocketException or ObjectDisposedException)
        {
            // The connection has ended already.
        }
    }

    public static bool HasUndeliveredData(Socket socket)
    {
        Span<byte> info = stackalloc byte[UnsentOffset + sizeof(uint)];
        info.Clear();
        try
        {
            socket.GetRawSocketOption((int)ProtocolType.Tcp, TcpInfo, info);
        }
        catch (Exception error) when (error is SocketException or ObjectDisposedException)
        {
            return false;
        }

        return BitConverter.ToUInt32(info[UnacknowledgedOffset..]) > 0 || BitConverter.ToUInt32(info[UnsentOffset..]) > 0;
    }
}
