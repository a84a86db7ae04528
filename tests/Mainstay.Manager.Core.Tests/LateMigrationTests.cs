using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>The target of a slow live migration fails, and a fencing would let it boot before the service arrives.</summary>
public sealed class LateMigrationTests
{
    [Theory]
    [InlineData("node2", HelloCommand.RemoteProtocol)]
    [InlineData("remote1", HelloCommand.CurrentProtocol)]
    public void The_service_runs_once_where_the_target_cannot_be_fenced_again(string target, int sourceProtocol)
    {
        var setup = new RemoteSetup { Remotes = 1, Singles = 0 };
        var plans = setup.Compose(3);
        plans.AddMigratable("vm", 3);
        plans.Locate("remote1", "node1", "1000");
        if (target == "remote1") plans.Locate("vm", target, "25");
        var cluster = new SimCluster(3, plans.ToXml(3));
        setup.Equip(cluster);
        cluster[3].OwnProtocol = sourceProtocol;
        cluster.StartAll();
        cluster.RunFor(30_000);
        cluster.Devices.ManagerStartMs = 200_000;
        cluster[3].Agents.DurationMs = 12_000;
        var standby = new AttributeChange { Name = "standby", Node = "node3", Value = "true" };
        cluster[1].Request(id => new SetAttribute(id, standby, DampeningMs: null));
        cluster.RunFor(500);
        cluster[3].Agents.DurationMs = 100;
        Assert.Contains(cluster.Log, line => line.Contains($"vm (node3 -> {target})", StringComparison.Ordinal));

        if (target == "remote1") cluster.Remotes[0].EndDaemon();
        else cluster[2].PowerOff();
        cluster.RunFor(190_000);

        Assert.True(cluster.Where("vm").Count == 1, cluster.Tail());
        Assert.True(cluster.Violations.Count == 0, cluster.Tail());
    }
}
