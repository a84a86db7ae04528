using System.Globalization;
using Mainstay.Ring.Core.Configuration;
using Mainstay.Totem;

namespace Mainstay.Ring.Core;

/// <summary>The options of a <see cref="RingCore"/>.</summary>
public sealed record RingNodeOptions
{
    /// <summary>Options of the protocol.</summary>
    public required TotemOptions Totem { get; init; }

    /// <summary>This node.</summary>
    public required NodeId Self { get; init; }

    /// <summary>All configured nodes, this one too.</summary>
    public required IReadOnlyList<NodeId> Nodes { get; init; }

    /// <summary>Evaluated quorum settings.</summary>
    public required QuorumSettings Quorum { get; init; }

    /// <summary><c>totem.config_version</c>, 0 if not set.</summary>
    public ulong ConfigVersion { get; init; }

    /// <summary>The ring sequence last stored, 0 if none.</summary>
    public ulong StoredRingSequence { get; init; }

    /// <summary>The tracked expected votes last stored, 0 if none.</summary>
    public uint StoredExpectedVotes { get; init; }

    /// <summary>
    /// The process id with which this node announces that it runs Mainstay. Zero disables the announcement and the
    /// extensions to Corosync's protocol.
    /// </summary>
    public uint ProcessId { get; init; }

    /// <summary>
    /// The peer timeout. If all members run Mainstay, a member that answers no probe for this long is declared failed.
    /// It is the configured <c>totem.token</c> without the per-node coefficient.
    /// </summary>
    public TimeSpan PeerPatience { get; init; } = TimeSpan.FromMilliseconds(3000);

    /// <summary>
    /// The lowest peer timeout used to judge stalls and packet loss. A shorter configured timeout does not make those
    /// checks stricter.
    /// </summary>
    public TimeSpan LeastJudgedPatience { get; init; } = TimeSpan.FromMilliseconds(3000);

    /// <summary>Keys of the configuration file, for the map.</summary>
    public IReadOnlyDictionary<string, CmapValue> Keys { get; init; } = new SortedDictionary<string, CmapValue>(StringComparer.Ordinal);

    /// <summary>Addresses of the nodes by link, for the map.</summary>
    public IReadOnlyDictionary<uint, IReadOnlyList<string>> Addresses { get; init; } = new SortedDictionary<uint, IReadOnlyList<string>>();

    /// <summary>Options from a configuration file.</summary>
    /// <param name="configuration">The validated file.</param>
    /// <param name="storedRingSequence">From the ring id file.</param>
    /// <param name="storedExpectedVotes">From the ev_tracking file.</param>
    /// <param name="problems">Receives the validation errors of the Totem options.</param>
    /// <returns>The options, or <see langword="null"/> if there are problems.</returns>
    public static RingNodeOptions? FromConfiguration(
        RingConfiguration configuration, ulong storedRingSequence, uint storedExpectedVotes, out IReadOnlyList<TotemProblem> problems)
    {
        var totem = configuration.Totem;
        var found = new List<TotemProblem>();
        problems = found;
        var settings = new TotemSettings
        {
            Token = totem.Token,
            TokenWarning = totem.TokenWarning,
            TokenRetransmit = totem.TokenRetransmit,
            TokenRetransmitsBeforeLoss = totem.TokenRetransmitsBeforeLoss,
            Hold = totem.Hold,
            Join = totem.Join,
            SendJoin = totem.SendJoin,
            Consensus = totem.Consensus,
            Merge = totem.Merge,
            Downcheck = totem.DownCheck,
            FailReceiveLimit = totem.FailToReceive,
            SequenceUnchangedLimit = totem.SeqnoUnchanged,
            HeartbeatFailuresAllowed = totem.HeartbeatFailuresAllowed,
            MaxNetworkDelay = totem.MaxNetworkDelay,
            WindowSize = totem.WindowSize,
            MaxMessages = totem.MaxMessages,
            AcceleratedWindow = totem.AcceleratedWindow,
            MissCountLimit = totem.MissCount,
            CancelTokenHoldOnRetransmit = totem.CancelTokenHoldOnRetransmit,
            NetMtu = totem.NetMtu,
        };

        // The coefficient is part of totem.Token already, so the count given here must not add it again.
        var options = TotemOptions.TryCreate(settings, 2, totem.Transport == RingTransport.Knet, found);
        var patience = TimeSpan.FromMilliseconds(PatienceMs(configuration));
        // Multicast has no probes, so a shorter hold would find no failure sooner.
        if (totem.Transport != RingTransport.Udp) options = options?.WithPatience(patience);
        return options is null
            ? null
            : new RingNodeOptions
            {
                Totem = options,
                Self = new NodeId(configuration.LocalNode.NodeId),
                Nodes = [.. configuration.Nodes.Select(n => new NodeId(n.NodeId)).Order()],
                Quorum = configuration.Quorum,
                ConfigVersion = totem.ConfigVersion,
                StoredRingSequence = storedRingSequence,
                StoredExpectedVotes = storedExpectedVotes,
                PeerPatience = patience,
                Keys = KeysOf(configuration),
                Addresses = AddressesOf(configuration),
            };
    }

    private static uint PatienceMs(RingConfiguration configuration)
    {
        var written = configuration.Keys.TryGetValue("totem.token", out var value)
            && uint.TryParse(value.Text, NumberStyles.None, CultureInfo.InvariantCulture, out var token)
                ? token
                : 0;
        return written > 0 ? Math.Min(written, configuration.Totem.Token) : Math.Min(3000, configuration.Totem.Token);
    }

    private static SortedDictionary<string, CmapValue> KeysOf(RingConfiguration configuration)
    {
        var keys = new SortedDictionary<string, CmapValue>(StringComparer.Ordinal);
        foreach (var (key, value) in configuration.Keys) keys[key] = value;
        keys["nodelist.local_node_pos"] = CmapValue.Of((uint)configuration.LocalNode.Position);
        return keys;
    }

    // Lists the resolved address of link 0, as Corosync shows it, and the other links as configured.
    private static SortedDictionary<uint, IReadOnlyList<string>> AddressesOf(RingConfiguration configuration)
    {
        var addresses = new SortedDictionary<uint, IReadOnlyList<string>>();
        foreach (var node in configuration.Nodes)
        {
            addresses[node.NodeId] = [node.ResolvedAddress.ToString(), .. node.Addresses.Skip(1)];
        }

        return addresses;
    }
}
