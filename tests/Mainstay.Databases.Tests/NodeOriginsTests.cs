using Mainstay.Databases.Core.Keeping;
using Mainstay.Databases.Servers;

namespace Mainstay.Databases.Tests;

public sealed class NodeOriginsTests
{
    private readonly NodeOrigins _origins = new(node => $"127.0.0.{node[1]}");

    [Fact]
    public void A_node_has_its_link_and_what_it_has_reported_even_while_it_is_away()
    {
        _origins.Update("n1", [Peer("n2", ["127.0.0.22"]), new KeeperPeer("n3", Report: null, IsDown: true)], now: 0);
        _origins.Update("n1", [new KeeperPeer("n2", Report: null, IsDown: true), Peer("n3", [])], now: 1);

        Assert.Equal("127.0.0.1 127.0.0.2 127.0.0.22 127.0.0.3", string.Join(' ', _origins.All()!));
    }

    [Fact]
    public void A_keeper_of_an_earlier_release_may_connect_from_anywhere()
    {
        _origins.Update("n1", [Peer("n2", origins: null)], now: 0);

        Assert.Null(_origins.Of("n2"));
        Assert.Null(_origins.All());
    }

    private static KeeperPeer Peer(string node, string[]? origins) =>
        new(node, new KeeperReport(KeeperPhase.Following) { Origins = origins }, IsDown: false);
}
