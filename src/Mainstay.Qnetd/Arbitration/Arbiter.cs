using Mainstay.Qnetd.Wire;

namespace Mainstay.Qnetd.Arbitration;

/// <summary>
/// The arbiter of many clusters: their sessions (spec/qdevice-wire.md section 2). Times are milliseconds of a monotonic clock.
/// </summary>
public sealed class Arbiter(ArbiterOptions options)
{
    /// <summary>How often <see cref="HandleTick"/> is to be called.</summary>
    public const int TickMs = 250;

    // As many as a ring can have.
    private const int NodesMax = 384;
    private const int AdmissionMs = 30_000;
    private readonly SortedDictionary<long, ArbiterClient> _clients = [];
    private readonly SortedDictionary<string, ArbitratedCluster> _clusters = new(StringComparer.Ordinal);
    private long _now;

    /// <summary>What is to be done; the caller clears it.</summary>
    public List<ArbiterOutput> Outbox { get; } = [];

    /// <summary>The settings.</summary>
    public ArbiterOptions Options => options;

    /// <summary>How many connections there are.</summary>
    public int ClientCount => _clients.Count;

    internal IEnumerable<ArbitratedCluster> Clusters => _clusters.Values.Where(cluster => cluster.Clients.Count > 0);

    /// <summary>Before the first connection: what was last stored for a cluster.</summary>
    public void Restore(long now, ArbiterOutput.Remember stored) => ClusterOf(stored.Cluster).Restore(now, stored.Votes);

    /// <summary>Somebody has connected.</summary>
    public void HandleConnected(long now, long connection, string address) =>
        _clients[connection] = new ArbiterClient(connection, address) { HeardAt = now, KeepsActive = options.KeepsActive };

    /// <summary>TLS stands; with the name in the client's certificate, if it has shown a good one.</summary>
    public void HandleSecured(long connection, string? certifiedName)
    {
        if (!_clients.TryGetValue(connection, out var client)) return;
        client.IsSecure = true;
        if (!options.NeedsClientCertificate || string.Equals(certifiedName, client.ClusterName, StringComparison.OrdinalIgnoreCase)) return;
        Drop(client, $"its certificate is for '{certifiedName}', not for its cluster '{client.ClusterName}'");
    }

    /// <summary>A connection has ended.</summary>
    /// <param name="now">The time.</param>
    /// <param name="connection">Which.</param>
    /// <param name="reason">Why; null where the client has closed it, and so knows.</param>
    public void HandleClosed(long now, long connection, string? reason)
    {
        _now = now;
        if (_clients.TryGetValue(connection, out var client)) Drop(client, reason);
    }

    /// <summary>Time has passed.</summary>
    public void HandleTick(long now)
    {
        _now = now;
        var silent = _clients.Values
            .Where(one => now - one.HeardAt > (one.Cluster is null ? AdmissionMs : (long)one.HeartbeatMs * options.SilencePercent / 100));
        foreach (var client in silent.ToList()) Drop(client, $"nothing heard for {(now - client.HeardAt) / 1000} s");
        foreach (var cluster in _clusters.Values.Where(one => one.HasLostVotes).ToList()) Settle(cluster);
    }

    /// <summary>A whole message has come; of one that is too long, its header.</summary>
    public void HandleMessage(long now, long connection, ReadOnlySpan<byte> bytes)
    {
        _now = now;
        if (!_clients.TryGetValue(connection, out var client)) return;

        // Talking does not keep a stranger's connection open.
        if (client.Cluster is not null) client.HeardAt = now;
        var message = QnetMessage.Read(bytes);
        var error = message is not null ? Serve(client, message, bytes)
            : bytes.Length >= QnetMessage.HeaderSize && QnetMessage.SizeIn(bytes) > QnetMessage.SizeMax ? QnetError.MessageTooLong
            : QnetError.Undecodable;
        if (error != QnetError.None)
        {
            Send(client, QnetWriter.Of(QnetType.ServerError, message?.Sequence).Add(QnetField.Error, (ulong)error));
        }

        else if (client.Cluster is { } cluster && message!.Type != QnetType.EchoRequest) Settle(cluster);
    }

