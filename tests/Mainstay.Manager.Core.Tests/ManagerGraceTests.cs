using Mainstay.Simulator.Manager;
using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A node that is on the ring without its manager gets some time, and no decision comes before that time is over.</summary>
public sealed class ManagerGraceTests
{
    [Theory]
    [InlineData("shuts down")]
    [InlineData("is in standby")]
    public void A_remote_node_is_not_fenced_while_the_manager_that_could_take_it_over_may_still_return(string thirdMember)
    {
        var cluster = LoseOwnerAndSuccessorsManager(thirdMember);

        cluster.RunFor(1200);
        cluster[2].StartManager();
        cluster.RunFor(60_000);

        AssertNeverReset(cluster[2]);
        AssertNeverReset(cluster.Remotes[0]);
        Assert.Equal([cluster[2]], cluster.Remotes[0].Owners);
        Assert.DoesNotContain("stop svc1", cluster.Remotes[0].Agents.History);
    }

    [Fact]
    public void The_remote_node_is_fenced_if_that_manager_stays_away()
    {
        var cluster = LoseOwnerAndSuccessorsManager("is in standby");
        cluster[2].RestartsAfterFencing = false;

        cluster.RunFor(ManagerGrace.ReturnMs + 1000);

        Assert.Contains(cluster[3].Core.GetFencingHistory(), entry => entry is { Target: "remote1", State: "success" });
    }

    [Fact]
    public void A_remote_node_that_has_failed_does_not_wait_for_the_manager_of_another_member()
    {
        var cluster = StartWithRemoteOn("node1");
        cluster[2].KillManager();
        cluster.Remotes[0].EndDaemon();

        cluster.RunFor(ManagerGrace.ReturnMs / 2);

        Assert.Contains(cluster[1].Core.GetFencingHistory(), entry => entry is { Target: "remote1", State: "success" });
    }

    [Theory]
    [InlineData(300)]
    [InlineData(7400)]
    public void The_time_for_a_new_manager_does_not_run_while_the_ring_forms(int silenceAfterMs)
    {
        var cluster = StartWithRemoteOn("node1");
        cluster.SetAttribute(cluster[2], "standby", "true");
        cluster.SetAttribute(cluster[3], "standby", "true");
        cluster.RunUntilIdle();

        cluster[1].KillManager();
        cluster.RunFor(silenceAfterMs);
        Silence(cluster, isSilent: true);
        cluster.RunFor(1000);
        cluster[1].StartManager();
        cluster.RunFor(9000);
        Silence(cluster, isSilent: false);
        cluster.RunFor(60_000);

        Assert.All(cluster.Hosts, AssertNeverReset);
        Assert.DoesNotContain(cluster.Log, line => line.Contains("Requesting fencing", StringComparison.Ordinal));
    }

    [Fact]
    public void The_wait_ends_although_the_ring_keeps_forming()
    {
        var cluster = StartWithDevice(ServiceOn("node1"), nodes: 3);
        cluster[1].KillManager();

        for (var round = 0; round < 17; round++)
        {
            cluster.RunFor(100);
            Silence(cluster, isSilent: true);
            cluster.RunFor(3000);
            Silence(cluster, isSilent: false);
        }

        Assert.Contains(cluster.Log, line => line.Contains("Requesting fencing (reboot) of node1", StringComparison.Ordinal));
    }

    [Fact]
    public void A_steady_ring_does_not_lengthen_the_wait()
    {
        var cluster = StartWithDevice(ServiceOn("node1"), nodes: 3);
        var killedAtMs = cluster.Now;

        cluster[1].KillManager();
        cluster.RunUntil(() => !cluster[1].IsPowered, "the fencing");

        Assert.InRange(cluster.Now - killedAtMs, ManagerGrace.ReturnMs, ManagerGrace.ReturnMs + 100);
    }

    [Theory]
    [InlineData("was a member", 2000, false)]
    [InlineData("was a member", 10_000, true)]
    [InlineData("was never seen", 2000, false)]
    [InlineData("was never seen", 10_000, true)]
    public void A_host_whose_ring_daemon_brings_quorum_gets_time_to_start_its_manager(string past, int managerStartMs, bool isFenced)
    {
        var plans = ServiceOn("node1");
        plans.AddDevice(3, isUnfencing: false);
        var cluster = new SimCluster(3, plans.ToXml(3));
        var late = cluster[2];
        if (past == "was a member") Start(cluster);
        late.PowerOff(isMissed: false);
        cluster[3].PowerOff();
        cluster[1].PowerOn();
        cluster.RunFor(60_000);

        late.PowerOn(managerStartMs);
        var boot = late.Boot;
        cluster.RunFor(30_000);

        Assert.Equal(isFenced, late.Boot > boot);
        cluster.AssertRunsOn("db", "node1");
    }

    private static void Silence(SimCluster cluster, bool isSilent) => cluster.Nodes.ForEach(node => node.IsRingSilent = isSilent);

    private static SimCluster LoseOwnerAndSuccessorsManager(string thirdMember)
    {
        var cluster = StartWithRemoteOn("node1");
        var (owner, successor, third) = (cluster[1], cluster[2], cluster[3]);
        if (thirdMember == "is in standby") cluster.SetAttribute(third, "standby", "true");
        cluster.RunUntilIdle();

        successor.KillManager();
        if (thirdMember == "shuts down") third.Request(id => new ShutDown(id));
        owner.RestartsAfterFencing = false;
        owner.PowerOff();
        return cluster;
    }

    private static SimCluster StartWithRemoteOn(string owner)
    {
        var setup = new RemoteSetup { Remotes = 1, Singles = 1 };
        var plans = setup.Compose(3);
        plans.Locate("remote1", owner, "100");
        var cluster = StartWithRemotes(setup, plans);
        Assert.Equal(owner, Assert.Single(cluster.Remotes[0].Owners).Name);
        cluster.AssertRunsOn("svc1", "remote1");
        return cluster;
    }
}
