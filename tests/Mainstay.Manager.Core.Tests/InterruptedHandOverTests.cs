using Mainstay.Simulator.Manager;
using Mainstay.Testing;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A member fails while the connection to a remote node migrates. The test tries the moments after each step.</summary>
[Suite(Suite.Long)]
public sealed class InterruptedHandOverTests
{
    private const int LatestMs = 4;
    private const int Seeds = 60;

    public static MatrixTheoryData<string, string, string> Faults { get; } = new(
        ["execution of migrate_to", "execution of migrate_from", "Result of migrate_from"],
        ["source", "target", "both"],
        ["restart", "crash", "power"]);

    [Theory]
    [MemberData(nameof(Faults))]
    public void The_remote_node_and_its_service_run_on(string step, string end, string fault)
    {
        for (var seed = 0; seed < Seeds; seed++)
        {
            var afterMs = seed % (LatestMs + 1);

            // The cluster must keep its quorum while it fences the failed members.
            var cluster = Start(members: end == "both" ? 5 : 3, seed);
            var host = cluster.Remotes[0];
            var source = Assert.Single(host.Owners);
            var standby = new AttributeChange { Name = "standby", Node = source.Name, Value = "true" };
            source.Request(id => new SetAttribute(id, standby, DampeningMs: null));
            cluster.RunUntil(() => IsLogged(cluster, step), "the migration has reached its step");
            cluster.RunFor(afterMs);

            var target = cluster.Nodes.Single(node => IsLogged(cluster, $"Migrate {host.Name} ({source.Name} -> {node.Name})"));
            if (end == "source") Strike(cluster, source, fault);
            else Strike(cluster, target, fault);
            if (end == "both") Strike(cluster, source, "crash");
            cluster.RunFor(60_000);

            Assert.True(host.Boot == 1 && host.Owners.Count == 1, $"seed {seed}:\n{cluster.Tail()}");
            Assert.DoesNotContain(host.Agents.History, action => action.Contains("stop", StringComparison.Ordinal));
            var hasScore = host.Owners[0].Core.GetAttributes().Any(attribute => attribute.Name == "score");
            Assert.True(hasScore, $"seed {seed} loses an attribute:\n{cluster.Tail()}");
            Assert.Empty(cluster.Violations);
        }
    }

    private static SimCluster Start(int members, int seed)
    {
        var setup = new RemoteSetup { Remotes = 1, Singles = 1 };
        var cluster = new SimCluster(members, setup.Compose(members).ToXml(members), seed);
        setup.Equip(cluster);
        cluster.StartAll();
        cluster.RunUntil(() => cluster.Remotes[0].Agents.IsActive("svc1") && cluster.IsIdle(), "the service runs");
        var score = new AttributeChange { Name = "score", Node = "remote1", Value = "5" };
        cluster[1].Request(id => new SetAttribute(id, score, DampeningMs: null));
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
