using Mainstay.Qnetd.Wire;

namespace Mainstay.Qnetd.Voting;

/// <summary>
/// The section <c>quorum.device</c>, and what else a device needs of the ring's configuration (spec/qdevice-wire.md section 3).
/// </summary>
public sealed class VoterSettings
{
    private const string Section = "quorum.device.";
    private const int CommandsMax = 32;
    private readonly IReadOnlyDictionary<string, string> _keys;
    private readonly List<string> _problems = [];

    /// <summary>Reads the keys of the ring's map.</summary>
    public VoterSettings(uint nodeId, IReadOnlyDictionary<string, string> keys)
    {
        (_keys, NodeId, Cluster, Host) =
            (keys, nodeId, keys.GetValueOrDefault("totem.cluster_name", ""), keys.GetValueOrDefault(Section + "net.host", ""));
        if (Text("model") != "net") _problems.Add("quorum.device.model is not 'net': 'mainstay quorum device add' configures a device");
        else if (Host.Length == 0 || Cluster.Length == 0) _problems.Add("quorum.device.net.host and totem.cluster_name have to be set");
        (TimeoutMs, SyncTimeoutMs, Port) =
            (Number("timeout", 10_000), Number("sync_timeout", 30_000), (int)Number("net.port", 5403, ushort.MaxValue));
        ConnectTimeoutMs = Number("net.connect_timeout", HeartbeatMs);
        Algorithm = (QnetAlgorithm)Choice("net.algorithm", 1, "test", "ffsplit", "2nodelms", "lms");
        Tls = (QnetTls)Choice("net.tls", 1, "off no 0", "on yes 1", "required");
        IpVersion = Choice("net.force_ip_version", 0, "0", "4", "6") switch { 1 => 4, 2 => 6, _ => 0 };
        KeepsActive = Choice("net.keep_active_partition_tie_breaker", 1, "off no 0", "on yes 1") == 1;
        TieBreaker = uint.TryParse(Text("net.tie_breaker"), out var id) && id > 0
            ? new QnetTieBreaker(3, id)
            : new QnetTieBreaker((byte)(1 + Choice("net.tie_breaker", 0, "lowest", "highest")));
        var mode = Choice("heuristics.mode", 0, "off no 0", "sync", "on yes 1");
        var programs = keys.Where(key => key.Key.StartsWith(Section + "heuristics.exec_", StringComparison.Ordinal));
        Commands = mode > 0 ? [.. programs.Select(key => key.Value)] : [];
        (HeuristicsTimeoutMs, HeuristicsSyncTimeoutMs) =
            (Number("heuristics.timeout", TimeoutMs / 2), Number("heuristics.sync_timeout", SyncTimeoutMs / 2));
        HeuristicsIntervalMs = mode == 2 && Commands.Count > 0 ? Number("heuristics.interval", 3 * TimeoutMs) : null;
        if (Commands.Count > CommandsMax) _problems.Add($"there are more than {CommandsMax} heuristics");
        var hasWeights = keys.Any(key => key.Key.EndsWith(".quorum_votes", StringComparison.Ordinal) && key.Value != "1");
        if (Algorithm == QnetAlgorithm.FiftyFifty && (hasWeights || Number("votes", Nodes.Count - 1) != 1) && _problems.Count == 0)
        {
            _problems.Add("ffsplit needs 'votes: 1' in quorum.device, and one vote for each node");
        }
    }

    /// <summary>The errors that prevent the device from running. The list is empty if the settings are valid.</summary>
    public IReadOnlyList<string> Problems => _problems;

    /// <summary>This node.</summary>
    public uint NodeId { get; }

    /// <summary>The cluster's name.</summary>
    public string Cluster { get; }

    /// <summary>The configured nodes, ascending.</summary>
    public IReadOnlyList<uint> Nodes =>
        [.. _keys.Where(key => key.Key.Split('.') is ["nodelist", "node", _, "nodeid"]).Select(key => uint.Parse(key.Value)).Order()];

    /// <summary><c>totem.config_version</c>, or null.</summary>
    public ulong? ConfigVersion => ulong.TryParse(_keys.GetValueOrDefault("totem.config_version"), out var version) ? version : null;

    /// <summary><c>quorum.wait_for_all</c>.</summary>
    public bool WaitsForAll => _keys.GetValueOrDefault("quorum.wait_for_all") == "1";

    /// <summary><c>master_wins</c>.</summary>
    public bool MasterWins => Text("master_wins") == "1";

    /// <summary>The arbiter's host name or address.</summary>
    public string Host { get; }

    /// <summary>The arbiter's port.</summary>
    public int Port { get; }

    /// <summary>4, 6, or 0 for either.</summary>
    public int IpVersion { get; }

    /// <summary>How the arbiter is to decide.</summary>
    public QnetAlgorithm Algorithm { get; }

    /// <summary>How the arbiter breaks a tie.</summary>
    public QnetTieBreaker TieBreaker { get; }

    /// <summary>Whether in a tie the side that has the vote keeps it.</summary>
    public bool KeepsActive { get; }

    /// <summary>Whether TLS may or must be used.</summary>
    public QnetTls Tls { get; }

    /// <summary>How long the ring counts a vote after a poll.</summary>
    public long TimeoutMs { get; }

    /// <summary>How long the ring waits for the vote on a new membership.</summary>
    public long SyncTimeoutMs { get; }

    /// <summary>The heartbeat interval that the device announces to the arbiter.</summary>
    public long HeartbeatMs => Math.Clamp(TimeoutMs * 4 / 5, 1000, 120_000);

    /// <summary>The time allowed for connecting and being admitted.</summary>
    public long ConnectTimeoutMs { get; }

    /// <summary>The command lines of the heuristics. The list is empty if heuristics are off.</summary>
    public IReadOnlyList<string> Commands { get; }

    /// <summary>The timeout of a regular heuristics run.</summary>
    public long HeuristicsTimeoutMs { get; }

    /// <summary>The timeout of a heuristics run after a membership change.</summary>
    public long HeuristicsSyncTimeoutMs { get; }

    /// <summary>The interval of regular heuristics runs, or null if there are none.</summary>
    public long? HeuristicsIntervalMs { get; }

    private string? Text(string name) => _keys.GetValueOrDefault(Section + name);

    private long Number(string name, long usual, long most = int.MaxValue)
    {
        if (long.TryParse(Text(name), out var number) && number > 0 && number <= most) return number;
        if (Text(name) is { } text) _problems.Add($"{Section}{name} is '{text}': use a number from 1 to {most}");
        return usual;
    }

    private int Choice(string name, int usual, params string[] spellings)
    {
        var index = Array.FindIndex(spellings, words => words.Split(' ').Contains(Text(name), StringComparer.OrdinalIgnoreCase));
        if (index < 0 && Text(name) is { } text)
        {
            _problems.Add($"{Section}{name} is '{text}': use {string.Join(", ", spellings.Select(words => words.Split(' ')[0]))}");
        }

        return index < 0 ? usual : index;
    }
}
