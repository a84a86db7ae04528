using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>The steps of <c>stonith update-scsi-devices</c> on two nodes, followed by a split.</summary>
public sealed class SplitAfterUnfencingTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void The_survivor_starts_the_service(int seed)
    {
        var plans = new ServicePlans();
        plans.AddDevice(2, isUnfencing: true);
        plans.AddSingle("tick");
        plans.Locate("tick", "node1", "INFINITY");
        var xml = plans.ToXml(2).Replace("fence_sim", "fence_fabric", StringComparison.Ordinal);
        var cluster = new SimCluster(2, xml, seed) { IsTwoNode = true };
        foreach (var node in cluster.Nodes)
        {
            node.Agents.DurationMs = (int)cluster.Random.Between(10, 3000);
            node.FencingReplyMs = (int)cluster.Random.Between(0, 8000);
            node.DiskDelayMs = (int)cluster.Random.Between(1, 500);
        }

        cluster.StartAll();
        Settle(cluster);
        cluster.Devices.Mood = DeviceMood.Fails;
        SetDisks(cluster, "a,missing");
        cluster.RunFor(cluster.Random.Between(1000, 20_000));
        cluster.At(cluster.Random.Between(0, 5000), () => cluster.Devices.Mood = DeviceMood.Works);
        foreach (var disks in new[] { "a", "a,b" })
        {
            SetDisks(cluster, disks);
            Settle(cluster);
            Set(cluster, "tick", "meta_attributes", "is-managed", "true");
            cluster.RunFor(cluster.Random.Between(0, 3000));
        }

        cluster[1].IsFencingBroken = true;
        cluster.Ring.Reconfigure(node => (int)node.Id);

        cluster.RunUntil(() => cluster[2].Agents.IsActive("tick"), "the service runs on the survivor", 45_000);
    }

    private static void Settle(SimCluster cluster)
    {
        cluster.RunFor(2000);
        cluster.RunUntilIdle(300_000);
    }

    private static void SetDisks(SimCluster cluster, string disks)
    {
        Set(cluster, "tick", "meta_attributes", "is-managed", "false");
        Set(cluster, "fence", "instance_attributes", "devices", disks);
        cluster[1].Request(id => new CleanUp(id, "fence", Node: null, Operation: null, IntervalMs: null, IsRefresh: true));
    }

    private static void Set(SimCluster cluster, string resource, string set, string name, string value)
    {
        var xml = $"""
            <primitive id="{resource}"><{set} id="{name}-set"><nvpair id="{name}" name="{name}" value="{value}"/></{set}></primitive>
            """;
        var change = new CibChange { Operation = "modify", Scope = "resources", AllowCreate = true, Xml = xml };
        var request = cluster[1].Request(id => new ChangeCib(id, change, IsDryRun: false));
        cluster.RunUntil(() => cluster[1].Answers.ContainsKey(request), "the change is stored");
        Assert.IsNotType<Refused>(cluster[1].Answers[request]);
    }
}
