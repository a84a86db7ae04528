using System.Net.Sockets;
using System.Text;

namespace Mainstay.Hosts;

/// <summary>
/// Whether this node's quorum device reaches its arbiter. The ring cannot tell: with <c>lms</c> and <c>2nodelms</c> a
/// device without its arbiter goes on voting until the next node is lost.
/// </summary>
public static class ArbiterLink
{
    /// <summary>The request that the device's control socket answers with a truth value.</summary>
    public const string ConnectedRequest = "connected";

    /// <summary>The request whether the arbiter has decided for another side of a split. The answer is a truth value.</summary>
    public const string OutvotedRequest = "outvoted";

    /// <summary>The key of the ring's map that waives the device's votes with 1, and ends that with 0.</summary>
    public const string WaiverKey = "runtime.waive_quorum_device";

    /// <summary>The request that the arbiter's control socket answers with one percent-encoded cluster name on each line.</summary>
    public const string ClustersRequest = "clusters";

    private const int TimeoutMs = 2000;

    /// <summary>Asks the device; null where it cannot be asked.</summary>
    public static bool? IsConnected(HostPaths paths)
    {
        try
        {
            if (Ask(paths, ConnectedRequest) is ["OK", var value] && bool.TryParse(value, out var isConnected)) return isConnected;

            // After an upgrade, the device of an earlier release may still run. It has only the text for people.
            foreach (var line in Ask(paths, "status"))
            {
                if (line.Split(':', 2, StringSplitOptions.TrimEntries) is ["State", var state]) return state == "Connected";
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

    /// <summary>Whether the arbiter is known to have decided for another side. Only Mainstay's device of 0.5.0 or later can tell.</summary>
    public static bool IsOutvoted(HostPaths paths)
    {
        try
        {
            return Ask(paths, OutvotedRequest) is ["OK", "true"];
        }
        catch (Exception error) when (error is SocketException or IOException or ArgumentException)
        {
            return false;
        }
    }

    private static string[] Ask(HostPaths paths, string request)
    {
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        socket.ReceiveTimeout = TimeoutMs;
        socket.Connect(new UnixDomainSocketEndPoint(new LocalHost(paths).Qdevice.SocketPath));
        socket.Send(Encoding.UTF8.GetBytes(request + "\n"));
        using var reader = new StreamReader(new NetworkStream(socket));
        return reader.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }
}
