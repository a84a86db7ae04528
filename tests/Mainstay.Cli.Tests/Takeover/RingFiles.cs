using System.Text;
using Mainstay.Operations.Takeover;
using Mainstay.Ring.Core.Configuration;

namespace Mainstay.Cli.Tests.Takeover;

/// <summary>A corosync.conf and its key.</summary>
internal sealed record RingFiles(string Conf, string Key)
{
    public static string UsualKey { get; } = new('k', 128);

    public static string OfCorosync3 { get; } = Lines("""
        totem {; version: 2; token: 5000; crypto_cipher: aes256; crypto_hash: sha256; }
        nodelist {
        node {; name: n1; nodeid: 1; ring0_addr: 10.0.0.1; }
        node {; name: n2; nodeid: 2; ring0_addr: 10.0.0.2; }
        node {; name: n3; nodeid: 3; ring0_addr: 10.0.0.3; }
        }
        quorum {; provider: corosync_votequorum; }
        """);

    /// <summary>A unicast ring with encryption and without names, as is usual on SLES 15.</summary>
    public static string OfCorosync2 { get; } = Lines("""
        totem {; version: 2; secauth: on; crypto_hash: sha1; crypto_cipher: aes256; cluster_name: hacluster; clear_node_high_bit: yes
        token: 5000; consensus: 6000; transport: udpu; interface {; ringnumber: 0; mcastport: 5405; ttl: 1; }; }
        nodelist {
        node {; ring0_addr: 10.0.0.1; nodeid: 1; }
        node {; ring0_addr: 10.0.0.2; nodeid: 2; }
        node {; ring0_addr: 10.0.0.3; nodeid: 3; }
        }
        quorum {; provider: corosync_votequorum; expected_votes: 3; two_node: 0; }
        """);

    public bool IsForCorosync2 => Conf.Contains("ringnumber", StringComparison.Ordinal);

    public static string Lines(string text) => text.Replace(';', '\n');

    public RingFiles With(string before, string after) =>
        this with { Conf = Conf.Replace(before, Lines(after), StringComparison.Ordinal) };

    public bool CanJoin(RingFiles other) => Key == other.Key && IsForCorosync2 == other.IsForCorosync2;

    /// <summary>The map of a daemon that runs with these files. The Nth member has the address 10.0.LINK.N.</summary>
    public RunningRingMap MapOf(uint[] ids)
    {
        var keys = CorosyncConfParser.Parse("", Encoding.UTF8.GetBytes(With("ringnumber", "linknumber").Conf)).Keys;
        var lines = keys.Select(key => $"{key.Key} (str) = {key.Value.Text}").ToList();
        var prefix = IsForCorosync2 ? "runtime.totem.pg.mrp.srp.members" : "runtime.members";
        foreach (var (index, id) in ids.Index())
        {
            var second = keys.ContainsKey("totem.rrp_mode") ? $"r(1) ip(10.0.1.{index + 1}) " : "";
            lines.Add($"{prefix}.{id}.ip (str) = r(0) ip(10.0.0.{index + 1}) {second}");
            lines.Add($"{prefix}.{id}.status (str) = joined");
        }

        return new RunningRingMap(string.Join('\n', lines));
    }
}
