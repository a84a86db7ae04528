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

    [Fact]
    public void A_recovery_does_not_wait_for_a_remote_node_that_was_never_reached()
    {
        var cluster = UnreachedRemoteTests.StartMembers("stonith-enabled");
        cluster.RunUntil(() => cluster.Where("svc1").Count > 0, "the first start", limitMs: 300_000);
        cluster.RunFor(15_000);

        cluster.Nodes.Single(node => node.Agents.IsActive("svc1")).PowerOff();
        var hasStarted = cluster.TryRunUntil(() => cluster.Where("svc1").Count > 0, limitMs: 20_000);

        KnownFault.Expect("unreached-remote", () => Assert.True(hasStarted, "The service waits for a try to connect."));
    }
}
