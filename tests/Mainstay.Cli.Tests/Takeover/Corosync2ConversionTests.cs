using System.Text;
using Mainstay.Hosts;
using Mainstay.Operations.Takeover;
using Mainstay.Ring.Core.Configuration;

namespace Mainstay.Cli.Tests.Takeover;

public sealed class Corosync2ConversionTests
{
    private const uint DerivedId = 167772161;
    private const string SecondRing = "interface {; ringnumber: 1; bindnetaddr: 10.0.1.0; mcastport: 5407; }";

    [Theory]
    [InlineData("", "transport=knet crypto_cipher=aes256 crypto_hash=sha1 token=1000 token_coefficient=0 interface.0.mcastport=5415")]
    [InlineData("transport: udpu; crypto_cipher: 3des; token: 30000", "transport=knet crypto_cipher=aes256 token=30000")]
    [InlineData("secauth: off; crypto_hash: md5", "transport=knet crypto_cipher=none crypto_hash=md5")]
    [InlineData("secauth: off", "transport=udp crypto_hash=none interface.0.mcastaddr=239.1.2.3 interface.0.ttl=2")]
    [InlineData("transport: udpu; crypto_cipher: none; crypto_hash: none", "transport=udpu")]
    [InlineData("secauth: off; rrp_mode: active;" + SecondRing, "transport=knet link_mode=active interface.1.mcastport=5407")]
    public void The_ring_daemon_accepts_the_new_file(string settings, string expected)
    {
        var ring = Load(Conversion(settings, "", firstId: 7));

        Assert.All(expected.Split(' ').Select(pair => pair.Split('=')), pair => Assert.Equal(pair[1], ring.Keys[$"totem.{pair[0]}"].Text));
        Assert.Equal(["7 a 10.0.0.1", "8 b 10.0.0.2"], ring.Nodes.Select(node => $"{node.NodeId} {node.Name} {node.Addresses[0]}"));
    }

    [Fact]
    public void Nodes_keep_their_derived_ids_and_their_votes()
    {
        const string Nodes = "nodelist {; node {; ring0_addr: b; quorum_votes: 2; }; node {; ring0_addr: 10.0.0.1; }; }";

        var ring = Load(Conversion("secauth: off; transport: udpu", Nodes, DerivedId));

        Assert.Equal([(DerivedId, "a", 1u), (DerivedId + 1, "b", 2u)], ring.Nodes.Select(node => (node.NodeId, node.Name, node.Votes)));
    }

    [Theory]
    [InlineData("", "", DerivedId, "takeover-old-node-id")]
    [InlineData("secauth: off; rrp_mode: passive;" + SecondRing, "", DerivedId, "takeover-old-node-id")]
    [InlineData("transport: iba", "", 1u, "takeover-old-transport")]
    [InlineData("", "nodelist {; node {; ring0_addr: a; }; }", 1u, "takeover-old-members")]
    [InlineData("", "nodelist {; node {; ring0_addr: a; }; node {; ring0_addr: b; nodeid: 5; }; }", 1u, "takeover-old-members")]
    public void A_ring_that_would_lose_something_is_refused(string settings, string nodes, uint firstId, string code) =>
        Assert.Equal(code, Conversion(settings, nodes, firstId).FindObstacle()?.Code);

    private static Corosync2Conversion Conversion(string settings, string nodes, uint firstId)
    {
        var text = RingFiles.Lines($$"""
            totem {; version: 2; {{settings}}
            interface {; ringnumber: 0; bindnetaddr: 10.0.0.0; mcastaddr: 239.1.2.3; mcastport: 5415; ttl: 2; }; }
            quorum {; provider: corosync_votequorum; expected_votes: 2; }
            {{nodes}}
            """);
        var map = new RingFiles(text, RingFiles.UsualKey).MapOf([firstId, firstId + 1]);
        return new(CorosyncConf.Parse(text), map, new Dictionary<uint, string> { [firstId] = "a", [firstId + 1] = "b" });
    }

    private static RingConfiguration Load(Corosync2Conversion conversion)
    {
        Assert.Null(conversion.FindObstacle());
        var environment = new ConfigurationEnvironment
        {
            HostName = "a",
            LocalAddresses = [],
            Resolve = _ => [],
            ReadKeyFile = _ => new(new byte[128], null),
        };
        var ring = RingConfiguration.Load("new.conf", Encoding.UTF8.GetBytes(conversion.Convert().Print()), environment, out var problems);
        Assert.True(ring is not null, string.Join('\n', problems));
        return ring;
    }
}
