using Mainstay.Client;

namespace Mainstay.Databases.Keeping;

/// <summary>What a keeper reads from the manager and publishes through it. The manager's events tell when to read again.</summary>
internal sealed class KeeperLink(string database)
{
    private const long RefreshMs = 10_000;
    private const string Never = "-INFINITY";

    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan s_reconnectPause = TimeSpan.FromMilliseconds(250);

    private readonly ManagerClient _manager =
        new(ManagerClient.ResolveSocketPath(option: null, Environment.GetEnvironmentVariable(ManagerClient.SocketVariable)));

    private readonly string _reportName = DatabaseNames.ReportAttribute(database);
    private readonly string _scoreName = DatabaseNames.ScoreAttribute(database);
    private readonly string _readersName = DatabaseNames.ReadersAttribute(database);
    private Dictionary<string, string>? _published;
    private string? _configurationVersion;
    private long _recordVersion;
    private long _refreshed;
    private long _managementRead;
    private volatile bool _isStale = true;

    public DatabaseRecord? Record { get; private set; }

    public IReadOnlyList<KeeperPeer> Peers { get; private set; } = [];

    public bool IsUnmanaged { get; private set; }

    /// <summary>This node's name. It is empty until the manager has answered.</summary>
    public string Node { get; private set; } = "";

    /// <summary>The text of the report that the cluster has from this node, or null.</summary>
    public string? PublishedReport => _published?.GetValueOrDefault(_reportName);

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
            catch (Exception error) when (DatabaseException.IsExpected(error))
            {
                // The manager restarts, and the server goes on meanwhile.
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

    /// <summary>Returns whether the cluster has the report. The score goes first, because the report tells the others of it.</summary>
    public bool Publish(KeeperReport report, int? readersScore) => TryCall(async limit =>
    {
        await SetAsync(_scoreName, report.Score?.ToString() ?? Never, limit);
        await SetAsync(_reportName, DatabaseJson.Write(report), limit);
        await SetAsync(_readersName, readersScore?.ToString() ?? Never, limit);
    });

    /// <summary>Tells the cluster that this node has no server. A manager that is down has dropped the attributes anyway.</summary>
    public void Withdraw() => TryCall(async limit =>
    {
        await SetAsync(_scoreName, value: null, limit);
        await SetAsync(_reportName, DatabaseJson.Write(new KeeperReport(KeeperPhase.Stopped)), limit);
        await SetAsync(_readersName, value: null, limit);
    });

    /// <summary>Replaces the record that the last refresh has read.</summary>
    public void Write(DatabaseRecord record)
    {
        Invalidate();
        var update = new DurableRecordUpdate(DatabaseNames.Record(database), _recordVersion, DatabaseJson.Write(record));
        using var limit = new CancellationTokenSource(s_limit * 2);
        _manager.SetRecordAsync(update, limit.Token).GetAwaiter().GetResult();
    }

    private bool Concerns(ManagerEvent item) => item.Kind switch
    {
        "attribute" => item.Subject == _reportName || (item.Node == Node && item.Subject == _scoreName),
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
        catch (Exception error) when (DatabaseException.IsExpected(error))
        {
            Invalidate();
            return false;
        }
    }

    private async Task ReadAsync(CancellationToken limit)
    {
        var record = await _manager.GetRecordAsync(DatabaseNames.Record(database), limit);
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
        Record = record.IsCurrent && status.Replica == "member" ? DatabaseJson.ReadRecord(record.Value) : null;
        Peers = [.. status.Nodes.Where(node => node.Name != Node).OrderBy(node => node.Name, StringComparer.Ordinal).Select(PeerOf)];
        _published = attributes.Where(value => value.Node == Node)
            .ToDictionary(value => value.Name, value => value.Value, StringComparer.Ordinal);

        KeeperPeer PeerOf(NodeStatus node)
        {
            var text = attributes.FirstOrDefault(value => value.Node == node.Name && value.Name == _reportName)?.Value;
            var report = node.Online ? DatabaseJson.TryRead(text, DatabaseJson.Default.KeeperReport) : null;
            return new KeeperPeer(node.Name, report, IsDown: node is { Online: false, Pending: false, Unclean: false });
        }
    }

    private async Task ReadManagementAsync(CancellationToken limit) =>
        IsUnmanaged = await ManagementQuestion.IsUnmanagedAsync(_manager, database, Node, limit);

    private async Task SetAsync(string name, string? value, CancellationToken limit)
    {
        if (_published is not null && _published.GetValueOrDefault(name) == value) return;
        var lifetime = name == _reportName ? AttributeLifetime.Private : AttributeLifetime.Transient;
        await _manager.SetAttributeAsync(new AttributeUpdate { Name = name, Value = value, Lifetime = lifetime }, limit);
        _published?[name] = value ?? "";
    }
}
