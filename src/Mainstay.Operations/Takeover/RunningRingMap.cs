using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Mainstay.Ring.Core.Configuration;
using static Mainstay.Operations.Takeover.TakeoverFinding;

namespace Mainstay.Operations.Takeover;

/// <summary>The settings and members of a running ring daemon (spec/corosync-conf.md section 8).</summary>
/// <param name="listing">The output of <c>corosync-cmapctl</c>.</param>
public sealed partial class RunningRingMap(string listing)
{
    private const string InlineKey = "totem.key";

    // The second prefix is that of Corosync 2.
    private static readonly string[] s_memberPrefixes = ["runtime.members", "runtime.totem.pg.mrp.srp.members"];

    private readonly ILookup<string, string> _values = Entry.Matches(listing)
        .ToLookup(entry => entry.Groups["key"].Value, entry => entry.Groups["value"].Value.Trim(), StringComparer.Ordinal);

    [GeneratedRegex(@"^(?<key>\S+) \(\w+\) =(?<value>.*)$", RegexOptions.Multiline | RegexOptions.NonBacktracking)]
    private static partial Regex Entry { get; }

    [GeneratedRegex(@"ip\((?<address>[^)]+)\)", RegexOptions.NonBacktracking)]
    private static partial Regex Address { get; }

    internal string? this[string key] => _values[key].FirstOrDefault();

    /// <summary>The addresses of a member in the order of the links. The list is empty for a node that is no member.</summary>
    internal List<string> AddressesOf(uint id) =>
    [
        .. from prefix in s_memberPrefixes
           where this[$"{prefix}.{id}.status"] == "joined"
           from address in Address.Matches(this[$"{prefix}.{id}.ip"] ?? "")
           select address.Groups["address"].Value,
    ];

    /// <summary>Finds the settings in which a file differs from the running daemon.</summary>
    internal IEnumerable<TakeoverFinding> CompareWith(CorosyncConf conf)
    {
        var file = CorosyncConfParser.Parse("corosync.conf", Encoding.UTF8.GetBytes(conf.Print())).Keys;
        foreach (var key in file.Keys.Union(_values.Select(entry => entry.Key), StringComparer.Ordinal))
        {
            var written = file.TryGetValue(key, out var value) ? value.Text : null;
            var running = this[key];
            if (AreEqual(written, running) || (written is null && IsComputed(key, running))) continue;
            if (conf.Nodes.Count == 0 && key.StartsWith("nodelist.", StringComparison.Ordinal)) continue;
            if (SeverityOf(key) is not { } severity) continue;
            var difference = Message.Of(
                "takeover-ring-difference",
                $"{key:key} is {Shown(key, running):running} in the running ring, and {Shown(key, written):written} in corosync.conf");
            yield return severity == TakeoverSeverity.Note
                ? Note(Message.Of("takeover-ring-file-wins", $"{difference:difference}. The new ring uses the file"))
                : Problem(Message.Of(
                    "takeover-ring-differs",
                    $"{difference:difference}: correct the file, or put it into force before the change"));
        }
    }

    // A setting that decides who is in the ring, or who has quorum, must not come into force unnoticed.
    private static TakeoverSeverity? SeverityOf(string key) => key.Split('.') switch
    {
        ["quorum", "cancel_wait_for_all"] => null,
        ["nodelist", "node", ..] or ["quorum", ..] => TakeoverSeverity.Problem,
        ["totem", "transport" or "cluster_name" or "config_version" or "ip_version" or "rrp_mode" or "nodeid"] => TakeoverSeverity.Problem,
        ["totem", "secauth" or "crypto_cipher" or "crypto_hash" or "keyfile" or "key"] => TakeoverSeverity.Problem,
        ["totem", "interface", _, "mcastport" or "mcastaddr" or "broadcast" or "knet_transport"] => TakeoverSeverity.Problem,
        ["totem", _] => TakeoverSeverity.Note,
        _ => null,
    };

    private static bool IsComputed(string key, string? value) => key.Split('.') switch
    {
        ["nodelist", "node", _, "nodeid"] or ["totem", "interface", _, "mcastaddr"] => true,
        ["totem", "interface", var link, "mcastport"] => IsDefaultPort(Number(link), Number(value)),
        _ => false,
    };

    // The distance between the ports of two links depends on the version and the transport.
    private static bool IsDefaultPort(long? link, long? port)
    {
        var offset = port - Corosync2Conversion.DefaultPort;
        return offset == 0 || offset == link || offset == 2 * link;
    }

    private static bool AreEqual(string? written, string? running) =>
        written == running || (Number(written) is { } number && number == Number(running));

    private static long? Number(string? text) => long.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static Message Shown(string key, string? value) => value is null
        ? Message.Of("takeover-ring-unset", "not set")
        : Message.Verbatim(key == InlineKey ? "***" : $"'{value}'");
}
