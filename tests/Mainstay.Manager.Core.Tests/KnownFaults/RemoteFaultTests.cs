using Mainstay.Simulator.Manager;
using Mainstay.Testing;
using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests.KnownFaults;

/// <summary>The known faults that concern remote nodes and guests.</summary>
public sealed class RemoteFaultTests
{
    [Theory]
    [InlineData("stops in maintenance")]
    [InlineData("hangs")]
    public void A_healthy_remote_node_with_a_watchdog_outlives_its_owner(string fate)
    {
        var setup = new RemoteSetup { Remotes = 1, Singles = 1, HasWatchdogs = true };
        var plans = setup.Compose(3);
        plans.Locate("remote1", "node1", "100");
        var cluster = new SimCluster(3, plans.ToXml(3));
        setup.Equip(cluster);
        var (owner, remote) = (cluster[1], cluster.Remotes[0]);

        // Only the device fences the owner. A watchdog would reset it when it hangs, and so make room for another owner.
        owner.Watchdog.Device.TimeoutMs = 0;
        Start(cluster);
        Assert.Equal([owner], remote.Owners);
        cluster.AssertRunsOn("svc1", remote.Name);
        remote.KeepAskingForQuorum();

        if (fate == "hangs")
        {
            owner.HangManager();
        }
        else
        {
            cluster.SetProperty(owner, "maintenance-mode", "true");
            cluster.StopManager(owner);
        }

        cluster.RunFor(180_000);

        KnownFault.Expect("remote-owner-lost", () => AssertNeverReset(remote));
    }

    [Theory]
    [InlineData("shuts down")]
    [InlineData("is in standby")]
    public void A_remote_node_is_not_fenced_while_the_manager_that_could_take_it_over_may_still_return(string thirdMember)
    {
        var cluster = StartWithRemoteOn("node1");
        var (owner, restarting, third) = (cluster[1], cluster[2], cluster[3]);
        if (thirdMember == "is in standby") cluster.SetAttribute(third, "standby", "true");
        cluster.RunUntilIdle();

        restarting.KillManager();
        if (thirdMember == "shuts down") third.Request(id => new ShutDown(id));
        owner.RestartsAfterFencing = false;
        owner.PowerOff();
        cluster.RunFor(1200);
        restarting.StartManager();
        cluster.RunFor(60_000);

        AssertNeverReset(restarting);
        KnownFault.Expect("remote-fenced-early", () => AssertNeverReset(cluster.Remotes[0]));
    }

    /// <summary>The owner's fencing is ordered too, but its manager joins just before the device is called.</summary>
    [Fact]
    public void The_time_for_a_new_manager_does_not_run_while_the_ring_forms()
    {
        var cluster = StartWithRemoteOn("node1");
        var owner = cluster[1];
        cluster.SetAttribute(cluster[2], "standby", "true");
        cluster.SetAttribute(cluster[3], "standby", "true");
        cluster.RunUntilIdle();

        owner.KillManager();
        cluster.RunFor(300);
        cluster.Nodes.ForEach(node => node.IsRingSilent = true);
        cluster.RunFor(1000);
        owner.StartManager();
        cluster.RunFor(9000);
        cluster.Nodes.ForEach(node => node.IsRingSilent = false);
        cluster.RunFor(60_000);

        KnownFault.Expect("manager-late-while-ring-forms", () => cluster.Hosts.ToList().ForEach(AssertNeverReset));
    }

    [Fact]
    public void A_service_does_not_wait_without_end_for_a_remote_node_that_was_never_reached()
    {
        var setup = new RemoteSetup { Remotes = 1, Singles = 1, ReconnectSeconds = 10 };
        var plans = setup.Compose(3);
        plans.Options["startup-fencing"] = "false";
        var cluster = new SimCluster(3, plans.ToXml(3));
        setup.Equip(cluster);

        cluster.Nodes.ForEach(node => node.PowerOn());
        var hasStarted = cluster.TryRunUntil(() => cluster.Where("svc1").Count > 0, limitMs: 300_000);

        Assert.All(cluster.Nodes, node => Assert.True(node.Core.GetStatus().IsQuorate));
        KnownFault.Expect("unreached-remote", () => Assert.True(hasStarted, "The service has started nowhere."));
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
