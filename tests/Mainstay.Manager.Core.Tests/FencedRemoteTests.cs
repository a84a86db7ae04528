using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>The tries to connect to a fenced remote node hold up no service.</summary>
public sealed class FencedRemoteTests
{
    private const string Service = "svc1";

    [Theory]
    [InlineData(0)]
    [InlineData(20)]
    public void A_service_is_recovered_while_its_preferred_node_stays_down(int reconnectSeconds)
    {
        var setup = new RemoteSetup { Remotes = 1, Singles = 1, ReconnectSeconds = reconnectSeconds };
        var cluster = new SimCluster(3, setup.Compose(3).ToXml(3));
        setup.Equip(cluster);
        cluster.StartAll();
        var host = cluster.Remotes[0];
        cluster.RunUntil(() => host.Agents.IsActive(Service) && cluster.IsIdle(), "the service runs on the remote node");
        host.RestartsAfterFencing = false;
        host.PowerOff();
        cluster.RunUntil(() => Holder() is not null, "the service runs on a member", 120_000);
        cluster.RunFor(30_000);

        Holder()!.Agents.Crash(Service);
        cluster.RunUntil(() => Holder() is not null, "the service is recovered", 30_000);

        host.PowerOn(1000);
        cluster.RunUntil(() => host.Owners.Count == 1 && cluster.IsIdle(), "the node is back", 120_000);
        Assert.True(host.Agents.IsActive(Service), cluster.Tail());
        Assert.Empty(cluster.Violations);

        SimNode? Holder() => cluster.Nodes.Find(node => node.Agents.IsActive(Service));
    }
}
