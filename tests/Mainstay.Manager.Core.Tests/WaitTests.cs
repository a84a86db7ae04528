using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;
using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests;

/// <summary>What the members know of the actions that the coordinator holds back.</summary>
public sealed class WaitTests
{
    [Fact]
    public void Every_kind_of_wait_has_a_code_of_its_own()
    {
        var codes = Enum.GetValues<WaitKind>().Select(kind => WaitText.Of(new Wait(kind)).Code).ToList();
        Assert.All(codes, code => Assert.StartsWith("wait-", code, StringComparison.Ordinal));
        Assert.Distinct(codes);
    }

    [Fact]
    public void All_members_know_why_an_action_waits_until_it_begins()
    {
        var cluster = StartWithDevice(ServiceOn("node1"), nodes: 3);
        MoveBackDuringStart(cluster);

        Assert.All(cluster.Nodes, node => Assert.Contains("stop db node2: the start of db on node2 has not ended", Waits(node)));
        var reason = cluster[3].Core.GetStatus().Waits[0].Reason;
        Assert.Equal(("wait-action", "db", "node2"), (reason.Code, reason.ValueOf("resource"), reason.ValueOf("node")));

        cluster.RunUntilIdle();
        cluster.AssertRunsOn("db", "node1");

        // The coordinator's last announcement can still be under way.
        cluster.RunFor(100);
        Assert.All(cluster.Nodes, node => Assert.Empty(Waits(node)));
    }

    [Fact]
    public void A_member_of_an_earlier_release_gets_no_announcement()
    {
        var plans = ServiceOn("node1");
        plans.AddDevice(3, isUnfencing: false);
        var cluster = new SimCluster(3, plans.ToXml(3));
        cluster[3].OwnProtocol = HelloCommand.OutsiderProtocol;
        MoveBackDuringStart(Start(cluster));

        Assert.NotEmpty(Waits(cluster[1]));
        Assert.Empty(Waits(cluster[2]));
        Assert.Empty(Waits(cluster[3]));
    }

    [Fact]
    public void The_fencing_of_a_node_whose_manager_may_return_says_so()
    {
        var cluster = StartWithDevice(ServiceOn("node3"), nodes: 3);
        cluster[3].KillManager();
        cluster.RunFor(4000);

        Assert.Contains("fence  node3: the manager on node3 has ended, and gets a few seconds to return", Waits(cluster[2]));
    }

    [Fact]
    public void A_cycle_stays_known_in_an_idle_cluster_and_to_a_member_that_joins()
    {
        var cluster = StartWithDevice(OrderCycle.Plans(), nodes: 3);
        OrderCycle.Close(cluster);
        cluster.RestartManager(cluster[3]);
        cluster.RunFor(20_000);

        Assert.True(cluster.IsIdle());
        Assert.All(cluster.Nodes, node => Assert.Equal(
            ["start a wait-cycle", "start b wait-cycle"],
            node.Core.GetStatus().Waits.Select(wait => $"{wait.Operation} {wait.Resource} {wait.Reason.Code}")));

        cluster.Change(cluster[1], new CibChange { Operation = "delete", XPath = "//rsc_order[@id='b-a']" });
        cluster.RunUntilIdle();
        Assert.Single(cluster.Where("b"));
        Assert.All(cluster.Nodes, node => Assert.Empty(Waits(node)));
    }

    [Theory]
    [InlineData(10, 0)]
    [InlineData(500, WaitBoard.LimitedMax)]
    public void Only_the_end_of_a_slow_line_is_announced(int durationMs, int announced)
    {
        var plans = new ServicePlans();
        for (var index = 0; index < 20; index++) plans.AddSingle($"s{index}");
        plans.Options["batch-limit"] = "1";
        plans.Options["stop-all-resources"] = "true";
        var cluster = StartWithDevice(plans, nodes: 2);
        cluster.Nodes.ForEach(node => node.Agents.DurationMs = durationMs);
        cluster.Change(cluster[1], new CibChange { Operation = "delete", XPath = "//nvpair[@name='stop-all-resources']" });

        var most = 0;
        cluster.RunUntil(
            () =>
            {
                most = Math.Max(most, Waits(cluster[2]).Count);
                return cluster.IsIdle();
            },
            "all services run");

        Assert.Equal(announced, most);
    }

    private static List<string> Waits(SimNode node) =>
        [.. node.Core.GetStatus().Waits.Select(wait => $"{wait.Operation} {wait.Resource} {wait.Node}: {wait.Reason}")];

    private static void MoveBackDuringStart(SimCluster cluster)
    {
        cluster[2].Agents.DurationMs = 8000;
        cluster.Prefer(cluster[1], "db", "node2", score: 10_000);
        cluster.RunUntil(() => cluster[1].Core.GetStatus().Pending.Any(action => action.Key == "db_start_0"), "the start has begun");
        cluster.Prefer(cluster[1], "db", "node2", score: -1_000_000);
        cluster.RunFor(3000);
    }
}
