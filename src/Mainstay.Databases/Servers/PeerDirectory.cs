using Mainstay.Ring.Client;

namespace Mainstay.Databases.Servers;

/// <summary>The names and addresses of the nodes. Servers replicate over the ring's first link. All threads may read it.</summary>
internal sealed class PeerDirectory
{
    private const long RefreshMs = 60_000;
    private const long RetryMs = 2000;

    private volatile IReadOnlyList<RingNode> _ring = [];
    private long? _refreshed;

    public string Own { get; private set; } = "";

    public IReadOnlyList<string> Others { get; private set; } = [];

    /// <summary>The other nodes with their last reports.</summary>
    public IReadOnlyList<KeeperPeer> Reports { get; private set; } = [];

    /// <summary>The addresses from which the nodes connect.</summary>
    public NodeOrigins Origins => field ??= new NodeOrigins(AddressOf);

    public string AddressOf(string node) =>
        _ring.FirstOrDefault(entry => entry.Name == node)?.Addresses is [{ Length: > 0 } first, ..] ? first : node;

    /// <summary>The node of an address. An unknown address stands for itself.</summary>
    public string NodeAt(string address) => Others.FirstOrDefault(node => AddressOf(node) == address, address);

    /// <summary>The node of a name from <see cref="DatabaseNames.Standby"/>. An unknown name stands for itself.</summary>
    public string NodeOfStandby(string name) => Others.FirstOrDefault(node => DatabaseNames.Standby(node) == name, name);

    public void Update(string own, IReadOnlyList<KeeperPeer> peers, long now)
    {
        var isSame = peers.Select(peer => peer.Node).SequenceEqual(Others, StringComparer.Ordinal);
        Own = own;
        Reports = [.. peers];

        // A new node can enter the configuration before it enters the ring.
        var lacksNode = _ring.Count > 0 && peers.Any(peer => _ring.All(entry => entry.Name != peer.Node));
        if (!isSame || !(now - _refreshed < (lacksNode ? RetryMs : RefreshMs)))
        {
            _refreshed = now;
            ReadRingAsync().GetAwaiter().GetResult();
            Others = [.. peers.Select(peer => peer.Node)];
        }

        Origins.Update(own, peers, now);
    }

    private async Task ReadRingAsync()
    {
        try
        {
            using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(1));
            var socket = Environment.GetEnvironmentVariable(RingClient.SocketVariable) ?? RingClient.DefaultSocketPath;
            await using var ring = await RingClient.ConnectAsync(socket, limit.Token);
            _ring = ring.Identity.Nodes;
        }
        catch (Exception error) when (error is RingException || KeeperException.IsExpected(error))
        {
            // The last addresses stay. On a ring of Corosync, the names of the nodes serve as addresses.
        }
    }
}