    private QnetError Serve(ArbiterClient client, QnetMessage message, ReadOnlySpan<byte> bytes) => message.Type switch
    {
        > QnetType.HeuristicsChangeReply => QnetError.UnsupportedMessage,
        QnetType.Preinit when client.ClusterName is null => Greet(client, message),
        QnetType.StartTls when client is { IsSecure: false, Cluster: null } && options.Tls != QnetTls.Unsupported =>
            client.ClusterName is null ? QnetError.PreinitRequired : Emit(new ArbiterOutput.Secure(client.Connection)),
        not (QnetType.Init or QnetType.SetOption or QnetType.EchoRequest or QnetType.NodeList or QnetType.AskForVote
            or QnetType.VoteInfoReply or QnetType.HeuristicsChange) => QnetError.UnexpectedMessage,
        _ when options.Tls == QnetTls.Required && !client.IsSecure => QnetError.TlsRequired,
        QnetType.Init => client.Cluster is null ? AnswerInit(client, message) : QnetError.UnexpectedMessage,
        _ when client.Cluster is null => QnetError.InitRequired,
        QnetType.EchoRequest => Emit(new ArbiterOutput.Send(client.Connection, [0, (byte)QnetType.EchoReply, .. bytes[2..]])),
        QnetType.SetOption => SetOption(client, message),
        _ when message.Sequence is null => QnetError.MissingOption,
        QnetType.NodeList => TakeList(client, client.Cluster, message),
        QnetType.VoteInfoReply => Confirm(client, message),
        QnetType.HeuristicsChange => TakeHeuristics(client, client.Cluster, message),
        _ when client.Cluster.Algorithm == QnetAlgorithm.FiftyFifty => QnetError.UnsupportedByAlgorithm,
        _ => Answer(client, isNews: true, vote => QnetWriter.Of(QnetType.AskForVoteReply, message.Sequence).Add(vote).Add(client.Ring)),
    };

    private static QnetError Confirm(ArbiterClient client, QnetMessage message)
    {
        if (client.OwesConfirmation && message.Sequence == client.Sequence) client.OwesConfirmation = client.MayCast = false;
        return QnetError.None;
    }

    private QnetError Greet(ArbiterClient client, QnetMessage message) => (client.ClusterName = message.Cluster) is null
        ? QnetError.MissingOption
        : Send(client, QnetWriter.Of(QnetType.PreinitReply, message.Sequence).Add(QnetField.Tls, (ulong)options.Tls)
            .Add(QnetField.ClientCertificate, options.NeedsClientCertificate ? 1u : 0u));

    private QnetError AnswerInit(ArbiterClient client, QnetMessage message)
    {
        var error = Admit(client, message);
        if (error != QnetError.None)
        {
            Emit(new ArbiterOutput.Log($"{client.Address} of cluster {client.ClusterName} is refused: {QnetWords.Of(error)}"));
        }

        return Send(client, new QnetWriter(QnetType.InitReply).Add(QnetField.Error, (ulong)error).AddAbilities()
            .Add(QnetField.Sequence, message.Sequence).Add(QnetField.RequestSizeMax, QnetMessage.SizeMax)
            .Add(QnetField.ReplySizeMax, QnetMessage.SizeMax).AddCodes(QnetField.Algorithms, (int)QnetAlgorithm.Lms));
    }

    private QnetError Admit(ArbiterClient client, QnetMessage message)
    {
        if (client.ClusterName is null) return QnetError.PreinitRequired;
        if (!message.Has(QnetField.NodeId, QnetField.Ring, QnetField.Heartbeat, QnetField.TieBreaker, QnetField.Algorithm))
        {
            return QnetError.MissingOption;
        }

        if (!TakeHeartbeat(client, message)) return QnetError.InvalidHeartbeat;
        var algorithm = (QnetAlgorithm)message[QnetField.Algorithm]!;
        var node = (uint)message[QnetField.NodeId]!;
        var packed = (ulong)message[QnetField.TieBreaker]!;
        if (algorithm > QnetAlgorithm.Lms) return QnetError.UnsupportedAlgorithm;
        var tie = new QnetTieBreaker((byte)(packed >> 32), packed >> 32 == 3 ? (uint)packed : 0);
        var cluster = ClusterOf(client.ClusterName);
        if (cluster.Clients.Count == 0) (cluster.Algorithm, cluster.TieBreaker) = (algorithm, tie);
        if (cluster.TieBreaker != tie) return QnetError.TieBreakerDiffers;
        if (cluster.Algorithm != algorithm) return QnetError.AlgorithmDiffers;
        if (cluster.Clients.Exists(other => other.NodeId == node)) return QnetError.DuplicateNodeId;
        if (cluster.Clients.Count == NodesMax) return QnetError.InvalidConfigList;
        (client.Cluster, client.ClusterName, client.NodeId) = (cluster, cluster.Name, node);
        (client.Ring, client.HeardAt) = (message.Ring!.Value, _now);
        cluster.Clients.Insert(cluster.Clients.Count(other => other.NodeId < node), client);
        return QnetError.None;
    }

    private bool TakeHeartbeat(ArbiterClient client, QnetMessage message)
    {
        var wanted = (uint?)message[QnetField.Heartbeat] ?? client.HeartbeatMs;
        if (wanted < options.HeartbeatMinMs || wanted > options.HeartbeatMaxMs) return false;
        client.HeartbeatMs = wanted;
        return true;
    }

