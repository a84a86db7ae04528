using System.Net;
using System.Net.Sockets;
using Mainstay.Volumes.Core.Hosting;

namespace Mainstay.Volumes.Storage;

/// <summary>
/// Tries the path of replication as DRBD will use it: both nodes listen, and each connects to the other. Without a listener, a
/// firewall that rejects a connection would look like an open port.
/// </summary>
internal static class PortTrial
{
    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(100);

    public static VolumeHostAnswer Run(TryVolumePort request)
    {
        using var limit = new CancellationTokenSource(s_limit);
        return new VolumeHostAnswer(RunAsync(request, limit.Token).GetAwaiter().GetResult() is { } obstacle ? [obstacle] : [], []);
    }

    public static async Task<Message?> RunAsync(TryVolumePort request, CancellationToken limit)
    {
        var own = IPAddress.Parse(request.Address);
        using var listener = new Socket(own.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            listener.Bind(new IPEndPoint(own, request.Port));
            listener.Listen();
        }
        catch (SocketException error)
        {
            return Message.Of(
                "volume-cannot-listen",
                $"it cannot listen on port {request.Port:port} of {request.Address:address} ({error.Message:reason}): check --link");
        }

        var isReached = false;
        try
        {
            var peer = new IPEndPoint(IPAddress.Parse(request.PeerAddress), request.Port);
            while (!await TryConnectAsync(own, peer, limit)) await Task.Delay(s_pause, limit);
            isReached = true;
            using var accepted = await listener.AcceptAsync(limit);
        }
        catch (OperationCanceledException)
        {
            // If only the other direction is closed, the peer reports it.
        }

        return isReached ? null : Message.Of(
            "volume-port-blocked",
            $"it cannot reach TCP port {request.Port:port} of {request.Peer:node} ({request.PeerAddress:address}): open that port "
            + $"between both nodes (firewalld: 'firewall-cmd --add-port {request.Port:port}/tcp', and again with --permanent)");
    }

    private static async Task<bool> TryConnectAsync(IPAddress own, IPEndPoint peer, CancellationToken limit)
    {
        using var socket = new Socket(own.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            socket.Bind(new IPEndPoint(own, 0));
            await socket.ConnectAsync(peer, limit);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
