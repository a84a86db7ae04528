using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Mainstay.Databases.Servers;

/// <summary>
/// The addresses from which the nodes connect to each other. That is usually the address of the ring's first link, but the kernel
/// chooses, so each keeper reports any other. A clone of a host has all its files, but cannot report. All threads may read this.
/// </summary>
/// <param name="addressOf">Gives the address or the name at which a node is reached.</param>
internal sealed class NodeOrigins(Func<string, string> addressOf)
{
    private const long ProbePauseMs = 2000;
    private const int AnyPort = 9;

    /// <summary>The value is null for a keeper that reports no origins.</summary>
    private readonly ConcurrentDictionary<string, IReadOnlyList<string>?> _reported = new(StringComparer.Ordinal);

    /// <summary>The addresses of the nodes' names. They stand in for the report of a node that has run no keeper.</summary>
    private readonly ConcurrentDictionary<string, IReadOnlyList<string>> _resolved = new(StringComparer.Ordinal);
    private volatile IReadOnlyList<string> _own = [];
    private volatile string[] _nodes = [];
    private Task _probe = Task.CompletedTask;
    private long? _probed;

    /// <summary>The further origins of this node. An old one stays, because a connection may still use it.</summary>
    public IReadOnlyList<string> Own => _own;

    /// <summary>The origins of all nodes in a fixed order; null while a node could connect from an unknown address.</summary>
    public List<IPAddress>? All()
    {
        var origins = Array.ConvertAll(_nodes, Of);
        return origins.Length == 0 || origins.Contains(null)
            ? null
            : [.. origins.SelectMany(list => list!).Distinct().OrderBy(address => address.ToString(), StringComparer.Ordinal)];
    }

    /// <summary>The origins of a node; null if they are unknown.</summary>
    public List<IPAddress>? Of(string node)
    {
        var reported = _reported.GetValueOrDefault(node, _resolved.GetValueOrDefault(node, []));
        var origins = reported?.Append(addressOf(node)).Select(Parse).OfType<IPAddress>().ToList();
        return origins is [_, ..] ? origins : null;
    }

    /// <summary>Reads an address without its zone. Returns null for a name.</summary>
    public static IPAddress? Parse(string text) =>
        text.AsSpan().ContainsAny('.', ':') && IPAddress.TryParse(text.Split('%')[0], out var address) ? address : null;

    public void Update(string own, IReadOnlyList<KeeperPeer> peers, long now)
    {
        if (own.Length == 0 || peers.Count == 0) return;
        _reported[own] = _own;
        foreach (var (node, report, _) in peers)
        {
            // The agent itself reports a stopped resource.
            if (report is null or { Phase: KeeperPhase.Stopped, Origins: null }) continue;
            var earlier = _reported.GetValueOrDefault(node) ?? [];
            _reported[node] = report.Origins?.Union(earlier, StringComparer.Ordinal).ToList();
        }

        string[] nodes = [own, .. peers.Select(peer => peer.Node)];
        _nodes = nodes;
        if (!_probe.IsCompleted || now - _probed < ProbePauseMs) return;
        _probed = now;
        _probe = ProbeAsync(nodes);
    }

    /// <summary>This ends at once unless a name has to be resolved. To connect a datagram socket sends nothing.</summary>
    private async Task ProbeAsync(string[] nodes)
    {
        foreach (var node in nodes.Skip(1))
        {
            try
            {
                var addresses = await NameResolution.ResolveAsync(addressOf(node), CancellationToken.None);
                _resolved[node] = [.. addresses.Select(address => $"{address}")];
                foreach (var address in addresses)
                {
                    using var socket = new Socket(address.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
                    await socket.ConnectAsync(address, AnyPort);
                    var origin = Parse(((IPEndPoint)socket.LocalEndPoint!).Address.ToString())!;
                    var isKnown = origin.Equals(Parse(addressOf(nodes[0]))) || _own.Contains($"{origin}", StringComparer.Ordinal);
                    if (!isKnown) _own = [.. _own, $"{origin}"];
                }
            }
            catch (Exception error) when (error is SocketException or ArgumentException)
            {
                // Without a route, the server does not connect either.
            }
        }
    }
}
