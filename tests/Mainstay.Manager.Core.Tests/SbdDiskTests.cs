using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;
using Mainstay.Testing;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Clusters that fence through the disks of sbd, and lose those disks.</summary>
public sealed class SbdDiskTests
{
    // A node without quorum keeps its services, so only a reset prevents that they run twice.
    private const string Freeze = "<nvpair id=\"o-policy\" name=\"no-quorum-policy\" value=\"freeze\"/>";

    public enum Fault
    {
        Cut,
        ManagerHangs,
        ManagerKilled,
        FencedByHand,
    }

    public static MatrixTheoryData<int, Fault> Faults => new([2, 3, 5], Enum.GetValues<Fault>());

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public void Healthy_nodes_outlive_the_loss_of_all_disks(int nodes)
    {
        var (cluster, sbd) = Start(nodes);
        var places = cluster.Where("db");

        sbd.WithoutDisks.UnionWith(cluster.Nodes);
        cluster.RunFor(600_000);

        Assert.Equal(0, sbd.Resets);
        Assert.Equal(places, cluster.Where("db"));
    }

    [Fact]
    public void A_node_that_returns_from_a_minority_with_a_hanging_coordinator_is_not_vouched_for()
    {
        var (cluster, _) = Start(nodes: 5);

        // The managers do not notice when a node without a manager leaves the ring.
        cluster[3].Request(id => new ShutDown(id));
        cluster.RunUntil(() => !cluster[3].IsRunning && cluster.IsIdle(), "the manager has stopped");
        cluster[1].HangManager();
        cluster.Devices.Sbd!.WithoutDisks.Add(cluster[2]);
        cluster.Ring.Reconfigure(node => node.Id <= 2 ? 1 : 0);
        cluster.RunFor(100);

        cluster.Ring.Reconfigure(_ => 0);
        cluster.RunFor(100);

        Assert.False(cluster[2].Core.IsUndisputedMember);
    }

    [Theory]
    [InlineData("power loss")]
    [InlineData("reboot")]
    [InlineData("crash")]
    public void Healthy_nodes_without_disks_outlive_the_loss_of_a_node_while_the_coordinator_hangs(string loss)
    {
        var (cluster, sbd) = Start(nodes: 5);
        sbd.WithoutDisks.UnionWith(cluster.Nodes.Skip(2));

        cluster[1].HangManager();
        if (loss == "crash") cluster[2].KillManager();
        else cluster[2].PowerOff();
        if (loss == "reboot") cluster.At(1000, () => cluster[2].PowerOn());
        cluster.RunFor(60_000);

        Assert.All(sbd.WithoutDisks, node => Assert.Equal((true, 1), (node.IsPowered, node.Boot)));
    }

    [Theory]
    [MemberData(nameof(Faults))]
    public void A_node_that_cannot_read_its_pill_is_reset_before_its_service_moves(int nodes, Fault fault)
    {
        var (cluster, sbd) = Start(nodes);

        var victim = Strike(cluster, sbd, fault);

        Assert.False(victim.IsPowered, cluster.Tail());
        Assert.Single(cluster.Where("db"));
        Assert.True(cluster.Violations.Count == 0, cluster.Tail());
    }

    [Fact]
    public void The_checker_finds_that_quorum_alone_would_not_be_enough_to_go_on()
    {
        var (cluster, sbd) = Start(nodes: 2);
        sbd.Verdict = views => views.GetStatus().IsQuorate;

        Strike(cluster, sbd, Fault.Cut);

        Assert.Contains(cluster.Violations, violation => violation.StartsWith("RES-1", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    [Suite(Suite.Long)]
    public void No_service_runs_twice_under_random_losses_of_disks_links_and_managers(int nodes)
    {
        for (var seed = 1; seed <= 20; seed++)
        {
            var (cluster, sbd) = Start(nodes, seed);
            for (var step = 0; step < 15; step++)
            {
                Disturb(cluster, sbd, cluster.Nodes[(int)cluster.Random.Below(nodes)]);
                cluster.RunFor(cluster.Random.Between(100, 40_000));
            }

            Assert.True(cluster.Violations.Count == 0, $"seed {seed}\n{cluster.Tail()}");
        }
    }

    private static void Disturb(SimCluster cluster, SimSbd sbd, SimNode node)
    {
        switch (cluster.Random.Below(8))
        {
            case 0 or 1: sbd.WithoutDisks.Add(node); break;
            case 2: sbd.WithoutDisks.Clear(); break;
            case 3: cluster.Ring.Reconfigure(other => other == node ? 1 : 0); break;
            case 4: cluster.Ring.Reconfigure(_ => 0); break;
            case 5: node.HangManager(30_000); break;
            case 6: node.KillManager(); break;
            default: cluster.Nodes.ForEach(other => other.StartManager()); break;
        }
    }

    private static SimNode Strike(SimCluster cluster, SimSbd sbd, Fault fault)
    {
        var victim = cluster.Nodes.Single(node => node.Agents.IsActive("db"));
        victim.RestartsAfterFencing = false;
        sbd.WithoutDisks.Add(victim);
        switch (fault)
        {
            case Fault.Cut: cluster.Ring.Reconfigure(node => node == victim ? 1 : 0); break;
            case Fault.ManagerHangs: victim.HangManager(); break;
            case Fault.ManagerKilled: victim.KillManager(); break;
        }

        // An idle cluster does not notice a manager that hangs.
        if (fault is Fault.FencedByHand or Fault.ManagerHangs)
        {
            cluster.Nodes.First(node => node != victim).Request(id => new FenceNode(id, victim.Name, "reboot", 60_000, 0, 0, "test"));
        }

        cluster.RunFor(120_000);
        return victim;
    }

    private static (SimCluster Cluster, SimSbd Sbd) Start(int nodes, int seed = 1)
    {
        var cluster = new SimCluster(nodes, Configurations.Standard(nodes, Freeze), seed) { IsTwoNode = nodes == 2 };
        var sbd = cluster.Devices.Sbd = new SimSbd(cluster);
        sbd.Start();
        cluster.StartAll();
        cluster.RunUntil(() => cluster.Where("db").Count == 1, "db runs");
        cluster.RunUntilIdle();
        return (cluster, sbd);
    }
}
