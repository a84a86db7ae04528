using System.Net.Sockets;

namespace Mainstay.Hosts;

/// <summary>
/// Whether this node's quorum device reaches its arbiter. The ring cannot tell: with <c>lms</c> and <c>2nodelms</c> a
/// device without its arbiter goes on voting until the next node is lost.
/// </summary>
public static class ArbiterLink
{
    private const int TimeoutMs = 2000;

    /// <summary>Asks the device as <c>corosync-qdevice-tool -s</c> does; null where it cannot be asked.</summary>
    public static bool? IsConnected(HostPaths paths)
    {
        try
        {
            using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
            socket.ReceiveTimeout = TimeoutMs;
            socket.Connect(new UnixDomainSocketEndPoint(new LocalHost(paths).Qdevice.SocketPath));
            socket.Send("status\n"u8);
            using var reader = new StreamReader(new NetworkStream(socket));
            while (reader.ReadLine() is { } line)
            {
                var field = line.Split(':', 2, StringSplitOptions.TrimEntries);
                if (field is ["State", var state]) return state == "Connected";
            }

            return null;
        }
        catch (SocketException error) when (error.SocketErrorCode != SocketError.AccessDenied)
        {
            // A device that has ended leaves no socket, or one that nobody listens on.
            return false;
        }
        catch (Exception error) when (error is SocketException or IOException or ArgumentException)
        {
            return null;
        }
    }
}