    private QnetError SetOption(ArbiterClient client, QnetMessage message)
    {
        if (!TakeHeartbeat(client, message)) return QnetError.InvalidHeartbeat;
        if (message[QnetField.KeepActive] is { } keeps) client.KeepsActive = keeps == 1;
        return Send(client, QnetWriter.Of(QnetType.SetOptionReply, message.Sequence)
            .Add(QnetField.Heartbeat, message[QnetField.Heartbeat]).Add(QnetField.KeepActive, message[QnetField.KeepActive]));
    }

    private QnetError TakeList(ArbiterClient client, ArbitratedCluster cluster, QnetMessage message)
    {
        uint[] nodes = [.. message.Nodes.Order().Distinct()];
        var isSound = nodes.Contains(client.NodeId) && nodes.Length <= NodesMax;
        switch ((QnetList?)message[QnetField.ListType])
        {
            case QnetList.InitialConfig or QnetList.ChangedConfig:
                if (cluster.Algorithm == QnetAlgorithm.TwoNodeLms && nodes.Length != 2) return QnetError.UnsupportedAlgorithm;
                if (!isSound) return QnetError.InvalidConfigList;
                (client.Configured, client.ConfigVersion) = (nodes, message[QnetField.ConfigVersion]);
                return Answer(client, cluster.Algorithm == QnetAlgorithm.FiftyFifty, Reply);
            case QnetList.Membership when message.Ring is { } ring:
                if (!isSound) return QnetError.InvalidMembershipList;
                client.Heuristics = client.MembershipHeuristics = message.Heuristics;
                cluster.ChangeMembers(client, ring, nodes);
                return Answer(client, isNews: true, Reply);
            case QnetList.Quorum when message.Has(QnetField.Quorate):
                return Answer(client, cluster.Algorithm == QnetAlgorithm.Lms, Reply);
            default:
                return QnetError.MissingOption;
        }

        QnetWriter Reply(QnetVote vote) =>
            QnetWriter.Of(QnetType.NodeListReply, message.Sequence).Add(QnetField.ListType, message[QnetField.ListType])
                .Add(client.Ring).Add(vote);
    }

    private QnetError TakeHeuristics(ArbiterClient client, ArbitratedCluster cluster, QnetMessage message)
    {
        if (message.Heuristics == QnetHeuristics.Undefined) return QnetError.MissingOption;
        client.Heuristics = client.RegularHeuristics = message.Heuristics;
        return Answer(client, cluster.Algorithm == QnetAlgorithm.FiftyFifty, vote =>
            QnetWriter.Of(QnetType.HeuristicsChangeReply, message.Sequence).Add(vote).Add(client.Ring).Add(message.Heuristics));
    }

    private QnetError Answer(ArbiterClient client, bool isNews, Func<QnetVote, QnetWriter> reply)
    {
        var cluster = client.Cluster!;
        if (isNews && client.Members.Length > 0) cluster.Decide(client);

        // ffsplit sends its votes ahead of the reply; the others have them in it.
        if (cluster.Algorithm == QnetAlgorithm.FiftyFifty) Settle(cluster);
        var vote = client.NoteSent(isNews ? cluster.Reply(client, Outbox) : QnetVote.NoChange);
        return Emit(new ArbiterOutput.Send(client.Connection, reply(vote).ToBytes(), vote == QnetVote.Ack));
    }

    private void Drop(ArbiterClient client, string? reason)
    {
        _clients.Remove(client.Connection);
        var who = client.Cluster is null ? client.Address : $"node {client.NodeId} of cluster {client.ClusterName}";
        Emit(new ArbiterOutput.Close(client.Connection, $"{who} is disconnected: {reason ?? "it has closed the connection"}"));
        if (client.Cluster is not { } cluster) return;

        // One that has closed needs no two heartbeats to notice.
        cluster.Remove(client, client.VoteLastsMs + Math.Min(client.HeardAt, reason is null ? _now - (2L * client.HeartbeatMs) : _now));
        Settle(cluster);
    }

    private void Settle(ArbitratedCluster cluster)
    {
        cluster.Settle(_now, Outbox);
        if (cluster is { Clients: [], HasLostVotes: false }) _clusters.Remove(cluster.Name);
    }

    private ArbitratedCluster ClusterOf(string name) =>
        _clusters.GetValueOrDefault(name) ?? (_clusters[name] = new ArbitratedCluster(name));

    private QnetError Send(ArbiterClient client, QnetWriter message) => Emit(new ArbiterOutput.Send(client.Connection, message.ToBytes()));

    private QnetError Emit(ArbiterOutput output)
    {
        Outbox.Add(output);
        return QnetError.None;
    }
}
