using System.Net.Sockets;
using Mainstay.Databases.Servers;

namespace Mainstay.Databases.Adoption;

/// <summary>
/// Finds out whether a firewall is in the way between this host and the other nodes of a database. Nothing has to listen there yet,
/// so a refused connection proves nothing. The command tries the ports again later, with a listener on each node.
/// </summary>
internal static class PortInspection
{
    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(5);

    public static List<Message> Obstacles(ServerInstallation server, IReadOnlyList<string>? nodes)
    {
        if (nodes is not [_, ..]) return [];
        var peers = new PeerDirectory();
        peers.Update(own: "", [.. nodes.Select(node => new KeeperPeer(node, Report: null, IsDown: false))], now: 0);
        var ports = server.ListPeerPorts();
        var tries = from node in nodes from port in ports select TryAsync(node, peers.AddressOf(node), port);
        return [.. Task.WhenAll(tries).GetAwaiter().GetResult().OfType<Message>()];
    }

    private static async Task<Message?> TryAsync(string node, string address, int port)
    {
        try
        {
            using var limit = new CancellationTokenSource(s_limit);
            using var socket = await TcpDialer.ConnectAsync(address, port, AddressFamily.Unspecified, limit.Token);
            return null;
        }
        catch (SocketException refusal) when (refusal.SocketErrorCode == SocketError.ConnectionRefused)
        {
            return null;
        }
        catch (Exception error) when (error is SocketException or OperationCanceledException)
        {
            return Message.Of(
                "database-port-blocked",
                $"it cannot reach TCP port {port:port} of {node:node} ({address:address}): open that port between all nodes "
                + $"(firewalld: 'firewall-cmd --add-port {port:port}/tcp', and again with --permanent)");
        }
    }
}
