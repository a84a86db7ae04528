using Mainstay.Manager.Core;
using Mainstay.Simulator.Manager;
using Mainstay.Simulator.Manager.Checkers;

namespace Mainstay.Simulator.Tests;

/// <summary>
/// The excuses of HEALTHY-1 and HEALTHY-2 end with their reasons. An administrator's order stands for a needless fencing here.
/// </summary>
public sealed class NeedlessFencingTests
{
    [Theory]
    [InlineData(nameof(ManagerMutation.None), 0)]
    [InlineData(nameof(ManagerMutation.KilledManagerNotAwaited), 1)]
    public void A_host_whose_manager_has_ended_may_be_fenced_only_after_its_time(string mutation, int violations)
    {
        var cluster = Start(nodes: 3, Enum.Parse<ManagerMutation>(mutation));

        cluster[3].KillManager();
        cluster.RunUntil(() => cluster[3].Boot == 2, "a fencing");

        Assert.Equal(violations, cluster.Violations.Count);
        Assert.Equal("excuses: 0", cluster.Excused.ToString());
    }

    [Theory]
    [InlineData(5000, "HEALTHY-1")]
    [InlineData(17_000, "hanging-manager")]
    public void Only_a_long_hang_excuses_a_fencing(int hangMs, string verdict)
    {
        var cluster = Start(nodes: 3);
        cluster[3].HangManager();
        cluster.RunFor(hangMs);

        AssertVerdict(verdict, cluster, cluster[1], cluster[3]);
    }

    [Fact]
    public void A_fault_that_is_over_excuses_no_later_order()
    {
        var cluster = Start(nodes: 3);
        cluster[3].PowerOff();
        cluster.RunFor(10_000);

        AssertVerdict("HEALTHY-1", cluster, cluster[1], cluster[3]);
    }

    [Fact]
    public void A_fault_that_is_over_excuses_the_fencing_that_was_ordered_for_it()
    {
        var cluster = Start(nodes: 3);
        cluster.Nodes.ForEach(node => node.FencingQueryMs = 3000);
        cluster[3].PowerOff();
        cluster.At(100, cluster[3].PowerOn);

        AssertVerdict("earlier-fault", cluster, cluster[1], cluster[3]);
    }

    [Theory]
    [InlineData(false, "HEALTHY-1")]
    [InlineData(true, "stopped-node-fenced")]
    public void A_stopped_node_may_be_fenced_only_if_a_manager_has_missed_the_stop(bool doManagersRestart, string verdict)
    {
        var cluster = Start(nodes: 3);
        cluster[3].Request(id => new ShutDown(id));
        cluster.RunFor(5000);
        if (doManagersRestart)
        {
            List<SimNode> others = [cluster[1], cluster[2]];
            others.ForEach(node => node.KillManager());
            others.ForEach(node => node.StartManager());
            cluster.RunFor(1000);
        }

        AssertVerdict(verdict, cluster, cluster[1], cluster[3]);
    }

    [Theory]
    [InlineData(false, "HEALTHY-1")]
    [InlineData(true, "split-lost-by-lower-id")]
    public void The_lower_id_may_lose_a_split_only_if_it_cannot_fence(bool isFencingBroken, string verdict)
    {
        var cluster = Start(nodes: 2);
        cluster[1].IsFencingBroken = isFencingBroken;

        // The checker does not know this delay.
        cluster[1].FencingQueryMs = 30_000;
        cluster.Ring.Reconfigure(node => (int)node.Id);

        AssertVerdict(verdict, cluster, cluster[2], cluster[1]);
    }

    [Fact]
    public void A_remote_node_has_no_excuse_once_a_member_is_connected_again()
    {
        var setup = new RemoteSetup { Remotes = 1, Singles = 1 };
        var cluster = new SimCluster(3, setup.Compose(3).ToXml(3));
        setup.Equip(cluster);
        cluster.Add(new HealthyRemoteChecker());
        cluster.StartAll();
        cluster.RunFor(10_000);

        // Each member fails at another time.
        foreach (var node in cluster.Nodes)
        {
            node.PowerOff();
            cluster.RunFor(30_000);
        }

        AssertVerdict("HEALTHY-2", cluster, cluster[1], cluster.Remotes[0]);
    }

    private static SimCluster Start(int nodes, ManagerMutation mutation = ManagerMutation.None)
    {
        var plans = new ServicePlans();
        plans.AddDevice(nodes, isUnfencing: false);
        plans.AddSingle("db");
        var cluster = new SimCluster(nodes, plans.ToXml(nodes)) { Mutation = mutation, IsTwoNode = nodes == 2 };
        cluster.StartAll();
        cluster.RunUntil(() => cluster.Where("db").Count == 1 && cluster.IsIdle(), "the service");
        cluster.Add(new HealthyNodeChecker());
        return cluster;
    }

    /// <summary>Fences a host, and expects the violation of a rule or the use of an excuse.</summary>
    private static void AssertVerdict(string verdict, SimCluster cluster, SimNode by, SimHost target)
    {
        var before = cluster.Log.Count;
        by.Request(id => new FenceNode(id, target.Name, "reboot", TimeoutMs: 60_000, ToleranceMs: 0, DelayMs: 0, "test"));
        cluster.RunFor(10_000);

        Assert.Contains(cluster.Log.Skip(before), line => line.Contains($" {verdict}: {target.Name} is fenced", StringComparison.Ordinal));
    }
}
