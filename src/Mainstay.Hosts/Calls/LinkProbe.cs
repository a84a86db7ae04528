using System.Diagnostics;
using System.Net;
using System.Net.Sockets;

namespace Mainstay.Hosts.Calls;

/// <summary>Finds firewalls before a ring meets them: all hosts at once send datagrams to each other on the ring's port.</summary>
internal static class LinkProbe
{
    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan s_repeat = TimeSpan.FromMilliseconds(100);

    private static ReadOnlySpan<byte> Ping => "mainstay?"u8;

    /// <summary>The peers (address and port) from which nothing has come.</summary>
    public static IEnumerable<string> Unheard(string own, IReadOnlyList<string> peers)
    {
        var (local, unheard) = (Parse(own), peers.Select(Parse).ToList());
        try
        {
            using var socket = new Socket(local.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
            socket.Bind(local);
            var (clock, buffer) = (Stopwatch.StartNew(), new byte[ushort.MaxValue]);
            while (unheard.Count > 0 && clock.Elapsed < s_limit)
            {
                foreach (var peer in unheard) Send(socket, Ping, peer);
                for (var next = clock.Elapsed + s_repeat; unheard.Count > 0 && clock.Elapsed < next
                    && socket.Poll(s_repeat, SelectMode.SelectRead);)
                {
                    EndPoint sender = local;
                    var isPing = buffer.AsSpan(0, socket.ReceiveFrom(buffer, ref sender)).SequenceEqual(Ping);
                    unheard.Remove((IPEndPoint)sender);
                    if (isPing) Send(socket, "mainstay!"u8, sender);
                }
            }
        }
        catch (SocketException error)
        {
            throw new HostException(Message.Of(
                "probe-port-unusable", $"UDP {own:endpoint} cannot be used: {error.Message:reason}"));
        }

        return unheard.Select(peer => peer.ToString());
    }

    private static IPEndPoint Parse(string text) =>
        IPEndPoint.TryParse(text, out var point) ? point : throw new HostException(Message.Of(
            "probe-endpoint-invalid", $"'{text:endpoint}' is not an address with a port"));

    private static void Send(Socket socket, ReadOnlySpan<byte> datagram, EndPoint peer)
    {
        try
        {
            socket.SendTo(datagram, peer);
        }
        catch (SocketException)
        {
            // No route, or this host's own firewall: the peer reports the silence.
        }
    }
}
