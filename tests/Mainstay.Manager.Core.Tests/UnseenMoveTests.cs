using Mainstay.Simulator.Manager;
using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A service moves to a node on which the cluster would not look for it.</summary>
public sealed class UnseenMoveTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(2000)]
    public void A_service_that_has_migrated_to_a_node_that_is_never_probed_outlasts_all_managers(int targetDelayMs)
    {
        var plans = new ServicePlans();
        plans.AddResource(ServicePlans.Primitive("vm", Pair("allow-migrate", "true"), monitorSeconds: 10, isPromotable: false));
        plans.Locate("vm", "node1", "100");
        plans.Locate("vm", "node2", "10", discovery: "never");
        var cluster = StartWithDevice(plans, nodes: 3);
        cluster.SetDefault(cluster[1], "rsc_defaults", "resource-stickiness", "1000");
        var standby = new AttributeChange { Name = "standby", Node = "node1", Value = "true" };
        cluster[1].Request(id => new SetAttribute(id, standby, DampeningMs: null));
        cluster.RunUntil(() => cluster[1].Agents.History.Contains("migrate_to vm"), "the first half has ended");

        cluster.Nodes.ForEach(node => node.KillManager());
        cluster[1].StartManager();
        cluster[3].StartManager();
        cluster.RunFor(targetDelayMs);
        cluster[2].StartManager();
        var copies = cluster.WatchCopies("vm", 60_000);

        AssertAtMostOne(copies);
        Assert.Single(cluster.Where("vm"));
        Assert.Empty(cluster.Violations);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_frozen_partition_moves_no_service_to_a_node_that_the_majority_takes_for_down(bool isContainer)
    {
        var plans = new ServicePlans();
        if (isContainer) plans.AddResource("<bundle id='db'><podman image='sim' replicas='1'/></bundle>");
        else plans.AddSingle("db");
        var service = isContainer ? "db-podman-0" : "db";
        plans.Locate("db", "node2", "100");
        plans.Locate("db", "node5", "200");
        plans.Options["no-quorum-policy"] = "freeze";
        var cluster = StartWithDevice(plans, nodes: 5);
        cluster.StopManager(cluster[5]);
        cluster[5].PowerOff();
        cluster.RunFor(20_000);
        cluster.AssertRunsOn(service, "node2");

        cluster.Devices.Mood = DeviceMood.Fails;
        cluster.Ring.Reconfigure(node => node.Id is 2 or 5 ? 1 : 0);
        cluster[5].PowerOn();
        cluster.RunFor(30_000);

        Assert.True(cluster[2].Core.State!.IsMember(5), cluster.Tail());
        cluster.AssertRunsOn(service, "node2");
        Assert.Empty(cluster.Violations);
    }

    [Fact]
    public void A_bundle_runs_on_if_its_manager_restarts_in_a_frozen_partition()
    {
        var plans = new ServicePlans();
        var bundle = new BundleSetup(Replicas: 1, HasAddresses: false, IsPromotable: false);
        bundle.AddTo(plans);
        plans.Locate(BundleSetup.Id, "node2", "100");
        plans.Options["no-quorum-policy"] = "freeze";
        plans.AddDevice(5, isUnfencing: false);
        var cluster = new SimCluster(5, plans.ToXml(5));
        bundle.Equip(cluster);
        Start(cluster);
        cluster.Devices.Mood = DeviceMood.Fails;
        cluster.Ring.Reconfigure(node => node.Id is 2 or 5 ? 1 : 0);
        cluster.RunFor(10_000);

        cluster.RestartManager(cluster[2]);
        cluster.RunFor(30_000);

        Assert.DoesNotContain("stop box-podman-0", cluster[2].Agents.History);
        cluster.AssertRunsOn("box-podman-0", "node2");
    }
}
