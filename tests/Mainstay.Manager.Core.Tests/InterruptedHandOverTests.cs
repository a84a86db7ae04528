using Mainstay.Simulator.Manager;
using Mainstay.Testing;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A member fails while the connection to a remote node migrates. The test tries the moments after each step.</summary>
[Suite(Suite.Long)]
public sealed class InterruptedHandOverTests
{
    private const int LatestMs = 4;

    public static MatrixTheoryData<string, bool, string> Faults { get; } = new(
        ["execution of migrate_to", "execution of migrate_from", "Result of migrate_from"],
        [true, false],
        ["restart", "crash", "power"]);

    [Theory]
    [MemberData(nameof(Faults))]
    public void The_remote_node_and_its_service_run_on(string step, bool hitsTarget, string fault)
    {
        for (var afterMs = 0; afterMs <= LatestMs; afterMs++)
        {
            var cluster = Start();
            var host = cluster.Remotes[0];
            var source = Assert.Single(host.Owners);
            var standby = new AttributeChange { Name = "standby", Node = source.Name, Value = "true" };
            source.Request(id => new SetAttribute(id, standby, DampeningMs: null));
            cluster.RunUntil(() => IsLogged(cluster, step), "the migration has reached its step");
            cluster.RunFor(afterMs);

            var target = cluster.Nodes.Single(node => IsLogged(cluster, $"Migrate {host.Name} ({source.Name} -> {node.Name})"));
            Strike(cluster, hitsTarget ? target : source, fault);
            cluster.RunFor(60_000);

            Assert.True(host.Boot == 1 && host.Owners.Count == 1, $"after {afterMs} ms:\n{cluster.Tail()}");
            Assert.DoesNotContain(host.Agents.History, action => action.Contains("stop", StringComparison.Ordinal));
            Assert.Empty(cluster.Violations);
        }
    }

    private static SimCluster Start()
    {
        var setup = new RemoteSetup { Remotes = 1, Singles = 1 };
        var cluster = new SimCluster(3, setup.Compose(3).ToXml(3));
        setup.Equip(cluster);
        cluster.StartAll();
        cluster.RunUntil(() => cluster.Remotes[0].Agents.IsActive("svc1") && cluster.IsIdle(), "the service runs");
        cluster.RunFor(5000);
        return cluster;
    }

    private static void Strike(SimCluster cluster, SimNode node, string fault)
    {
        if (fault == "power") node.PowerOff();
        else node.KillManager();
        if (fault == "restart") cluster.At(1000, node.StartManager);
    }

    private static bool IsLogged(SimCluster cluster, string text) =>
        cluster.Log.Exists(line => line.Contains(text, StringComparison.Ordinal));
}
