using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Two nodes merge while the fence device of each still works on the other, so one operation is given up.</summary>
public sealed class OrphanedDeviceTests
{
    private readonly SimCluster _cluster = new(2, Configurations.Standard(2)) { IsTwoNode = true };

    [Fact]
    public void Both_targets_are_held_until_the_devices_have_answered()
    {
        SplitAndMerge();
        Assert.All(_cluster.Nodes, node => Assert.Equal(["node1", "node2"], Held(node)));

        _cluster.Devices.Mood = DeviceMood.Fails;
        _cluster.RunUntil(() => _cluster.Devices.Running == 0, "the devices answer", limitMs: 120_000);
        _cluster.RunFor(5000);

        Assert.All(_cluster.Nodes, node => Assert.Empty(Held(node)));
        _cluster.CheckReplicas();
    }

    [Fact]
    public void The_hold_ends_with_the_manager_that_waits_for_the_device()
    {
        SplitAndMerge();
        var run = Assert.Single(_cluster[1].Core.State!.Data.OrphanedDeviceRuns!);

        _cluster.Nodes.Single(node => node.Id == run.NodeId).KillManager();
        _cluster.RunFor(100);

        Assert.DoesNotContain(run.Target, Held(_cluster.Nodes.Single(node => node.IsRunning)));
    }

    [Fact]
    public void A_member_of_an_earlier_release_gets_a_state_that_it_can_hold()
    {
        _cluster[2].OwnProtocol = HelloCommand.RemoteProtocol;

        SplitAndMerge();

        Assert.All(_cluster.Nodes, node => Assert.Null(node.Core.State!.Data.OrphanedDeviceRuns));
    }

    private List<string> Held(SimNode observer) =>
        [.. _cluster.Nodes.Select(node => node.Name).Where(observer.Core.State!.IsBeingFenced)];

    private void SplitAndMerge()
    {
        _cluster.StartAll();
        _cluster.RunUntilIdle();
        _cluster.Devices.Mood = DeviceMood.Hangs;
        _cluster.Ring.Reconfigure(node => (int)node.Id);
        _cluster.RunUntil(() => _cluster.Devices.Running == 2, "both devices work");
        _cluster.Ring.Reconfigure(_ => 0);
        _cluster.RunFor(1000);
    }
}
