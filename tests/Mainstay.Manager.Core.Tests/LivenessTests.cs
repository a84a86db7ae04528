using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Managers that are in the group and do nothing.</summary>
public sealed class LivenessTests
{
    // Nothing is moved: this is about who takes part.
    private const string Maintenance = "<nvpair id=\"o-maintenance\" name=\"maintenance-mode\" value=\"true\"/>";

    private static SimCluster Start(int nodes)
    {
        var cluster = new SimCluster(nodes, Configurations.Standard(nodes, Maintenance, hasFencing: false), planner: new RealPlanner());
        cluster.StartAll();
        cluster.RunUntilIdle();
        return cluster;
    }

    [Theory]
    [InlineData(1, 3)]
    [InlineData(3, 1)]
    [InlineData(3, 2)]
    public void Who_comes_while_another_hangs_is_a_member_soon(int comer, int hung)
    {
        var cluster = Start(3);
        cluster[hung].HangManager();
        cluster[comer].KillManager();
        cluster.RunFor(60_000);
        cluster[comer].StartManager();
        cluster.RunUntil(
            () => cluster.Nodes.TrueForAll(node => node.Id == hung || node.Core.GetStatus().IsIdle), "the two work", limitMs: 60_000);

        cluster[hung].EndHang();
        cluster.RunUntilIdle();
        Assert.All(cluster.Nodes, node => Assert.Equal(ReplicaMode.Member, node.Core.Mode));
        cluster.CheckReplicas();
        Assert.Empty(cluster.Violations);
    }

    [Fact]
    public void One_that_spoke_before_it_hung_does_not_stand_in_for_one_that_never_did()
    {
        var cluster = Start(5);
        cluster[3].HangManager();
        cluster[1].KillManager();
        cluster[1].StartManager();
        cluster.RunFor(1000);
        cluster[2].HangManager();
        cluster.RunUntil(
            () => new[] { 1, 4, 5 }.All(id => cluster[id].Core.GetStatus().IsIdle), "the three work", limitMs: 90_000);
        Assert.All([1, 4, 5], id => Assert.Equal(3, cluster[id].Core.GetStatus().Nodes.Count(node => node.IsOnline)));
        Assert.Empty(cluster.Violations);
    }

    /// <summary>Nobody is left who holds the cluster's state, twice in a row: it begins anew, with the same coordinator and the same quorum.</summary>
    [Fact]
    public void A_cluster_that_begins_anew_twice_has_quorum_each_time()
    {
        var cluster = Start(3);
        cluster[1].HangManager();
        cluster[2].KillManager();
        cluster.RunFor(30_000);
        cluster[2].StartManager();
        cluster[2].HangManager();
        cluster[3].HangManager();
        cluster[1].EndHang();
        cluster.RunUntil(() => cluster[1].Core is { Mode: ReplicaMode.Member } core && core.GetStatus().IsQuorate, "one goes on alone", limitMs: 90_000);
        cluster[2].EndHang();
        cluster[3].EndHang();
        cluster.RunFor(1000);
        cluster.RunUntil(() => cluster.Nodes.TrueForAll(node => node.Core.GetStatus().IsQuorate), "all go on", limitMs: 90_000);
        Assert.Empty(cluster.Violations);
    }

    [Theory]
    [InlineData(HelloCommand.RemoteProtocol, false)]
    [InlineData(HelloCommand.CurrentProtocol, true)]
    public void The_answer_to_a_change_while_most_managers_hung_holds_when_they_go_on(int protocol, bool isStored)
    {
        var cluster = Start(5);
        cluster[5].OwnProtocol = protocol;
        cluster[5].KillManager();
        for (var id = 2; id <= 4; id++) cluster[id].HangManager();
        cluster.RunFor(30_000);
        cluster[5].StartManager();
        cluster.RunFor(60_000);
        var request = cluster[1].Request(id => new ChangeCib(
            id,
            new CibChange { Operation = "modify", Scope = "tags", AllowCreate = true, Xml = "<tag id=\"late\"><obj_ref id=\"db\"/></tag>" },
            IsDryRun: false));
        cluster.RunFor(1000);
        Assert.IsType(isStored ? typeof(CibChanged) : typeof(Refused), cluster[1].Answers[request]);

        for (var id = 2; id <= 4; id++) cluster[id].EndHang();
        cluster.RunFor(60_000);
        Assert.All(cluster.Nodes, node => Assert.Equal(isStored, node.Core.GetCib().ToXml().Contains("late", StringComparison.Ordinal)));
        Assert.Empty(cluster.Violations);
    }

    [Fact]
    public void A_node_that_hangs_while_it_shuts_down_still_does_so_when_it_goes_on()
    {
        var planner = new TroubledPlanner(new RealPlanner(), ManagerMutation.None);
        var cluster = new SimCluster(3, Configurations.Standard(3, Maintenance, hasFencing: false), planner: planner);
        cluster.StartAll();
        cluster.RunUntilIdle();
        planner.FailNext(6);
        var node = cluster[3];
        node.Request(id => new ShutDown(id));
        cluster.RunFor(10);
        node.HangManager();
        cluster.RunFor(50_000);
        node.EndHang();
        cluster.RunFor(60_000);
        Assert.Equal(0, node.ExitCode);
        Assert.Empty(cluster.Violations);
    }
}
