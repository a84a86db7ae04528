using Mainstay.Simulator.Manager;
using Mainstay.Testing;
using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests.KnownFaults;

/// <summary>The known faults in which a service runs twice.</summary>
public sealed class SecondCopyTests
{
    [Theory]
    [InlineData("refresh")]
    [InlineData("cleanup")]
    [InlineData("restart of the manager")]
    public void A_service_on_a_node_that_is_never_probed_is_not_forgotten(string cause)
    {
        var plans = new ServicePlans();
        plans.AddSingle("db");
        plans.Locate("db", "node2", "10", discovery: "never");
        var cluster = StartWithDevice(plans, nodes: 3);
        cluster.SetDefault(cluster[1], "rsc_defaults", "resource-stickiness", "100");
        cluster.Prefer(cluster[1], "db", "node1", score: 50);
        if (cause == "cleanup") cluster[2].Agents.FailMonitor("db");
        cluster.RunFor(30_000);
        cluster.AssertRunsOn("db", "node2");

        if (cause == "refresh") cluster.Refresh(cluster[1], "db");
        if (cause == "cleanup") cluster.CleanUp(cluster[1], "db");
        if (cause == "restart of the manager") cluster.RestartManager(cluster[2]);
        var copies = cluster.WatchCopies("db", 60_000);

        KnownFault.Expect("erased-history", () => AssertAtMostOne(copies));
    }

    [Fact]
    public void A_slow_migration_to_a_node_that_only_a_watchdog_has_fenced_leaves_one_copy()
    {
        var plans = new ServicePlans();
        plans.AddMigratable("vm", 3);
        var cluster = StartWithWatchdogs(plans, nodes: 3);
        var (source, target) = (cluster[3], cluster[2]);
        cluster.SetDefault(source, "op_defaults", "timeout", "300s");
        cluster.AssertRunsOn("vm", source.Name);
        source.Agents.DurationMs = 120_000;
        cluster.Prefer(source, "vm", target.Name, score: 1000);
        cluster.RunUntil(() => source.Agents.IsBusy, "the migration has begun");
        source.Agents.DurationMs = 20;

        // The target boots without the cluster, but its hypervisor takes the machine.
        target.PowerOff();
        cluster.RunFor(40_000);
        target.PowerOn(managerStartMs: 600_000);
        target.StopRing();
        cluster.AssertRunsOn("vm", source.Name);
        var copies = cluster.WatchCopies("vm", 300_000);

        KnownFault.Expect("late-migration", () => AssertAtMostOne(copies));
    }

    [Fact]
    public void Without_fencing_the_service_of_a_node_that_is_still_on_the_ring_is_not_started_again()
    {
        var plans = ServiceOn("node1");
        plans.Options["stonith-enabled"] = "false";
        var cluster = Start(new SimCluster(3, plans.ToXml(3)));
        cluster.AssertRunsOn("db", "node1");

        cluster[1].KillManager();
        var copies = cluster.WatchCopies("db", 60_000);

        KnownFault.Expect("manager-late-without-fencing", () => AssertAtMostOne(copies));
    }

    /// <summary>The simulated agents find a service by its resource's name, so each name is one copy of the same service.</summary>
    [Fact]
    public void A_service_that_is_renamed_on_a_node_in_maintenance_is_not_started_again()
    {
        var plans = new ServicePlans();
        plans.AddSingle("db");
        var cluster = StartWithDevice(plans, nodes: 3);
        var host = cluster.Nodes.Single(node => node.Agents.IsActive("db"));
        var maintenance = $"<instance_attributes id='switches'>{Pair("maintenance", "true")}</instance_attributes>";
        cluster.Modify(host, "nodes", $"<node id='{host.Id}'>{maintenance}</node>");
        cluster.RunFor(5000);
        cluster.AssertRunsOn("db", host.Name);

        var resources = host.Core.GetCib().Root.Descendants("resources").Single().ToString();
        var renamed = resources.Replace("id=\"db\"", "id=\"shop\"", StringComparison.Ordinal);
        cluster.Change(host, new CibChange { Operation = "replace", Scope = "resources", Xml = renamed });
        cluster.RunFor(60_000);

        KnownFault.Expect("renamed-in-maintenance", () => AssertAtMostOne([.. cluster.Where("db"), .. cluster.Where("shop")]));
    }
}
