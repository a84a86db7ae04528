using Mainstay.Client;

namespace Mainstay.Keeping;

/// <summary>What a keeper reads from the manager and publishes through it. The manager's events tell when to read again.</summary>
/// <param name="resource">The id of the primitive.</param>
/// <param name="recordName">The name of its durable record.</param>
/// <param name="reportName">The private node attribute with the keepers' reports.</param>
/// <param name="socketPath">The manager's socket; null for the usual one.</param>
internal abstract class ManagerLink<TRecord, TPeer>(
    string resource, string recordName, string reportName, string? socketPath = null)
    where TRecord : class
{
    protected const string Never = "-INFINITY";

    private const long RefreshMs = 10_000;

    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan s_reconnectPause = TimeSpan.FromMilliseconds(250);

    private readonly ManagerClient _manager =
        new(ManagerClient.ResolveSocketPath(socketPath, Environment.GetEnvironmentVariable(ManagerClient.SocketVariable)));

    private Dictionary<string, string>? _published;
    private string? _configurationVersion;
    private long _recordVersion;
    private long _refreshed;
    private long _managementRead;
    private volatile bool _isStale = true;

    public TRecord? Record { get; private set; }

    public IReadOnlyList<TPeer> Peers { get; private set; } = [];

    public bool IsUnmanaged { get; private set; }

    /// <summary>This node's name. It is empty until the manager has answered.</summary>
    public string Node { get; private set; } = "";

    /// <summary>The text of the report that the cluster has from this node, or null.</summary>
    public string? PublishedReport => _published?.GetValueOrDefault(reportName);

    private string ScoreName => KeeperNames.ScoreAttribute(resource);

    public void Invalidate() => _isStale = true;

    public async Task WatchAsync(Action changed)
    {
        while (true)
        {
            try
            {
                await foreach (var item in _manager.EventsAsync())
                {
                    if (!Concerns(item)) continue;
                    Invalidate();
                    changed();
                }
            }
            catch (Exception error) when (KeeperException.IsExpected(error))
            {
                // The manager restarts, and the service goes on meanwhile.
            }

            await Task.Delay(s_reconnectPause);
            Invalidate();
        }
    }

    public void Refresh(long now)
    {
        if (!_isStale && Record is not null && now - _refreshed < RefreshMs) return;
        _isStale = false;
        _refreshed = now;
        if (TryCall(ReadAsync)) return;
        Record = null;
        _published = null;
    }

    /// <summary>Renews <see cref="IsUnmanaged"/> at once. Without an answer, the record counts as unknown, which starts nothing.</summary>
    public void RefreshManagement()
    {
        if (Record is null || TryCall(ReadManagementAsync)) return;
        Record = null;
        _configurationVersion = null;
    }

    public bool IsKnownToBeManaged() => TryCall(ReadAsync) && !IsUnmanaged;

    /// <summary>Reads a record. Returns null if it is missing or of no use.</summary>
    protected abstract TRecord? ReadRecord(string? text);

    /// <summary>Describes another node. It has a report only while it is online.</summary>
    protected abstract TPeer ReadPeer(string node, string? report, bool isDown);

    /// <summary>Returns whether the cluster has the report. The score goes first, because the report tells the others of it.</summary>
    protected bool Publish(string? score, string report, params (string Name, string? Value)[] further) => TryCall(async limit =>
    {
        await SetAsync(ScoreName, score, limit);
        await SetAsync(reportName, report, limit);
        foreach (var (name, value) in further) await SetAsync(name, value, limit);
    });

    /// <summary>Replaces the record that the last refresh has read.</summary>
    protected void WriteRecord(string text) => WriteRecordAsync(text).GetAwaiter().GetResult();

    /// <summary>Begins that write. It lasts until its limit while the manager of any node hangs.</summary>
    protected async Task WriteRecordAsync(string text)
    {
        Invalidate();
        var update = new DurableRecordUpdate(recordName, _recordVersion, text);
        using var limit = new CancellationTokenSource(s_limit * 2);
        await _manager.SetRecordAsync(update, limit.Token);
    }

    private bool Concerns(ManagerEvent item) => item.Kind switch
    {
        "attribute" => item.Subject == reportName || (item.Node == Node && item.Subject == ScoreName),
        "resource" or "transition" => false,
        _ => true,
    };

    private bool TryCall(Func<CancellationToken, Task> call)
    {
        try
        {
            using var limit = new CancellationTokenSource(s_limit);
            call(limit.Token).GetAwaiter().GetResult();
            return true;
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            Invalidate();
            return false;
        }
    }

    private async Task ReadAsync(CancellationToken limit)
    {
        var record = await _manager.GetRecordAsync(recordName, limit);
        var status = await _manager.GetStatusAsync(limit);
        var attributes = await _manager.GetAttributesAsync(cancellationToken: limit);
        Node = status.Node;
        var isInMaintenance = status.Nodes.Any(node => node.Name == Node && node.Maintenance);
        var version = $"{string.Join('.', status.CibVersion.Split('.').Take(2))} {isInMaintenance}";

        // A rule can begin or end a maintenance without any change of the configuration.
        if (version != _configurationVersion || _refreshed - _managementRead >= RefreshMs)
        {
            await ReadManagementAsync(limit);
            _configurationVersion = version;
            _managementRead = _refreshed;
        }

        _recordVersion = record.Version;
        Record = record.IsCurrent && status.Replica == "member" ? ReadRecord(record.Value) : null;
        Peers = [.. status.Nodes.Where(node => node.Name != Node).OrderBy(node => node.Name, StringComparer.Ordinal).Select(PeerOf)];
        _published = attributes.Where(value => value.Node == Node)
            .ToDictionary(value => value.Name, value => value.Value, StringComparer.Ordinal);

        TPeer PeerOf(NodeStatus node)
        {
            var text = attributes.FirstOrDefault(value => value.Node == node.Name && value.Name == reportName)?.Value;
            return ReadPeer(node.Name, node.Online ? text : null, isDown: node is { Online: false, Pending: false, Unclean: false });
        }
    }

    private async Task ReadManagementAsync(CancellationToken limit) =>
        IsUnmanaged = await ManagementQuestion.IsUnmanagedAsync(_manager, resource, Node, limit);

    private async Task SetAsync(string name, string? value, CancellationToken limit)
    {
        if (_published is not null && _published.GetValueOrDefault(name) == value) return;
        var lifetime = name == reportName ? AttributeLifetime.Private : AttributeLifetime.Transient;
        await _manager.SetAttributeAsync(new AttributeUpdate { Name = name, Value = value, Lifetime = lifetime }, limit);
        _published?[name] = value ?? "";
    }
}
