using System.Globalization;
using System.Net;

namespace Mainstay.Operations.Takeover;

/// <summary>
/// Writes Mainstay's corosync.conf for a cluster with Corosync 2. The old file may lack nodes, names and ids, so these come from the
/// running cluster. No node gets another id, and no ring loses its encryption or a link.
/// </summary>
/// <param name="original">The file of Corosync 2, which is not changed.</param>
/// <param name="map">The running ring.</param>
/// <param name="members">The names that the CIB has for the node ids.</param>
internal sealed class Corosync2Conversion(CorosyncConf original, RunningRingMap map, IReadOnlyDictionary<uint, string> members)
{
    public const int DefaultPort = 5405;

    private const string DefaultToken = "1000";

    private static readonly string[] s_obsolete =
    [
        "secauth", "crypto_type", "key", "nodeid", "clear_node_high_bit", "threads", "vsftype", "rrp_problem_count_timeout",
        "rrp_problem_count_threshold", "rrp_problem_count_mcast_threshold", "rrp_token_expired_timeout", "rrp_autorecovery_check_timeout",
    ];

    private readonly CorosyncConf _totem = original.Find("totem") ?? CorosyncConf.CreateEmpty();

    /// <summary>Whether the ring uses a key. Unlike its successor, Corosync 2 does so by default.</summary>
    public bool UsesKey => Hash != "none" || Cipher != "none";

    private string Cipher => _totem["crypto_cipher"] ?? (_totem["secauth"] == "off" ? "none" : "aes256");

    private string Hash => _totem["crypto_hash"] ?? (_totem["secauth"] == "off" ? "none" : "sha1");

    private string OldTransport => _totem["transport"] ?? "udp";

    private List<string> FirstAddresses => map.AddressesOf(members.Keys.FirstOrDefault());

    private int LinkCount => FirstAddresses.Count;

    private bool NeedsKnet => UsesKey || LinkCount > 1;

    /// <summary>A copy whose interfaces have their numbers under today's name.</summary>
    public static CorosyncConf WithLinkNumbers(CorosyncConf conf)
    {
        var copy = CorosyncConf.Parse(conf.Print());
        foreach (var link in copy.Require("totem").Sections) link.Set("linknumber", link["ringnumber"]);
        return copy;
    }

    /// <summary>Why the file cannot be converted, or null.</summary>
    public Message? FindObstacle()
    {
        if (OldTransport is not ("udp" or "udpu"))
        {
            return Message.Of(
                "takeover-old-transport", $"the transport {OldTransport:transport} of Corosync 2 cannot be converted: use udpu");
        }

        var isListComplete = original.Nodes.Count == members.Count && members.Keys.All(id => EntryOf(id) is not null);
        var areAllInRing = LinkCount > 0 && members.Keys.All(id => map.AddressesOf(id).Count == LinkCount);
        if (!areAllInRing || (original.Nodes.Count > 0 && !isListComplete))
        {
            return Message.Of(
                "takeover-old-members",
                "corosync.conf cannot be converted, because the file, the ring and the CIB do not have the same nodes: "
                + "compare the file with 'corosync-quorumtool' and 'crm_node --list'");
        }

        var highest = members.Keys.Max();
        if (!NeedsKnet || highest <= ushort.MaxValue) return null;
        return Message.Of(
            "takeover-old-node-id",
            $"{members[highest]:node} has the node id {highest:id}, but a ring with a key or with two links needs ids below 65536. "
            + $"A takeover changes no id: give each node a small nodeid in a nodelist, and restart Corosync and Pacemaker first");
    }

    /// <summary>The new file. Call <see cref="FindObstacle"/> first.</summary>
    public CorosyncConf Convert()
    {
        var conf = CorosyncConf.Parse(original.Print());
        ConvertTotem(conf.Require("totem"));
        ConvertLinks(conf.Require("totem"));
        ConvertNodes(conf.Require("nodelist"));
        if (conf.Find("quorum") is not { } quorum) return conf;
        quorum.Set("votes", value: null);

        // The list of nodes gives the same number, and stays right when a node is added.
        var votes = conf.Nodes.Sum(node => long.TryParse(node["quorum_votes"], CultureInfo.InvariantCulture, out var own) ? own : 1);
        if (conf.Device is null && quorum["expected_votes"] == $"{votes}") quorum.Set("expected_votes", value: null);
        return conf;
    }

    private void ConvertTotem(CorosyncConf totem)
    {
        foreach (var key in s_obsolete) totem.Set(key, value: null);
        totem.Set("transport", NeedsKnet ? "knet" : OldTransport);
        totem.Set("crypto_cipher", Cipher == "3des" ? "aes256" : Cipher);
        totem.Set("crypto_hash", Hash);
        totem.Set("ip_version", FirstAddresses[0].Contains(':', StringComparison.Ordinal) ? "ipv6" : "ipv4");

        // The timing stays as it is. Corosync 2 has a shorter default, and adds time for each node only if it has a list of them.
        totem.Set("token", _totem["token"] ?? DefaultToken);
        if (original.Nodes.Count == 0) totem.Set("token_coefficient", "0");

        // knet finds the size of packets itself.
        if (NeedsKnet) totem.Set("netmtu", value: null);

        // With two links rrp_mode stays in the file, because DLM chooses its protocol by that key.
        if (LinkCount > 1) totem.Set("link_mode", _totem["rrp_mode"] == "active" ? "active" : "passive");
        else totem.Set("rrp_mode", value: null);
    }

    // Each link keeps its port, so that the firewalls need no change.
    private void ConvertLinks(CorosyncConf totem)
    {
        string[] kept = !NeedsKnet && OldTransport == "udp" ? ["mcastaddr", "broadcast", "ttl"] : [];
        totem.Sections.RemoveAll(section => section.Name == "interface");
        for (var number = 0; number < LinkCount; number++)
        {
            var link = totem.Add("interface");
            link.Set("linknumber", $"{number}");
            link.Set("mcastport", LinkOption(number, "mcastport") ?? $"{DefaultPort}");
            foreach (var key in kept) link.Set(key, LinkOption(number, key));
        }
    }

    private void ConvertNodes(CorosyncConf list)
    {
        list.Sections.Clear();
        foreach (var (id, name) in members.OrderBy(member => member.Key))
        {
            var node = list.Add("node");
            var entry = EntryOf(id);
            node.Keys.AddRange(entry?.Keys.Where(pair => !pair.Key.EndsWith("_addr", StringComparison.Ordinal)) ?? []);
            node.Set("name", name);
            node.Set("nodeid", $"{id}");
            foreach (var (link, address) in map.AddressesOf(id).Index()) node.Set($"ring{link}_addr", address);
            if (entry is null) node.Set("quorum_votes", original.Find("quorum")?["votes"]);
        }
    }

    private string? LinkOption(int number, string key) => original.Link(number)?[key] ?? map[$"totem.interface.{number}.{key}"];

    private CorosyncConf? EntryOf(uint id) => original.Nodes.FirstOrDefault(node => Describes(node, id));

    private bool Describes(CorosyncConf node, uint id)
    {
        var hasId = uint.TryParse(node["nodeid"], CultureInfo.InvariantCulture, out var written) && written != 0;
        if (hasId && written != id) return false;
        if (!IPAddress.TryParse(node["ring0_addr"], out var address)) return hasId || node.NodeName == members[id];
        return IPAddress.TryParse(map.AddressesOf(id).FirstOrDefault(), out var running) && running.Equals(address);
    }
}
